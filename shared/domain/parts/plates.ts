/** Looks up a part's plates, and a plate's part. */
import { distinct } from '../../lib/arrays.ts';
import { materialFamily } from '../filaments/matching.ts';
import { fileAsSentBy } from '../access/sent-file.ts';
import { isModel, type LibraryFile, type Plate, type PlateFilament } from '../files/schema.ts';
import { weightOf } from '../files/weight.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byFile } from '../state/keys.ts';
import type { Id, OptionalId } from '../text.ts';
import {
  awaitsFile,
  type FilePlate,
  isPrintable,
  isSamePlate,
  isScaled,
  type Part,
  type PartChoice,
  type PartPlate,
  type PlateRef,
  WHOLE_SHARE,
} from './schema.ts';
import type { OrderItem } from '../orders/schema.ts';
import type { Table } from '../model.ts';

type Lookup<T> = Pick<Table<T>, 'get'>;
/** A `Shop` qualifies; for a draft, use `libraryOf`. Only a workstation has the archived records. */
export type Library = Readonly<{
  parts: Lookup<Part>;
  files: Lookup<LibraryFile>;
  archivedParts?: Lookup<Part>;
  archivedFiles?: Lookup<LibraryFile>;
}>;

export const libraryOf = (draft: Draft): Library => ({
  parts: { get: (id) => draft.get('parts', id) },
  files: { get: (id) => draft.get('files', id) },
});

/** The library as it was before the current command. */
export function libraryBefore(draft: Draft): Library {
  const parts: Table<Part | undefined> = new Map(
    draft.touched().flatMap((change) => (change.table === 'parts' ? [[change.id, change.before]] : [])),
  );
  return {
    parts: { get: (id) => parts.get(id) ?? draft.get('parts', id) },
    files: { get: (id) => draft.get('files', id) ?? draft.original('files', id) },
  };
}

/** A part's plate, with what its file says. There is at least one filament, though nothing may be known of it. */
export type LibraryPlate = PartPlate &
  Readonly<{ file: LibraryFile; plate: Plate; filaments: readonly PlateFilament[] }>;

const UNKNOWN_FILAMENT: PlateFilament = {
  tool: 0,
  material: null,
  colourHex: null,
  weightMg: null,
  lengthMm: null,
};

/** The plate with this number, or the first sliced one. */
export const findPlate = ({ plates }: LibraryFile, plateIndex?: number | null): Plate | undefined =>
  plates.find(({ index }) => index === (plateIndex ?? index));

/** A plate's filaments, or one unknown filament if its file lists none. */
export const filamentsOf = ({ filaments }: Plate) => (filaments.length > 0 ? filaments : [UNKNOWN_FILAMENT]);

/** A member's share of a mixed plate's weight or time. For any other plate, this is the whole amount. */
export const shareOf = (entry: PartPlate | undefined, amount: number | null): number | null =>
  amount && entry?.member ? Math.ceil((amount * entry.member.share) / WHOLE_SHARE) : amount;

/**
 * One part's share of a mixed plate, as if it were a plate of its own. A third of a plate of 30 g and 90 min
 * counts as 10 g and 30 min in quotes and in the allocation.
 */
const asMember = (entry: PartPlate, plate: Plate): Plate => ({
  ...plate,
  estimateSeconds: shareOf(entry, plate.estimateSeconds),
  filaments: plate.filaments.map((filament) => ({
    ...filament,
    weightMg: shareOf(entry, weightOf(filament, filament.material)),
    lengthMm: shareOf(entry, filament.lengthMm),
  })),
});

/**
 * A file as a part's submitter sees it. A mixed plate's name may reveal the other people on it, so it is
 * shown under the part's name.
 */
export const fileAsKnownTo = (
  part: Part | undefined,
  entry: PartPlate | undefined,
  file: LibraryFile,
): LibraryFile =>
  part?.submittedBy && entry?.member
    ? { ...file, name: part.name }
    : fileAsSentBy(file, part?.submittedBy ?? null);

/** A part's plate with what its file says. Undefined if the file is not in the library. */
export function withFile({ files, archivedFiles }: Library, entry: PartPlate): LibraryPlate | undefined {
  const file = files.get(entry.fileId) ?? archivedFiles?.get(entry.fileId);
  const whole = file && findPlate(file, entry.plateIndex);
  if (file === undefined || whole === undefined) return undefined;
  const plate = entry.member ? asMember(entry, whole) : whole;
  const filaments = filamentsOf(plate).map((filament) => ({
    ...filament,
    weightMg: filament.weightMg ?? entry.weightMg,
  }));
  return { ...entry, file, plate, filaments };
}

/** The part with this id, or the one that it was merged into. */
export function findPart(
  library: Pick<Library, 'parts' | 'archivedParts'>,
  id?: Id | null,
): Part | undefined {
  let part = library.parts.get(id) ?? library.archivedParts?.get(id);
  while (part?.mergedInto) part = library.parts.get(part.mergedInto);
  return part;
}

export const getPart = (draft: Draft, id?: Id | null) => findPart(libraryOf(draft), id);

/** The latest version of the part with this id, which is the one that the shop makes now. */
export function latestVersion(library: Pick<Library, 'parts'>, id?: Id | null): Part | undefined {
  let part = findPart(library, id);
  // An import may refer to a version that has not been added yet, or make the versions a cycle.
  for (const seen = new Set<Id>(); part?.supersededBy && !seen.has(part.id);) {
    seen.add(part.id);
    part = findPart(library, part.supersededBy) ?? part;
  }
  return part;
}

/** Whether two ids mean versions of one part, or the same one. */
export const isVersionOf = (library: Pick<Library, 'parts'>, a: OptionalId, b: OptionalId) =>
  (latestVersion(library, a)?.id ?? a) === (latestVersion(library, b)?.id ?? b);

/** Whether two ids mean one part, now that either may have been merged. */
export const isSamePart = (library: Pick<Library, 'parts'>, a: Id | null, b: Id | null) =>
  (findPart(library, a)?.id ?? a) === (findPart(library, b)?.id ?? b);

export const entryOf = (part: Part | undefined, plate: PlateRef): PartPlate | undefined =>
  part?.plates.find((entry) => isSamePlate(entry, plate));

/** The parts that have this plate. Each submitter who has sent it has one, and the shop may have one too. */
export const partsWith = (draft: Draft, plate: PlateRef): Part[] =>
  plate.fileId ? draft.find('parts', byFile(plate.fileId)).filter((part) => entryOf(part, plate)) : [];

export const partsWithModel = (draft: Draft, fileId: OptionalId): Part[] =>
  fileId ? draft.find('parts', byFile(fileId)).filter(({ model }) => model?.fileId === fileId) : [];

/**
 * Chooses among parts that have the same file: the one with the same sender as the part `near`, or else the
 * shop's, or else the first. If `near` is among them and is personalised or on a mixed plate, it is chosen.
 */
function preferredPart(draft: Draft, parts: readonly Part[], near: OptionalId): Part | undefined {
  const sentBy = (submitter: Id | null) =>
    parts.find(({ submittedBy, personal }) => submittedBy === submitter && personal === null);
  const known = getPart(draft, near);
  const sharesItsFile = known?.personal ?? known?.plates.some(({ member }) => member);
  if (known && sharesItsFile && parts.includes(known)) return known;
  return (known && sentBy(known.submittedBy)) ?? sentBy(null) ?? parts[0];
}

/** The part that lists a plate, even if that part is an earlier version. `near` is as for `partOf`. */
export const holderOf = (draft: Draft, plate: PlateRef, near?: OptionalId): Part | undefined =>
  preferredPart(draft, partsWith(draft, plate), near);

/**
 * The part that a plate's prints count as.
 * @param near the part of the job, order or product that is asking. It decides if several parts have the
 * plate.
 */
export const partOf = (draft: Draft, plate: PlateRef, near?: OptionalId): Part | undefined =>
  getPart(draft, holderOf(draft, plate, near)?.id);

/**
 * Each scale of a model is a part of its own. Of `parts`, this returns those that are versions of `named`, or
 * else those at 100%.
 */
function inScaleOf(library: Library, parts: readonly Part[], named: OptionalId): readonly Part[] {
  const versions = parts.filter(({ id }) => isVersionOf(library, id, named));
  const asDrawn = parts.filter((part) => !isScaled(part));
  return versions.length > 0 ? versions : asDrawn;
}

/**
 * Like `partOf`, for a model.
 * @param library says which parts are versions of `near`
 */
export const partOfModel = (
  draft: Draft,
  fileId: OptionalId,
  near?: OptionalId,
  library = libraryOf(draft),
) => getPart(draft, preferredPart(draft, inScaleOf(library, partsWithModel(draft, fileId), near), near)?.id);

/** The plates in the library that can be printed. A revision takes its plate's place. */
export function platesOf(library: Library, part: Part | undefined): LibraryPlate[] {
  if (part === undefined) return [];
  const latest = part.plates.map((plate) =>
    plate.replacedBy ? entryOf(part, latestRevision(part, plate)) : plate,
  );
  const plates = distinct(latest).flatMap((entry) =>
    entry && isPrintable(part, entry) ? (withFile(library, entry) ?? []) : [],
  );
  const { submittedBy } = part;
  return submittedBy === null
    ? plates
    : plates.map((plate) => ({ ...plate, file: fileAsKnownTo(part, plate, plate.file) }));
}

/**
 * Whether a plate has been replaced, and a person has yet to say whether its shape changed. Until then, no
 * order gets the old parts. This does not look at the library, since the plate's file may be missing after a
 * full export has been imported.
 */
export const awaitsVersionAnswer = (part: Part | undefined): boolean =>
  part?.plates.some((entry) => entry.mayBeNewVersion && isPrintable(part, entry)) === true;

/** A plate's latest revision, or the plate itself if it has not been replaced. */
export function latestRevision<T extends PlateRef>(part: Part | undefined, plate: T): T | FilePlate {
  const revision = entryOf(part, plate)?.replacedBy;
  return revision ? latestRevision(part, revision) : plate;
}

type Amount = Pick<PlateFilament, 'material' | 'weightMg'> & Partial<PlateFilament>;

/** The filament that is used most, which is the part's own and not that of its supports or lettering. */
export function mainFilament<T extends Amount>(filaments: readonly T[]): T | undefined {
  const weight = (filament: Amount) => weightOf({ lengthMm: null, ...filament }, 'PLA') ?? 0;
  const sorted = filaments.length > 1 ? filaments.toSorted((a, b) => weight(b) - weight(a)) : filaments;
  return sorted[0];
}

export const mainMaterial = (filaments: readonly Amount[]) => mainFilament(filaments)?.material ?? null;

/** The main material of a library plate, or null if that is not known. */
export function materialOf({ files }: Library, { fileId, plateIndex }: PlateRef): string | null {
  const file = files.get(fileId);
  return mainMaterial((file && findPlate(file, plateIndex))?.filaments ?? []);
}

/** Whether two materials are of one family, as far as they are known. */
export const canBeSameMaterial = (a: string | null, b: string | null) =>
  a === null || b === null || materialFamily(a) === materialFamily(b);

export const isInMaterial = ({ filaments }: Pick<LibraryPlate, 'filaments'>, material: string | null) =>
  canBeSameMaterial(mainMaterial(filaments), material);

/** How many of a plate's filaments are visible in the part. Supports in another material are not. */
export function colourCount(filaments: readonly Amount[] = []): number {
  const main = mainMaterial(filaments);
  return filaments.filter(({ material }) => canBeSameMaterial(material, main)).length;
}

/** Whether the part has a plate in the material of this one. */
export const hasMaterialOf = (library: Library, part: Part | undefined, plate: PlateRef) =>
  platesOf(library, part).some((candidate) => isInMaterial(candidate, materialOf(library, plate)));

/** Whether a part has a model, or is waiting for one, but has no printable plate in this material. */
export function awaitsSlicing(library: Library, { part: id, material = null }: Partial<PartChoice>): boolean {
  const part = findPart(library, id);
  if (part?.template || awaitsFile(part)) return true;
  return Boolean(part?.model) && !platesOf(library, part).some((plate) => isInMaterial(plate, material));
}

/**
 * The plate that is assumed for a choice until a printer is known. It is the named plate, or else the first
 * whose file states its weight and material, preferably in the chosen material. Undefined if the part has no
 * plates. A part with a model can be sliced in any material, so it falls back on a plate in another material
 * only if the choice names that plate.
 * @param fixedColours how many colours an order requires. A plate with that many is preferred to any other.
 */
export function defaultPlate(
  library: Library,
  choice: Partial<PartChoice | OrderItem>,
  fixedColours = 'allocated' in choice ? choice.colours?.length : undefined,
): LibraryPlate | undefined {
  const { fileId = null, plateIndex = null, material = null } = choice;
  const part = findPart(library, choice.part);
  const named = latestRevision(part, { fileId, plateIndex });
  const plates = platesOf(library, part);
  const statesEnough = ({ filaments }: LibraryPlate) =>
    filaments.every((filament) => weightOf(filament, 'PLA') && (filament.material ?? material));
  const namedPlates = plates.filter((plate) => isSamePlate(plate, named));
  const complete = plates.filter(statesEnough);
  const best = complete.filter(
    ({ filaments }) =>
      filaments.length >= (choice.colours?.length ?? 0) && filaments.every((filament) => filament.material),
  );
  const all = [...namedPlates, ...best, ...complete, ...plates];
  const candidates = fixedColours
    ? [...all.filter(({ filaments }) => colourCount(filaments) === fixedColours), ...all]
    : all;
  return (
    candidates.find((plate) => isInMaterial(plate, material)) ?? (part?.model ? namedPlates : candidates)[0]
  );
}

/** The plates that can print a choice: its default plate, and the others in its material. */
export function platesFor(library: Library, choice: Partial<PartChoice>): LibraryPlate[] {
  const usual = defaultPlate(library, choice);
  if (usual === undefined) return [];
  const material = choice.material ?? mainMaterial(usual.filaments);
  return platesOf(library, findPart(library, choice.part)).filter(
    (plate) => isSamePlate(plate, usual) || isInMaterial(plate, material),
  );
}

type Naming = Readonly<{ part?: Id | null; fileId?: Id | null; plateIndex?: number | null }>;
type Found = Readonly<{ part: Part; entry: PartPlate | undefined }>;

/**
 * Finds the part that a command names by its id, by one of its plates or its model, or by both. A submitter's file means
 * their own part, and an earlier version means the latest.
 * @param near as for `partOf`
 */
export function lookUpPart(draft: Draft, given: Naming, near = given.part): Found | Refusal {
  const library = libraryOf(draft);
  const named = latestVersion(library, given.part);
  if (given.part && named === undefined)
    return { code: 'notFound', params: { kind: 'part', id: given.part } };
  if (named?.bought) return { code: 'boughtPart', params: { name: named.name } };
  if (!given.fileId)
    return named && !given.plateIndex ? { part: named, entry: undefined } : { code: 'noFile', params: {} };
  const found = lookUpFile(draft, { ...given, part: named?.id, fileId: given.fileId }, near);
  if ('code' in found) return found;
  const part = latestVersion(library, found.part.id) ?? found.part;
  if (named !== undefined && named.id !== part.id) return { code: 'otherPart', params: { name: named.name } };
  return part.id === found.part.id ? found : { part, entry: undefined };
}

/** Like `lookUpPart`, but finds the part that lists the file, even if that is an earlier version. */
export function lookUpFile(
  draft: Draft,
  given: Naming & Readonly<{ fileId: Id }>,
  near: OptionalId,
): Found | Refusal {
  const file = draft.get('files', given.fileId);
  if (file === undefined) return { code: 'notFound', params: { kind: 'file', id: given.fileId } };
  const plate = { fileId: file.id, plateIndex: findPlate(file, given.plateIndex)?.index ?? null };
  const { submitter } = draft;
  const parts = (isModel(file) ? partsWithModel(draft, file.id) : partsWith(draft, plate)).filter(
    (candidate) => submitter === null || candidate.submittedBy === submitter || candidate.id === given.part,
  );
  const part = preferredPart(
    draft,
    isModel(file) ? inScaleOf(libraryOf(draft), parts, given.part) : parts,
    near,
  );
  if (part === undefined)
    return {
      code: 'noSuchPlate',
      params: { file: fileAsSentBy(file, submitter).name, plates: file.plates.map(({ index }) => index) },
    };
  const entry = entryOf(part, plate);
  if (entry?.member && part.id !== given.part) return { code: 'mixedPlate', params: { name: file.name } };
  return { part, entry };
}

/** Whether a change to a part may have changed which plates it can print. */
export const hasOtherPlates = (before: Part | undefined, part: Part | undefined): boolean =>
  part?.plates !== before?.plates ||
  part?.model !== before?.model ||
  part?.supersededBy !== before?.supersededBy;

export const isChanged = (before: Part | undefined, part: Part | undefined): boolean =>
  part?.name !== before?.name || hasOtherPlates(before, part);

/** The parts whose name or plates the current command has changed, or whose files it has added. */
export function changedParts(draft: Draft): Set<Id> {
  const ids = new Set<Id>();
  for (const { table, id, before } of draft.touched()) {
    if (table === 'parts' && isChanged(before, draft.get(table, id))) ids.add(id);
    // Orders and jobs move between a part and its next version, so that version has changed too.
    const versions = table === 'parts' ? [before?.supersededBy, draft.get(table, id)?.supersededBy] : [];
    if (versions[0] !== versions[1])
      for (const next of versions.flatMap((version) => latestVersion(libraryOf(draft), version) ?? []))
        ids.add(next.id);
    if (table === 'files' && before === undefined)
      for (const owner of draft.find('parts', byFile(id))) ids.add(owner.id);
  }
  return ids;
}
