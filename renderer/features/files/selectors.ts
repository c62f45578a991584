/** Searches, sorts and summarises the files in the library. */
import type { Health } from '../../../shared/contract/health.ts';
import { fileIdsOf } from '../../../shared/domain/files/handlers.ts';
import type { Plate } from '../../../shared/domain/files/metadata.ts';
import { normaliseQuery, splitTerms } from '../../../shared/domain/jobs/search.ts';
import type { Job, LibraryFile, Shop } from '../../../shared/domain/model.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import { byId, weakMemo } from '../../lib/collections.ts';

export const FILE_ORDERS = ['newest', 'name'] as const;
export type FileFilter = Readonly<{
  search: string;
  /** Null shows all files. */
  tag: string | null;
  order: (typeof FILE_ORDERS)[number];
}>;

const collator = new Intl.Collator('en', { numeric: true });
const byName = (a: LibraryFile, b: LibraryFile) => collator.compare(a.name, b.name);

const SORTED = {
  newest: weakMemo((files: Shop['files']) =>
    [...files.values()].sort((a, b) => b.createdAt - a.createdAt || byName(a, b)),
  ),
  name: weakMemo((files: Shop['files']) => [...files.values()].sort(byName)),
};

const searchText = weakMemo(({ name, tags, printerModel, plates }: LibraryFile) =>
  [name, ...tags, printerModel ?? '', ...summarisePlates(plates).materials].join('\n').toLowerCase(),
);

/** The files whose name, tags, printer model or materials contain every search term. */
export function findFiles(files: Shop['files'], { search, tag, order }: FileFilter): readonly LibraryFile[] {
  const terms = splitTerms(normaliseQuery(search));
  return SORTED[order](files).filter(
    (file) =>
      (tag === null || file.tags.includes(tag)) && terms.every((term) => searchText(file).includes(term)),
  );
}

/** Every tag in use, in alphabetical order. */
export const tagsOf = weakMemo((files: Shop['files']): readonly string[] =>
  [...new Set([...files.values()].flatMap(({ tags }) => tags))].sort(collator.compare),
);

/** A total is null unless the file states every part of it. */
export function summarisePlates(plates: readonly Plate[]) {
  const filaments = plates.flatMap((plate) => plate.filaments);
  return {
    estimateSeconds: total(plates.map(({ estimateSeconds }) => estimateSeconds)),
    weightMg: total(filaments.map(({ weightMg }) => weightMg)),
    materials: distinct(filaments.map(({ material }) => material)),
    colours: distinct(filaments.map(({ colourHex }) => colourHex)),
  };
}

const total = (values: readonly (number | null)[]) =>
  values.length > 0 && values.every((value) => value !== null) ? values.reduce((a, b) => a + b) : null;

const distinct = (values: readonly (string | null)[]) => [
  ...new Set(values.filter((value) => value !== null)),
];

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
    .filter((job) => fileIdsOf(job).includes(fileId))
    .sort((a, b) => endOf(b) - endOf(a) || byId(b, a));
}
