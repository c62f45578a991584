import { Undo2 } from 'lucide-react';
import { memo } from 'react';
import { Trans } from 'react-i18next';
import type { Activity } from '#shared/domain/model.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useUndo } from '../../store/commands/command-context.ts';
import { isUndoInFlight } from '../../store/undo/undo-store.ts';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { shouldOfferUndo } from './selectors.ts';
import { ActivityTime } from './activity-time.tsx';
import { ActivityDescription } from './activity-description.tsx';
import { ActorName } from './actor-name.tsx';
import { Allowed } from '../../components/allowed.tsx';

type ActivityRowProps = Readonly<{
  activity: Activity;
  undoable: boolean;
  undone: boolean;
}>;

/** An activity entry with its Undo button. */
export const ActivityRow = memo(function ActivityRow({
  activity,
  undoable,
  undone,
  ...position
}: ActivityRowProps & RowPosition) {
  const { id, at, workstation, operator } = activity;
  const runUndo = useUndo();
  const { t } = useTranslator();
  const isInEffect = useReplica(({ tables }) => shouldOfferUndo(activity, tables));
  const busy = usePendingCommands(({ byKey }) => isUndoInFlight([id], byKey));
  const scope = `activity:${id}`;
  return (
    <li {...position} className="activity" aria-label={t('activity.entry', { id })} data-gone={undone}>
      <ActivityTime at={at} />
      <p className="activity-text">
        <Trans
          t={t}
          i18nKey="activity.row"
          components={{
            who: <ActorName activity={activity} />,
            phrase: <ActivityDescription activity={activity} />,
          }}
        />
        {operator !== '' && workstation !== '' && <span className="muted"> · {workstation}</span>}
        {undone && <span className="muted"> · {t('activity.undone')}</span>}
      </p>
      {undoable && (isInEffect || busy) && (
        <Allowed needs="activity.undo">
          <BusyButton
            busy={busy}
            kind="quiet"
            icon={<Undo2 size={14} />}
            title={t('activity.undoEntry', { id })}
            onClick={() => runUndo([id], scope)}
          >
            <span className="activity-undo">{t('activity.undo')}</span>
          </BusyButton>
        </Allowed>
      )}
      <InlineNotice scope={scope} />
    </li>
  );
});
