/**
 * Searches archived jobs. Prefilters the raw text and parses only records that may match. Runs in slices and
 * for a limited time, then returns a cursor from which the client can continue.
 */
import type { Page, ValidParams } from '#shared/contract/protocol.ts';
import {
  filamentText,
  isCompletedWithin,
  matchesTerms,
  normaliseQuery,
  splitTerms,
} from '#shared/domain/jobs/search.ts';
import type { Archive, Job, RawBlock } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Workstation } from '../workstation-interface.ts';
import { runInSlices } from './time-slices.ts';
import { exclusiveTurn } from './turn-queue.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { isSamePart } from '#shared/domain/parts/plates.ts';

/** Maximum time to block the event loop. */
const SLICE_MS = 4;
/** Time limits per request, including other work on the event loop: with matches, and without. */
const LIMIT_WITH_MATCHES_MS = 12;
const LIMIT_MS = 50;
/** Records serialised at a time if the archive does not store text. */
const CHUNK_RECORDS = 64;

type SearchParams = ValidParams<'search'>;

/** @returns the matching jobs and a cursor, which is null if there are no older jobs */
export async function searchJobs(
  workstation: Pick<Workstation, 'shop'>,
  params: SearchParams,
  clock: () => number = () => performance.now(),
): Promise<Page<'jobs'>> {
  // Look it up each time, because a snapshot may have replaced the state.
  const archive = () => workstation.shop.archive;
  const { length } = archive().jobs;
  const words = distinct(splitTerms(normaliseQuery(params.text)));
  const mayMatch = await runInSlices(buildPrefilter(workstation.shop, words, params));
  // Consult the prints archive only if a search word matches a printer.
  const needsPrints = words.some((word) => matchingPrinters(workstation.shop, word).length > 0);
  const context = () => {
    const { spools, filaments, printers } = workstation.shop;
    return {
      spools,
      filaments,
      printerName: printerNames(printers),
      prints: needsPrints ? archive().prints : NO_PRINTS,
    };
  };
  const matches = (job: Job) =>
    (params.status === null || job.status === params.status) &&
    (params.part === undefined || isSamePart(workstation.shop, job.part, params.part)) &&
    isCompletedWithin(job, params) &&
    matchesTerms(job, words, context());
  const found: Job[] = [];
  // Many searches may start in the same event loop turn.
  await exclusiveTurn();
  const startedAt = clock();
  let sliceEnd = startedAt + SLICE_MS;
  const isDone = () =>
    found.length >= params.limit ||
    clock() - startedAt >= (found.length > 0 ? LIMIT_WITH_MATCHES_MS : LIMIT_MS);
  const pause = async () => {
    if (clock() < sliceEnd) return;
    await exclusiveTurn();
    sliceEnd = clock() + SLICE_MS;
  };
  let end = Math.min(params.before ?? length, length);
  while (end > 0 && !isDone()) {
    const { first, text } = readChunk(archive().jobs, end);
    const lines = mayMatch(text) ? text.split('\n') : [];
    if (lines.length === 0) end = first;
    while (end > first && !isDone()) {
      end -= 1;
      const line = lines[end - first] ?? '';
      const isCandidate =
        mayMatch(line) && isCompletedWithin({ completedAt: parseCompletedAt(line) }, params);
      const job = isCandidate ? archive().jobs.at(end) : undefined;
      if (job !== undefined && matches(job) && isNewest(archive().jobs, job)) found.push(job);
      await pause();
    }
    await pause();
  }
  return { records: found, next: end > 0 ? end : null, length };
}

const NO_PRINTS = { get: () => undefined };

/** The printers whose id or name contains the word. */
const matchingPrinters = ({ printers }: Workstation['shop'], word: string) =>
  [...printers.values()].filter(({ id, name }) => `${id} ${name}`.toLowerCase().includes(word));

/**
 * Builds a test on raw JSON that rules out records which cannot match the words, status and part. Quotes in values
 * are escaped, so field names match unambiguously. Yields per word, because each needs a scan of all
 * filaments.
 */
function* buildPrefilter(
  shop: Workstation['shop'],
  words: readonly string[],
  { status, part }: SearchParams,
): Generator<undefined, (text: string) => boolean> {
  const state = status === null ? '' : `"status":"${status}"`;
  const partIds =
    part === undefined ? [''] : [...shop.parts.keys()].filter((id) => isSamePart(shop, id, part));
  const terms: Readonly<{ mention: string; otherwise: (text: string) => boolean }>[] = [];
  for (const word of words) {
    terms.push({ mention: JSON.stringify(word).slice(1, -1), otherwise: buildIndirectFilter(shop, word) });
    yield;
  }
  return (text) => {
    if (!text.includes(state) || !partIds.some((id) => text.includes(id))) return false;
    const lowerCase = terms.length === 0 ? '' : text.toLowerCase();
    return terms.every(({ mention, otherwise }) => lowerCase.includes(mention) || otherwise(text));
  };
}

/** Above this many matching spools, any job with a spool passes the prefilter. */
const MAX_SPOOLS = 20;

/** Builds a test for records that may match the word through their spool or the printer that printed them. */
function buildIndirectFilter(shop: Workstation['shop'], word: string) {
  const { spools, filaments } = shop;
  const printers = matchingPrinters(shop, word).map(({ id }) => `"printer":${JSON.stringify(id)}`);
  if (printers.length > 0) printers.push('"printer":null');
  const filamentIds = new Set(
    [...filaments.values()].filter((candidate) => filamentText(candidate).includes(word)).map(({ id }) => id),
  );
  const matchingSpools =
    filamentIds.size === 0 ? [] : [...spools.values()].filter(({ filament }) => filamentIds.has(filament));
  const ids = matchingSpools.map(({ id }) => `"spool":${JSON.stringify(id)}`);
  return (text: string) =>
    printers.some((printer) => text.includes(printer)) ||
    (ids.length > MAX_SPOOLS ? text.includes('"spool":"') : ids.some((id) => text.includes(id)));
}

function parseCompletedAt(line: string): number | null {
  const digits = /"completedAt":(\d+)/.exec(line)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Whether this is the latest archived version of the job. */
function isNewest(jobs: Archive<Job>, job: Job): boolean {
  const last = jobs.get(job.id);
  return last === job || JSON.stringify(last) === JSON.stringify(job);
}

function readChunk(jobs: Archive<Job>, end: number): RawBlock {
  if (jobs.rawBlockBefore !== undefined) return jobs.rawBlockBefore(end);
  const first = Math.max(0, end - CHUNK_RECORDS);
  const lines = Array.from({ length: end - first }, (_, n) => JSON.stringify(jobs.at(first + n)));
  return { first, text: lines.join('\n') };
}
