/** Guesses from their names which parts are the same thing. It changes nothing: a person decides. */
import { compareNatural } from '../../lib/strings.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import type { Product } from '../catalogue/schema.ts';
import { lowerCase } from '../letter-case.ts';
import type { LibraryFile } from '../files/schema.ts';
import { isSameModel } from '../machines/models.ts';
import type { Shop } from '../model.ts';
import { memoize } from '../memoize.ts';
import { nameKey, partName, platePartName } from './name.ts';
import {
  findPlate,
  isInMaterial,
  type Library,
  type LibraryPlate,
  mainMaterial,
  platesOf,
} from './plates.ts';
import { isScaled, type Part } from './schema.ts';

/**
 * Newer parts (`others`) that are probably the same thing as `part`, sliced for another printer or in a later
 * version.
 */
export type Match = Readonly<{
  part: Part;
  others: readonly Part[];
  /** Each list has the versions of one plate, oldest first. There are at least two. */
  revisions: readonly (readonly LibraryPlate[])[];
}>;

/** One question for a person. It has a match for each plate of a project, and usually just one. */
export type Suggestion = readonly Match[];

const partKey = weakMemo(({ name }: Pick<Part, 'name'>) => nameKey(name.replace(/ #\d+$/, '')));
const fileKey = weakMemo((file: LibraryFile) => nameKey(partName(file.name, file)));

const nameWithId = ({ name, id }: Part) => `${name} ${id}`;

/**
 * The name to give a model's download for slicing by hand. It includes the id if another model has the same
 * name, so that the sliced file is matched to the right part.
 */
export function nameForSlicer({ parts }: Pick<Shop, 'parts'>, part: Part): string {
  const isNamesake = (other: Part) =>
    other.id !== part.id && other.model !== null && partKey(other) === partKey(part);
  return [...parts.values()].some(isNamesake) ? nameWithId(part) : part.name;
}

/**
 * The keys by which a part is matched to others: its name, its name without the printer, its files' names, and for a
 * model its name with its id. Each includes a plate number, because the plates of one project share a name but are
 * different things.
 */
function keysOf({ files }: Library, part: Part): string[] {
  const refs = part.model
    ? [{ ...part.model, plateIndex: 1 }, ...part.plates.filter(({ member }) => !member)]
    : part.plates;
  const ofFiles = refs.flatMap(({ fileId, plateIndex }) => {
    const file = files.get(fileId);
    return file ? `${fileKey(file)}#${plateIndex}` : [];
  });
  const ownKey = `${partKey(part)}#${refs[0]?.plateIndex}`;
  const ofModel = part.model ? [`${nameKey(nameWithId(part))}#1`] : [];
  const first = ofFiles.includes(ownKey) ? ownKey : `${partKey(part)}#1`;
  const name = withoutPrinter({ files }, part);
  const bare = name === part.name ? first : `${partKey({ name })}#${refs[0]?.plateIndex}`;
  return [first, bare, ...ofFiles, ...ofModel];
}

const lettersAndDigits = (text: string) => lowerCase(text).replace(/[^a-z\d]/g, '');

/**
 * A part's name without the printer that it is sliced for: `Vase` for `Vase A1`. But `A1` could also mean one
 * tile of a grid, so the name changes only when a person merges the part with the same thing for another
 * printer.
 */
export function withoutPrinter({ files }: Pick<Library, 'files'>, { name, plates }: Part): string {
  const model = files.get(plates[0]?.fileId)?.printerModel;
  return model ? withoutModel(`${model}\n${name}`) : name;
}

const withoutModel = memoize((key) => {
  const [model = '', name = ''] = key.split('\n');
  const [, stem = '', number = ''] = /^(.*?)( #\d+)?$/.exec(name) ?? [];
  const names = model
    .split(' ')
    .map((_, position, words) => lettersAndDigits(words.slice(position).join('')));
  for (const gap of stem.matchAll(/[ -]+/g)) {
    const end = stem.slice(gap.index + gap[0].length);
    const isPrinter = names.includes(lettersAndDigits(end)) || isSameModel(end, model);
    if (isPrinter && gap.index > 0) return stem.slice(0, gap.index) + number;
  }
  return name;
});

/** The project and the plate that a part comes from, if it still has the name that it got from a named plate. */
function originOf({ files }: Library, { name, plates: [ref] }: Part) {
  const file = ref && files.get(ref.fileId);
  const plate = file && findPlate(file, ref.plateIndex);
  if (!file || plate?.name === undefined || name !== platePartName(file, plate)) return undefined;
  return { project: fileKey(file), key: `${fileKey(file)}#${plate.index}` };
}

/**
 * Returns a function that says whether one product lists both parts, such as its small and its large vase.
 * Such parts are different things.
 */
function listedTogether({ products }: Pick<Shop, 'products'>): (a: Part, b: Part) => boolean {
  const uses = () =>
    products
      .values()
      .flatMap(({ retired, parts }) => (retired ? [] : parts.map(({ part }) => ({ part, parts }))));
  let byPart: Map<string, Pick<Product, 'parts'>[]> | undefined;
  return (a, b) =>
    ((byPart ??= Map.groupBy(uses(), ({ part }) => part)).get(a.id) ?? []).some(({ parts }) =>
      parts.some(({ part }) => part === b.id),
    );
}

/**
 * Returns the open questions, the one with the newest part last. A renamed part is also known by its files' names.
 * @param mayCorrect whether a model may be a new version of an older part with its name
 */
export function suggestions(
  shop: Pick<Shop, 'parts' | 'files' | 'products'>,
  mayCorrect: (model: Part, older: Part) => boolean = () => false,
): Suggestion[] {
  const oldestFirst = [...shop.parts.values()]
    .filter(({ personal, supersededBy }) => personal === null && supersededBy === null)
    .filter(({ plates, model }) => plates.length > 0 || model !== null)
    .sort((a, b) => a.createdAt - b.createdAt || compareNatural(a.id, b.id));
  const known = new Map<string, Part>();
  // A submitter's part is compared only with their own. A part of the shop may also be the sliced form of a
  // submitter's model, so this map has those too.
  const forShop = new Map<string, Part>();
  const olderThan = ({ submittedBy }: Part, key: string) =>
    submittedBy === null ? forShop.get(key) : known.get(`${submittedBy}/${key}`);
  const newer = new Map<Part, Part[]>();
  const corrections = new Map<Part, Part[]>();
  const corrected = new Map<Part, Part>();
  const areListedTogether = listedTogether(shop);
  for (const part of oldestFirst) {
    const keys = keysOf(shop, part);
    const [ownKey = '', bare = ''] = keys;
    if (part.model && !part.distinct) {
      const last = known.get(`${part.submittedBy}/${ownKey}`);
      const first = last && (corrected.get(last) ?? last);
      if (first && first.model?.fileId !== part.model.fileId && mayCorrect(part, first)) {
        corrected.set(part, first);
        corrections.set(first, [...(corrections.get(first) ?? []), part]);
      }
    }
    const namesake =
      olderThan(part, ownKey) ?? olderThan(part, originOf(shop, part)?.key ?? '') ?? olderThan(part, bare);
    const group = namesake ? [namesake, ...(newer.get(namesake) ?? [])] : [];
    const isSeparatePart =
      part.distinct || part.model || group.some((other) => areListedTogether(part, other));
    const older = isSeparatePart ? undefined : namesake;
    if (older) newer.set(older, [...(newer.get(older) ?? []), part]);
    else
      // A scaled part is not known by its file's name, which stands for the part at 100%.
      for (const key of isScaled(part) ? [ownKey, ...keys.slice(-1)] : keys) {
        known.set(`${part.submittedBy}/${key}`, part);
        const mayBeSliced = part.model && (part.plates.length === 0 || !known.has(`null/${key}`));
        if (mayBeSliced || part.submittedBy === null) forShop.set(key, part);
      }
  }
  const addedAt = (parts: readonly Part[]) => parts.at(-1)?.createdAt ?? 0;
  const matches = [...newer]
    .sort(([, a], [, b]) => addedAt(a) - addedAt(b))
    .map(([older, others]) => matchOf(shop, older, others));
  return [
    ...Map.groupBy(
      matches,
      ({ others: [first] }) =>
        first && `${first.submittedBy}/${originOf(shop, first)?.project ?? partKey(first)}`,
    ).values(),
    ...[...corrections].map(([older, others]) => [matchOf(shop, older, others)]),
  ];
}

/** The plates that a part would print, even if it is an earlier version. */
export const platesIfCurrent = (library: Library, part: Part) =>
  platesOf(library, { ...part, supersededBy: null });

export function matchOf(library: Library, part: Part, others: readonly Part[]): Match {
  const added = others.flatMap((other) => platesIfCurrent(library, other));
  return { part, others, revisions: revisionsOf(platesOf(library, part), added) };
}

export type Setup = Pick<LibraryPlate, 'file' | 'filaments'>;

/** Whether two plates are for the same printer model, nozzle and material, so that one can be the other's revision. */
export function isSameSetup(a: Setup, b: Setup): boolean {
  const { printerModel, nozzleUm } = a.file;
  const other = b.file.printerModel;
  const isModel = printerModel && other ? isSameModel(printerModel, other) : printerModel === other;
  return isModel && nozzleUm === b.file.nozzleUm && isInMaterial(a, mainMaterial(b.filaments));
}

/**
 * Whether two plates may have the same layout. A plate with another quantity is more likely a second layout
 * than a correction.
 */
const canBeSameLayout = (a: LibraryPlate, b: LibraryPlate) =>
  a.quantity === b.quantity || a.quantityFrom === 'guess' || b.quantityFrom === 'guess';

function revisionsOf(current: readonly LibraryPlate[], added: readonly LibraryPlate[]): LibraryPlate[][] {
  const lists = current.map((plate) => [plate]);
  for (const plate of added) {
    const versions = lists.findLast((list) =>
      list.every((old) => isSameSetup(old, plate) && canBeSameLayout(old, plate)),
    );
    if (versions) versions.push(plate);
    else lists.push([plate]);
  }
  return lists.filter(({ length }) => length > 1);
}
