/** Job search, shared by the UI and the workstation's archive. */
import type { Filament, Job, JobView, Print, Spool, Table } from '../model.ts';
import type { PrinterNames } from '../printers/names.ts';

export const normaliseQuery = (search: string): string => search.trim().toLowerCase();

/** A key that is equal for spellings of a customer's name that differ only in case, spacing or punctuation. */
export const customerKey = (name: string): string => name.toLowerCase().replace(/[\s.,'’-]/g, '');

type SearchableJob = Pick<
  JobView,
  'id' | 'name' | 'file' | 'printer' | 'note' | 'customer' | 'materials' | 'print'
>;

/** Related records that a search also looks at. */
export type SearchContext = Readonly<{
  prints: Pick<Table<Pick<Print, 'printer'>>, 'get'>;
  printerName: PrinterNames;
  spools: Table<Pick<Spool, 'filament'>>;
  filaments: Table<Pick<Filament, 'maker' | 'material' | 'colour'>>;
}>;

/** A filament's searchable text, in lower case. */
export const filamentText = ({
  maker,
  material,
  colour,
}: Pick<Filament, 'maker' | 'material' | 'colour'>): string => `${maker} ${material} ${colour}`.toLowerCase();

/** Splits a query into terms, each of which may match a different field. */
export const splitTerms = (query: string): readonly string[] =>
  query.split(/\s+/).filter((term) => term !== '');

/**
 * Whether every lower-case term occurs in one of the job's searchable fields. An empty list matches all jobs.
 * @param context resolves the printer that ran the job and the filament on its spools
 */
export function matchesTerms(job: SearchableJob, terms: readonly string[], context: SearchContext): boolean {
  if (terms.length === 0) return true;
  const { id, name, file, printer, note, customer, materials } = job;
  const needs = materials.flatMap(({ spool, material, colour }) => [spool, material, colour]);
  const jobTexts = [id, name, file, printer, note, customer, ...needs].map((text) =>
    (text ?? '').toLowerCase(),
  );
  const isIn = (texts: readonly string[], term: string) => texts.some((text) => text.includes(term));
  const unmatched = terms.filter((term) => !isIn(jobTexts, term));
  if (unmatched.length === 0) return true;
  const filaments = materials.flatMap(
    ({ spool }) => context.filaments.get(context.spools.get(spool)?.filament) ?? [],
  );
  const printedOn = context.prints.get(job.print)?.printer ?? '';
  const related = [
    `${printedOn} ${context.printerName(printer ?? printedOn)}`.toLowerCase(),
    ...filaments.map(filamentText),
  ];
  return unmatched.every((term) => isIn(related, term));
}

/** A completion time range: `from` inclusive, `to` exclusive, null for unbounded. */
export type TimeRange = Readonly<{ from: number | null; to: number | null }>;

export const ANY_TIME: TimeRange = { from: null, to: null };

/** An unfinished job matches only the unbounded range. */
export function isCompletedWithin(
  { completedAt }: Pick<Job, 'completedAt'>,
  { from, to }: TimeRange,
): boolean {
  if (from === null && to === null) return true;
  if (completedAt === null) return false;
  return (from === null || completedAt >= from) && (to === null || completedAt < to);
}
