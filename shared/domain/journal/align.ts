/**
 * Matches a sighting to a recorded print, or else finds where a new print belongs. A sighting is one report
 * of a run by a witness, which is a workstation or the printer's history. Ids decide first, and then the
 * order in which the witness saw things. Times only choose among the remaining candidates, since clocks can
 * be wrong.
 */
import type { LiveState, Print } from '../model.ts';
import type { Connection, RunIdentity } from '../printers/connection-schema.ts';
import type { Sighting } from '../prints/sighting-schema.ts';
import { byId, type Id } from '../text.ts';
import type { Journal } from './schema.ts';

/** How far a history's times can be off, since a printer gives whole seconds and is only polled. */
const HISTORY_TOLERANCE_MS = 5_000;
/** The workstation that read the history and the one that dated the print may disagree about the time. */
export const CLOCK_TOLERANCE_MS = 300_000;

type Identity = Readonly<{ file: string | null; runId?: string | null | undefined }>;

const agree = (a: string | null | undefined, b: string | null | undefined) => !a || !b || a === b;

/**
 * Whether two reports may be of the same run. Printers sometimes omit the file name or the id, so only a
 * value that both report can differ.
 */
export const mayBeSameRun = (a: Identity, b: Identity): boolean =>
  agree(a.file, b.file) && agree(a.runId, b.runId);

export const identityOf = ({ file, runId }: Identity): RunIdentity => ({
  file: file?.toWellFormed() ?? null,
  runId: runId?.toWellFormed() ?? null,
});

type Result = Identity & Readonly<{ outcome?: Sighting['outcome'] }>;

export const toShown = (run: Result): Connection['shown'] => ({
  ...identityOf(run),
  ...((run.outcome ?? 'done') !== 'done' && { wasStopped: true }),
});

/**
 * Whether a result is that of a reprint. A stopped run does not succeed later, so if the printer showed clip.gcode as
 * stopped and now shows it as done, without a run id, it was printed again.
 */
export const isReprintOf = (shown: Connection['shown'], run: Result): boolean =>
  shown !== 'nothing' && shown?.wasStopped === true && run.outcome === 'done' && !run.runId;

/**
 * Whether the records already have this run as the one on the printer's screen. False if the records lack the
 * file name that is now reported.
 */
export function isShown({ shown }: Connection, run: Result): boolean {
  if (shown === null || shown === 'nothing' || isReprintOf(shown, run)) return false;
  return mayBeSameRun(shown, identityOf(run)) && (shown.file !== null || run.file === null);
}

const fileOf = ({ run, attempt }: Print) => run?.file ?? attempt?.fileName ?? null;
const runIdOf = ({ run, attempt }: Print) => run?.runId ?? attempt?.runId ?? null;

export const mayBeRun = (print: Print, run: Identity): boolean =>
  mayBeSameRun({ file: fileOf(print), runId: runIdOf(print) }, run);

/**
 * Whether the printer has said how a run ended. A run without a result may have been interrupted and
 * repeated.
 */
const hasResult = ({ run, outcome }: Print) => Boolean(run?.recordedAt) && outcome !== 'unknown';

/** A printer's live prints that have run or been sent, in the order in which they began. */
export function runsOn(prints: Iterable<Print>, printer: Id, journal: Journal | undefined): Print[] {
  const starts = new Map(journal?.rows.map((row) => [row.id, row.kind === 'run' ? row.start : undefined]));
  const startOf = ({ id }: Print) => starts.get(id) ?? 0;
  return [...prints]
    .filter((print) => print.printer === printer && print.attempt?.state !== 'uploading')
    .filter(({ startedAt, endedAt }) => endedAt !== startedAt)
    .sort((a, b) => startOf(a) - startOf(b) || byId(a.id, b.id));
}

export const runsIn = ({ prints, journals }: LiveState, printer: Id): Print[] =>
  runsOn(prints.values(), printer, journals.get(printer));

export type Alignment = Readonly<{
  /** The print that is already recorded for the run. */
  print: Print | undefined;
  /** For a new run: the first recorded print that is known to have followed it. */
  next: Print | undefined;
}>;

type Evidence = Readonly<{
  runs: readonly Print[];
  /** The runs that the sighting does not contradict. */
  candidates: readonly Print[];
  /** The runs after the last one that the witness is known to have reported. */
  open: readonly Print[];
  sighting: Sighting & Readonly<{ startedAt: number; endedAt: number }>;
}>;

/**
 * Finds the print for a sighting, or else the print that a new run precedes.
 * @param runs from `runsOn`
 * @param now epoch ms
 * @param live given if the printer's owner is reporting what the printer shows now
 */
export function align(
  runs: readonly Print[],
  reported: Sighting,
  now: number,
  live?: Readonly<{ connection: Connection; isActive: boolean }>,
): Alignment {
  const { historyKey, endedAt = now, startedAt = endedAt } = reported;
  const sighting = { ...reported, startedAt, endedAt };
  const candidates = runs.filter(
    (print) => mayBeRun(print, reported) && agree(print.run?.historyKey, historyKey),
  );
  const evidence = { runs, candidates, open: openRuns(runs, sighting), sighting };
  const print =
    candidates.find(({ id }) => id === live?.connection.external?.print) ??
    (live?.isActive
      ? matchRunning(evidence, live.connection)
      : (matchById(evidence) ??
        (historyKey
          ? matchHistoryEntry(evidence)
          : (matchShownResult(evidence, live?.connection) ?? matchWitnessed(evidence)))));
  const next = live || print ? undefined : evidence.open.find((other) => isLater(other, sighting, now));
  return { print, next };
}

/** Whether the printer has reported no later run. An upload that it never reported may not have run. */
export const isLastRun = (runs: readonly Print[], { id }: Print): boolean =>
  runs.findLast((print) => print.id === id || print.run !== null || print.attempt?.began)?.id === id;

function openRuns(runs: readonly Print[], { historyKey, order }: Sighting): readonly Print[] {
  if (historyKey) return runs.slice(runs.findLastIndex(({ run }) => run?.historyKey) + 1);
  const known = runs.findIndex(({ id }) => id === order?.after);
  // An archived print is not among the runs, but its id still says which came later.
  return known >= 0 ? runs.slice(known + 1) : runs.filter(({ id }) => byId(id, order?.after ?? '') > 0);
}

/** Whether a recorded run followed a new one. */
function isLater(print: Print, sighting: Evidence['sighting'], now: number): boolean {
  const { run, outcome, startedAt } = print;
  const { next, historyKey } = sighting;
  // A history gives the next file's name only if that run is on record. For any other witness, only the name
  // of an upload is unique enough to match.
  const file = historyKey ? fileOf(print) : print.attempt?.fileName;
  if (next?.runId ? runIdOf(print) === next.runId : file === (next?.file ?? '')) return true;
  // After a gap, the result on the screen is recorded first, although the gap's other runs came before it.
  if (sighting.newest === false && run?.seen === 'result') return true;
  return startedAt > sighting.startedAt && startedAt <= now && (!sighting.newest || outcome === 'running');
}

function matchById({ candidates, sighting: { print, historyKey, runId } }: Evidence): Print | undefined {
  const hasId = (candidate: Print) =>
    (Boolean(historyKey) && candidate.run?.historyKey === historyKey) ||
    (Boolean(runId) && runIdOf(candidate) === runId);
  return candidates.find(({ id }) => id === print) ?? candidates.findLast(hasId);
}

/**
 * Matches a run that is under way. It may be a print that a person is recording by hand, or one that
 * PrintRaft had written off as lost.
 */
function matchRunning(evidence: Evidence, { owedFiles, history, shown }: Connection): Print | undefined {
  const { file, startedAt } = evidence.sighting;
  const known = matchById(evidence);
  return evidence.candidates.findLast((print) => {
    const { attempt, run, outcome, endedAt } = print;
    if (attempt === null && run === null) return outcome === 'running';
    // The report of a start may arrive after that of the end.
    const isKnown = print === known || print.startedAt === startedAt;
    if (attempt === null) return isKnown && (outcome === 'unknown' || startedAt < (endedAt ?? 0) - 1_000);
    // If the attempt was made over an earlier connection, no owner has checked whether its file was used. It
    // can only be this run if the run was under way when the current connection began.
    const isEarlier = print.startedAt <= history.since && (shown === null || startedAt < history.since);
    // If the printer has reported the upload's end, or the owner has found its file unused, this run is a
    // reprint and not that attempt.
    const mayGoOn = print === known || owedFiles.includes(attempt.fileName) || isEarlier;
    return file !== null && attempt.reason !== null && !run?.recordedAt && mayGoOn;
  });
}

/** Matches a result on the printer's screen, where the last run stays until someone dismisses it. */
function matchShownResult(
  { runs, candidates, sighting }: Evidence,
  connection?: Connection,
): Print | undefined {
  if (sighting.seen !== 'result' || sighting.file === null) return undefined;
  const print = candidates.findLast((candidate) => fileOf(candidate) === sighting.file);
  if (print === undefined) return undefined;
  // Another workstation may report an upload's result late. An upload's name is unique, so the name is
  // enough.
  if (connection === undefined && print.attempt !== null) return print;
  const shown = connection?.shown ?? null;
  const isReplaced = (shown === 'nothing' && !sighting.runId) || isReprintOf(shown, sighting);
  if (isReplaced && hasResult(print)) return undefined;
  // Ids are checked too, since a witness with a slow clock may have dated the newest run before an older one.
  const isNewest = runs.every(({ id }) => byId(id, print.id) <= 0);
  return print.endedAt === null || isNewest || isLastRun(runs, print) ? print : undefined;
}

/**
 * Whether the print had begun when the sighted run ended. If the print's start is later than the time at
 * which its end was recorded, a clock was ahead, and the earlier time is used.
 */
const hasBegun = ({ run, startedAt }: Print, { endedAt }: Evidence['sighting']) =>
  run?.seen === 'result' || endedAt > Math.min(startedAt, run?.recordedAt ?? Infinity);

const overlaps = (print: Print, sighting: Evidence['sighting']) =>
  hasBegun(print, sighting) &&
  sighting.startedAt < Math.min(print.endedAt ?? Infinity, print.run?.recordedAt ?? Infinity);

function nearest(prints: readonly Print[], at: number): Print | undefined {
  const distance = ({ endedAt }: Print) => Math.abs((endedAt ?? at) - at);
  return prints.toSorted((a, b) => distance(a) - distance(b))[0];
}

/**
 * Matches a run that a workstation saw while it was cut off from the shop. Its clock may be wrong, but it has
 * counted each file's runs: its second run of clip.gcode matches the second that was recorded since.
 */
function matchWitnessed({ runs, candidates, open, sighting }: Evidence): Print | undefined {
  const { file, order, previous, endedAt } = sighting;
  const runsOfFile = order && file !== null ? open.filter((print) => fileOf(print) === file) : [];
  const accountedFor = runsOfFile.slice(
    0,
    Math.max(order?.index ?? 0, 1 + runsOfFile.findIndex(({ id }) => id === previous)),
  );
  const found = nearest(
    candidates.filter(
      (print) => !accountedFor.includes(print) && print.id !== previous && overlaps(print, sighting),
    ),
    endedAt,
  );
  const next = runsOfFile.slice(accountedFor.length).find((print) => candidates.includes(print));
  if (found !== undefined || next === undefined) return found;
  // If the printer was busy with another print at the sighted time, one of the clocks was wrong.
  const isMisdated = runs.some(
    (run) => run !== next && run.startedAt < endedAt && endedAt < (run.endedAt ?? 0),
  );
  // A printer with run ids lists every run in its history, so the witness's run cannot be an unrecorded one
  // before a listed run.
  const isCertain = next.attempt !== null || Boolean(next.run?.historyKey && sighting.runId);
  return isCertain || isMisdated || hasBegun(next, { ...sighting, endedAt: endedAt + CLOCK_TOLERANCE_MS })
    ? next
    : undefined;
}

/**
 * Matches an entry of the printer's history. Entries come in order, and every run with a result has one, even if a
 * clock was set in between.
 */
function matchHistoryEntry({ candidates, open, sighting }: Evidence): Print | undefined {
  const { file, runId, outcome, startedAt, endedAt } = sighting;
  const fits = (print: Print) => {
    if (fileOf(print) === null) return overlaps(print, sighting);
    if (print.endedAt === null)
      return print.attempt !== null || endedAt > print.startedAt + HISTORY_TOLERANCE_MS;
    // The entry is taken to be this print's. If the run was in fact interrupted and restarted within minutes,
    // little is lost by counting it once.
    if (print.outcome === 'unknown' && Math.abs(startedAt - print.startedAt) <= CLOCK_TOLERANCE_MS)
      return true;
    const recordedAt = print.run?.recordedAt ?? print.endedAt;
    return endedAt <= recordedAt + (hasResult(print) ? CLOCK_TOLERANCE_MS : HISTORY_TOLERANCE_MS);
  };
  const awaitsEntry = (print: Print) =>
    hasResult(print)
      ? open.includes(print) && Boolean(outcome) && (print.outcome === 'done') === (outcome === 'done')
      : // A printer that has run ids, or that lists interrupted runs, lists every run. So its first entry with an upload's name is that upload's.
        print.attempt?.reason?.code === 'endUnseen' &&
        Boolean(runId ?? print.attempt.runId ?? outcome === null);
  const fitting = candidates.filter(fits);
  // A run from outside PrintRaft that is still under way is the last choice, since it came after any run that
  // still lacks its entry.
  const earlier = fitting.filter((print) => print.endedAt !== null || print.attempt !== null);
  return (
    nearest(earlier, endedAt) ??
    fitting[0] ??
    candidates.find((candidate) => fileOf(candidate) === file && awaitsEntry(candidate))
  );
}
