import { CircleStop, Pause, Play } from 'lucide-react';
import { useState } from 'react';
import type { ControlAction } from '../../../../shared/contract/printer-control.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { Modal } from '../../../components/modal.tsx';
import { type ControlTarget, controlTargetOf } from '../../../store/live/live-state.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useClients } from '../../../store/clients.ts';

export const CONTROL_ICONS = { pause: Pause, resume: Play, cancel: CircleStop } as const;

type PrintControlsProps = Readonly<{
  printer: string;
  /** Where a failure is shown. */
  scope?: string;
  iconsOnly?: boolean;
}>;

/** Pause, Resume and Cancel. Pausing is harmless and may be urgent, so only the other two ask first. */
export function PrintControls({
  printer,
  scope = `printer:${printer}`,
  iconsOnly = false,
}: PrintControlsProps) {
  const { t } = useTranslator();
  const client = useClients().printers;
  const current = useLivePrinter(printer, controlTargetOf);
  const [sending, setSending] = useState<ControlAction | null>(null);
  // Holds the run that the person saw, even if another begins while the dialog is open.
  const [asking, setAsking] = useState<Readonly<{
    action: 'resume' | 'cancel';
    target: ControlTarget;
  }> | null>(null);
  const send = async (target: ControlTarget, action: ControlAction) => {
    setSending(action);
    await client.control(target, action, scope);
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
            icon={<Icon aria-hidden size={15} />}
            {...(iconsOnly && { title: label, 'aria-label': label })}
            onClick={() =>
              action === 'pause' ? void send(current, action) : setAsking({ action, target: current })
            }
          >
            {!iconsOnly && label}
          </BusyButton>
        );
      })}
      {asking && (
        <ConfirmAction
          action={asking.action}
          printers={[printer]}
          onConfirm={() => void send(asking.target, asking.action)}
          onClose={() => setAsking(null)}
        />
      )}
    </Allowed>
  );
}

export type ConfirmedAction = 'resume' | 'cancel' | 'clear';

type ConfirmActionProps = Readonly<{
  action: ConfirmedAction;
  printers: readonly string[];
  onConfirm: () => void;
  onClose: () => void;
}>;

/** Asks before an action with physical consequences. Unlike a form, it is not restored after a reload. */
export function ConfirmAction({ action, printers, onConfirm, onClose }: ConfirmActionProps) {
  const { t, andList, printerName } = useTranslator();
  const count = printers.length;
  const confirm = () => {
    onClose();
    onConfirm();
  };
  return (
    <Modal
      title={t(`live.confirm.${action}.title`, { count })}
      description={t(`live.confirm.${action}.text`, { printers: andList(printers.map(printerName)) })}
      onClose={onClose}
    >
      <footer className="modal-foot">
        <button type="button" className="button" onClick={onClose}>
          {t('live.confirm.back')}
        </button>
        <button
          type="button"
          className={`button ${action === 'cancel' ? 'danger' : 'primary'}`}
          onClick={confirm}
        >
          {t(`live.actions.${action}`)}
        </button>
      </footer>
    </Modal>
  );
}
