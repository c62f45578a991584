/**
 * Looks through the archive of jobs: as text first, which is quick, and record by record only where the text has what
 * is looked for. In slices, so that nobody is kept waiting, and for a moment only: whoever asks goes on from there, or
 * asks for something else.
 */
import type { z } from 'zod';
import type { Page, Requests } from '../../shared/contract/protocol.ts';
import { filamentText, isDuring, mentions, wantedIn, wordsIn } from '../../shared/domain/job-search.ts';
import type { Archive, Job, Stretch } from '../../shared/domain/model.ts';
import type { Workstation } from '../workstation-interface.ts';
import { inSlices } from './slices.ts';
import { ownTurn } from './turns.ts';

/** Of the workstation's time in one go. */
const SLICE_MS = 4;
/** How long an answer takes, other people's turns included: where something was found, and at most. */
const FOUND_MS = 12;
const MOMENT_MS = 50;
/** Records that are made text of at a time, where they are not kept as such. */
const STRETCH = 64;

type Asked = z.output<(typeof Requests)['search']>;

/** @returns the jobs found, and where to go on; null where there is nothing older. */
export async function searchJobs(
  workstation: Pick<Workstation, 'shop'>,
  asked: Asked,
  clock: () => number = () => performance.now(),
): Promise<Page<'jobs'>> {
  // Looked up anew each time: a snapshot may have put another state in its place.
  const archive = () => workstation.shop.archive;
  const { length } = archive().jobs;
  const words = [...new Set(wordsIn(wantedIn(asked.text)))];
  const isWritten = await inSlices(whatIsWritten(workstation.shop, words, asked.status));
  // Where a job was printed stands in another archive, which is asked only where a printer is called so.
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
  // Many may ask in the same turn.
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

/** Whether a printer has that in its id. */
const isOfPrinter = ({ printers }: Workstation['shop'], word: string) =>
  [...printers.keys()].some((id) => id.toLowerCase().includes(word));

/**
 * Whether records may mention all of that and be in that state, by how they are written: what is not in there is in none of
 * their fields. Quotes within a field are written in another way, so names of fields are found as such alone. A step for each
 * word, since that takes a look at all filaments.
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

/** So many spools are looked for by their ids; where there are more, whatever has a spool may be meant. */
const MAX_SPOOLS = 20;

/** Whether a record may have to do with that word though it does not say it: by its spool, or by where it was printed. */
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

/** When the job of that line was over. */
function writtenMoment(line: string): number | null {
  const digits = /"completedAt":(\d+)/.exec(line)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Whether it did not come in again since: then it counts as it is there. */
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
