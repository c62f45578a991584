import { useState, type ReactNode } from 'react';
import type { MembershipAction } from '#shared/contract/membership.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { DraftPrompt } from '../../../components/forms/draft-prompt.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useUiStore } from '../../../store/ui-store.ts';
import { useMembershipAction } from '../../../store/membership/membership-context.ts';

type ActionDialogProps = Readonly<{
  title: string;
  description: string;
  submit: string;
  danger?: boolean;
  /** Null while the input is incomplete. */
  action: MembershipAction | null;
  onClose: () => void;
  children?: ReactNode;
}>;

/** Confirms a membership change. Stays open and shows the reason if it is refused. */
export function ActionDialog(props: ActionDialogProps) {
  const { title, description, submit, danger = false, action, onClose, children } = props;
  const { busy, errorMessage, manage } = useMembershipAction();
  const [dialog] = useState(() => useUiStore.getState().dialog);
  const send = async () => {
    if (action === null) return;
    const result = await manage(action);
    // The user may have closed this dialog and opened another in the meantime.
    if (result.ok && useUiStore.getState().dialog === dialog) onClose();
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
        {children !== undefined && <DraftPrompt />}
        {children !== undefined && <fieldset className="fields">{children}</fieldset>}
        <FormError message={errorMessage} />
        <footer className="modal-foot">
          <CloseButton />
          <BusyButton type="submit" kind={danger ? 'danger' : 'primary'} busy={busy}>
            {submit}
          </BusyButton>
        </footer>
      </form>
    </Modal>
  );
}
