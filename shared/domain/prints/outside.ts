/**
 * Records outside prints: those that were started from a slicer, or on the printer's own web page or panel,
 * and not by PrintRaft.
 */
import { z } from 'zod';
import { distinct, sumBy } from '../../lib/arrays.ts';
import { SECOND_MS } from '../../lib/time.ts';
import { takePlateFromStack } from '../ejection/handlers.ts';
import { newRecord } from '../fields.ts';
import { accept, command, edit } from '../handler.ts';
import { align, isShown, toShown } from '../journal/align.ts';
import { journalOf } from '../journal/rows.ts';
import type { Print } from '../model.ts';
import { editConnection, occupyPlate, printerAt, STALE_REPORT } from '../machines/connected.ts';
import { reportedText } from '../machines/schema.ts';
import { Count } from '../quantities.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { byId, Id } from '../text.ts';
import { bookUsage, improveUsage } from './booking.ts';
import { type Figure, Reading } from './usage-schema.ts';
import { isBetter, isUncertain, withMaterialTotals, worstSource } from './usage.ts';
import { advanceHistory, countFile } from './history.ts';
import { runsOf } from './lookup.ts';
import { placeRun } from './posting.ts';
import { withReportedSpool } from './reports.ts';
import { isUnresolved } from './resolution.ts';
import { printFields } from './schema.ts';
import { FileDetails, Sighting } from './sighting-schema.ts';

/** The number of prints without a job that stay in the live table, which every client holds. */
export const RECENT_OUTSIDE_PRINTS = 200;
/** In addition, up to this many prints of each printer stay live until they are found in its history. */
const MAX_UNLISTED_PRINTS = 50;
/** Two sightings of one run may differ by this much about when it ended. */
const SAME_TIME_MS = 60_000;

/** Records what a printer `shows` now. This is not used for the run of PrintRaft's own open attempt. */
export const recordRun = command(
  { permission: null },
  Sighting.extend({ printer: Id, generation: Count, shows: z.enum(['run', 'result', 'nothing']) }),
  (draft, { printer: id, generation, shows, ...sighting }, { at, index }) => {
    const connection = printerAt(draft, id, generation)?.connection;
    if (connection === undefined) return STALE_REPORT;
    editConnection(draft, id, { shown: shows === 'nothing' ? shows : toShown(sighting) });
    // The first report only says what the printer did before it was connected.
    if (shows === 'result' && connection.shown === null) return accept(id);
    if (shows !== 'nothing' || connection.external) occupyPlate(draft, id, `run-${index}`);
    const live = { connection, isActive: shows === 'run' };
    const print = shows === 'nothing' ? undefined : align(runsOf(draft, id), sighting, at, live).print;
    const isExternal = print !== undefined && print.id === connection.external?.print;
    if (!isExternal) endExternal(draft, id, at);
    if (shows === 'run') beginRun(draft, print ?? newPrint(draft, id, sighting, at), sighting, at);
    else if (isExternal || (shows === 'result' && !isShown(connection, sighting)))
      endRun(draft, print ?? newPrint(draft, id, sighting, at), sighting, at);
    return accept(id);
  },
);

/**
 * Records a run that is over, from a workstation that was cut off or from the printer's history. Any
 * workstation may send it, any number of times, and however late.
 */
export const recordPastRun = command(
  { permission: null },
  Sighting.extend({
    printer: Id,
    imported: z.boolean().optional(),
    skipped: z.array(reportedText(2_000)).optional(),
    successes: Count.optional(),
  }),
  (draft, { printer: id, imported = false, skipped = [], successes, ...reported }, { at, index }) => {
    const printer = draft.get('printers', id);
    draft.event = 'unlogged';
    if (printer === undefined) return accept(id);
    const runs = runsOf(draft, id);
    const { print: known, next } = align(runs, reported, at);
    const { historyKey: key, endedAt = at } = reported;
    if (key) advanceHistory(draft, id, { key, endedAt, skipped }, imported);
    // An upload's file is not counted, since it is deleted after its print.
    if (successes !== undefined && !known?.attempt)
      countFile(draft, id, { file: reported.file ?? '', successes });
    if (known && (imported || isSplit(runs, known, reported))) return accept(id);
    const last = runBefore(runs, next);
    const isMisdated = endsBefore(last, reported, at);
    const sighting = known || imported || !isMisdated ? reported : asResult(last, reported, at);
    endRun(draft, known ?? newPrint(draft, id, sighting, at, next, imported), sighting, at);
    if (imported) draft.event = 'unlogged';
    const isLast = known ? known.run?.seen === 'result' && !printer.connection?.external : !next && !imported;
    // The printer may still show this result, which a later owner must not take for another run.
    if (isLast && !reported.historyKey) editConnection(draft, id, { shown: toShown(reported) });
    if (isLast && known === undefined) occupyPlate(draft, id, `run-${index}`);
    return accept(id);
  },
);

/** Whether a run's reported end is before the previous run's start, which shows a wrong clock. */
const endsBefore = (last: Print | undefined, { endedAt }: Sighting, at: number) =>
  last?.endedAt ? (endedAt ?? at) <= last.startedAt && last.endedAt < at : false;

/**
 * Turns a sighting whose clock was wrong into a result that was found just now. Only its duration is kept.
 */
function asResult(last: Print | undefined, sighting: Sighting, at: number): Sighting {
  const { endedAt = at, startedAt = endedAt } = sighting;
  return {
    ...sighting,
    seen: 'result',
    startedAt: Math.max(last?.endedAt ?? 0, at - (endedAt - startedAt)),
    endedAt: at,
  };
}

/**
 * Whether the rest of the run is already recorded as another print, because a restart was taken for a new
 * run.
 */
function isSplit(runs: readonly Print[], print: Print, sighting: Sighting): boolean {
  const { historyKey, runId, file, endedAt = 0 } = sighting;
  const rest = runs[runs.indexOf(print) + 1];
  const isContinued = rest?.run?.file === file && rest.startedAt < endedAt;
  return print.outcome === 'unknown' && !historyKey && !runId && isContinued;
}

/**
 * Returns the sighting's reading, marked as estimated where its spools look outdated. A workstation that never learnt
 * of the print was cut off, and may have missed a change of spool too.
 */
function checkedReading(
  draft: Draft,
  known: Print,
  { print, historyKey, reading, order, next, startedAt = 0, endedAt = 0 }: Sighting,
): Reading | null {
  if (print || historyKey || !reading) return reading ?? null;
  // If the upload had a snippet added, that workstation did not know it, so its positions in the file are
  // wrong.
  if (known.attempt?.ejection?.addedBytes) return null;
  const loaded = draft.get('printers', known.printer)?.loaded ?? [];
  const { rows } = journalOf(draft, known.printer);
  // A workstation that was asleep reads its reports all at once, and may name a spool that was loaded only afterwards.
  const wasAsleep = Boolean(next) && endedAt - startedAt < SECOND_MS;
  const since = wasAsleep ? rows.slice(rows.findIndex(({ id }) => id === order?.after) + 1) : [];
  const isStale = ({ spool, slot }: Figure) =>
    spool !== null &&
    slot !== null &&
    (loaded[slot - 1] !== spool || since.some((row) => row.kind === 'load' && row.spool === spool));
  if (!reading.usage.some(isStale)) return reading;
  // Another workstation has watched the run to its end.
  if (known.reading?.track?.end && !known.reading.track.hasGap) return null;
  const usage = reading.usage.map((figure) =>
    isStale(figure) ? { ...figure, source: worstSource([figure, { source: 'estimated' }]) } : figure,
  );
  // The track is marked too, since the owner may evaluate it again later.
  const track = reading.track && { ...reading.track, inDoubt: true };
  return { ...reading, usage, ...(track && { track }) };
}

/** The run before `next`, or the last run if `next` is omitted. */
const runBefore = (runs: readonly Print[], next?: Print): Print | undefined =>
  next ? runs[runs.findIndex(({ id }) => id === next.id) - 1] : runs.at(-1);

/** Limits an estimated start time, so that it is not before the end of the previous run. */
function startOf(previous: Print | undefined, startedAt: number, until: number): number {
  const freeAt = previous?.endedAt ?? until;
  return Math.max(0, Math.round(Math.min(until, Math.max(startedAt, freeAt < until ? freeAt : 0))));
}

function newPrint(
  draft: Draft,
  printer: Id,
  sighting: Sighting,
  at: number,
  next?: Print,
  imported = false,
): Print {
  const { file, startedAt = at, endedAt = at, historyKey, seen } = sighting;
  const until = Math.min(at, endedAt);
  const print = newRecord(printFields, {
    id: draft.newId('prints'),
    job: null,
    printer,
    spool: '',
    outside: { file, ...(imported && { imported }) },
    reviewed: imported,
    startedAt:
      historyKey || seen === 'end'
        ? Math.max(0, Math.round(Math.min(startedAt, until - 1)))
        : startOf(runBefore(runsOf(draft, printer), next), startedAt, until),
  });
  draft.put('prints', print);
  if (imported) return print;
  placeRun(draft, print, next);
  takePlateFromStack(draft, printer);
  return print;
}

/** Fills in the run's file, id and history key from a sighting. */
function identify(print: Print, { file, runId, historyKey, seen = 'start' }: Sighting): Print {
  const { run, outside } = print;
  return {
    ...print,
    outside: outside && { ...outside, file: outside.file ?? file },
    run: {
      file: run?.file ?? file,
      runId: run?.runId ?? runId ?? null,
      historyKey: run?.historyKey ?? historyKey ?? null,
      seen: run === null || seen === 'end' ? seen : run.seen,
      recordedAt: run?.recordedAt ?? null,
    },
  };
}

function beginRun(draft: Draft, found: Print, sighting: Sighting, at: number): void {
  const print = identify(found, { ...sighting, seen: 'start' });
  const { printer } = print;
  draft.put('prints', print);
  const file = print.run?.file ?? null;
  const startedAt = print.outside ? print.startedAt : at;
  const before = draft.get('printers', printer)?.connection?.external;
  editConnection(draft, printer, { external: { startedAt, print: print.id, ...before, file } });
  if (!before) draft.event = { action: 'printer.runStart', printer, note: file ?? '' };
}

/** Ends the printer's outside run, if it has one, with an unknown outcome. The last checkpoint gives its figures. */
export function endExternal(draft: Draft, printer: Id, at: number): void {
  const print = draft.get('prints', draft.get('printers', printer)?.connection?.external?.print);
  if (print) endRun(draft, print, { file: null, endedAt: print.reading?.track?.seenAt ?? at }, at);
  if (draft.get('printers', printer)?.connection?.external)
    editConnection(draft, printer, { external: null });
}

/** Ends a run's print, or updates it if a later sighting knows the outcome, the time or the usage better. */
function endRun(draft: Draft, before: Print, sighting: Sighting, at: number): void {
  const { outcome = null, fault = '', details, seen } = sighting;
  const reading = checkedReading(draft, before, sighting);
  const isExternal = draft.get('printers', before.printer)?.connection?.external?.print === before.id;
  const isRunning = before.outcome === 'running';
  if (isExternal) editConnection(draft, before.printer, { external: null });
  // A running attempt is ended only by `print.end` or by a person.
  if (isRunning && before.attempt !== null) return;
  let print = withDetails(identify(before, sighting), details);
  if (print.run && (isExternal || print.run.recordedAt === null))
    print = { ...print, run: { ...print.run, recordedAt: Math.max(at, sighting.endedAt ?? 0) } };
  if (isExternal || isRunning)
    draft.event = { action: 'printer.runEnd', printer: print.printer, note: print.run?.file ?? '' };
  const endedAt = Math.round(Math.min(at, sighting.endedAt ?? at));
  const isOutcomeOpen =
    before.outside !== null && (isRunning || (before.outcome === 'unknown' && !before.reviewed));
  const hasOtherTime =
    before.run?.seen === 'result' || Math.abs(endedAt - (before.endedAt ?? at)) > SAME_TIME_MS;
  // A workstation that did not know the print may have read the printer's reports late.
  const hasReliableTime = Boolean(sighting.historyKey ?? sighting.print) || before.run?.seen === 'result';
  const isRetimed =
    !isRunning && before.run?.seen !== 'end' && seen === 'end' && hasOtherTime && hasReliableTime;
  if ((isOutcomeOpen && (isRunning || outcome !== null)) || isRetimed) {
    const seconds = reading?.duration?.seconds ?? 0;
    const startedAt =
      before.outside && (before.run?.seen ?? seen) === 'result'
        ? startOf(
            runBefore(runsOf(draft, print.printer), print),
            Math.min(sighting.startedAt ?? at, endedAt - seconds * 1_000),
            endedAt - 1,
          )
        : print.startedAt;
    if (isRunning || endedAt > startedAt)
      print = { ...print, startedAt, endedAt: Math.max(startedAt + 1, endedAt) };
  }
  if (isOutcomeOpen)
    print = { ...print, outcome: outcome ?? 'unknown', failureReason: outcome === 'failed' ? fault : '' };
  if (isOutcomeOpen && outcome !== 'done' && reading?.isWhole) print = asDone(print);
  if (isRunning && before.outside !== null) {
    const last = reading ?? print.reading;
    const duration = last?.duration ?? { seconds: 0, source: 'unknown' };
    bookUsage(draft, before, { ...print, duration, reading: last }, last?.usage ?? []);
    archiveOldPrints(draft);
  } else {
    if (print.outcome === before.outcome) draft.put('prints', print);
    else print = bookUsage(draft, before, print, print.usage);
    if (reading) recordReading(draft, print, reading);
  }
}

/** Counts a run that stopped after its last layer as done, unless a person has said otherwise. */
const asDone = (print: Print): Print =>
  print.reviewed || print.resolution?.outcome === 'failed'
    ? print
    : { ...print, outcome: 'done', stoppedAtEnd: true };

function withDetails(print: Print, details: FileDetails | null | undefined): Print {
  if (!details || print.outside === null) return print;
  // Details without weights come from a workstation that lacks the file, and must not replace known ones.
  if (details.weights.length === 0 && print.materials.some(({ weightMg }) => weightMg > 0)) return print;
  const { weights, estimateSeconds, parts, fileId, plateIndex } = details;
  const unused = { spool: '', slot: null, plannedMg: 0, usedMg: 0, earlier: [], next: [] };
  const tools = distinct([...weights, ...print.materials].map(({ tool }) => tool)).sort((a, b) => a - b);
  const materials = tools.flatMap((tool) => {
    const old = print.materials.find((material) => material.tool === tool);
    const { weightMg, sliced } = weights.find((weight) => weight.tool === tool) ?? {};
    if (weightMg === undefined && !old?.usedMg) return [];
    const isNeeded = sliced && print.outcome === 'running';
    return { ...unused, ...old, tool, weightMg: weightMg ?? 0, ...(isNeeded && { sliced }) };
  });
  return {
    ...print,
    ...withMaterialTotals(materials),
    estimateSeconds,
    // The parts must not change once a job has counted them.
    parts: print.job === null ? parts : print.parts,
    fileId: print.fileId ?? fileId,
    plateIndex: plateIndex ?? print.plateIndex,
  };
}

/**
 * The time that sorts prints for archiving. A later sighting can match only a live print, so a print that was
 * recorded late stays live as long as any other.
 */
const archiveOrder = ({ outside, run, endedAt }: Print) =>
  (outside?.imported ? endedAt : (run?.recordedAt ?? endedAt)) ?? 0;

function archiveOldPrints(draft: Draft): void {
  const ended = [...draft.printsOf(null)].filter(({ outcome }) => outcome !== 'running');
  const oldestFirst = ended.sort((a, b) => archiveOrder(a) - archiveOrder(b) || byId(a.id, b.id));
  // A print that has not been found in the printer's history yet stays live. If it were archived, its
  // history entry would be taken for a new run.
  const isUnlisted = ({ printer, run }: Print) =>
    !run?.historyKey && Boolean(draft.get('printers', printer)?.connection?.history.keys);
  const unlisted = Map.groupBy(oldestFirst.filter(isUnlisted), ({ printer }) => printer);
  const kept = new Set([...unlisted.values()].flatMap((prints) => prints.slice(-MAX_UNLISTED_PRINTS)));
  for (const print of oldestFirst.slice(0, -RECENT_OUTSIDE_PRINTS))
    if (!kept.has(print)) draft.archive('prints', print.id);
}

/** Whether a print is still charged exactly as its owner's incomplete reading said, with no correction by a person. */
function isBookedProvisionally(print: Print): boolean {
  if (print.reviewed || print.usage.some(({ spoolChosen }) => spoolChosen)) return false;
  const charged = print.usage.map(({ tool, slot, spool, usedMg, source }) => ({
    tool,
    slot,
    spool,
    usedMg,
    source,
  }));
  return (
    print.reading?.track !== undefined && isSameValue(charged, withReportedSpool(print, print.reading.usage))
  );
}

function recordReading(draft: Draft, print: Print, reading: Reading): void {
  const isCheckpoint = reading.ifDone !== undefined;
  const last = print.reading;
  if (print.outcome === 'running') {
    if (!isCheckpoint || last === null || last.ifDone) edit(draft, 'prints', print.id, { reading });
    return;
  }
  // The file or the history may show only now that the last layer was finished.
  if (reading.isWhole && !last?.isWhole && isUnresolved(print) && !print.reviewed)
    return recordReading(draft, bookUsage(draft, print, asDone(print), print.usage), reading);
  // A reading with the file replaces one without it even if its source is worse, since the file may show that
  // a counter was wrong.
  const isRevised = last?.provisional === true && !reading.provisional;
  const isWorse = last !== null && isBetter(worstSource(last.usage), worstSource(reading.usage));
  const isOutdated =
    reading.provisional && last && !last.provisional && !isUncertain(worstSource(last.usage));
  // The workstation that sent this reading lost sight of the run, while another went on watching it.
  const isBehind = reading.track?.hasGap && reading.track.checkpoints < (last?.track?.checkpoints ?? 0);
  if (isCheckpoint || isBehind) return;
  if (isOutdated || (isWorse && !isRevised)) {
    // The reading's sender lacked the file, but saw the run without a gap. Its track is kept for the owner to
    // evaluate again.
    const { track } = reading;
    if (reading.provisional && track?.hasGap === false && !track.inDoubt && last.track?.hasGap)
      edit(draft, 'prints', print.id, { reading: { ...last, track, provisional: true } });
    return;
  }
  if (!isBookedProvisionally(print) || sumBy(reading.usage, 'usedMg') === 0)
    return improveUsage(draft, print, reading);
  const hasBetterDuration = isBetter(
    print.duration?.source ?? 'unknown',
    reading.duration?.source ?? 'unknown',
  );
  bookUsage(
    draft,
    print,
    { ...print, reading, duration: hasBetterDuration ? print.duration : reading.duration },
    reading.usage,
  );
}

/** Records a checkpoint of a running print, or better figures for one that has ended. */
export const meterPrint = command(
  { permission: null },
  z.object({ print: Id, generation: Count, reading: Reading, details: FileDetails.nullish() }),
  (draft, { generation, reading, details, ...body }) => {
    const stored = draft.get('prints', body.print);
    if (stored === undefined || printerAt(draft, stored.printer, generation) === undefined)
      return STALE_REPORT;
    const print = withDetails(stored, details);
    draft.event = 'unlogged';
    draft.put('prints', print);
    recordReading(draft, print, reading);
    return accept(print.id);
  },
);

/** Links an outside print to its file, once that has been copied into the library. */
export const linkFile = command(
  { permission: null },
  z.object({ print: Id, fileId: z.string(), plateIndex: Count.nullable() }),
  (draft, { print: id, fileId, plateIndex }) => {
    const plates = draft.get('files', fileId)?.plates ?? [];
    const plate = plates.length === 1 ? plates[0] : plates.find(({ index }) => index === plateIndex);
    draft.event = 'unlogged';
    if (plates.length > 0 && draft.get('prints', id)?.outside)
      edit(draft, 'prints', id, { fileId, plateIndex: plate?.index ?? null });
    return accept(id);
  },
);
