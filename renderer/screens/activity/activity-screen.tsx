import { History, SearchX } from 'lucide-react';
import { useDeferredValue, useEffect, useEffectEvent } from 'react';
import { Empty } from '../../parts/empty.tsx';
import { ReadOn } from '../../parts/read-on.tsx';
import { ScreenHead } from '../../parts/screen-head.tsx';
import { useNow } from '../../parts/time.tsx';
import { useFilters } from '../../store/filters.ts';
import { useWords } from '../../store/language.ts';
import { useArchive } from '../../store/use-archive.ts';
import {
  byDays,
  canUndo,
  findActivities,
  mayHaveOlder,
  originalsIn,
  peopleOf,
  takenBack,
} from '../../view/activity.ts';
import { endsTogether, inLines } from '../../view/activity-together.ts';
import { ActivityFilters } from './activity-filters.tsx';
import { ActivityRow } from './activity-row.tsx';
import { Originals } from './deed.tsx';
import { TogetherRow } from './together-row.tsx';

/** The activity log, newest first. */
export function ActivityScreen() {
  const { shown, reading, failed, older } = useArchive('activity');
  const wanted = useDeferredValue(useFilters((filters) => filters.activity));
  const now = useNow();
  const words = useWords();
  const { t } = words;
  // A batch is undone as a whole, so keep loading until it is complete.
  const isCut = shown !== null && shown.next !== null && !reading && !failed && endsTogether(shown.records);
  const readWhole = useEffectEvent(() => older(({ records }) => !endsTogether(records)));
  useEffect(() => {
    if (isCut) readWhole();
  }, [isCut]);
  if (shown === null) {
    return (
      <>
        <ScreenHead title={t('activity.title')} summary="" />
        <p className="muted" role="status">
          {t(failed ? 'activity.unread' : 'activity.reading')}
        </p>
      </>
    );
  }
  const gone = takenBack(shown.records);
  const found = findActivities(words, shown.records, wanted, now);
  const more = shown.next !== null && mayHaveOlder(shown.records, wanted, now);
  const readOn = () =>
    older(
      ({ records }) =>
        !mayHaveOlder(records, wanted, now) ||
        findActivities(words, records, wanted, now).length > found.length,
    );
  return (
    <Originals value={originalsIn(shown.records)}>
      <ScreenHead title={t('activity.title')} summary={t('activity.entries', { count: shown.length })}>
        <ActivityFilters people={peopleOf(words, shown.records)} />
      </ScreenHead>
      {found.length === 0 ? (
        <NothingFound none={shown.length === 0} all={!more} />
      ) : (
        <div className="days">
          {byDays(words, found, now).map(({ key, day, activities }) => (
            <section key={key} aria-label={day}>
              <h2 className="section-title">{day}</h2>
              <ul className="activities">
                {inLines(activities).map((line) =>
                  line.kind === 'together' ? (
                    // Keyed by the newest entry, which is stable as older ones load.
                    <TogetherRow key={line.activities[0]?.id} activities={line.activities} gone={gone} />
                  ) : (
                    <ActivityRow
                      key={line.activity.id}
                      activity={line.activity}
                      undo={canUndo(line.activity, gone)}
                      gone={gone.has(line.activity.id)}
                    />
                  ),
                )}
              </ul>
            </section>
          ))}
        </div>
      )}
      <ReadOn more={more} reading={reading} failed={failed} onRead={readOn} />
    </Originals>
  );
}

function NothingFound({ none, all }: Readonly<{ none: boolean; all: boolean }>) {
  const { t } = useWords();
  if (none) {
    return (
      <Empty icon={<History aria-hidden size={32} />} title={t('activity.none')}>
        {t('activity.noneWhy')}
      </Empty>
    );
  }
  return (
    <Empty icon={<SearchX aria-hidden size={32} />} title={t('activity.notFound')}>
      {t(all ? 'activity.noneAbout' : 'activity.noneShown')}
    </Empty>
  );
}
