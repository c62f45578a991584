import { History, SearchX } from 'lucide-react';
import { useDeferredValue, useEffect, useEffectEvent } from 'react';
import { EmptyState } from '../../components/empty-state.tsx';
import { LoadMore } from '../../components/load-more.tsx';
import { ReportsHeader } from '../reports/reports-header.tsx';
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
import { groupBatches, inWholeBatches, isMostlyCutOff } from '../../lib/activity-batches.ts';
import { ActivityFilters } from './activity-filters.tsx';
import { ActivityRow } from './activity-row.tsx';
import { OriginalsContext } from './activity-description.tsx';
import { ActivityBatchRow } from './activity-batch-row.tsx';

/** The activity log, newest first. */
export function ActivityScreen() {
  const { loaded, loading, failed, loadOlder } = useArchive('activity');
  const filter = useDeferredValue(useFilters((filters) => filters.activity));
  const now = useNow();
  const translator = useTranslator();
  const { t } = translator;
  const needsRestOfBatch = loaded !== null && !loading && !failed && isMostlyCutOff(loaded);
  const loadRestOfBatch = useEffectEvent(() => loadOlder((page) => !isMostlyCutOff(page)));
  useEffect(() => {
    if (needsRestOfBatch) loadRestOfBatch();
  }, [needsRestOfBatch]);
  if (loaded === null || (loaded.next !== null && inWholeBatches(loaded).length === 0)) {
    return (
      <>
        <ReportsHeader summary="" />
        <p className="muted" role="status">
          {t(failed ? 'activity.unavailable' : 'activity.loading')}
        </p>
      </>
    );
  }
  const undoneIds = findUndoneIds(loaded.records);
  const found = findActivities(translator, inWholeBatches(loaded), filter, now);
  const hasMore = loaded.next !== null && mayHaveOlder(inWholeBatches(loaded), filter, now);
  const loadMore = () =>
    loadOlder((page) => {
      const records = inWholeBatches(page);
      return (
        !mayHaveOlder(records, filter, now) ||
        findActivities(translator, records, filter, now).length > found.length
      );
    });
  return (
    <OriginalsContext value={createActivityLookup(loaded.records)}>
      <ReportsHeader summary={t('activity.entries', { count: loaded.length })}>
        <ActivityFilters people={listOperators(translator, loaded.records)} />
      </ReportsHeader>
      {found.length === 0 ? (
        <NoResults none={loaded.length === 0} all={!hasMore} />
      ) : (
        <div className="days">
          {groupByDay(translator, found, now).map(({ key, day, activities }) => (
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
      <LoadMore hasMore={hasMore} loading={loading} failed={failed} onLoad={loadMore} />
    </OriginalsContext>
  );
}

function NoResults({ none, all }: Readonly<{ none: boolean; all: boolean }>) {
  const { t } = useTranslator();
  if (none) {
    return (
      <EmptyState icon={<History size={32} />} title={t('activity.none')}>
        {t('activity.noneHint')}
      </EmptyState>
    );
  }
  return (
    <EmptyState icon={<SearchX size={32} />} title={t('activity.notFound')}>
      {t(all ? 'activity.noMatches' : 'activity.noMatchesSoFar')}
    </EmptyState>
  );
}
