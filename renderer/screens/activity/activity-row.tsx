import { Undo2 } from 'lucide-react';
import { memo } from 'react';
import { Trans } from 'react-i18next';
import type { Activity } from '../../../shared/domain/model.ts';
import { BusyButton } from '../../parts/busy-button.tsx';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { useTakeBack } from '../../store/commander-context.ts';
import { isUnderWay } from '../../store/done.ts';
import type { RowPosition } from '../../parts/virtual-list.tsx';
import { useWords } from '../../store/language.ts';
import { usePendings } from '../../store/pendings.ts';
import { useReplica } from '../../store/replica.ts';
import { stillStands } from '../../view/activity.ts';
import { ActivityTime } from './activity-time.tsx';
import { Deed } from './deed.tsx';
import { Who } from './who.tsx';

type ActivityRowProps = Readonly<{
  activity: Activity;
  undo: boolean;
  gone: boolean;
}>;

/** An activity entry with its Undo button. */
export const ActivityRow = memo(function ActivityRow({
  activity,
  undo,
  gone,
  ...position
}: ActivityRowProps & RowPosition) {
  const { id, at, workstation, operator } = activity;
  const takeBack = useTakeBack();
  const { t } = useWords();
  const stands = useReplica(({ tables }) => stillStands(activity, tables));
  const busy = usePendings(({ byKey }) => isUnderWay([id], byKey));
  const scope = `activity:${id}`;
  return (
    <li {...position} className="activity" aria-label={t('activity.entry', { id })} data-gone={gone}>
      <ActivityTime at={at} />
      <p className="activity-words">
        <Trans
          t={t}
          i18nKey="activity.row"
          components={{ who: <Who of={activity} />, deed: <Deed activity={activity} /> }}
        />
        {operator !== '' && workstation !== '' && <span className="muted"> · {workstation}</span>}
        {gone && <span className="muted"> · {t('activity.takenBack')}</span>}
      </p>
      {undo && (stands || busy) && (
        <BusyButton
          busy={busy}
          kind="quiet"
          icon={<Undo2 aria-hidden size={14} />}
          title={t('activity.takeBack', { id })}
          onClick={() => takeBack([id], scope)}
        >
          <span className="activity-undo">{t('activity.undo')}</span>
        </BusyButton>
      )}
      <NoticeLine scope={scope} />
    </li>
  );
});
