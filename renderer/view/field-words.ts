/** Formats field names and values for the activity log. */
import type { Told } from '../../shared/domain/activity.ts';
import { fields as catalogue } from '../../shared/words/en/fields.ts';
import { forms } from '../../shared/words/en/forms.ts';
import type { Words } from '../../shared/words/words.ts';
import { priorityWords } from './job-words.ts';

/** Ordering and derived fields, which are of no interest to users. */
const UNTOLD: Readonly<Record<Told, ReadonlySet<string>>> = {
  filaments: new Set(['id', 'createdAt']),
  spools: new Set(['id', 'createdAt']),
  printers: new Set(['id', 'createdAt']),
  jobs: new Set(['id', 'createdAt', 'rank', 'orderDueAt']),
  prints: new Set(['id', 'earlier']),
};

export const isTold = (table: Told, field: string) => !UNTOLD[table].has(field);

const isNamed = (field: string): field is keyof typeof catalogue.names =>
  Object.hasOwn(catalogue.names, field);
const isState = (value: string): value is keyof typeof catalogue.states =>
  Object.hasOwn(catalogue.states, value);

const hasLabel = (field: string): field is keyof typeof forms.fields => Object.hasOwn(forms.fields, field);

/** A field's name within a sentence. Falls back to its form label, then to its key (a field from a newer version). */
export function fieldName({ t }: Words, field: string): string {
  if (isNamed(field)) return t(`fields.names.${field}`);
  return hasLabel(field) ? t(`forms.fields.${field}`) : field;
}

/** Formats a value, such as `402 g`, `0.4, 0.6 mm` or `yes`. An empty value is `none`. */
export function valueWords(words: Words, field: string, value: unknown): string {
  const { t } = words;
  if (value === null || value === undefined || value === '') return t('fields.nothing');
  if (Array.isArray(value)) return listWords(words, field, value);
  if (typeof value === 'boolean') return t(value ? 'fields.yes' : 'fields.no');
  if (field === 'priority') return priorityWords(words, Number(value));
  if (typeof value === 'number') return numberWords(words, field, value);
  if (typeof value !== 'string') return JSON.stringify(value);
  return STATE_FIELDS.has(field) && isState(value) ? t(`fields.states.${value}`) : value;
}

/** These fields hold enum values rather than user text. */
const STATE_FIELDS: ReadonlySet<string> = new Set(['state', 'status', 'outcome']);

function listWords({ t, number }: Words, field: string, values: readonly unknown[]): string {
  if (values.length === 0) return t('fields.nothing');
  if (field === 'nozzlesUm')
    return t('fields.mm', { numbers: values.map((um) => number(Number(um) / 1_000)).join(', ') });
  return values.map(String).join(', ');
}

function numberWords({ t, ...words }: Words, field: string, value: number): string {
  if (field === 'densityMgPerCm3') return t('fields.density', { number: words.number(value / 1_000) });
  if (field.endsWith('Mg')) return words.grams(value);
  if (field.endsWith('Um')) return words.millimetres(value);
  if (field.endsWith('Mm')) return t('fields.mm', { numbers: words.number(value) });
  if (field.endsWith('Cents')) return words.money(value);
  if (field.endsWith('Seconds')) return words.span(value * 1_000);
  if (field.endsWith('At')) return words.dateAndTime(value);
  return field.endsWith('C') ? t('fields.celsius', { number: words.number(value) }) : words.number(value);
}
