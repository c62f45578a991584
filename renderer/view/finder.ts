/** Searches records by id, name or note. The command palette runs this on every keystroke. */
import type { Filament, Job, Printer, Shop, Spool } from '../../shared/domain/model.ts';
import { productName } from '../../shared/contract/words.ts';
import { byId, perObject } from './memo.ts';

export type FoundKind = 'printer' | 'job' | 'spool' | 'filament';
export type Found = Readonly<{
  kind: FoundKind;
  id: string;
  /** The description shown next to the id. */
  about: string;
}>;

type Findable = Found & Readonly<{ lowerId: string; text: string }>;

/** Best first: exact id, id prefix, id substring, any other field. */
const RANKS = 4;
/** Matches of this rank or worse are often accidental. */
export const LOOSE = 2;

const findable = (kind: FoundKind, id: string, about: string, more: readonly string[]): Findable => ({
  kind,
  id,
  about,
  lowerId: id.toLowerCase(),
  text: [id, about, ...more].join('\n').toLowerCase(),
});

const named = (printer: Printer) => `${printer.maker} ${printer.model}`.trim();

const printers = perObject((table: Shop['printers']) =>
  inUse(table).map((each) => findable('printer', each.id, named(each), [each.note, each.group])),
);
const filaments = perObject((table: Shop['filaments']) =>
  inUse(table).map((each) => findable('filament', each.id, productName(each), [each.note, each.article])),
);
const jobs = perObject((table: Shop['jobs']) =>
  [...table.values()]
    .filter(({ status }) => status === 'Queued' || status === 'Running')
    .map((job: Job) => findable('job', job.id, job.file, [job.note, job.customer])),
);
const spoolsOf = perObject((products: Shop['filaments']) =>
  perObject((table: Shop['spools']) =>
    inUse(table).map((spool: Spool) => {
      const product: Filament | undefined = products.get(spool.filament);
      const about = product === undefined ? spool.filament : productName(product);
      return findable('spool', spool.id, about, [spool.note, spool.location, spool.lot]);
    }),
  ),
);

type InUse = Readonly<{ id: string; retired: boolean }>;

function inUse<E extends InUse>(table: ReadonlyMap<string, E>): readonly E[] {
  return [...table.values()].filter(({ retired }) => !retired);
}

type Tables = Pick<Shop, 'printers' | 'filaments' | 'spools' | 'jobs'>;

function allOf(tables: Tables, kind: FoundKind): readonly Findable[] {
  switch (kind) {
    case 'printer':
      return printers(tables.printers);
    case 'job':
      return jobs(tables.jobs);
    case 'spool':
      return spoolsOf(tables.filaments)(tables.spools);
    case 'filament':
      return filaments(tables.filaments);
  }
}

/**
 * Returns up to `limit` records of one kind that contain every term, best first, or the oldest for an empty
 * query. `rank` is that of the best match, or `RANKS` if there is none.
 */
export function findRecords(
  tables: Tables,
  kind: FoundKind,
  text: string,
  most: number,
): Readonly<{ found: readonly Found[]; rank: number }> {
  const all = allOf(tables, kind);
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return { found: inOrder(all.slice(0, most)), rank: RANKS };
  const words = wanted.split(/\s+/);
  const ranks: Found[][] = Array.from({ length: RANKS }, () => []);
  for (const each of all) {
    const rank = rankOf(each, wanted, words);
    const place = rank === null ? undefined : ranks[rank];
    // Keep no more per rank than can be shown.
    if (place !== undefined && place.length < most) place.push(each);
  }
  const best = ranks.findIndex((those) => those.length > 0);
  return { found: ranks.flatMap(inOrder).slice(0, most), rank: best === -1 ? RANKS : best };
}

/** Sorts only the results: re-sorting a large table after every change would take more than a frame. */
const inOrder = (those: readonly Found[]) => [...those].sort(byId);

function rankOf({ lowerId, text }: Findable, wanted: string, words: readonly string[]): number | null {
  if (lowerId === wanted) return 0;
  if (lowerId.startsWith(wanted)) return 1;
  if (!words.every((word) => text.includes(word))) return null;
  return lowerId.includes(wanted) ? 2 : 3;
}
