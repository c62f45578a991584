import { ChevronRight, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { Trans } from 'react-i18next';
import type { Activity } from '#shared/domain/model.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { idOf, VirtualList } from '../../components/virtual-list.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useUndo } from '../../store/commands/command-context.ts';
import { isUndoInFlight } from '../../store/undo/undo-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { canUndo, isCurrent } from './selectors.ts';
import { summariseBatch, formatBatch } from '../../lib/activity-batches.ts';
import { ActivityRow } from './activity-row.tsx';
import { ActivityTime } from './activity-time.tsx';
import { ActorName } from './actor-name.tsx';
import { Allowed } from '../../components/allowed.tsx';

type ActivityBatchRowProps = Readonly<{ activities: readonly Activity[]; undoneIds: ReadonlySet<string> }>;

/** A batch of activities as one expandable row. */
export function ActivityBatchRow({ activities, undoneIds }: ActivityBatchRowProps) {
  const translator = useTranslator();
  const { t } = translator;
  const [open, setOpen] = useState(false);
  const newest = activities[0];
  const oldest = activities.at(-1);
  if (newest === undefined || oldest === undefined) return null;
  const { at, operator, workstation } = newest;
  const label = t('activity.batch.entries', { first: oldest.id, last: newest.id });
  // Distinct from the newest entry's scope, which has its own notice.
  const scope = `activities:${newest.id}`;
  return (
    <li className="activity-batch" aria-label={label}>
      <div className="activity-group">
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary className="activity">
            <ActivityTime at={at} />
            <span className="activity-text">
              <Trans
                t={t}
                i18nKey="activity.row"
                components={{
                  who: <ActorName activity={newest} />,
                  phrase: (
                    <span className="activity-description">
                      {formatBatch(translator, summariseBatch(activities))}
                    </span>
                  ),
                }}
              />
              {operator !== '' && workstation !== '' && <span className="muted"> · {workstation}</span>}
            </span>
            <ChevronRight size={16} className="activity-open" />
          </summary>
        </details>
        <Allowed needs="activity.undo">
          <UndoAll activities={activities} undoneIds={undoneIds} scope={scope} />
        </Allowed>
      </div>
      <InlineNotice scope={scope} />
      {open && <Entries activities={activities} undoneIds={undoneIds} />}
    </li>
  );
}

/** Undoes the batch's remaining undoable entries. Hidden if there are none. */
function UndoAll({ activities, undoneIds, scope }: ActivityBatchRowProps & Readonly<{ scope: string }>) {
  const { t } = useTranslator();
  const runUndo = useUndo();
  const remaining = activities.filter((activity) => canUndo(activity, undoneIds));
  const ids = remaining.map(({ id }) => id);
  const busy = usePendingCommands(({ byKey }) => isUndoInFlight(ids, byKey));
  const canUndoAny = useReplica(({ tables }) => remaining.some((activity) => isCurrent(activity, tables)));
  if (!canUndoAny && !busy) return null;
  return (
    <BusyButton
      busy={busy}
      kind="quiet"
      icon={<Undo2 size={14} />}
      title={t('activity.undoEntries', { first: ids.at(-1) ?? '', last: ids[0] ?? '' })}
      onClick={() => runUndo(ids, scope)}
    >
      {t('activity.undoAll')}
    </BusyButton>
  );
}

const ROW_HEIGHT = 36;

function Entries({ activities, undoneIds }: ActivityBatchRowProps) {
  return (
    <VirtualList as="ul" items={activities} getKey={idOf} rowHeight={ROW_HEIGHT}>
      {(activity, position) => (
        <ActivityRow
          activity={activity}
          undoable={canUndo(activity, undoneIds)}
          undone={undoneIds.has(activity.id)}
          {...position}
        />
      )}
    </VirtualList>
  );
}
