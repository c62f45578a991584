/** Searches and sorts the parts in the library. A part has the folders and tags of its files. */
import type { Health } from '#shared/contract/health.ts';
import { newRecord } from '#shared/domain/fields.ts';
import { normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import { materialsOf } from '#shared/domain/jobs/plates.ts';
import { ownModelName } from '#shared/domain/machines/models.ts';
import { UNKNOWN_MACHINE } from '#shared/domain/machines/schema.ts';
import { fitsModel } from '#shared/domain/machines/sliced-for.ts';
import type { Job, LibraryFile, Printer, Shop } from '#shared/domain/model.ts';
import { type Library, type LibraryPlate, mainMaterial, platesOf } from '#shared/domain/parts/plates.ts';
import { fileIdsIn, isListed, type Part } from '#shared/domain/parts/schema.ts';
import { jobViewFields } from '#shared/domain/jobs/schema.ts';
import { needsSlicing } from '#shared/domain/preflight/blockers.ts';
import { compatibilityBlockers } from '#shared/domain/preflight/compatibility.ts';
import { requirementsOf } from '#shared/domain/preflight/requirements.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct, lowestBy } from '#shared/lib/arrays.ts';
import { byId, weakMemo } from '../../lib/collections.ts';
import { type SortOrder, sortRows } from '../../lib/sorting.ts';

export type FileColumn = 'name' | 'printer' | 'filament' | 'time' | 'added';
export type FileOrder = SortOrder<FileColumn>;
export type FileFilter = Readonly<{
  search: string;
  /** The folder to show. Null shows all files, and an empty name those in no folder. */
  folder: string | null;
  /** The tag to filter by. Null shows all files. */
  tag: string | null;
  order: FileOrder;
}>;

const collator = new Intl.Collator('en', { numeric: true });

export type PartRow = Readonly<{
  id: string;
  name: string;
  part: Part;
  /** Those that can be printed. */
  plates: readonly LibraryPlate[];
  /** Including its model and earlier revisions. */
  files: readonly LibraryFile[];
  folders: readonly string[];
  tags: readonly string[];
  /** When it last got a file, in epoch milliseconds. */
  addedAt: number;
}>;

export function rowOf(library: Library, part: Part): PartRow {
  const files = fileIdsIn(part).flatMap((id) => library.files.get(id) ?? []);
  return {
    id: part.id,
    name: part.name,
    part,
    plates: platesOf(library, part),
    files,
    folders: distinct(files.map(({ folder }) => folder)),
    tags: distinct(files.flatMap(({ tags }) => tags)),
    addedAt: Math.max(part.createdAt, ...files.map(({ createdAt }) => createdAt)),
  };
}

/** The parts that have files or stock, in the order of their names, which breaks ties in every column. */
export const rowsOf = weakMemo((library: Pick<Shop, 'parts' | 'files'>): readonly PartRow[] =>
  [...library.parts.values()]
    .filter(isListed)
    .map((part) => rowOf(library, part))
    .sort((a, b) => collator.compare(a.name, b.name)),
);

const sortKeys = weakMemo(
  ({ name, plates: [first], addedAt }: PartRow): Record<FileColumn, string | number | null> => ({
    name,
    printer: first?.file.printerModel ?? null,
    filament: mainMaterial(first?.filaments ?? []),
    time: first?.plate.estimateSeconds ?? null,
    added: addedAt,
  }),
);

const searchText = weakMemo(({ name, plates, files, folders, tags }: PartRow) => {
  const materials = plates.flatMap(({ filaments }) => filaments.map(({ material }) => material));
  const ofFiles = files.flatMap((file) => [file.name, file.printerModel]);
  return [name, ...folders, ...tags, ...ofFiles, ...materials].join('\n').toLowerCase();
});

/** The parts whose name, files, folders, tags, printer models or materials contain every term. Unknown values sort last. */
export function findParts(
  rows: readonly PartRow[],
  { search, folder, tag, order }: FileFilter,
): readonly PartRow[] {
  const terms = splitTerms(normaliseQuery(search));
  const found = rows.filter(
    (row) =>
      (folder === null || row.folders.includes(folder)) &&
      (tag === null || row.tags.includes(tag)) &&
      terms.every((term) => searchText(row).includes(term)),
  );
  const { column, descending } = order;
  const keyOf = (row: PartRow) => sortKeys(row)[column];
  return sortRows(found, keyOf, descending, collator.compare);
}

/** The shop's printers, by the name of their model. */
export const modelsOf = weakMemo((printers: Shop['printers']) =>
  Map.groupBy(
    [...printers.values()].filter(({ retired, model }) => !retired && model !== ''),
    ownModelName,
  ),
);

/** The models that a plate is sliced for. Each has no blockers if one of its printers can print the plate. */
export function modelsFor(printers: Shop['printers'], { file, plateIndex, filaments }: LibraryPlate) {
  // Preflight judges jobs, so this one asks for nothing but the plate.
  const job = newRecord(jobViewFields, {
    id: '',
    file: file.name,
    fileId: file.id,
    plateIndex,
    printerModel: file.printerModel,
    nozzleUm: file.nozzleUm,
    materials: materialsOf(filaments).map((entry) => ({ ...entry, weightMg: 0 })),
    weightMg: 0,
    rank: 0,
    createdAt: 0,
  });
  const check = (printer: Printer) => {
    const machine = printer.connection?.machine ?? UNKNOWN_MACHINE;
    const requirements = requirementsOf(job, file, printer, machine);
    const all = compatibilityBlockers(requirements, job, printer, machine, [job]);
    const blockers = all.filter((blocker) => needsSlicing(blocker) || blocker.code === 'nozzle');
    return { name: ownModelName(printer), printer, blockers };
  };
  return [...modelsOf(printers).values()].flatMap((ofModel) => {
    const checked = ofModel.filter((printer) => fitsModel(file.printerModel, printer)).map(check);
    return lowestBy(checked, ({ blockers }) => blockers.length).slice(0, 1);
  });
}

/** The first names whose list is at most `length` characters long, and at least one. */
export const firstThatFit = (names: readonly string[], length: number): readonly string[] =>
  names.filter((_, index) => index === 0 || names.slice(0, index + 1).join(', ').length <= length);

/** The files of each folder, in alphabetical order. Those in no folder come first, under the empty name. */
export const foldersOf = weakMemo(
  (files: Shop['files']): ReadonlyMap<string, readonly LibraryFile[]> =>
    new Map(
      [...Map.groupBy(files.values(), ({ folder }) => folder)].sort(([a], [b]) => collator.compare(a, b)),
    ),
);

/** The chosen folder, or null if it has lost its last file or there are no folders to choose from. */
export function openFolder(files: Shop['files'], chosen: string | null): string | null {
  const folders = foldersOf(files);
  return chosen !== null && folders.has(chosen) && (chosen !== '' || folders.size > 1) ? chosen : null;
}

/** Every tag in use, in alphabetical order. */
export const tagsOf = weakMemo((files: Shop['files']): readonly string[] =>
  distinct([...files.values()].flatMap(({ tags }) => tags)).sort(collator.compare),
);

type Member = Pick<Health['members'][number], 'id' | 'name' | 'self'>;

/** Says where a file is stored. Workstations that have left the shop do not count. */
export function describeHolders(
  { t, andList }: Translator,
  holders: readonly string[],
  members: readonly Member[],
): Readonly<{ text: string; names: string; isRedundant: boolean }> {
  const current = members.filter(({ id }) => holders.includes(id));
  const names = andList(current.map(({ name }) => name));
  const [first] = current;
  if (first === undefined) return { text: t('files.holders.none'), names, isRedundant: false };
  if (current.length > 1)
    return { text: t('files.holders.several', { number: current.length }), names, isRedundant: true };
  const text = first.self ? t('files.holders.here') : t('files.holders.there', { name: first.name });
  return { text, names, isRedundant: false };
}

/** A part's jobs: open ones first, then the most recently ended. A current job replaces its archived version. */
export function historyOf(part: string, jobs: Shop['jobs'], archived: readonly Job[]): readonly Job[] {
  const endOf = ({ completedAt }: Job) => completedAt ?? Number.MAX_SAFE_INTEGER;
  const current = [...jobs.values()].filter((job) => job.part === part);
  return [...current, ...archived.filter(({ id }) => !jobs.has(id))].sort(
    (a, b) => endOf(b) - endOf(a) || byId(b, a),
  );
}
