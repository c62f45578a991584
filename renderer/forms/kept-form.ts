import { useEffect, useState } from 'react';
import { useForm } from 'react-hook-form';
import type { UseFormReturn } from 'react-hook-form';
import type { z } from 'zod';
import { keepDraft, useDesk } from '../store/desk.ts';
import type { Draft } from '../store/desk.ts';
import { resolverOf } from './resolver.ts';
import type { Values } from './resolver.ts';

export type KeptForm<Body> = Readonly<{
  form: UseFormReturn<Values, unknown, Body>;
  /** Initial field values. */
  defaults: Values;
  /** The saved draft at the time the form opened. */
  draft: Draft | null;
  /** Returns only the edited values, so untouched fields show current data when the draft is restored. */
  typed: () => Values;
}>;

/** Form state for the open dialog. Restores its draft and saves every change to it. */
export function useKeptForm<Body>(schema: z.ZodType<Body>, atFirst: Values): KeptForm<Body> {
  const [defaults] = useState(atFirst);
  const [{ draft }] = useState(() => useDesk.getState());
  const form = useForm<Values, unknown, Body>({ defaultValues: defaults, resolver: resolverOf(schema) });
  const { subscribe, setValue, getValues } = form;
  useEffect(() => {
    for (const [name, value] of Object.entries(draft?.values ?? {})) {
      setValue(name, value, { shouldDirty: true });
    }
    return subscribe({
      formState: { values: true },
      callback: ({ values }) =>
        keepDraft({ values: typedIn(values, defaults), doubt: useDesk.getState().draft?.doubt ?? null }),
    });
  }, [draft, defaults, setValue, subscribe]);
  return { form, defaults, draft, typed: () => typedIn(getValues(), defaults) };
}

const typedIn = (values: Values, defaults: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== defaults[name]));
