/** Shows concurrent changes to a record next to the affected fields, because the last write wins. */
import { createContext, useContext } from 'react';
import { useFormContext } from 'react-hook-form';
import type { Words } from '../../shared/words/words.ts';
import { useWords } from '../store/language.ts';
import { priorityWords } from '../view/job-words.ts';
import type { Values } from './resolver.ts';

/** Current values of the fields that changed since the form opened. */
export const Meanwhile = createContext<Values>({});

/**
 * @param initial the record's form values when the form opened
 * @param current its form values now
 */
export const changedMeanwhile = (atFirst: Values, now: Values): Values =>
  Object.fromEntries(Object.entries(now).filter(([name, value]) => value !== atFirst[name]));

/** Returns a hint if the field was changed concurrently. */
export function useMeanwhile(name: string): string | undefined {
  const now = useContext(Meanwhile)[name];
  const { getValues } = useFormContext<Values>();
  const words = useWords();
  // No conflict if the user entered the same value.
  if (now === undefined || now === getValues(name)) return undefined;
  return now === ''
    ? words.t('forms.emptiedMeanwhile')
    : words.t('forms.meanwhile', { value: readable(words, name, now) });
}

/** Formats a raw form value for display. */
function readable(words: Words, name: string, value: string): string {
  if (name === 'priority') return priorityWords(words, Number(value));
  return MOMENT.test(value) ? words.dateAndTime(Date.parse(value)) : value;
}

/** Value format of a `datetime-local` input. */
const MOMENT = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/;
