import type { ReactNode } from 'react';
import type { Requirement } from '#shared/contract/requirements.ts';
import { type OpenDialog, openDialog } from '../store/ui-store.ts';
import { Allowed } from './allowed.tsx';

type DialogButtonProps = Readonly<{
  needs: Requirement;
  dialog: OpenDialog;
  className?: string;
  children: ReactNode;
}>;

/** A button that opens a dialog. It is hidden from roles that may not use it. */
export function DialogButton({ needs, dialog, className = 'button', children }: DialogButtonProps) {
  return (
    <Allowed needs={needs}>
      <button type="button" className={className} onClick={() => openDialog(dialog)}>
        {children}
      </button>
    </Allowed>
  );
}
