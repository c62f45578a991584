import { ChevronRight, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { Trans } from 'react-i18next';
import type { Activity } from '../../../shared/domain/model.ts';
import { BusyButton } from '../../parts/busy-button.tsx';
import { idOf, VirtualList } from '../../parts/virtual-list.tsx';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { useTakeBack } from '../../store/commander-context.ts';
import { isUnderWay } from '../../store/done.ts';
import { useWords } from '../../store/language.ts';
import { usePendings } from '../../store/pendings.ts';
import { useReplica } from '../../store/replica.ts';
import { canUndo, isCurrent } from '../../view/activity.ts';
import { manyOf, manyWords } from '../../view/activity-together.ts';
import { ActivityRow } from './activity-row.tsx';
import { ActivityTime } from './activity-time.tsx';
import { Who } from './who.tsx';

type TogetherRowProps = Readonly<{ activities: readonly Activity[]; gone: ReadonlySet<string> }>;

/** A batch of activities as one expandable row. */
export function TogetherRow({ activities, gone }: TogetherRowProps) {
  const words = useWords();
  const { t } = words;
  const [open, setOpen] = useState(false);
  const [newest, oldest] = [activities[0], activities.at(-1)];
  if (newest === undefined || oldest === undefined) return null;
  const { at, operator, workstation } = newest;
  const label = t('activity.together.entries', { first: oldest.id, last: newest.id });
  // Distinct from the newest entry's scope, which has its own notice.
  const scope = `activities:${newest.id}`;
  return (
    <li className="activity-together" aria-label={label}>
      <div className="activity-group">
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary className="activity">
            <ActivityTime at={at} />
            <span className="activity-words">
              <Trans
                t={t}
                i18nKey="activity.row"
                components={{
                  who: <Who of={newest} />,
                  deed: <span className="deed">{manyWords(words, manyOf(activities))}</span>,
                }}
              />
              {operator !== '' && workstation !== '' && <span className="muted"> · {workstation}</span>}
            </span>
            <ChevronRight aria-hidden size={16} className="activity-open" />
          </summary>
        </details>
        <UndoAll activities={activities} gone={gone} scope={scope} />
      </div>
      <NoticeLine scope={scope} />
      {open && <Entries activities={activities} gone={gone} />}
    </li>
  );
}

/** Undoes the batch's remaining undoable entries. Hidden if there are none. */
function UndoAll({ activities, gone, scope }: TogetherRowProps & Readonly<{ scope: string }>) {
  const { t } = useWords();
  const takeBack = useTakeBack();
  const left = activities.filter((activity) => canUndo(activity, gone));
  const ids = left.map(({ id }) => id);
  const busy = usePendings(({ byKey }) => isUnderWay(ids, byKey));
  const canUndoAny = useReplica(({ tables }) => left.some((activity) => isCurrent(activity, tables)));
  if (!canUndoAny && !busy) return null;
  return (
    <BusyButton
      busy={busy}
      kind="quiet"
      icon={<Undo2 aria-hidden size={14} />}
      title={t('activity.takeBackAll', { first: ids.at(-1) ?? '', last: ids[0] ?? '' })}
      onClick={() => takeBack(ids, scope)}
    >
      {t('activity.undoAll')}
    </BusyButton>
  );
}

const ROW_HEIGHT = 36;

function Entries({ activities, gone }: TogetherRowProps) {
  return (
    <VirtualList as="ul" items={activities} getKey={idOf} rowHeight={ROW_HEIGHT}>
      {(activity, position) => (
        <ActivityRow
          activity={activity}
          undo={canUndo(activity, gone)}
          gone={gone.has(activity.id)}
          {...position}
        />
      )}
    </VirtualList>
  );
}
