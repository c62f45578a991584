import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import { type OpenDialog, openDialog, reopenAfterwards, useUiStore } from '../store/ui-store.ts';
import { Allowed } from './allowed.tsx';

type DialogButtonProps = Readonly<{
  needs: Requirement;
  dialog: OpenDialog;
  className?: string;
  /** The form that the button is in comes back afterwards, with what was typed. */
  returns?: boolean;
  children: ReactNode;
}>;

/** A button that opens a dialog. It is hidden from roles that may not use it. */
export function DialogButton({ needs, dialog, className = 'button', returns, children }: DialogButtonProps) {
  const open = () => {
    const before = useUiStore.getState();
    openDialog(dialog);
    if (returns && before.dialog) reopenAfterwards(before.dialog, before.draft);
  };
  return (
    <Allowed needs={needs}>
      <button type="button" className={className} onClick={open}>
        {children}
      </button>
    </Allowed>
  );
}
