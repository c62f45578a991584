/** A simulated printer as OctoPrint sees and describes it. */
import type { PrinterEvent, Run, SimulatedPrinter, StoredFile } from '../../../simulator/printer.ts';

export type OctoPrintVersion = '1.11.8' | '2.0.0rc3';

const ACTIVE_STATES: Partial<Record<Run['state'], string>> = {
  preparing: 'Starting',
  printing: 'Printing',
  paused: 'Paused',
};

export const fileLocation = (path: string) => ({ name: path.split('/').at(-1), path, origin: 'local' });

export class OctoPrintHost {
  /** Whether the serial port is open. */
  connected = true;
  readonly #printer: SimulatedPrinter;
  readonly #isV2: boolean;

  constructor(printer: SimulatedPrinter, version: OctoPrintVersion) {
    this.#printer = printer;
    this.#isV2 = version.startsWith('2');
  }

  get operational(): boolean {
    return this.connected && !this.#printer.halted;
  }

  /** A file stays selected after it finishes or is cancelled, but not after an error. */
  get selected(): Run | null {
    const { run, files } = this.#printer;
    return this.operational && run !== null && run.state !== 'failed' && files.has(run.file.name)
      ? run
      : null;
  }

  get state() {
    const { active, halted, fault } = this.#printer;
    const { operational } = this;
    const paused = active?.state === 'paused';
    const offline = halted ? 'Offline after error' : 'Offline';
    return {
      text: operational ? ((active && ACTIVE_STATES[active.state]) ?? 'Operational') : offline,
      error: halted && !this.#isV2 ? (fault?.text ?? '') : '',
      flags: {
        operational,
        printing: active !== null && (!paused || this.#isV2),
        paused,
        ready: operational && active === null,
        closedOrError: !operational,
        sdReady: operational,
        error: false,
        cancelling: false,
        pausing: false,
        resuming: false,
        finishing: false,
      },
    };
  }

  get temperatures() {
    const { nozzle, bed } = this.#printer;
    return { tool0: { ...nozzle, offset: 0 }, bed: { ...bed, offset: 0 } };
  }

  get job() {
    const { selected } = this;
    const run = selected?.state === 'cancelled' ? null : selected;
    return {
      job: {
        file: selected
          ? { ...fileLocation(selected.file.name), size: selected.file.sizeBytes }
          : { name: null, path: null, origin: null, size: null },
      },
      progress: {
        completion: run && run.progress * 100,
        filepos: run && Math.round(run.progress * run.file.sizeBytes),
        printTime: run && Math.round(run.elapsedMs / 1000),
        printTimeLeft: run && Math.round((run.file.durationMs - run.elapsedMs) / 1000),
      },
    };
  }

  /** A cancel counts as a failure, and a power cut leaves no record. Version 1 forgets a file that changes. */
  describeFile({ name, sha1, sizeBytes }: StoredFile) {
    const runs = this.#printer.history.filter(
      ({ file, state, endedAt }) =>
        file.name === name &&
        (this.#isV2 || file.sha1 === sha1) &&
        endedAt !== null &&
        state !== 'interrupted',
    );
    const success = runs.filter((run) => run.state === 'done').length;
    const last = runs.at(-1);
    return {
      ...fileLocation(name),
      size: sizeBytes,
      type: 'machinecode',
      ...(!this.#isV2 && { hash: sha1 }),
      ...(last && {
        prints: { success, failure: runs.length - success, last: { success: last.state === 'done' } },
      }),
    };
  }

  /** The events that OctoPrint pushes for a change. */
  events(change: PrinterEvent): object[] {
    const { run, fault } = this.#printer;
    if (change === 'halted') return [{ type: 'Error', payload: { error: fault?.text, reason: 'firmware' } }];
    if (run === null) return [];
    const event = (type: string, reason?: string) => ({
      type,
      payload: { ...fileLocation(run.file.name), reason },
    });
    if (change === 'started') return [event('PrintStarted')];
    if (change === 'paused') return [event('PrintPaused')];
    if (change === 'resumed') return [event('PrintResumed')];
    if (change !== 'ended') return [];
    if (run.state === 'cancelled')
      return [event('PrintCancelling'), event('PrintCancelled'), event('PrintFailed', 'cancelled')];
    return [run.state === 'done' ? event('PrintDone') : event('PrintFailed', 'error')];
  }
}
