/** Drafts for forms that do not submit a command. */
import { useState } from 'react';
import { keepDraft, useDesk } from './desk.ts';

type Texts = Readonly<Record<string, string>>;

/**
 * Returns the open form's values and a function that updates them.
 * @param initial read on the first render only
 */
export function useTyped<F extends Texts>(atFirst: F): readonly [F, (more: Partial<F>) => void] {
  const [first] = useState(atFirst);
  const draft = useDesk((desk) => desk.draft);
  return [withTyped(first, draft?.values), (more) => keepTyped(first, more as Texts)];
}

/** Overlays the saved values on the initial ones, ignoring unknown fields. */
export function withTyped<F extends Texts>(atFirst: F, kept: Texts = {}): F {
  return { ...atFirst, ...Object.fromEntries(Object.entries(kept).filter(([name]) => name in atFirst)) };
}

/** Merges `patch` into the draft. A field without an initial value is always saved. */
export function keepTyped(atFirst: Texts, more: Texts): void {
  const texts = { ...useDesk.getState().draft?.values, ...more };
  const values = Object.fromEntries(Object.entries(texts).filter(([name, text]) => text !== atFirst[name]));
  keepDraft({ values, doubt: null });
}

export function forgetTyped(): void {
  keepDraft({ values: {}, doubt: null });
}
