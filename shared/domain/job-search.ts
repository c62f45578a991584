/** Job search, shared by the UI and the workstation's archive. */
import type { Filament, Job, Print, Spool } from './model.ts';

export const wantedIn = (search: string): string => search.trim().toLowerCase();

type Known = Pick<
  Job,
  'id' | 'file' | 'printer' | 'spool' | 'note' | 'customer' | 'material' | 'colour' | 'print'
>;

/** Related records that a search also looks at. */
export type Around = Readonly<{
  prints: Readonly<{ get: (id: string) => Pick<Print, 'printer'> | undefined }>;
  spools: ReadonlyMap<string, Pick<Spool, 'filament'>>;
  filaments: ReadonlyMap<string, Pick<Filament, 'maker' | 'material' | 'colour'>>;
}>;

/** A filament's searchable text, in lower case. */
export const filamentText = ({
  maker,
  material,
  colour,
}: Pick<Filament, 'maker' | 'material' | 'colour'>): string => `${maker} ${material} ${colour}`.toLowerCase();

/** Splits a query into terms, each of which may match a different field. */
export const wordsIn = (wanted: string): readonly string[] =>
  wanted.split(/\s+/).filter((word) => word !== '');

/**
 * Whether every lower-case term occurs in one of the job's searchable fields. An empty list matches all jobs.
 * @param context resolves the printer that ran the job and the filament on its spool
 */
export function mentions(job: Known, words: readonly string[], around: Around): boolean {
  if (words.length === 0) return true;
  const { id, file, printer, spool, note, customer, material, colour } = job;
  const own = [id, file, printer, spool, note, customer, material, colour].map((text) =>
    (text ?? '').toLowerCase(),
  );
  const isIn = (texts: readonly string[], word: string) => texts.some((text) => text.includes(word));
  const left = words.filter((word) => !isIn(own, word));
  if (left.length === 0) return true;
  const filament = around.filaments.get(around.spools.get(spool ?? '')?.filament ?? '');
  const more = [
    (around.prints.get(job.print ?? '')?.printer ?? '').toLowerCase(),
    filament === undefined ? '' : filamentText(filament),
  ];
  return left.every((word) => isIn(more, word));
}

/** A completion time range: `from` inclusive, `to` exclusive, null for unbounded. */
export type During = Readonly<{ from: number | null; to: number | null }>;

export const WHENEVER: During = { from: null, to: null };

/** An unfinished job matches only the unbounded range. */
export function isDuring({ completedAt }: Pick<Job, 'completedAt'>, { from, to }: During): boolean {
  if (from === null && to === null) return true;
  if (completedAt === null) return false;
  return (from === null || completedAt >= from) && (to === null || completedAt < to);
}
