/** The buttons of Today's rows about an ejection. */
import { OctagonX } from 'lucide-react';
import { useState } from 'react';
import type { ItemOf } from '#shared/attention/item.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { controlTargetOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Confirm } from '../printers/controls/printer-controls.tsx';
import { useSender } from '../printers/controls/use-sender.ts';
import { OpenLink, CommandButton } from '../today/buttons.tsx';

export function ReachAnswers({ printer: id }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  return (
    <>
      <CommandButton
        needs="printer.edit"
        command={{ type: 'printer.edit', id, clears: 'plate' }}
        printer={id}
      >
        {t('ejection.clears.plate')}
      </CommandButton>
      <DialogButton needs="printer.edit" dialog={{ form: 'printer.ejection', id, isArea: true }}>
        {t('ejection.reach.area')}
      </DialogButton>
    </>
  );
}

export function EndOverrun({ item: { action, subject } }: Readonly<{ item: ItemOf<'overrun'> }>) {
  if (action === 'openPrinter') return <OpenLink href={routeHref('printers', subject.id)} />;
  const Button = action === 'cancel' ? StopEjection : EmergencyStop;
  return (
    <Allowed needs="prints.control">
      <Button printer={subject.id} />
    </Allowed>
  );
}

/** The parts are made, so nothing is lost and nothing has to be confirmed. */
function StopEjection({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const target = useLivePrinter(printer, controlTargetOf);
  const [busy, setBusy] = useState(false);
  if (!target) return null;
  const stop = async () => {
    setBusy(true);
    await client.control(target, { action: 'cancel' }, `printer:${printer}`);
    setBusy(false);
  };
  return (
    <BusyButton busy={busy} onClick={() => void stop()}>
      {t('ejection.overrun.stop')}
    </BusyButton>
  );
}

function EmergencyStop({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const sender = useSender(printer, `printer:${printer}`);
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setAsking(true)}>
        <OctagonX size={15} />
        {t('controls.emergency-stop.action')}
      </button>
      {isAsking && (
        <Confirm printer={printer} action="emergency-stop" sender={sender} onClose={() => setAsking(false)} />
      )}
    </>
  );
}
