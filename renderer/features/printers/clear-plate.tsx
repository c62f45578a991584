import { BrushCleaning } from 'lucide-react';
import { useState } from 'react';
import { isAutomatic } from '../../../shared/domain/dispatch/rules.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { Allowed } from '../../components/allowed.tsx';
import { LastPrint, PrinterWait, NextStart } from '../dispatch/reasons.tsx';
import { clearCommand } from '../dispatch/selectors.ts';
import { useStartsPrint } from '../dispatch/use-starts-print.ts';
import { FaultHold } from './fault-hold.tsx';

type ClearPlateProps = Readonly<{
  printer: string;
  iconOnly?: boolean;
  primary?: boolean;
  /** Asks first if a print may start. Use it in lists, where another printer's row can move under the finger. */
  asks?: boolean;
}>;

/** Marks the build plate as clear so the printer can start again. Renders nothing if that is not needed. */
export function ClearPlate({ printer, iconOnly = false, primary = false, asks = false }: ClearPlateProps) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const command = useLivePrinter(printer, clearCommand);
  const mayStart = useLivePrinter(printer, (live) => isAutomatic(live.printer));
  // The dialog closes if the command changes, so it never confirms a later print.
  const [asking, setAsking] = useState<typeof command>(null);
  const busy = usePendingCommands(
    (pendingCommands) => pendingFor(pendingCommands, 'printer', printer)?.type === 'printer.clear',
  );
  const starts = useStartsPrint(printer, 'clear');
  if (!command) return null;
  const label = command.resume
    ? t(starts ? 'schedule.plate.resumeStart' : 'schedule.plate.resume')
    : t(starts ? 'schedule.plate.start' : 'printers.actions.clear');
  const close = () => setAsking(null);
  const confirm = () => {
    close();
    runCommand(command, `printer:${printer}`);
  };
  return (
    <Allowed needs="printer.clear">
      <BusyButton
        busy={busy}
        kind={primary ? 'primary' : 'plain'}
        {...(iconOnly && { kind: 'quiet', title: label, 'aria-label': label })}
        icon={<BrushCleaning aria-hidden size={15} />}
        onClick={asks && mayStart ? () => setAsking(command) : confirm}
      >
        {!iconOnly && label}
      </BusyButton>
      {asking === command && (
        <Modal title={t('schedule.plate.question', { printer })} onClose={close}>
          <div className="dispatch-dialog">
            <FaultHold printer={printer} readOnly />
            <PrinterWait printer={printer} except="plate" />
            <LastPrint printer={printer} />
            <NextStart printer={printer} />
          </div>
          <footer className="modal-foot">
            <button type="button" className="button" onClick={close}>
              {t('live.confirm.back')}
            </button>
            <button type="button" className="button primary" onClick={confirm}>
              {label}
            </button>
          </footer>
        </Modal>
      )}
    </Allowed>
  );
}
