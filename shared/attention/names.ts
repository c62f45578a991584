/** Lists the first few names that an item is about: `Ada, Ben, Cy and 2 more`. */
import type { Translator } from '../i18n/translator.ts';
import type { Named } from './item.ts';

const MAX_LISTED = 3;

export function formatNames({ t, andList }: Translator, names: readonly string[]): string {
  const more = names.length - MAX_LISTED;
  return andList(more > 0 ? [...names.slice(0, MAX_LISTED), t('attention.more', { count: more })] : names);
}

export const namesOf = (list: readonly Named[]) => list.map(({ name }) => name);
