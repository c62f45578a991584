/** The button that ends a wait, for a `waiting` item and for the other items that have the same action. */
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import { nearestOf } from '#shared/dispatch/waits.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useSender } from '../printers/controls/use-sender.ts';
import { Open, Runs } from './buttons.tsx';
import { useDirectStart } from './direct-start.ts';
import { ClearPlate } from './plate.tsx';

/** The items whose every action is one of the planner's cures. */
type Curable = Extract<AttentionItem, { action: ItemOf<'waiting'>['action'] }>;

export function Cure({ item, roomy }: Readonly<{ item: Curable; roomy?: boolean }>): ReactNode {
  const { t } = useTranslator();
  const { id } = item.subject;
  switch (item.action) {
    case 'clearPlate':
      return <ClearPlate printer={id} roomy={roomy} />;
    case 'coolDown':
      return (
        <>
          <ClearPlate printer={id} />
          <span className="task-second">
            <Sends printer={id} action="cool-down" label={t('controls.coolDown')} />
          </span>
        </>
      );
    case 'dismissPrompt':
      return <Sends printer={id} action="close-prompt" label={t('controls.dismiss')} />;
    case 'switchOn':
      return <Sends printer={id} action="set-power" label={t('power.switchOn')} />;
    case 'reconnect':
      return (
        <DialogButton needs="printers.manage" dialog={{ form: 'printer.connect', id }}>
          {t('tasks.actions.reconnect')}
        </DialogButton>
      );
    case 'changeSpool':
      return (
        <DialogButton needs="printer.changeSpool" dialog={{ form: 'printer.changeSpool', id }}>
          {t('tasks.actions.changeSpool', { count: 1 })}
        </DialogButton>
      );
    case 'loadFilament':
      return <ReviewStart job={item.job.id} printer={id} label={t('tasks.actions.startAnyway')} />;
    case 'start':
      return <StartJob job={item.job.id} printer={id} />;
    case 'acceptFile': {
      const fileId =
        nearestOf(item.wait)?.blockers.find((blocker) => blocker.code === 'mayBeCut')?.fileId ?? '';
      return (
        <Runs
          needs="file.edit"
          command={{ type: 'file.edit', id: fileId, acceptedAsWhole: true }}
          printer={id}
        >
          {t('files.accept')}
        </Runs>
      );
    }
    case 'enableControl':
      return (
        <DialogButton needs="settings.edit" dialog={{ form: 'recovery.printerControl' }}>
          {t('recovery.control.open')}
        </DialogButton>
      );
    case 'openPrinter':
      return <Open href={routeHref('printers', id)} />;
    case 'openJob':
      return <Open href={routeHref('jobs', item.job.id)} />;
    case 'reorder':
      return <Open href={routeHref('filament')} />;
    case 'openShop':
      return <Open href={settingsHref('computers')} />;
  }
}

type StartProps = Readonly<{ job: string; printer: string }>;

/** Starts in one click, unless there is something to check. */
function StartJob({ job, printer }: StartProps) {
  const { t } = useTranslator();
  const start = useDirectStart(printer, job);
  // This button does not say that the plate is clear.
  if (start === null || start.command.cleared)
    return <ReviewStart job={job} printer={printer} label={t('tasks.actions.start')} />;
  return (
    <Runs needs="job.start" command={start.command} printer={printer} icon={<Play size={15} />} job={job}>
      {t('tasks.actions.startJob', { name: start.name })}
    </Runs>
  );
}

function ReviewStart({ job, printer, label }: StartProps & Readonly<{ label: string }>) {
  return (
    <DialogButton needs="job.start" dialog={{ form: 'job.start', id: job, printer }}>
      <Play size={15} />
      {label}
    </DialogButton>
  );
}

type SendsProps = Readonly<{
  printer: string;
  action: 'cool-down' | 'close-prompt' | 'set-power';
  label: string;
}>;

/** Sends a control. A printer that lacks it has to be dealt with in person, so its page opens instead. */
function Sends({ printer, action, label }: SendsProps) {
  const { send, isSending } = useSender(printer, `printer:${printer}`);
  const isPower = action === 'set-power';
  const isOffered = useLivePrinter(printer, ({ status }) =>
    isPower ? status?.plug?.on === false : status?.controls.includes(action),
  );
  if (!isOffered) return <Open href={routeHref('printers', printer)} />;
  return (
    <Allowed needs="prints.control">
      <BusyButton busy={isSending(action)} onClick={() => send(action, isPower ? { on: true } : {})}>
        {label}
      </BusyButton>
    </Allowed>
  );
}
