/** The answers to a print's alarm, and the fixes for prints that are not watched. */
import { useState } from 'react';
import type { ItemOf, PrintSummary } from '#shared/attention/item.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { type ControlTarget, controlTargetOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { printOnPlate } from '../dispatch/selectors.ts';
import { ConfirmAction } from '../printers/live/confirm-action.tsx';
import { canPrintAgain, clearAfterEjection } from './alarm-answers.ts';
import { OpenLink, CommandButton } from './buttons.tsx';
import { allOf, usePlannedStart } from './direct-start.ts';

type AlarmProps = Readonly<{ item: ItemOf<'alarm'>; print: PrintSummary }>;

/** Every button names the print, so one that is out of date cannot affect the next. */
export function AlarmAnswers({ item, print }: AlarmProps) {
  const { t } = useTranslator();
  const reprints = useReplica(({ tables }) => {
    const record = tables.prints.get(print.id);
    return record !== undefined && canPrintAgain(tables, record);
  });
  if (item.stage === 'finished') return <PartsAnswers item={item} print={print} />;
  return (
    <>
      <DialogButton needs="print.fail" dialog={{ form: 'print.fail', id: print.id }}>
        {t(reprints ? 'alarms.stop' : 'alarms.onlyStop')}
      </DialogButton>
      <AllIsWell item={item} print={print} />
    </>
  );
}

function AllIsWell({ item: { subject, resumes }, print }: AlarmProps) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const runCommand = useRunCommand();
  const target = useLivePrinter(subject.id, controlTargetOf);
  const [asking, setAsking] = useState<ControlTarget | null>(null);
  const [busy, setBusy] = useState(false);
  const scope = `printer:${subject.id}`;
  const dismiss = { type: 'print.dismissAlarm', id: print.id } as const;
  if (!busy && !(resumes && target?.actions.includes('resume')))
    return (
      <CommandButton needs="print.dismissAlarm" command={dismiss} printer={subject.id}>
        {t('alarms.fine')}
      </CommandButton>
    );
  // Resuming comes first, or the pause would be announced as new trouble.
  const resume = async (seen: ControlTarget) => {
    setBusy(true);
    const isResumed = await client.control(seen, { action: 'resume' }, scope);
    setBusy(false);
    if (isResumed) runCommand(dismiss, scope);
  };
  return (
    <Allowed needs="print.dismissAlarm">
      <BusyButton busy={busy} onClick={() => setAsking(target ?? null)}>
        {t('alarms.fineResume')}
      </BusyButton>
      {asking && (
        <ConfirmAction
          action="resume"
          printers={[subject.id]}
          onConfirm={() => void resume(asking)}
          onClose={() => setAsking(null)}
        />
      )}
    </Allowed>
  );
}

function PartsAnswers({ item: { subject }, print }: AlarmProps) {
  const { t } = useTranslator();
  const { id } = print;
  // The dialog for clearing a plate is where single parts are rejected.
  const after = useLivePrinter(subject.id, ({ printer }, tables) => {
    const onPlate = printOnPlate(tables, printer);
    return onPlate?.id === id && onPlate.job !== null && onPlate.parts > 1 && printer.connection?.lastPrint;
  });
  return (
    <>
      <PartsAreGood print={id} printer={subject.id} />
      <CommandButton
        needs="print.correct"
        command={{ type: 'print.correct', id, outcome: 'failed' }}
        printer={subject.id}
      >
        {t('alarms.failed')}
      </CommandButton>
      {after && (
        <span className="task-second">
          <DialogButton needs="printer.clear" dialog={{ form: 'printer.clear', id: subject.id, after }}>
            {t('alarms.badParts')}
          </DialogButton>
        </span>
      )}
    </>
  );
}

/** On a self-clearing printer, it also confirms the plate, and its label says so. */
function PartsAreGood({ print, printer }: Readonly<{ print: string; printer: string }>) {
  const { t } = useTranslator();
  const clear = useLivePrinter(printer, (live, tables) => clearAfterEjection(live, tables, print));
  const planned = usePlannedStart(printer);
  const start = clear ? planned : null;
  return (
    <CommandButton
      needs="print.dismissAlarm"
      command={allOf({ type: 'print.dismissAlarm', id: print }, clear, start?.command)}
      printer={printer}
      job={start?.command.id}
      waits={start === undefined}
    >
      {start
        ? t('alarms.goodClearStart', { name: start.name })
        : t(clear ? 'alarms.goodClear' : 'tasks.actions.partsGood')}
    </CommandButton>
  );
}

export function UnwatchedFix({
  item: { action, printers, lights },
}: Readonly<{ item: ItemOf<'unwatched'> }>) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const [busy, setBusy] = useState(false);
  const lightUp = async () => {
    setBusy(true);
    const input = { action: 'set-light', params: { on: true } } as const;
    await Promise.all(lights.map((printer) => client.control({ printer, file: null }, input, 'page')));
    setBusy(false);
  };
  if (action === 'openPrinters')
    return <OpenLink href={routeHref('printers', printers.length === 1 ? printers[0]?.id : null)} />;
  return action === 'openSettings' ? (
    <Allowed needs="settings.manage">
      <OpenLink href={settingsHref('integrations')} />
    </Allowed>
  ) : (
    <Allowed needs="prints.control">
      <BusyButton busy={busy} onClick={() => void lightUp()}>
        {t('alarms.lightOn')}
      </BusyButton>
    </Allowed>
  );
}
