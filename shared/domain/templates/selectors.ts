/**
 * Finds the parameters that make a template draw one colour at a time, here called selectors. Their names and
 * values differ from template to template.
 */
import { distinct } from '../../lib/arrays.ts';
import { memoize } from '../memoize.ts';
import type { TemplateColours } from '../parts/template-schema.ts';
import { literalIn, parametersOf } from './parameters.ts';

type Value = TemplateColours['values'][number];

/**
 * `values` is sorted so that the likeliest value for the main colour comes first, and the likeliest for the
 * second colour next.
 */
export type Selector = Readonly<{ parameter: string; values: readonly Value[] }>;

const COMPARISON = /(\w+)\s*[=!]=\s*("[^"\\\n]*"|\d+\b)/g;
const LIKE_THE_WHOLE = /all|both|full|whole|beide/i;
const LIKE_THE_TEXT = /text|name|letter|inlay|schrift/i;
const LIKE_THE_BASE = /base|plate|body|back/i;

function rankOf(value: Value): number {
  const word = String(value);
  if (LIKE_THE_WHOLE.test(word)) return 3;
  return LIKE_THE_BASE.test(word) ? 0 : LIKE_THE_TEXT.test(word) ? 1 : 2;
}

/**
 * The template's possible selectors: its parameters with a list of choices, and the variables that it compares with
 * several values, even hidden ones.
 */
export const selectorsOf = memoize((source): readonly Selector[] => {
  const listed = parametersOf(source).flatMap(({ name, choices }) =>
    (choices ?? []).map(({ value }) => ({ name, value })),
  );
  const compared = Array.from(source.matchAll(COMPARISON), ([, name = '', value = '']) => ({
    name,
    value: literalIn(value),
  }));
  const assigned = new Set(Array.from(source.matchAll(/^(\w+)\s*=(?!=)/gm), ([, name]) => name));
  const uses = [...listed, ...compared.filter(({ name }) => assigned.has(name))];
  return [...Map.groupBy(uses, ({ name }) => name)].flatMap(([parameter, all]) => {
    const values = distinct(
      all.flatMap(({ value = '' }) => (typeof value === 'boolean' || value === '' ? [] : value)),
    );
    return values.length > 1 ? { parameter, values: values.sort((a, b) => rankOf(a) - rankOf(b)) } : [];
  });
});
