/**
 * Searches archived jobs. Prefilters the raw text and parses only records that may match. Runs in slices and
 * for a limited time, then returns a cursor from which the client can continue.
 */
import type { z } from 'zod';
import type { Page, Requests } from '../../shared/contract/protocol.ts';
import { filamentText, isDuring, mentions, wantedIn, wordsIn } from '../../shared/domain/job-search.ts';
import type { Archive, Job, Stretch } from '../../shared/domain/model.ts';
import type { Workstation } from '../workstation-interface.ts';
import { inSlices } from './slices.ts';
import { ownTurn } from './turns.ts';

/** Maximum time to block the event loop. */
const SLICE_MS = 4;
/** Time limits per request, including other work on the event loop: with matches, and without. */
const FOUND_MS = 12;
const MOMENT_MS = 50;
/** Records serialised at a time if the archive does not store text. */
const STRETCH = 64;

type Asked = z.output<(typeof Requests)['search']>;

/** @returns the matching jobs and a cursor, which is null if there are no older jobs */
export async function searchJobs(
  workstation: Pick<Workstation, 'shop'>,
  asked: Asked,
  clock: () => number = () => performance.now(),
): Promise<Page<'jobs'>> {
  // Look it up each time, because a snapshot may have replaced the state.
  const archive = () => workstation.shop.archive;
  const { length } = archive().jobs;
  const words = [...new Set(wordsIn(wantedIn(asked.text)))];
  const isWritten = await inSlices(whatIsWritten(workstation.shop, words, asked.status));
  // Consult the prints archive only if a search word matches a printer.
  const asksPrints = words.some((word) => isOfPrinter(workstation.shop, word));
  const around = () => {
    const { spools, filaments } = workstation.shop;
    return { spools, filaments, prints: asksPrints ? archive().prints : NO_PRINTS };
  };
  const isFound = (job: Job) =>
    (asked.status === null || job.status === asked.status) &&
    isDuring(job, asked) &&
    mentions(job, words, around());
  const found: Job[] = [];
  // Many searches may start in the same event loop turn.
  await ownTurn();
  const begun = clock();
  let turnEnds = begun + SLICE_MS;
  const isEnough = () =>
    found.length >= asked.limit || clock() - begun >= (found.length > 0 ? FOUND_MS : MOMENT_MS);
  const pause = async () => {
    if (clock() < turnEnds) return;
    await ownTurn();
    turnEnds = clock() + SLICE_MS;
  };
  let end = Math.min(asked.before ?? length, length);
  while (end > 0 && !isEnough()) {
    const { first, text } = stretchOf(archive().jobs, end);
    const lines = isWritten(text) ? text.split('\n') : [];
    if (lines.length === 0) end = first;
    while (end > first && !isEnough()) {
      end -= 1;
      const line = lines[end - first] ?? '';
      const mayBe = isWritten(line) && isDuring({ completedAt: writtenMoment(line) }, asked);
      const job = mayBe ? archive().jobs.at(end) : undefined;
      if (job !== undefined && isFound(job) && isNewest(archive().jobs, job)) found.push(job);
      await pause();
    }
    await pause();
  }
  return { records: found, next: end > 0 ? end : null, length };
}

const NO_PRINTS = { get: () => undefined };

/** Whether any printer's id contains the word. */
const isOfPrinter = ({ printers }: Workstation['shop'], word: string) =>
  [...printers.keys()].some((id) => id.toLowerCase().includes(word));

/**
 * Builds a test on raw JSON that rules out records which cannot match the words and status. Quotes in values
 * are escaped, so field names match unambiguously. Yields per word, because each needs a scan of all
 * filaments.
 */
function* whatIsWritten(
  shop: Workstation['shop'],
  words: readonly string[],
  status: Asked['status'],
): Generator<undefined, (text: string) => boolean> {
  const state = status === null ? '' : `"status":"${status}"`;
  const wanted: Readonly<{ mention: string; otherwise: (text: string) => boolean }>[] = [];
  for (const word of words) {
    wanted.push({ mention: JSON.stringify(word).slice(1, -1), otherwise: writtenOtherwise(shop, word) });
    yield;
  }
  return (text) => {
    if (!text.includes(state)) return false;
    const small = wanted.length === 0 ? '' : text.toLowerCase();
    return wanted.every(({ mention, otherwise }) => small.includes(mention) || otherwise(text));
  };
}

/** Above this many matching spools, any job with a spool passes the prefilter. */
const MAX_SPOOLS = 20;

/** Builds a test for records that may match the word through their spool or the printer that printed them. */
function writtenOtherwise(shop: Workstation['shop'], word: string) {
  const { spools, filaments } = shop;
  const isPrinter = isOfPrinter(shop, word);
  const meant = new Set(
    [...filaments.values()].filter((each) => filamentText(each).includes(word)).map(({ id }) => id),
  );
  const of = meant.size === 0 ? [] : [...spools.values()].filter(({ filament }) => meant.has(filament));
  const ids = of.map(({ id }) => `"spool":${JSON.stringify(id)}`);
  return (text: string) =>
    (isPrinter && text.includes('"printer":null')) ||
    (ids.length > MAX_SPOOLS ? text.includes('"spool":"') : ids.some((id) => text.includes(id)));
}

function writtenMoment(line: string): number | null {
  const digits = /"completedAt":(\d+)/.exec(line)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Whether this is the latest archived version of the job. */
function isNewest(jobs: Archive<Job>, job: Job): boolean {
  const last = jobs.get(job.id);
  return last === job || JSON.stringify(last) === JSON.stringify(job);
}

function stretchOf(jobs: Archive<Job>, end: number): Stretch {
  if (jobs.stretch !== undefined) return jobs.stretch(end);
  const first = Math.max(0, end - STRETCH);
  const lines = Array.from({ length: end - first }, (_, n) => JSON.stringify(jobs.at(first + n)));
  return { first, text: lines.join('\n') };
}
