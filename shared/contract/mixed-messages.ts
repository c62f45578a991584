import { type KnownObject, OBJECT_PROBLEMS } from '../domain/parts/object-names.ts';
import type { Translator } from '../i18n/translator.ts';
import { distinct } from '../lib/arrays.ts';

type Returned = Readonly<{ isQueued: boolean; objects: readonly Pick<KnownObject, 'name' | 'problem'>[] }>;

/** A sentence for each kind of stray on a returned plate, and one if it is not printed. */
export function formatProblems({ t, andList }: Translator, { objects, isQueued }: Returned): string[] {
  const strays = OBJECT_PROBLEMS.flatMap((kind) => {
    const names = distinct(objects.flatMap(({ name, problem }) => (problem === kind ? name : [])));
    return names.length > 0 ? t(`mixed.strays.${kind}`, { names: andList(names) }) : [];
  });
  return isQueued ? strays : [...strays, t('mixed.returned.unwanted')];
}
