/** Guesses from their names which parts are the same thing. It changes nothing: a person decides. */
import { compareNatural } from '../../lib/strings.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import type { LibraryFile } from '../files/schema.ts';
import { isSameModel } from '../machines/models.ts';
import type { Shop } from '../model.ts';
import { nameKey, partName, platePartName } from './name.ts';
import {
  findPlate,
  isInMaterial,
  type Library,
  type LibraryPlate,
  mainMaterial,
  platesOf,
} from './plates.ts';
import type { Part } from './schema.ts';

/** Newer parts that are probably `part`, for another printer or in a later version. */
export type Match = Readonly<{
  part: Part;
  others: readonly Part[];
  /** Each list has the versions of one plate, oldest first. There are at least two. */
  revisions: readonly (readonly LibraryPlate[])[];
}>;

/** One question for a person. It has a match for each plate of a project, and usually just one. */
export type Suggestion = readonly Match[];

const partKey = weakMemo(({ name }: Part) => nameKey(name.replace(/ #\d+$/, '')));
const fileKey = weakMemo((file: LibraryFile) => nameKey(partName(file.name, file)));

const nameWithId = ({ name, id }: Part) => `${name} ${id}`;

/** What to call a model that is sliced by hand, so that the result is offered to its own part and not to a namesake. */
export function nameForSlicer({ parts }: Pick<Shop, 'parts'>, part: Part): string {
  const isNamesake = (other: Part) =>
    other.id !== part.id && other.model !== null && partKey(other) === partKey(part);
  return [...parts.values()].some(isNamesake) ? nameWithId(part) : part.name;
}

/** The plates of one project have the same name but are different things, so a key includes the plate's number. */
function keysOf({ files }: Library, part: Part): string[] {
  const refs = part.model ? [{ ...part.model, plateIndex: 1 }, ...part.plates] : part.plates;
  const ofFiles = refs.flatMap(({ fileId, plateIndex }) => {
    const file = files.get(fileId);
    return file ? `${fileKey(file)}#${plateIndex}` : [];
  });
  const own = `${partKey(part)}#${refs[0]?.plateIndex}`;
  const ofModel = part.model ? [`${nameKey(nameWithId(part))}#1`] : [];
  return [ofFiles.includes(own) ? own : `${partKey(part)}#1`, ...ofFiles, ...ofModel];
}

/** Where a part comes from, if it still has the name that it got from a named plate. */
function originOf({ files }: Library, { name, plates: [ref] }: Part) {
  const file = ref && files.get(ref.fileId);
  const plate = file && findPlate(file, ref.plateIndex);
  if (!file || plate?.name === undefined || name !== platePartName(file, plate)) return undefined;
  return { project: fileKey(file), key: `${fileKey(file)}#${plate.index}` };
}

/** Returns the open questions, the one with the newest part last. A renamed part is also known by its files' names. */
export function suggestions(shop: Pick<Shop, 'parts' | 'files'>): Suggestion[] {
  const oldestFirst = [...shop.parts.values()]
    .filter(({ plates, model, personal }) => personal === null && (plates.length > 0 || model !== null))
    .sort((a, b) => a.createdAt - b.createdAt || compareNatural(a.id, b.id));
  const known = new Map<string, Part>();
  // Only a person's own files are versions of each other, but the shop may have sliced a submitter's model.
  const forShop = new Map<string, Part>();
  const olderThan = ({ submittedBy }: Part, key: string) =>
    submittedBy === null ? forShop.get(key) : known.get(`${submittedBy}/${key}`);
  const newer = new Map<Part, Part[]>();
  for (const part of oldestFirst) {
    const keys = keysOf(shop, part);
    // Customers send different models under one name, such as `part.stl`.
    const namesake = olderThan(part, keys[0] ?? '') ?? olderThan(part, originOf(shop, part)?.key ?? '');
    const older = part.distinct || part.model ? undefined : namesake;
    if (older) newer.set(older, [...(newer.get(older) ?? []), part]);
    else
      for (const key of keys) {
        known.set(`${part.submittedBy}/${key}`, part);
        const mayBeSliced = part.model && (part.plates.length === 0 || !known.has(`null/${key}`));
        if (mayBeSliced || part.submittedBy === null) forShop.set(key, part);
      }
  }
  const addedAt = (parts: readonly Part[]) => parts.at(-1)?.createdAt ?? 0;
  const matches = [...newer]
    .sort(([, a], [, b]) => addedAt(a) - addedAt(b))
    .map(([older, others]) => {
      const added = others.flatMap((other) => platesOf(shop, other));
      return { part: older, others, revisions: revisionsOf(platesOf(shop, older), added) };
    });
  return [
    ...Map.groupBy(
      matches,
      ({ others: [first] }) =>
        first && `${first.submittedBy}/${originOf(shop, first)?.project ?? partKey(first)}`,
    ).values(),
  ];
}

export type Setup = Pick<LibraryPlate, 'file' | 'filaments'>;

/** Whether two plates are for the same printer model, nozzle and material, so that one can be the other's revision. */
export function isSameSetup(a: Setup, b: Setup): boolean {
  const { printerModel, nozzleUm } = a.file;
  const other = b.file.printerModel;
  const isModel = printerModel && other ? isSameModel(printerModel, other) : printerModel === other;
  return isModel && nozzleUm === b.file.nozzleUm && isInMaterial(a, mainMaterial(b.filaments));
}

/** A plate with another quantity is more likely a second layout than a correction. */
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
