/** Persists onboarding input as a form draft. */
import { useCallback, useState } from 'react';
import { openDialog, useDesk } from '../store/desk.ts';
import { keepTyped, withTyped } from '../store/typed.ts';

/** `name` is null until the user edits the default computer name. */
export type Typed = Readonly<{ name: string | null; shop: string; invitation: string; address: string }>;

const FORM = { form: 'shop.enter' } as const;
const AT_FIRST = { shop: '', address: '' };

/** Returns the values and a partial setter. */
export function useTypedHere(): readonly [Typed, (more: Partial<Typed>) => void] {
  // An invitation is a secret and is never persisted. The user can paste it again.
  const [invitation, setInvitation] = useState('');
  const kept = useDesk(({ dialog, draft }) => (dialog?.form === FORM.form ? draft?.values : undefined));
  const onTyped = useCallback(({ invitation: pasted, name, ...more }: Partial<Typed>) => {
    if (pasted !== undefined) setInvitation(pasted);
    const texts = { ...more, ...(typeof name === 'string' && { name }) };
    if (Object.keys(texts).length === 0) return;
    // Any other open dialog belongs to a shop that this workstation has left.
    if (useDesk.getState().dialog?.form !== FORM.form) openDialog(FORM);
    keepTyped(AT_FIRST, texts);
  }, []);
  return [{ name: kept?.name ?? null, ...withTyped(AT_FIRST, kept), invitation }, onTyped];
}
