/** A driver that calls a simulated printer directly, and tells as little as a real printer of its kind does. */
import { Readable } from 'node:stream';
import { OFFLINE_REPORT, type PrinterReport } from '../../../shared/contract/printer-status.ts';
import type { DriverKind } from '../../../shared/drivers/manifests.ts';
import { fileRecord } from '../../../shared/domain/testing/files.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { Run, SimulatedPrinter } from '../simulator/printer.ts';

/** The kinds whose habits `memoryDriver` imitates. */
export const IMITATED_KINDS = ['moonraker', 'octoprint', 'prusalink', 'bambu'] as const;

export type Operation =
  | Exclude<
      keyof Driver,
      'info' | 'camera' | 'controls' | 'lastShutdown' | 'uptime' | 'describeFile' | 'download'
    >
  | keyof Driver['controls'];

/** Carries a request to the printer, where `perform` runs, and its answer back. Faults are injected here. */
export type Wire = <T>(operation: Operation, perform: () => T) => Promise<T>;

/** The length of the 100 g that a test file uses. */
export const FILE_MM = 33_500;

export const MEMORY_LIBRARY: PrintableFiles = {
  openGcode: () => Promise.resolve({ sizeBytes: 0, stream: Readable.from([]) }),
  openContent: () => Promise.resolve({ file: fileRecord('part'), stream: Readable.from([]) }),
};

const outcomeOf = ({ state }: Run) =>
  state === 'done' || state === 'cancelled' || state === 'failed' ? state : null;

export function reportOf({ run, halted, fault }: SimulatedPrinter, kind: DriverKind): PrinterReport {
  const resting = halted && kind !== 'bambu' ? 'error' : 'idle';
  const faults = fault === null ? [] : [fault];
  if (run === null) return { ...OFFLINE_REPORT, state: resting, faults };
  const { state } = run;
  return {
    ...OFFLINE_REPORT,
    state: state === 'printing' || state === 'paused' ? state : state === 'preparing' ? 'busy' : resting,
    faults,
    file: run.file.name,
    runId: kind === 'moonraker' || kind === 'prusalink' ? String(run.id) : null,
    outcome: outcomeOf(run),
    progress: run.progress,
    filamentUsedMm: kind === 'moonraker' ? run.filamentUsedMm : null,
  };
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
  return {
    lastShutdown: halted?.haltedBy && { runId: String(halted.id), fault: halted.haltedBy },
    uptime() {
      const onPrinter = printer.firmwareStartedAt;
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
    status: () => wire('status', () => reportOf(printer, kind)),
    upload: async ({ name, open, signal }) => {
      await open();
      await wire('upload', () => {
        if (signal.aborted) throw new DriverError('unreachable');
        const result = printer.store(name, { filamentMm: FILE_MM });
        if (result !== 'stored') throw new DriverError(result === 'inUse' ? 'busy' : result);
      });
    },
    start: ({ name }) =>
      wire('start', () => {
        const result = printer.start(name);
        if (result !== 'started' && result !== 'ignored') throw new DriverError(result);
      }),
    controls: {
      pause: () => wire('pause', () => void printer.pause()),
      resume: () => wire('resume', () => void printer.resume()),
      cancel: () => wire('cancel', () => void printer.cancel()),
    },
    remove: (name) =>
      wire('remove', () => {
        if (printer.remove(name) === 'inUse') throw new DriverError('busy');
      }),
    findRun: (name) =>
      wire('findRun', () => {
        const hasHistory = kind === 'moonraker' || (kind === 'octoprint' && printer.files.has(name));
        const run = printer.history.findLast(({ file }) => file.name === name);
        if (!hasHistory || run === undefined) return null;
        const outcome = outcomeOf(run);
        if (kind === 'octoprint') return outcome && { outcome, filamentUsedMm: null };
        return outcome === null ? 'interrupted' : { outcome, filamentUsedMm: run.filamentUsedMm };
      }),
  };
}
