/** Tells which print a run belongs to. Reports, journals and the printer's history may each tell of the same run. */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/schema.ts';
import type { Print } from '../model.ts';
import { reportedText } from '../machines/schema.ts';
import { Count, Mg, Parts, Seconds } from '../quantities.ts';
import { byId, Id, inIdOrder } from '../text.ts';
import { Reading } from './usage-schema.ts';
import { Seen } from './schema.ts';

/** What an outside print's file says about it. */
export const FileDetails = z.object({
  weights: z
    .array(z.object({ tool: Count.max(MAX_TOOLS - 1), weightMg: Mg }))
    .max(MAX_TOOLS)
    .readonly(),
  estimateSeconds: Seconds.nullable(),
  parts: Parts,
  fileId: z.string().nullable(),
  plateIndex: Count.nullable(),
});
export type FileDetails = Readonly<z.output<typeof FileDetails>>;

/** An account of a run from one witness: a workstation that saw its reports, or the printer's history. */
export const Sighting = z.object({
  /** The id of the run's print, if the witness knew it. */
  print: Id.nullish(),
  file: reportedText().nullable(),
  runId: reportedText().nullish(),
  /** The entry's key, if the witness is the printer's history. */
  historyKey: reportedText(2_000).nullish(),
  /**
   * The run's `index` among the runs of its file, from 0, since print `after`: the last that the witness knew to have
   * ended. A witness that was cut off or asleep may be wrong about the time, but not about this.
   */
  order: z.object({ after: z.string(), index: Count }).optional(),
  seen: Seen.optional(),
  /** When the run started and ended, in epoch ms. Both default to the time of the command. */
  startedAt: z.number().optional(),
  endedAt: z.number().optional(),
  /** How the run ended, if it is over. Null if the printer does not say. */
  outcome: z.enum(['done', 'cancelled', 'failed']).nullish(),
  fault: reportedText().optional(),
  reading: Reading.nullish(),
  details: FileDetails.nullish(),
});
export type Sighting = Readonly<z.output<typeof Sighting>>;

/** The error in a history's times, since a printer dates it in whole seconds and is polled. */
const HISTORY_TOLERANCE_MS = 5_000;
/** The workstation that read the history and the one that dated the print may disagree about the time. */
const CLOCK_TOLERANCE_MS = 300_000;

const agree = (a: string | null | undefined, b: string | null | undefined) => !a || !b || a === b;
const fileOf = ({ run, attempt }: Print) => run?.file ?? attempt?.fileName ?? null;
const runIdOf = ({ run, attempt }: Print) => run?.runId ?? attempt?.runId ?? null;

/** Printers omit the name or the id at times, so runs differ only if a reported value differs. */
export const mayBeRunOf = (print: Print, { file, runId }: Pick<Sighting, 'file' | 'runId'>): boolean =>
  agree(fileOf(print), file) && agree(runIdOf(print), runId);

/**
 * The print that already stands for a run that is over, if there is one.
 * @param now epoch ms
 */
export function printOfRun(
  prints: Iterable<Print>,
  printer: Id,
  sighting: Sighting,
  now: number,
): Print | undefined {
  const { historyKey, runId, file, endedAt = now, startedAt = endedAt } = sighting;
  const all = [...prints].filter((print) => print.printer === printer && hasRun(print)).sort(inIdOrder);
  // An entry of the history stands for one run.
  const candidates = all.filter(
    (print) => mayBeRunOf(print, sighting) && agree(print.run?.historyKey, historyKey),
  );
  const exact =
    candidates.find(({ id }) => id === sighting.print) ??
    candidates.findLast(
      (print) =>
        (Boolean(historyKey) && print.run?.historyKey === historyKey) ||
        (Boolean(runId) && runIdOf(print) === runId),
    );
  if (exact) return exact;
  // A printer goes on showing the result of its last run.
  const last = all.at(-1);
  if (
    sighting.seen === 'result' &&
    file !== null &&
    last &&
    candidates.includes(last) &&
    fileOf(last) === file
  )
    return last;

  const hasBegun = (print: Print) => print.run?.seen === 'result' || endedAt > print.startedAt;
  const overlaps = (print: Print) => hasBegun(print) && startedAt < (print.endedAt ?? Infinity);
  const { order } = sighting;
  const since =
    order && file !== null
      ? candidates.filter((one) => fileOf(one) === file && byId(one.id, order.after) > 0)
      : [];
  const inOrder = since[order?.index ?? 0];
  const fits = candidates.filter((print) => {
    if (since.slice(0, order?.index).includes(print)) return false;
    // No other run has an upload's name, apart from a later reprint.
    if (print.attempt !== null && file !== null && sighting.seen === 'result') return true;
    if (!historyKey || fileOf(print) === null) return overlaps(print);
    if (print.endedAt === null)
      return print.attempt !== null || endedAt > print.startedAt + HISTORY_TOLERANCE_MS;
    // If the run was in fact interrupted and repeated so soon, little is lost by counting it once.
    if (print.outcome === 'unknown' && Math.abs(startedAt - print.startedAt) <= CLOCK_TOLERANCE_MS)
      return true;
    // Where nobody saw the end, the print's own time is only an estimate.
    const recordedAt = print.run?.recordedAt ?? print.endedAt;
    // A run whose end the printer has reported must have an entry. Any other may have been interrupted and repeated.
    const isListed = print.outcome !== 'unknown' && Boolean(print.run?.recordedAt);
    return endedAt <= recordedAt + (isListed ? CLOCK_TOLERANCE_MS : HISTORY_TOLERANCE_MS);
  });
  const distance = (print: Print) => Math.abs((print.endedAt ?? now) - endedAt);
  const [nearest] = fits.sort((a, b) => distance(a) - distance(b));
  if (nearest) return nearest;
  // A printer with ids lists every run in order, so its first entry for an upload is that upload's, whatever its date.
  const isUnseenUpload = ({ attempt }: Print) =>
    Boolean(runId ?? attempt?.runId) && file !== null && attempt?.reason?.code === 'endUnseen';
  if (historyKey) return nextToBeListed(all, candidates, sighting) ?? candidates.find(isUnseenUpload);
  const mayHaveBegun = (print: Print) => hasBegun(print) || endedAt > print.startedAt - CLOCK_TOLERANCE_MS;
  // One of the clocks was wrong if the printer was busy with another print at that time.
  const isMisdated = all.some(
    (print) => print !== inOrder && print.startedAt < endedAt && endedAt < (print.endedAt ?? 0),
  );
  return inOrder && (inOrder.attempt !== null || isMisdated || mayHaveBegun(inOrder)) ? inOrder : undefined;
}

/**
 * Finds the first print that still awaits its history entry. Entries are recorded in order, so that is a run whose end
 * the printer has reported since the last entry. This holds however a clock was set in between.
 */
function nextToBeListed(all: readonly Print[], candidates: readonly Print[], { file, outcome }: Sighting) {
  const last = all.findLastIndex(({ run }) => run?.historyKey);
  // A result that was found after a gap is recorded before the earlier runs of that gap.
  const waiting = all.filter(({ run }, index) => index > last || run?.seen === 'result');
  return waiting.find((print) => {
    const isReported = Boolean(print.run?.recordedAt) && print.outcome !== 'unknown' && Boolean(outcome);
    const isAlike = fileOf(print) === file && (print.outcome === 'done') === (outcome === 'done');
    return isReported && isAlike && candidates.includes(print);
  });
}

/** Whether a print really ran. One that is still uploading, or whose start was released or undone, has not. */
export const hasRun = ({ attempt, startedAt, endedAt }: Print): boolean =>
  attempt?.state !== 'uploading' && endedAt !== startedAt;
