/**
 * Names the objects on a mixed plate, and finds their parts again. `PT0142KMQX1` is copy 1 of part PT-0142,
 * and `KMQX` is a hash of the part's model at the time. Slicers reorder and drop objects, so only the name
 * tells which is which.
 */
import type { Plate } from '../files/schema.ts';
import { fnv1a } from '../state/fnv.ts';
import type { Id } from '../text.ts';
import type { Library } from './plates.ts';
import { type Part, type PartModel, sourceOf } from './schema.ts';
import { upperCase } from '../letter-case.ts';

/** The letters of the hash. There are no vowels, so that it never spells a word. */
const LETTERS = 'BCDFGHJKLMNPQRSTVWXZ';
const NAME = /(?<![A-Z\d])PT(\d{4,12})[B-DF-HJ-NP-TV-XZ]{4}(\d{1,2})(?![A-Z\d])/;

function hashOf(model: PartModel): string {
  const hash = fnv1a(sourceOf(model)) >>> 0;
  const letterAt = (place: number) => LETTERS[Math.floor(hash / LETTERS.length ** place) % LETTERS.length];
  return [0, 1, 2, 3].map(letterAt).join('');
}

/** Only generated ids go into object names. An id that a person has chosen could contain any text. */
export const canBeNamed = ({ id }: Pick<Part, 'id'>): boolean => /^PT-\d{4,12}$/.test(id);

export const objectNamesOf = (id: Id, model: PartModel, copies: number): string[] =>
  Array.from({ length: copies }, (_, copy) => `${id.replace('-', '')}${hashOf(model)}${copy + 1}`);

/** Finds the name in a slicer's label, such as `pt0142kmqx1_id_0_copy_0`. */
export const objectNameIn = (label: string): string | undefined => NAME.exec(upperCase(label))?.[0];

/**
 * Why an object on a plate cannot be used:
 * - `unknown`: it is not a part of this shop.
 * - `doubled`: an earlier object has the same name.
 * - `outdated`: its part has since got another model, other settings or a new version.
 */
export const OBJECT_PROBLEMS = ['unknown', 'doubled', 'outdated'] as const;

export type KnownObject = NonNullable<Plate['labelled']>[number] &
  Readonly<{ part: Part | undefined; problem: (typeof OBJECT_PROBLEMS)[number] | null }>;

/** The objects of a plate with their parts. Empty unless PrintRaft has named one of them. */
export function identifyObjects({ parts }: Pick<Library, 'parts'>, { labelled = [] }: Plate): KnownObject[] {
  return labelled.map((object, position) => {
    const [, number, copy] = NAME.exec(object.name) ?? [];
    const part = number === undefined ? undefined : parts.get(`PT-${number}`);
    if (part === undefined) return { ...object, part, problem: 'unknown' };
    const isCurrent =
      part.model !== null &&
      part.supersededBy === null &&
      objectNamesOf(part.id, part.model, Number(copy)).includes(object.name);
    const isFirst = labelled.findIndex(({ name }) => name === object.name) === position;
    return { ...object, part, problem: isCurrent ? (isFirst ? null : 'doubled') : 'outdated' };
  });
}
