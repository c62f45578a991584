import { useEffect, useState } from 'react';
import { useForm, type UseFormReturn } from 'react-hook-form';
import type { z } from 'zod';
import { type Draft, saveDraft, useUiStore } from '../../store/ui-store.ts';
import { createResolver, type Values } from './resolver.ts';

export type DraftForm<Body> = Readonly<{
  form: UseFormReturn<Values, unknown, Body>;
  /** Initial field values. */
  defaults: Values;
  /** The saved draft at the time the form opened. */
  draft: Draft | null;
  /** Returns only the edited values, so untouched fields show current data when the draft is restored. */
  getDirtyValues: () => Values;
}>;

/** Form state for the open dialog. Restores its draft and saves every change to it. */
export function useDraftForm<Body>(schema: z.ZodType<Body>, initialValues: Values): DraftForm<Body> {
  const [defaults] = useState(initialValues);
  const [{ draft }] = useState(() => useUiStore.getState());
  const form = useForm<Values, unknown, Body>({ defaultValues: defaults, resolver: createResolver(schema) });
  const { subscribe, setValue, getValues } = form;
  useEffect(() => {
    for (const [name, value] of Object.entries(draft?.values ?? {})) {
      setValue(name, value, { shouldDirty: true });
    }
    return subscribe({
      formState: { values: true },
      callback: ({ values }) =>
        saveDraft({
          values: pickDirty(values, defaults),
          unconfirmed: useUiStore.getState().draft?.unconfirmed ?? null,
        }),
    });
  }, [draft, defaults, setValue, subscribe]);
  return { form, defaults, draft, getDirtyValues: () => pickDirty(getValues(), defaults) };
}

const pickDirty = (values: Values, defaults: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== defaults[name]));
