/** Searches, sorts and summarises the files in the library. */
import type { Health } from '#shared/contract/health.ts';
import type { Plate } from '#shared/domain/files/schema.ts';
import { normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Job, LibraryFile, Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct, sum } from '#shared/lib/arrays.ts';
import { groupBy } from '#shared/lib/maps.ts';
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

const sortKeys = weakMemo(
  ({ name, printerModel, plates, createdAt }: LibraryFile): Record<FileColumn, string | number | null> => {
    const { materials, estimateSeconds } = summarisePlates(plates);
    return {
      name,
      printer: printerModel,
      filament: materials.join() || null,
      time: estimateSeconds,
      added: createdAt,
    };
  },
);

/** Breaks ties in every column. */
const inNameOrder = weakMemo((files: Shop['files']) =>
  [...files.values()].sort((a, b) => collator.compare(a.name, b.name)),
);

const searchText = weakMemo(({ name, folder, tags, printerModel, plates }: LibraryFile) =>
  [name, folder, ...tags, printerModel ?? '', ...summarisePlates(plates).materials].join('\n').toLowerCase(),
);

/** The files whose name, folder, tags, printer model or materials contain every search term. Unknown values sort last. */
export function findFiles(
  files: Shop['files'],
  { search, folder, tag, order }: FileFilter,
): readonly LibraryFile[] {
  const terms = splitTerms(normaliseQuery(search));
  const found = inNameOrder(files).filter(
    (file) =>
      (folder === null || file.folder === folder) &&
      (tag === null || file.tags.includes(tag)) &&
      terms.every((term) => searchText(file).includes(term)),
  );
  return sortRows(found, (file) => sortKeys(file)[order.column], order.descending, collator.compare);
}

/** The files of each folder, in alphabetical order. Those in no folder come first, under the empty name. */
export const foldersOf = weakMemo(
  (files: Shop['files']): ReadonlyMap<string, readonly LibraryFile[]> =>
    new Map(
      [...groupBy(inNameOrder(files), ({ folder }) => folder)].sort(([a], [b]) => collator.compare(a, b)),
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

/** A total is null unless the file states every part of it. */
export function summarisePlates(plates: readonly Plate[]) {
  const filaments = plates.flatMap((plate) => plate.filaments);
  return {
    estimateSeconds: total(plates.map(({ estimateSeconds }) => estimateSeconds)),
    weightMg: total(filaments.map(({ weightMg }) => weightMg)),
    materials: knownValues(filaments.map(({ material }) => material)),
    colours: knownValues(filaments.map(({ colourHex }) => colourHex)),
  };
}

const total = (values: readonly (number | null)[]) =>
  values.length > 0 && values.every((value) => value !== null) ? sum(values) : null;

const knownValues = (values: readonly (string | null)[]) =>
  distinct(values.filter((value) => value !== null));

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

/** A file's jobs: open ones first, then the most recently ended. A current job replaces its archived version. */
export function historyOf(fileId: string, jobs: Shop['jobs'], archived: readonly Job[]): readonly Job[] {
  const endOf = ({ completedAt }: Job) => completedAt ?? Number.MAX_SAFE_INTEGER;
  return [...jobs.values(), ...archived.filter(({ id }) => !jobs.has(id))]
    .filter((job) => job.fileId === fileId)
    .sort((a, b) => endOf(b) - endOf(a) || byId(b, a));
}
