/**
 * Searches archived jobs and orders. Prefilters the raw text and parses only records that may match. Runs in slices and
 * for a limited time, then returns a cursor from which the client can continue.
 */
import type { Page, PageOf, ValidParams } from '#shared/contract/protocol.ts';
import {
  customerKey,
  filamentText,
  isCompletedWithin,
  matchesTerms,
  normaliseQuery,
  splitTerms,
} from '#shared/domain/jobs/search.ts';
import type { Archive, Job, Order, RawBlock } from '#shared/domain/model.ts';
import { findByExternalId } from '#shared/domain/orders/lookup.ts';
import { orderMatches } from '#shared/domain/orders/search.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import type { Workstation } from '../workstation-interface.ts';
import { runInSlices } from './time-slices.ts';
import { exclusiveTurn } from './turn-queue.ts';
import { printerNames } from '#shared/domain/printers/names.ts';
import { findPart, isSamePart } from '#shared/domain/parts/plates.ts';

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
  clock?: () => number,
): Promise<Page<'jobs'>> {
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
      prints: needsPrints ? workstation.shop.archive.prints : NO_PRINTS,
    };
  };
  const matches = (job: Job) =>
    (params.status === null || job.status === params.status) &&
    (params.part === undefined || isSamePart(workstation.shop, job.part, params.part)) &&
    isCompletedWithin(job, params) &&
    matchesTerms(viewJob(workstation.shop, job), words, context());
  const mayMatchLine = (line: string) => isCompletedWithin({ completedAt: parseCompletedAt(line) }, params);
  return search(
    { archive: () => workstation.shop.archive.jobs, mayMatch, mayMatchLine, matches },
    params,
    clock,
  );
}

export async function searchOrders(
  workstation: Pick<Workstation, 'shop'>,
  params: ValidParams<'searchOrders'>,
): Promise<Page<'orders'>> {
  const words = distinct(splitTerms(normaliseQuery(params.text)));
  const mentions = words.map((word) => customerKey(JSON.stringify(word).slice(1, -1)));
  const mayMatch = (text: string) => {
    const plain = customerKey(text);
    return mentions.every((mention) => plain.includes(mention));
  };
  const matches = (order: Order) =>
    order.state === (params.state ?? order.state) && orderMatches(order, words);
  const page = await search({ archive: () => workstation.shop.archive.orders, mayMatch, matches }, params);
  const exact = params.before === null && findByExternalId(workstation.shop, params.text.trim());
  return exact && matches(exact) ? { ...page, records: [exact, ...page.records] } : page;
}

type Row = Readonly<{ id: string }>;

type Search<R> = Readonly<{
  /** Called each time, because a snapshot may have replaced the state. */
  archive: () => Archive<R>;
  /** Rules out the raw JSON of one record or of many. */
  mayMatch: (text: string) => boolean;
  mayMatchLine?: (line: string) => boolean;
  matches: (record: R) => boolean;
}>;

async function search<R extends Row>(
  { archive, mayMatch, mayMatchLine = () => true, matches }: Search<R>,
  params: Pick<SearchParams, 'before' | 'limit'>,
  clock = () => performance.now(),
): Promise<PageOf<R>> {
  const { length } = archive();
  const found: R[] = [];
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
    const { first, text } = readChunk(archive(), end);
    const lines = mayMatch(text) ? text.split('\n') : [];
    if (lines.length === 0) end = first;
    while (end > first && !isDone()) {
      end -= 1;
      const line = lines[end - first] ?? '';
      const record = mayMatch(line) && mayMatchLine(line) ? archive().at(end) : undefined;
      if (record !== undefined && matches(record) && archive().positionOf(record.id) === end)
        found.push(record);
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
    part === undefined ? [''] : [part, ...shop.parts.keys().filter((id) => isSamePart(shop, id, part))];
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

/** Above this many matching spools or parts, any job with one passes the prefilter. */
const MAX_IDS = 20;

/** Builds a test for records that may match the word through their part, their spool or the printer that printed them. */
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
  // A part may have been renamed since its jobs were archived.
  const parts = [...shop.parts.keys()]
    .filter((id) => findPart(shop, id)?.name.toLowerCase().includes(word))
    .map((id) => `"part":${JSON.stringify(id)}`);
  return (text: string) =>
    (parts.length > MAX_IDS ? text.includes('"part":"') : parts.some((id) => text.includes(id))) ||
    printers.some((printer) => text.includes(printer)) ||
    (ids.length > MAX_IDS ? text.includes('"spool":"') : ids.some((id) => text.includes(id)));
}

function parseCompletedAt(line: string): number | null {
  const digits = /"completedAt":(\d+)/.exec(line)?.[1];
  return digits === undefined ? null : Number(digits);
}

function readChunk(archive: Archive<Row>, end: number): RawBlock {
  if (archive.rawBlockBefore !== undefined) return archive.rawBlockBefore(end);
  const first = Math.max(0, end - CHUNK_RECORDS);
  const lines = Array.from({ length: end - first }, (_, n) => JSON.stringify(archive.at(first + n)));
  return { first, text: lines.join('\n') };
}
