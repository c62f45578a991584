/** Hands a file that was dropped on the window to the import dialog. */
import { useEffect, useEffectEvent } from 'react';
import { type OpenDialog, openDialog, useUiStore } from '../../store/ui-store.ts';

/** The dialog's state is persisted as JSON, so it cannot hold the file itself. */
const dropped = new WeakMap<OpenDialog, File>();

export const isImportable = ({ name }: File): boolean => /\.(csv|tsv|txt|xlsx|json)$/i.test(name);

export function openImport(file: File): void {
  const dialog: OpenDialog = { form: 'import' };
  dropped.set(dialog, file);
  openDialog(dialog);
}

/** Calls `choose` on mount if `openImport` opened the dialog. */
export function useDroppedFile(choose: (file: File) => void): void {
  const onFile = useEffectEvent(choose);
  useEffect(() => {
    const { dialog } = useUiStore.getState();
    const file = dialog === null ? undefined : dropped.get(dialog);
    if (file !== undefined) onFile(file);
  }, []);
}
