import { useState, type ReactNode } from 'react';
import type { Action } from '../../../shared/contract/membership.ts';
import { BusyButton } from '../../parts/busy-button.tsx';
import { Unfinished } from '../../forms/unfinished.tsx';
import { FormSaid } from '../../parts/form-said.tsx';
import { Modal } from '../../parts/modal.tsx';
import { useDesk } from '../../store/desk.ts';
import { useWords } from '../../store/language.ts';
import { useManaging } from '../../store/manager-context.ts';

type ActionDialogProps = Readonly<{
  title: string;
  description: string;
  submit: string;
  danger?: boolean;
  /** Null while the input is incomplete. */
  action: Action | null;
  onClose: () => void;
  children?: ReactNode;
}>;

/** Confirms a membership change. Stays open and shows the reason if it is refused. */
export function ActionDialog(props: ActionDialogProps) {
  const { title, description, submit, danger = false, action, onClose, children } = props;
  const { t } = useWords();
  const { busy, sentence, manage } = useManaging();
  const [dialog] = useState(() => useDesk.getState().dialog);
  const send = async () => {
    if (action === null) return;
    const answer = await manage(action);
    // The user may have closed this dialog and opened another in the meantime.
    if (answer.ok && useDesk.getState().dialog === dialog) onClose();
  };
  return (
    <Modal title={title} description={description} onClose={onClose}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void send();
        }}
      >
        {children !== undefined && <Unfinished />}
        {children !== undefined && <fieldset className="fields">{children}</fieldset>}
        <FormSaid sentence={sentence} />
        <footer className="modal-foot">
          <BusyButton busy={false} onClick={onClose}>
            {t('shop.cancel')}
          </BusyButton>
          <BusyButton type="submit" kind={danger ? 'danger' : 'primary'} busy={busy}>
            {submit}
          </BusyButton>
        </footer>
      </form>
    </Modal>
  );
}
