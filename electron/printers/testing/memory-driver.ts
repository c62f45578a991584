/** A driver that calls a simulated printer directly, and tells as little as a real printer of its kind does. */
import { Readable } from 'node:stream';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { LibraryError, type PrintableFiles } from '../../api/library-interface.ts';
import { type Driver, DriverError, type HistoryEntry } from '../drivers/driver.ts';
import type { Run, SimulatedPrinter, StartResult } from '../simulator/printer.ts';
import { announcedPercent, toolLengths } from '../simulator/program.ts';

/** The kinds whose habits `memoryDriver` imitates. */
export const IMITATED_KINDS = [
  ...(['moonraker', 'octoprint', 'prusalink', 'bambu'] as const),
  ...(['elegoo-sdcp', 'elegoo-mqtt', 'creality', 'flashforge'] as const),
];

/** Those that tell what the file of an outside print uses. */
export const SERVING_KINDS = IMITATED_KINDS.filter((kind) => kind !== 'flashforge');

export type Operation =
  | Exclude<keyof Driver, 'info' | 'camera' | 'controls' | 'lastShutdown' | 'uptime' | 'layout'>
  | 'pause'
  | 'resume'
  | 'cancel';

/** Carries a request to the printer, where `perform` runs, and its answer back. Faults are injected here. */
export type Wire = <T>(operation: Operation, perform: () => T) => Promise<T>;

/** The length of the 100 g that a test file uses. */
export const FILE_MM = 33_500;

export const MEMORY_LIBRARY: PrintableFiles = {
  openGcode: () => Promise.resolve({ sizeBytes: 0, stream: Readable.from([]) }),
  openPackage: () => Promise.resolve(Readable.from([])),
  openContent: () => Promise.resolve({ file: fileRecord('part'), stream: Readable.from([]) }),
  usageProfile: () => Promise.resolve(null),
  inspect: () => Promise.reject(new LibraryError('unsupportedFile')),
};

const outcomeOf = ({ state }: Run) =>
  state === 'done' || state === 'cancelled' || state === 'failed' ? state : null;

/** A Bambu Lab printer gives no id to some prints, so this one gives none at all. */
export const hasRunIds = (kind: DriverKind): boolean => kind !== 'bambu' && !lacks(MANIFESTS[kind], 'runIds');
export const listsEveryRun = (kind: DriverKind): boolean =>
  kind !== 'octoprint' && !lacks(MANIFESTS[kind], 'history');
export const tellsUptime = (kind: DriverKind): boolean => !MANIFESTS[kind].traits.experimental;

const runIdOf = (run: Run, kind: DriverKind) => (hasRunIds(kind) ? String(run.id) : null);

/** @param connectedAt on the printer's clock. Less is known of a print that had ended by then. */
export function reportOf(
  printer: SimulatedPrinter,
  kind: DriverKind,
  connectedAt = -Infinity,
): PrinterReport {
  const { run, halted, fault } = printer;
  const resting = halted && kind !== 'bambu' ? 'error' : 'idle';
  const faults = fault === null ? [] : [fault];
  const wasMissed = (run?.endedAt ?? Infinity) < connectedAt;
  // A Centauri Carbon 2 shows its result only for a moment.
  if (run === null || (wasMissed && kind === 'elegoo-mqtt'))
    return { ...OFFLINE_REPORT, state: resting, faults };
  const { state } = run;
  return {
    ...OFFLINE_REPORT,
    state: state === 'printing' || state === 'paused' ? state : state === 'preparing' ? 'busy' : resting,
    faults,
    file: run.file.name,
    runId: runIdOf(run, kind),
    outcome: outcomeOf(run),
    ...usageOf(printer, run, kind, wasMissed),
  };
}

function usageOf(
  { flow, toolMap }: SimulatedPrinter,
  run: Run,
  kind: DriverKind,
  wasMissed: boolean,
): Partial<PrinterReport> {
  const elapsedSeconds = Math.round(run.elapsedMs / 1000);
  const skipped = [...run.skipped];
  const toolSlots = wasMissed ? [] : Array.from(toolMap, (slot, tool) => slot ?? tool + 1);
  const layers = { layer: run.layer, layers: run.program.layers };
  const percent = { progress: Math.floor(run.progress * 100 + 1e-9) / 100 };
  const position = {
    progress: run.progress,
    filePosition: { byte: run.byte, sizeBytes: run.file.sizeBytes },
  };
  if (kind === 'bambu') {
    const progress = announcedPercent(run.program, run.progress) / 100;
    return { progress, ...layers, skipped, toolSlots, plateIndex: run.plate };
  }
  if (kind === 'prusalink') return wasMissed ? {} : { ...percent, elapsedSeconds, flow };
  const timed = { ...percent, ...layers, elapsedSeconds };
  const counted = { ...timed, filamentUsedMm: run.commandedMm };
  if (kind === 'flashforge') return { ...timed, progressBasis: 'bytes' };
  if (kind === 'elegoo-mqtt') return counted;
  if (kind === 'elegoo-sdcp') return timed;
  if (kind === 'creality') return { ...counted, flow, toolSlots: run.endedAt === null ? toolSlots : [] };
  if (kind === 'moonraker') {
    const known = { ...layers, elapsedSeconds, flow, skipped, toolSlots, filamentUsedMm: run.commandedMm };
    return wasMissed && run.state === 'cancelled' ? known : { ...known, ...position };
  }
  if (!wasMissed) return { ...position, elapsedSeconds, skipped, flow: flow === 1 ? null : flow };
  return run.state === 'done' ? { ...position, elapsedSeconds } : {};
}

/** Leaves out what a history of this kind does not keep. */
function asListed(entry: HistoryEntry, kind: DriverKind, isLatest: boolean): HistoryEntry {
  const isFailure = entry.outcome === 'failed';
  if (kind === 'creality') return isFailure && !isLatest ? { ...entry, outcome: 'cancelled' } : entry;
  if (kind === 'elegoo-mqtt')
    return { ...entry, runId: null, filamentUsedMm: null, ...(isFailure && { outcome: 'interrupted' }) };
  return kind === 'elegoo-sdcp' ? { ...entry, filamentUsedMm: null } : entry;
}

/** Starts a print as a printer of this kind does. `begin` gives it the command. */
export function sendStart(
  printer: SimulatedPrinter,
  kind: DriverKind,
  wire: Wire,
  begin: () => StartResult,
): Promise<void> {
  return wire('start', () => {
    if (kind === 'flashforge') dismissResult(printer);
    const result = begin();
    if (result !== 'started' && result !== 'ignored' && !lacks(MANIFESTS[kind], 'startAnswer'))
      throw new DriverError(result);
  });
}

/** Closes the last result on the printer's screen. */
export function dismissResult(printer: SimulatedPrinter): void {
  if (printer.run === null || printer.active !== null || printer.halted) return;
  printer.run = null;
  printer.advance(0);
}

/** OctoPrint remembers only the last print of each file that it still has, and calls a cancel a failure. */
function historyOf({ history, files, now }: SimulatedPrinter, kind: DriverKind): HistoryEntry[] {
  const ended = history.filter(({ endedAt }) => endedAt !== null).reverse();
  const entryOf = (run: Run): HistoryEntry => {
    const outcome = outcomeOf(run);
    const endedAt = (outcome && run.endedAt) ?? run.startedAt;
    return {
      file: run.file.name,
      runId: runIdOf(run, kind),
      key: `${run.id}@${run.startedAt}@${run.file.name}`,
      outcome: outcome ?? 'interrupted',
      endedAgoMs: now - endedAt,
      durationSeconds: outcome && Math.round((endedAt - run.startedAt) / 1000),
      filamentUsedMm: outcome && run.commandedMm,
    };
  };
  if (listsEveryRun(kind)) return ended.map((run, age) => asListed(entryOf(run), kind, age === 0));
  const seen = new Set<string>();
  return ended
    .filter((run) => outcomeOf(run) !== null && files.has(run.file.name))
    .filter(({ file }) => !seen.has(file.name) && seen.add(file.name))
    .map((run) => ({
      ...entryOf(run),
      filamentUsedMm: null,
      // A restart begins its time again.
      durationSeconds: Math.round(run.elapsedMs / 1000),
      ...(run.state !== 'done' && { outcome: 'failed', durationSeconds: null }),
    }));
}

/** @param now the clock of the loop that uses the driver */
export function memoryDriver(
  printer: SimulatedPrinter,
  kind: DriverKind,
  wire: Wire,
  now = () => printer.now,
): Driver {
  const halted = kind === 'moonraker' ? printer.history.findLast(({ haltedBy }) => haltedBy) : undefined;
  let start = { onPrinter: NaN, startedAt: 0 };
  const connectedAt = printer.now;
  function stored(name: string) {
    const file = printer.files.get(name);
    if (file === undefined) throw new DriverError('fileMissing');
    return file;
  }
  const optional: Required<Pick<Driver, 'listRuns' | 'describeFile' | 'download' | 'remove'>> = {
    listRuns: (limit) => wire('listRuns', () => historyOf(printer, kind).slice(0, limit)),
    describeFile: (name) =>
      wire('describeFile', () => {
        const { sizeBytes, durationMs, program } = stored(name);
        const filaments = toolLengths(program).map(({ tool, mm }) => ({
          tool,
          material: null,
          colourHex: null,
          weightMg: null,
          lengthMm: mm,
        }));
        return { sizeBytes, estimateSeconds: durationMs / 1000, filaments, thumbnail: null };
      }),
    download: (name) =>
      wire('download', () => {
        if (kind === 'elegoo-sdcp' && printer.active !== null) throw new DriverError('busy');
        const { content } = stored(name);
        if (content === null) throw new DriverError('fileMissing');
        return { fileName: name, sizeBytes: content.length, stream: Readable.from([content]) };
      }),
    remove: (name) =>
      wire('remove', () => {
        if (printer.remove(name) === 'inUse') throw new DriverError('busy');
      }),
  };
  const { listRuns, describeFile, download, remove } = optional;
  const hasHistory = !lacks(MANIFESTS[kind], 'history');
  return {
    ...(hasHistory && { listRuns }),
    ...(hasHistory && kind !== 'elegoo-sdcp' && { describeFile }),
    ...(SERVING_KINDS.some((servingKind) => servingKind === kind) && { download }),
    ...(!lacks(MANIFESTS[kind], 'deletion') && { remove }),
    lastShutdown: halted?.haltedBy && { runId: String(halted.id), fault: halted.haltedBy },
    uptime() {
      const onPrinter = printer.firmwareStartedAt;
      if (!tellsUptime(kind)) return null;
      if (kind === 'bambu') return { counter: printer.now - onPrinter };
      // OctoPrint tells only of the restarts that happen during a connection.
      const isUntold = kind === 'octoprint' && Number.isNaN(start.onPrinter);
      if (onPrinter !== start.onPrinter)
        start = { onPrinter, startedAt: isUntold ? -Infinity : now() - (printer.now - onPrinter) };
      return { startedAt: start.startedAt };
    },
    info: {
      identity: null,
      fingerprint: null,
      name: null,
      maker: null,
      model: null,
      version: null,
      nozzleUm: null,
      slots: null,
    },
    camera: null,
    status: () => wire('status', () => reportOf(printer, kind, connectedAt)),
    upload: async ({ name, open, signal }) => {
      await open();
      await wire('upload', () => {
        if (signal.aborted) throw new DriverError('unreachable');
        const result = printer.store(name, { filamentMm: FILE_MM });
        if (result !== 'stored') throw new DriverError(result === 'inUse' ? 'busy' : result);
      });
    },
    start: ({ name }) => sendStart(printer, kind, wire, () => printer.start(name)),
    controls: {
      pause: () => wire('pause', () => void printer.pause()),
      resume: () => wire('resume', () => void printer.resume()),
      cancel: () => wire('cancel', () => void printer.cancel()),
    },
    findRun: (name) =>
      wire('findRun', () => {
        const runs = printer.history.filter(({ file }) => file.name === name);
        const last = runs.at(-1);
        if (!hasHistory || last === undefined) return null;
        if (kind === 'octoprint') {
          const outcome = printer.files.has(name) ? outcomeOf(last) : null;
          return outcome && { outcome, filamentUsedMm: null };
        }
        const first = historyOf(printer, kind).findLast(({ file }) => file === name);
        if (first === undefined || first.outcome === 'interrupted') return 'interrupted';
        return { outcome: first.outcome, filamentUsedMm: first.filamentUsedMm };
      }),
  };
}
