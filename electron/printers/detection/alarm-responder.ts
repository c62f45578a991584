/** Turns what a printer's own camera has found into an alarm, and pauses a print for its alarm. */
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { CameraFinding } from '#shared/domain/machines/schema.ts';
import { failureFinding } from '#shared/domain/machines/status.ts';
import type { Print } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { sleep } from '../../platform/deadline.ts';
import { printShownBy } from './rules.ts';
import type { WatchPorts } from './watch-loop.ts';

/** Some cameras take long to connect and to send a keyframe. */
const CAMERA_WAIT_MS = 30_000;
/** How often a pause is sent to a printer that refuses or misses it, and the least time in between. */
const PAUSE = { tries: 3, waitMs: 5_000 };

/** What this workstation knows of a print's pause. The log lags behind it, or lacks it without a majority. */
type Pausing = { readonly print: string; failures: number; hasPaused: boolean };

export type ResponderPorts = Pick<WatchPorts, 'shop' | 'capture' | 'keepPhoto' | 'onError'> &
  Readonly<{
    /** Whether this workstation is the one that is connected to the printer. */
    isHeld: (printer: string) => boolean;
    submit: (command: InternalCommand) => Promise<CommandResult>;
    /** Pauses the run that the status shows, and no later one. Resolves with whether the printer has paused. */
    pause: (status: PrinterStatus) => Promise<boolean>;
  }>;

export class AlarmResponder {
  readonly #ports: ResponderPorts;
  /** The printers that reported their finding between prints. A Bambu Lab's can stand on into the next print. */
  readonly #leftOver = new Set<string>();
  /** The prints for which a command is under way. */
  readonly #busy = new Set<string>();
  /** By printer id. */
  readonly #pausing = new Map<string, Pausing>();

  constructor(ports: ResponderPorts) {
    this.#ports = ports;
  }

  /** Call whenever a printer's status or its print's record changes. What could not be committed is then tried again. */
  review(status: PrinterStatus): void {
    const { printer, state, stale } = status;
    if (stale) return;
    const finding = failureFinding(status);
    if (finding === undefined) this.#leftOver.delete(printer);
    else if (state === 'idle' || status.outcome !== null) this.#leftOver.add(printer);
    if (state !== 'printing' && state !== 'paused') return;
    const print = printShownBy(this.#ports.shop(), status);
    if (print === undefined) return;
    const isFound = print.alarm === null && finding && (state === 'paused' || !this.#leftOver.has(printer));
    const mustPause = print.alarm?.pause === 'due' && print.alarm.verdict === null;
    // The pause is used up even if the printer is paused already, so that whoever resumes it is not overruled.
    if (mustPause && state === 'paused') this.#pausingOf(print).hasPaused = true;
    if (!(isFound || mustPause) || this.#busy.has(print.id) || !this.#ports.isHeld(printer)) return;
    this.#busy.add(print.id);
    void (isFound ? this.#raise(print, finding) : this.#pause(print, status))
      .catch(this.#ports.onError)
      .finally(() => this.#busy.delete(print.id));
  }

  /** The alarm does not wait for its picture. */
  async #raise({ id, printer }: Print, finding: CameraFinding): Promise<void> {
    const { capture, keepPhoto, submit, onError } = this.#ports;
    const alarm = { type: 'print.alarm', print: id, seenBy: 'printer', finding } as const;
    if (!(await this.#commit({ ...alarm, photoAt: null }))) return;
    const addPicture = async () => {
      const picture = await capture(printer, CAMERA_WAIT_MS);
      if (picture !== null) await submit({ ...alarm, photoAt: await keepPhoto(id, picture) });
    };
    addPicture().catch(onError);
  }

  #pausingOf({ id, printer }: Print): Pausing {
    const known = this.#pausing.get(printer);
    const pausing = known?.print === id ? known : { print: id, failures: 0, hasPaused: false };
    this.#pausing.set(printer, pausing);
    return pausing;
  }

  /** A second pause does no harm, so it is recorded only afterwards. If this owner dies first, the next one sends it. */
  async #pause(print: Print, status: PrinterStatus): Promise<void> {
    const pausing = this.#pausingOf(print);
    const isSettled = () => pausing.hasPaused || pausing.failures === PAUSE.tries;
    if (!isSettled()) {
      if (await this.#ports.pause(status)) pausing.hasPaused = true;
      else pausing.failures += 1;
    }
    const pause = pausing.hasPaused ? 'done' : 'failed';
    if (isSettled()) await this.#commit({ type: 'print.notePause', print: print.id, pause });
    else await sleep(PAUSE.waitMs);
  }

  async #commit(command: InternalCommand): Promise<boolean> {
    const result = await this.#ports.submit(command).catch(() => null);
    return result?.ok === true;
  }
}
