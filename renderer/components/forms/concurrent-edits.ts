/** Shows concurrent changes to a record next to the affected fields, because the last write wins. */
import { createContext, useContext } from 'react';
import { useFormContext } from 'react-hook-form';
import type { Translator } from '#shared/i18n/translator.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatPriority } from '../../lib/format-job.ts';
import type { Values } from './resolver.ts';

/** Current values of the fields that changed since the form opened. */
export const ConcurrentEditsContext = createContext<Values>({});

/**
 * @param initial the record's form values when the form opened
 * @param current its form values now
 */
export const findConcurrentEdits = (initial: Values, current: Values): Values =>
  Object.fromEntries(Object.entries(current).filter(([name, value]) => value !== initial[name]));

/** Returns a hint if the field was changed concurrently. */
export function useConcurrentEditHint(name: string): string | undefined {
  const current = useContext(ConcurrentEditsContext)[name];
  const { getValues } = useFormContext<Values>();
  const translator = useTranslator();
  // No conflict if the user entered the same value.
  if (current === undefined || current === getValues(name)) return undefined;
  return current === ''
    ? translator.t('forms.clearedByOther')
    : translator.t('forms.changedByOther', { value: formatValue(translator, name, current) });
}

/** Formats a raw form value for display. */
function formatValue(translator: Translator, name: string, value: string): string {
  if (name === 'priority') return formatPriority(translator, Number(value));
  if (name === 'dueAt' && !DATE_TIME.test(value)) return translator.day(Date.parse(`${value}T12:00`));
  return DATE_TIME.test(value) ? translator.dateAndTime(Date.parse(value)) : value;
}

/** Value format of a `datetime-local` input. */
const DATE_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/;
