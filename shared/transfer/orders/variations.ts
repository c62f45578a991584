/** A line's values in one cell. A buyer's text can look like further values, and the cell is then JSON. */
import { isSameValue } from '../../domain/canonical.ts';
import { type OrderedValue, ValuesInput } from '../../domain/catalogue/option-schema.ts';
import { parseOptions } from '../../domain/stores/values.ts';

export function writeVariations(given: readonly OrderedValue[]): string {
  const values = given.map(({ option, value }) => ({ option, value }));
  const text = values.map(({ option, value }) => (option === '' ? value : `${option}: ${value}`)).join(' | ');
  return isSameValue(readVariations(text), values) ? text : JSON.stringify(values);
}

export function readVariations(text: string, isDeclaredText?: (option: string) => boolean): OrderedValue[] {
  try {
    if (text.startsWith('[{"')) return ValuesInput.parse(JSON.parse(text));
  } catch {
    // Then it is a text like any other.
  }
  return parseOptions(text, isDeclaredText);
}
