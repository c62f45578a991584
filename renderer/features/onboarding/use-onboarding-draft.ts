/** Persists onboarding input as a form draft. */
import { useCallback, useState } from 'react';
import { openDialog, useUiStore } from '../../store/ui-store.ts';
import { saveDraftFields, withDraftFields } from '../../store/drafts/draft-fields.ts';

export type OnboardingValues = Readonly<Record<'name' | 'shop' | 'invitation' | 'address', string>>;

const FORM = { form: 'shop.enter' } as const;
const INITIAL_VALUES = { name: '', shop: '', address: '' };

/** Returns the values and a partial setter. */
export function useOnboardingDraft(): readonly [OnboardingValues, (more: Partial<OnboardingValues>) => void] {
  // An invitation is a secret and is never persisted. The user can paste it again.
  const [invitation, setInvitation] = useState('');
  const saved = useUiStore(({ dialog, draft }) => (dialog?.form === FORM.form ? draft?.values : undefined));
  const update = useCallback(({ invitation: pasted, ...texts }: Partial<OnboardingValues>) => {
    if (pasted !== undefined) setInvitation(pasted);
    if (Object.keys(texts).length === 0) return;
    // Any other open dialog belongs to a shop that this workstation has left.
    if (useUiStore.getState().dialog?.form !== FORM.form) openDialog(FORM);
    saveDraftFields(INITIAL_VALUES, texts);
  }, []);
  return [{ ...withDraftFields(INITIAL_VALUES, saved), invitation }, update];
}
