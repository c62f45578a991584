/** The buttons that end a wait: on Today, and beside a job's blockers. */
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import { causeOf, type Fix, fixesFor, type Wait } from '#shared/dispatch/waits.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { PickFilesButton } from '../files/uploads/file-picker.tsx';
import { useSender } from '../printers/controls/use-sender.ts';
import { ChooseSpoolButton, OpenLink, CommandButton } from './buttons.tsx';
import { useDirectStart } from './direct-start.ts';
import { ClearPlate } from './plate.tsx';
import { ShadeButton } from './shade-button.tsx';

/** The items whose actions are all in `WAIT_ACTIONS`. */
type WaitItem = Extract<AttentionItem, { action: ItemOf<'waiting'>['action'] }>;

export function WaitFix({ item, roomy }: Readonly<{ item: WaitItem; roomy?: boolean }>) {
  const cause = 'wait' in item ? causeOf(item.wait) : undefined;
  // If the action is a start, that button is shown, since its dialog offers the other fixes too.
  const [fix = item.action] = cause && !STARTS.has(item.action) ? fixesFor(cause) : [];
  return (
    <FixButton
      fix={fix}
      cause={cause}
      printer={item.subject.id}
      job={'job' in item ? item.job.id : ''}
      roomy={roomy}
    />
  );
}

const STARTS: ReadonlySet<Fix> = new Set(['start', 'loadFilament']);

type JobOnPrinter = Readonly<{ job: string; printer: string }>;

/** The buttons that remove a job's blockers on a printer, each once. */
export function Fixes({
  blockers,
  except,
  most,
  ...ids
}: JobOnPrinter & Readonly<{ blockers: readonly Blocker[]; except?: readonly Fix[]; most?: number }>) {
  const all = blockers.flatMap((cause) => fixesFor(cause).map((fix) => ({ fix, cause })));
  return distinctBy(all, ({ fix }) => fix)
    .filter(({ fix }) => !except?.includes(fix))
    .slice(0, most)
    .map(({ fix, cause }) => <FixButton key={fix} fix={fix} cause={cause} {...ids} />);
}

type FixProps = JobOnPrinter & Readonly<{ fix: Fix; cause: Wait | Blocker | undefined; roomy?: boolean }>;

function FixButton({ fix, cause, printer: id, job: jobId, roomy }: FixProps): ReactNode {
  const { t } = useTranslator();
  const job = useRecord('jobs', jobId);
  const slot = useReplica(({ tables }) => {
    const printer = tables.printers.get(id);
    if (!printer || !cause || !('slot' in cause)) return undefined;
    return recordedSlots(tables, printer).find(({ label }) => label === cause.slot)?.slot;
  });
  const editJob = (
    <DialogButton needs="job.edit" dialog={{ form: 'job.edit', id: jobId }}>
      {t('tasks.actions.editJob')}
    </DialogButton>
  );
  switch (fix) {
    case 'clearPlate':
      return <ClearPlate printer={id} roomy={roomy} />;
    case 'coolDown':
      return (
        <>
          <ClearPlate printer={id} />
          <CoolDown printer={id} />
        </>
      );
    case 'dismissPrompt':
      return <ControlButton printer={id} action="close-prompt" label={t('controls.dismiss')} />;
    case 'switchOn':
      return <ControlButton printer={id} action="set-power" label={t('power.switchOn')} />;
    case 'reconnect':
      return (
        <DialogButton needs="printers.manage" dialog={{ form: 'printer.connect', id }}>
          {t('tasks.actions.reconnect')}
        </DialogButton>
      );
    case 'changeSpool':
      return (
        <DialogButton needs="printer.changeSpool" dialog={{ form: 'printer.changeSpool', id, slot }}>
          {t('tasks.actions.changeSpool', { count: 1 })}
        </DialogButton>
      );
    case 'chooseSpool':
      return <ChooseSpoolButton printer={id} slot={slot} />;
    case 'addSpool': {
      if (job && cause && 'shade' in cause && cause.shade !== undefined)
        return <ShadeButton jobs={[job.id]} colour={cause.colour} shade={cause.shade} />;
      const { material, colour } = cause && 'shortMg' in cause ? cause : {};
      return (
        <DialogButton needs="spool.create" dialog={{ form: 'spool.create', material, colour }}>
          {t('filament.addSpool')}
        </DialogButton>
      );
    }
    case 'addFile':
      return job?.part ? <PickFilesButton target={{ part: job.part }} /> : editJob;
    case 'editJob':
      return editJob;
    case 'resumeJob':
      return (
        <CommandButton needs="job.hold" command={{ type: 'job.hold', id: jobId, held: false }}>
          {t('jobs.resume')}
        </CommandButton>
      );
    case 'addPrinter':
      return (
        <DialogButton needs="printer.create" dialog={{ form: 'printer.create' }}>
          {t('forms.printer.add')}
        </DialogButton>
      );
    case 'editPrinter':
      return (
        <DialogButton needs="printer.edit" dialog={{ form: 'printer.edit', id, expanded: true }}>
          {t('tasks.actions.editPrinter')}
        </DialogButton>
      );
    case 'endMaintenance':
      return (
        <CommandButton needs="printer.maintain" command={{ type: 'printer.maintain', id, on: false }}>
          {t('printers.actions.endMaintenance')}
        </CommandButton>
      );
    case 'loadFilament':
      return <ReviewStart job={jobId} printer={id} label={t('tasks.actions.startAnyway')} />;
    case 'start':
      return <StartJob job={jobId} printer={id} />;
    case 'acceptFile': {
      const fileId = cause?.code === 'mayBeCut' ? cause.fileId : '';
      return (
        <CommandButton
          needs="file.edit"
          command={{ type: 'file.edit', id: fileId, acceptedAsWhole: true }}
          printer={id}
        >
          {t('files.accept')}
        </CommandButton>
      );
    }
    case 'enableControl':
      return (
        <DialogButton needs="settings.edit" dialog={{ form: 'recovery.printerControl' }}>
          {t('recovery.control.open')}
        </DialogButton>
      );
    case 'openPrinter':
      return <OpenLink href={routeHref('printers', id)} />;
    case 'openJob':
      return <OpenLink href={routeHref('jobs', jobId)} />;
    case 'reorder':
      return <OpenLink href={routeHref('filament')} />;
    case 'openShop':
      return <OpenLink href={settingsHref('computers')} />;
  }
}

type StartProps = Readonly<{ job: string; printer: string }>;

/** Starts in one click, unless there is something to check. */
function StartJob({ job, printer }: StartProps) {
  const { t } = useTranslator();
  const start = useDirectStart(printer, job);
  // A start that would also confirm the plate goes through the dialog, because this label does not mention the plate.
  if (start === null || start.command.cleared)
    return <ReviewStart job={job} printer={printer} label={t('tasks.actions.start')} />;
  return (
    <CommandButton
      needs="job.start"
      command={start.command}
      printer={printer}
      icon={<Play size={15} />}
      job={job}
    >
      {t('tasks.actions.startJob', { name: start.name })}
    </CommandButton>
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

function CoolDown({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const isHeating = useLivePrinter(printer, ({ status }) =>
    status?.temperatures.some(({ target }) => target),
  );
  if (!isHeating) return null;
  return (
    <span className="task-second">
      <ControlButton printer={printer} action="cool-down" label={t('controls.coolDown')} />
    </span>
  );
}

type ControlProps = Readonly<{
  printer: string;
  action: 'cool-down' | 'close-prompt' | 'set-power';
  label: string;
}>;

/** Sends a control. A printer that lacks it has to be dealt with in person, so its page opens instead. */
function ControlButton({ printer, action, label }: ControlProps) {
  const { send, isSending } = useSender(printer, `printer:${printer}`);
  const isPower = action === 'set-power';
  const isOffered = useLivePrinter(printer, ({ status }) =>
    isPower ? status?.plug?.on === false : status?.controls.includes(action),
  );
  if (!isOffered) return <OpenLink href={routeHref('printers', printer)} />;
  return (
    <Allowed needs="prints.control">
      <BusyButton busy={isSending(action)} onClick={() => send(action, isPower ? { on: true } : {})}>
        {label}
      </BusyButton>
    </Allowed>
  );
}
