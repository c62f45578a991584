import { BrushCleaning } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { Allowed } from '../../components/allowed.tsx';

/** Marks the build plate as clear so the printer can start again. */
export function ClearPlate({ printer, iconOnly = false }: Readonly<{ printer: string; iconOnly?: boolean }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const busy = usePendingCommands(
    (pendingCommands) => pendingFor(pendingCommands, 'printer', printer)?.type === 'printer.clear',
  );
  const label = t('printers.actions.clear');
  return (
    <Allowed needs="printer.clear">
      <BusyButton
        busy={busy}
        {...(iconOnly && { kind: 'quiet', title: label, 'aria-label': label })}
        icon={<BrushCleaning aria-hidden size={15} />}
        onClick={() => runCommand({ type: 'printer.clear', id: printer }, `printer:${printer}`)}
      >
        {!iconOnly && label}
      </BusyButton>
    </Allowed>
  );
}
