/** Drafts for forms that do not submit a command. */
import { useState } from 'react';
import { saveDraft, useUiStore } from '../ui-store.ts';

type FieldValues = Readonly<Record<string, string>>;

/**
 * Returns the open form's values and a function that updates them.
 * @param initial read on the first render only
 */
export function useDraftFields<F extends FieldValues>(initial: F): readonly [F, (patch: Partial<F>) => void] {
  const [first] = useState(initial);
  const draft = useUiStore((ui) => ui.draft);
  return [withDraftFields(first, draft?.values), (patch) => saveDraftFields(first, patch as FieldValues)];
}

/** Overlays the saved values on the initial ones, ignoring unknown fields. */
export function withDraftFields<F extends FieldValues>(initial: F, saved: FieldValues = {}): F {
  return { ...initial, ...Object.fromEntries(Object.entries(saved).filter(([name]) => name in initial)) };
}

/** Merges `patch` into the draft. A field without an initial value is always saved. */
export function saveDraftFields(initial: FieldValues, patch: FieldValues): void {
  const texts = { ...useUiStore.getState().draft?.values, ...patch };
  const values = Object.fromEntries(Object.entries(texts).filter(([name, text]) => text !== initial[name]));
  saveDraft({ values, unconfirmed: null });
}

export function clearDraftFields(): void {
  saveDraft({ values: {}, unconfirmed: null });
}
