/**
 * Reads what the firmware is doing from OctoPrint's terminal, because OctoPrint itself says "Operational" whenever no
 * file is printing. It sends one command at a time, and the firmware answers `ok` once it has carried that out.
 */
import {
  type BusyWith,
  type Complaint,
  MAX_SKIPPED,
  MAX_STATUS_TEXT,
} from '#shared/contract/printer-status.ts';
import { complaintOf, withComplaint } from '../complaints.ts';

/** Commands that hold back their `ok` (reprap.org/wiki/G-code). */
const SLOW_COMMANDS: readonly (readonly [RegExp, BusyWith['kind']])[] = [
  [/^(M109|M116|M19[01])\b/i, 'heating'],
  [/^G28\b/i, 'homing'],
  [/^(G29|G3[02-5]|G76|G8[01]|G425|M48|M30[36])\b/i, 'calibrating'],
  [/^(M600|M70[12])\b/i, 'filament'],
];
/** The commands that OctoPrint polls with, or sends without waiting for the last `ok`. */
const OUT_OF_TURN = /^(M27|M105|M108|M112|M410|M876)\b/i;

/** OctoPrint's states during a print. */
export const IN_PRINT = /^(Starting|Printing|Paus|Resuming|Finishing|Cancelling)/;

/** Any other command counts as use of the printer once it has taken this long. */
const GRACE_MS = 2000;
/** Marlin repeats its `busy:` line every 2 s, and its temperatures every second while it waits for them. */
const KEEPALIVE_MS = 5000;
/** An `ok` can get lost, and firmware need not withdraw a prompt that was answered at the printer. */
const GIVE_UP_MS = 30 * 60_000;

type Activity = BusyWith & Readonly<{ at: number }>;

export class Terminal {
  /** Why the serial port last failed. Version 2.0 says so nowhere else. */
  portError: string | null = null;
  /** The last extrusion factor that was sent or told. A change at the printer's panel is not seen. */
  flow: number | null = null;
  /** The last speed factor that was sent or reported. */
  speedPercent: number | null = null;
  /** The objects that the firmware was told to leave out of this print. */
  readonly skipped = new Set<string>();
  /** The firmware's complaints during the latest print. */
  complaints: Complaint[] = [];
  /** Our own commands that the firmware has yet to acknowledge. Each is called with a complaint, or with null. */
  readonly awaited = new Map<string, (complaint: string | null) => void>();
  /** Whether the line that ends the latest print has been read, so that `complaints` is complete. */
  hasSeenEnd = false;
  #hasEnded = false;
  #object = '';
  readonly #now: () => number;
  #command: Activity | null = null;
  #keepalive: Activity | null = null;
  #prompt: (Activity & Readonly<{ isKlipper: boolean }>) | null = null;
  #draft: { text: string; isQuestion: boolean } | null = null;

  /** `now` is a monotonic clock in ms. */
  constructor(now = () => performance.now()) {
    this.#now = now;
  }

  /** Null if nothing is known to occupy the firmware. */
  get activity(): BusyWith | null {
    const keepalive = this.#within(this.#keepalive, KEEPALIVE_MS);
    const command = this.#within(this.#command, GIVE_UP_MS);
    const isBrief = command?.kind === 'command' && this.#now() - command.at < GRACE_MS;
    const activity =
      this.#within(this.#prompt, GIVE_UP_MS) ??
      (keepalive?.kind === 'question' || isBrief || OUT_OF_TURN.test(command?.text ?? '')
        ? keepalive
        : null) ??
      (isBrief ? null : (command ?? keepalive));
    return activity && { kind: activity.kind, text: activity.text.slice(0, MAX_STATUS_TEXT) };
  }

  /** Whether the firmware has stopped until someone answers. */
  get awaitsPerson(): boolean {
    return this.#within(this.#keepalive, KEEPALIVE_MS)?.kind === 'question';
  }

  /** The prompt that is being shown, unless the firmware has stopped for its answer. */
  get idlePrompt(): Readonly<{ isKlipper: boolean }> | null {
    return this.activity?.kind === 'question' && !this.awaitsPerson ? this.#prompt : null;
  }

  /** Takes note of a print's beginning or end, whose own line may have left the terminal before it was read. */
  notePrint(print: 'running' | 'ended'): void {
    if (print === 'running' && (this.#hasEnded || this.hasSeenEnd)) this.#beginPrint();
    this.#hasEnded = print === 'ended';
  }

  #beginPrint(): void {
    this.complaints = [];
    this.hasSeenEnd = false;
    this.#hasEnded = false;
  }

  forgetPrompt(): void {
    this.#prompt = null;
  }

  reset(): void {
    this.speedPercent = null;
    this.#command = null;
    this.#keepalive = null;
    this.#prompt = null;
    this.#draft = null;
    this.portError = null;
  }

  /**
   * Version 1 marks lines with `Send:` and `Recv:`, and version 2.0 with `>>>` and `<<<`.
   * @param byte the position in the print's file, if it is known
   */
  read(line: string, byte: number | null = null): void {
    const [, sent] = /^(?:Send:|>>>) (?:N\d+ )?([^*]*)/.exec(line) ?? [];
    const [, received] = /^(?:Recv:|<<<) (.*)/.exec(line) ?? [];
    const [, last = '', state] = /^Changing monitoring state from "(.*?)" to "(.*)"/.exec(line) ?? [];
    if (sent !== undefined) this.#onSent(sent.trim());
    else if (received !== undefined) {
      this.#noteAnswer(received.trim(), byte);
      this.#onReceived(received.trim());
    } else if (state !== undefined) this.#onState(last, state);
    else if (line.startsWith('Unexpected error while')) this.portError = line.slice(0, MAX_STATUS_TEXT);
  }

  #onSent(text: string): void {
    const [, percent] = /^M221 ?(?:T0 )?S([\d.]+)(?: T0)?$/i.exec(text) ?? [];
    this.#setFlow(percent);
    this.speedPercent = Number(/^M220 ?S(\d{1,3})$/i.exec(text)?.[1]) || this.speedPercent;
    if (/^M486 /i.test(text)) this.#onObjectCommand(text.toUpperCase());
    if (/^M876 S/i.test(text)) this.#prompt = null;
    if (this.#command !== null && OUT_OF_TURN.test(text)) return;
    const kind = SLOW_COMMANDS.find(([pattern]) => pattern.test(text))?.[1] ?? 'command';
    this.#command = { kind, text, at: this.#now() };
  }

  #setFlow(percent: string | undefined): void {
    if (Number(percent) > 0 && Number.isFinite(Number(percent))) this.flow = Number(percent) / 100;
  }

  /** marlinfw.org/docs/gcode/M486.html */
  #onObjectCommand(text: string): void {
    const [, letter, index = ''] = /^M486 ([SPUC])(\d*)/.exec(text) ?? [];
    if (letter === 'S') this.#object = index;
    else if (letter === 'U') this.skipped.delete(index);
    else if (letter !== undefined) this.#skip(letter === 'C' ? this.#object : index);
  }

  #skip(object: string | undefined): void {
    if (object && this.skipped.size < MAX_SKIPPED) this.skipped.add(object.slice(0, MAX_STATUS_TEXT));
  }

  #noteAnswer(line: string, byte: number | null): void {
    const complaint = complaintOf(line, byte);
    const answer = this.#command ? this.awaited.get(this.#command.text) : undefined;
    if (answer !== undefined && (complaint !== null || /^ok\b/.test(line))) answer(complaint?.text ?? null);
    else if (complaint !== null && !this.hasSeenEnd)
      this.complaints = withComplaint(this.complaints, complaint);
  }

  #onReceived(line: string): void {
    if (line === 'start') this.flow = null;
    this.#setFlow(/^echo:E0 Flow: (\d+)%/.exec(line)?.[1]);
    // Klipper, behind OctoPrint.
    this.#skip(/^\/\/ Excluding object (.+)/.exec(line)?.[1]);
    const at = this.#now();
    const [, busy] = /^(?:echo:)?busy[: ] ?(.*)/.exec(line) ?? [];
    const [, action, text = ''] = /^\/\/ ?action:prompt_(\w+) ?(.*)/.exec(line) ?? [];
    // A `wait` may have been on its way when the command was sent. Idle firmware repeats it every second.
    if (line === 'wait' && this.#within(this.#command, GRACE_MS) !== null) return;
    // `wait` means that the firmware has nothing to do, and `start` that it has been reset.
    if (/^(ok\b|wait$)/.test(line)) {
      this.#command = null;
      this.#keepalive = null;
    } else if (line === 'start') this.reset();
    else if (busy?.startsWith('paused')) this.#keepalive = { kind: 'question', text: busy, at };
    else if (/ W:[?\d]/.test(line)) this.#keepalive = { kind: 'heating', text: '', at };
    else if (busy !== undefined) {
      const isHeating = this.#within(this.#keepalive, KEEPALIVE_MS)?.kind === 'heating';
      if (!isHeating) this.#keepalive = { kind: 'other', text: busy, at };
    } else if (action !== undefined) this.#onPrompt(action, text, line.startsWith('// '));
  }

  /** docs.octoprint.org/en/main/bundledplugins/action_command_prompt.html. Marlin has no space after the slashes. */
  #onPrompt(action: string, text: string, isKlipper: boolean): void {
    if (action === 'begin') this.#draft = { text, isQuestion: false };
    if (action === 'end') this.#prompt = null;
    const draft = this.#draft;
    if (draft === null) return;
    // Marlin also shows mere notices this way.
    if (action === 'button' || action === 'choice') draft.isQuestion ||= text !== 'Dismiss';
    if (action === 'show')
      this.#prompt = draft.isQuestion
        ? { kind: 'question', text: draft.text, at: this.#now(), isKlipper }
        : null;
  }

  #onState(last: string, state: string): void {
    if (state.startsWith('Starting')) {
      this.skipped.clear();
      this.#beginPrint();
    } else if (IN_PRINT.test(last) && !IN_PRINT.test(state)) this.hasSeenEnd = true;
    if (/^(Opening|Detecting|Connecting)/.test(state)) {
      this.flow = null;
      this.speedPercent = null;
    }
    if (/^(Opening|Detecting|Connecting)/.test(state)) this.reset();
    else if (/^(Operational|Starting|Resuming|Printing)/.test(state)) this.#prompt = null;
  }

  #within(activity: Activity | null, ms: number): Activity | null {
    return activity !== null && this.#now() - activity.at < ms ? activity : null;
  }
}
