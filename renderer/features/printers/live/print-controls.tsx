import { CircleStop, type LucideIcon, Pause, Play } from 'lucide-react';
import { useState } from 'react';
import type { ButtonControl } from '#shared/contract/controls.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { type ControlTarget, controlTargetOf } from '../../../store/live/live-state.ts';
import { useClients } from '../../../store/clients.ts';
import type { ControlInput } from '../../../store/live/printer-client.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { openDialog } from '../../../store/ui-store.ts';
import { dialogForControl } from '../../today/control-tasks.ts';
import { ConfirmAction, type ConfirmedAction, isConfirmed } from './confirm-action.tsx';

export const CONTROL_ICONS: Readonly<Record<ButtonControl, LucideIcon>> = {
  pause: Pause,
  resume: Play,
  cancel: CircleStop,
};

type PrintControlsProps = Readonly<{
  printer: string;
  /** Where a failure is shown. */
  scope?: string;
  iconsOnly?: boolean;
}>;

/** A button for each control that the printer has and that applies now. */
export function PrintControls({
  printer,
  scope = `printer:${printer}`,
  iconsOnly = false,
}: PrintControlsProps) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const current = useLivePrinter(printer, controlTargetOf);
  const [sending, setSending] = useState<ControlInput['action'] | null>(null);
  // Holds the run that the person saw, even if another begins while the dialog is open.
  const [asking, setAsking] = useState<Readonly<{
    action: ButtonControl & ConfirmedAction;
    target: ControlTarget;
  }> | null>(null);
  const send = async (target: ControlTarget, input: ControlInput) => {
    setSending(input.action);
    await client.control(target, input, scope);
    setSending(null);
  };
  return (
    <Allowed needs="prints.control">
      {current?.actions.map((action) => {
        const Icon = CONTROL_ICONS[action];
        const label = t(`live.actions.${action}`);
        return (
          <BusyButton
            // Pause and Resume are one button, so that it keeps the focus.
            key={action === 'resume' ? 'pause' : action}
            busy={sending === action}
            kind={iconsOnly ? 'quiet' : action === 'resume' ? 'primary' : 'plain'}
            icon={<Icon size={15} />}
            {...(iconsOnly && { title: label, 'aria-label': label })}
            onClick={() => {
              const dialog = dialogForControl(action, printer);
              if (dialog) openDialog(dialog);
              else if (isConfirmed(action)) setAsking({ action, target: current });
              else void send(current, { action });
            }}
          >
            {!iconsOnly && label}
          </BusyButton>
        );
      })}
      {asking && (
        <ConfirmAction
          action={asking.action}
          printers={[printer]}
          onConfirm={(params) => void send(asking.target, { action: asking.action, params })}
          onClose={() => setAsking(null)}
        />
      )}
    </Allowed>
  );
}
