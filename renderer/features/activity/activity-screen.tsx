import { History, SearchX } from 'lucide-react';
import { useDeferredValue, useEffect, useEffectEvent } from 'react';
import { EmptyState } from '../../components/empty-state.tsx';
import { LoadMore } from '../../components/load-more.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { useNow } from '../../components/time.tsx';
import { useFilters } from '../filters-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useArchive } from '../../store/archive/use-archive.ts';
import {
  groupByDay,
  canUndo,
  findActivities,
  mayHaveOlder,
  createActivityLookup,
  listOperators,
  findUndoneIds,
} from './selectors.ts';
import { mayEndMidBatch, groupBatches } from '../../lib/activity-batches.ts';
import { ActivityFilters } from './activity-filters.tsx';
import { ActivityRow } from './activity-row.tsx';
import { OriginalsContext } from './activity-description.tsx';
import { ActivityBatchRow } from './activity-batch-row.tsx';

/** The activity log, newest first. */
export function ActivityScreen() {
  const { shown, reading, failed, older } = useArchive('activity');
  const filter = useDeferredValue(useFilters((filters) => filters.activity));
  const now = useNow();
  const words = useTranslator();
  const { t } = words;
  // A batch is undone as a whole, so keep loading until it is complete.
  const endsMidBatch =
    shown !== null && shown.next !== null && !reading && !failed && mayEndMidBatch(shown.records);
  const loadRestOfBatch = useEffectEvent(() => older(({ records }) => !mayEndMidBatch(records)));
  useEffect(() => {
    if (endsMidBatch) loadRestOfBatch();
  }, [endsMidBatch]);
  if (shown === null) {
    return (
      <>
        <ScreenHeader title={t('activity.title')} summary="" />
        <p className="muted" role="status">
          {t(failed ? 'activity.unread' : 'activity.reading')}
        </p>
      </>
    );
  }
  const undoneIds = findUndoneIds(shown.records);
  const found = findActivities(words, shown.records, filter, now);
  const hasMore = shown.next !== null && mayHaveOlder(shown.records, filter, now);
  const loadMore = () =>
    older(
      ({ records }) =>
        !mayHaveOlder(records, filter, now) ||
        findActivities(words, records, filter, now).length > found.length,
    );
  return (
    <OriginalsContext value={createActivityLookup(shown.records)}>
      <ScreenHeader title={t('activity.title')} summary={t('activity.entries', { count: shown.length })}>
        <ActivityFilters people={listOperators(words, shown.records)} />
      </ScreenHeader>
      {found.length === 0 ? (
        <NoResults none={shown.length === 0} all={!hasMore} />
      ) : (
        <div className="days">
          {groupByDay(words, found, now).map(({ key, day, activities }) => (
            <section key={key} aria-label={day}>
              <h2 className="section-title">{day}</h2>
              <ul className="activities">
                {groupBatches(activities).map((line) =>
                  line.kind === 'together' ? (
                    // Keyed by the newest entry, which is stable as older ones load.
                    <ActivityBatchRow
                      key={line.activities[0]?.id}
                      activities={line.activities}
                      undoneIds={undoneIds}
                    />
                  ) : (
                    <ActivityRow
                      key={line.activity.id}
                      activity={line.activity}
                      undoable={canUndo(line.activity, undoneIds)}
                      undone={undoneIds.has(line.activity.id)}
                    />
                  ),
                )}
              </ul>
            </section>
          ))}
        </div>
      )}
      <LoadMore hasMore={hasMore} loading={reading} failed={failed} onLoad={loadMore} />
    </OriginalsContext>
  );
}

function NoResults({ none, all }: Readonly<{ none: boolean; all: boolean }>) {
  const { t } = useTranslator();
  if (none) {
    return (
      <EmptyState icon={<History aria-hidden size={32} />} title={t('activity.none')}>
        {t('activity.noneWhy')}
      </EmptyState>
    );
  }
  return (
    <EmptyState icon={<SearchX aria-hidden size={32} />} title={t('activity.notFound')}>
      {t(all ? 'activity.noneAbout' : 'activity.noneShown')}
    </EmptyState>
  );
}
