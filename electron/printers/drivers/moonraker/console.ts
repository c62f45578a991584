/**
 * What only Klipper's console tells: why a print stopped, what a macro is asking, and which command is running.
 * Times are monotonic ms.
 */
import { type BusyWith, MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';

/** A line of Moonraker's `gcode_store`. Commands are not pushed, so they are known only from there. */
export type ConsoleLine = Readonly<{ text: string; isCommand: boolean; at: number }>;

/** Klipper prints these once a second while it waits for a heater. */
const TEMPERATURES = /^[A-Z]\w*:-?[\d.]+ \//;
/** See https://docs.mainsail.xyz/overview/features/macro-prompts. Fluidd and KlipperScreen use them too. */
const PROMPT = /^\/\/ ?action:prompt_(begin|show|end)\b ?(.*)/;
export const FILE_OPENED = /^File opened:/;
export const FILE_ENDED = /^Done printing file/;
const RESTARTED = /^\/\/ Klipper state: (?:Disconnect|Ready)/;

/** A typed command runs between two lines of the file, so its error follows within this time. */
const ANSWER_MS = 3000;
/** Moonraker passes on the console separately, so an error may follow the stop or the answer that it belongs to. */
export const ERROR_LAG_MS = 250;
/** How far apart the status, the console and Moonraker's clock may be. */
export const SKEW_MS = 1500;
/** How long a cancel macro may take. If the print was watched, its lack of progress is evidence too. */
const MACRO_MS = { watched: 180_000, unwatched: 30_000 };

const COMMAND_KINDS: readonly (readonly [RegExp, BusyWith['kind']])[] = [
  [/CALIBRAT|PROBE|LEVEL|TILT|SCREWS|RESONANCES|^G29\b/im, 'calibrating'],
  [/^\w*(?:LOAD_|_(?:UN)?LOAD\b)|^M(?:600|70[12])\b/im, 'filament'],
  [/^(?:M109|M19[01]|TEMPERATURE_WAIT)\b/im, 'heating'],
  [/^G28\b/im, 'homing'],
];

const errorOf = (text: string) => /^!! (.+)/.exec(text)?.[1]?.trim().slice(0, MAX_STATUS_TEXT) ?? null;

/** Whether an error answers the command at `commandAt`, or a resume, which Moonraker does not store as a command. */
export const isAnswer = ({ text, at }: Omit<ConsoleLine, 'isCommand'>, commandAt: number): boolean =>
  at - commandAt <= ANSWER_MS || text.startsWith('!! Resume aborted');

/** Lists the errors since the last print began, and whether each was the answer to a command that somebody sent. */
function errorsIn(lines: readonly ConsoleLine[]) {
  let errors: { text: string; at: number; isAnswer: boolean }[] = [];
  let commandAt = -Infinity;
  for (const { text, isCommand, at } of lines) {
    const error = isCommand ? null : errorOf(text);
    if (isCommand) commandAt = at;
    else if (error !== null) errors.push({ text: error, at, isAnswer: isAnswer({ text, at }, commandAt) });
    else if (FILE_OPENED.test(text)) {
      errors = [];
      commandAt = -Infinity;
    }
  }
  return errors;
}

/** The error that stopped a print at `stoppedAt`, judged by the stored console alone. */
export function storedCause(
  lines: readonly ConsoleLine[],
  stoppedAt: number,
  since = -Infinity,
): string | null {
  const from = Math.max(since, stoppedAt - MACRO_MS.unwatched);
  // The next print may have begun at once.
  const earlier = lines.filter(({ text, at }) => at <= stoppedAt + (FILE_OPENED.test(text) ? 0 : SKEW_MS));
  return errorsIn(earlier).find(({ at, isAnswer }) => at >= from && !isAnswer)?.text ?? null;
}

/** When Klipper last stopped for a restart, or -Infinity. */
export const lastRestart = (lines: readonly ConsoleLine[]): number =>
  lines.findLast(({ text, isCommand }) => !isCommand && RESTARTED.test(text))?.at ?? -Infinity;

/** The last error since `since` that no command caused. */
export const lastError = (lines: readonly ConsoleLine[], since: number): string | null =>
  errorsIn(lines).findLast(({ at, isAnswer }) => at >= since - MACRO_MS.unwatched && !isAnswer)?.text ?? null;

/** What the command that was sent at about `since` does, or null if there was none. */
export function commandAt(lines: readonly ConsoleLine[], since: number): BusyWith | null {
  const script = lines.findLast(({ isCommand, at }) => isCommand && Math.abs(at - since) <= SKEW_MS)?.text;
  if (script === undefined) return null;
  const kind = COMMAND_KINDS.find(([pattern]) => pattern.test(script))?.[1] ?? 'command';
  return { kind, text: /\w{1,60}/.exec(script)?.[0].toUpperCase() ?? '' };
}

export class Console {
  /** The prompt that Klipper's screens show. They keep it until it is closed, even if it `isObsolete`. */
  prompt: { title: string; at: number; isObsolete: boolean } | null = null;
  /** When Klipper last said that it was waiting for a heater. */
  heatingAt = -Infinity;
  /** When the print was last seen to move on in its file. */
  advancedAt = -Infinity;
  #title = '';
  /** The last errors. `isPlaced` means that the position has been read since, and `passed` that the print went on. */
  #errors: { text: string; at: number; isPlaced: boolean; passed: boolean }[] = [];

  /** The title of the prompt that waits for an answer, or null. */
  get question(): string | null {
    return this.prompt?.isObsolete === false ? this.prompt.title : null;
  }

  /** Call it when a print has begun, resumed or ended, after which an earlier prompt needs no answer. */
  outdatePrompt(before = Infinity): void {
    if (this.prompt !== null && this.prompt.at <= before) this.prompt.isObsolete = true;
  }

  /** Takes a pushed line. */
  hear(text: string, now: number): void {
    this.#follow(text, now);
    const error = errorOf(text);
    if (error !== null)
      this.#errors = [...this.#errors.slice(-20), { text: error, at: now, isPlaced: false, passed: false }];
  }

  /** Forgets the last print's errors and any prompt. */
  clear(): void {
    this.prompt = null;
    this.#errors = [];
  }

  /** Catches up with what was said before the connection. */
  replay(lines: readonly ConsoleLine[]): void {
    const errors = this.#errors;
    for (const { text, isCommand, at } of lines) if (!isCommand) this.#follow(text, at);
    this.#errors = errors;
  }

  /** Whether an error has only just come, and the print has not been seen to go on. */
  hasFreshError(now: number): boolean {
    return this.#errors.some(({ at, passed }) => !passed && now - at < SKEW_MS);
  }

  /** Call it whenever a running print's position is read. The first after an error still tells of the lines before it. */
  notePrinting(hasAdvanced: boolean, now: number): void {
    if (hasAdvanced) this.advancedAt = now;
    for (const error of this.#errors) {
      error.passed ||= hasAdvanced && error.isPlaced;
      error.isPlaced = true;
    }
  }

  /** Call it when a print begins or resumes, which settles what was said before. */
  noteStart(isResumed: boolean, now: number): void {
    if (isResumed) this.outdatePrompt();
    this.advancedAt = now;
    // A new file's first lines may have failed before its status arrives.
    for (const error of this.#errors) error.passed ||= isResumed || now - error.at > SKEW_MS;
  }

  /**
   * The error that stopped the print: one that nobody's command caused, and after which the file did not advance.
   * @param before errors from then on do not count
   */
  cause(lines: readonly ConsoleLine[], stoppedAt: number, before: number): string | null {
    const stored = errorsIn(lines);
    const heard = this.#errors.find(
      ({ text, at, passed }) =>
        !passed &&
        at < before &&
        stoppedAt - at <= MACRO_MS.watched &&
        stored.findLast((error) => error.text === text)?.isAnswer !== true,
    );
    const unheard = lines.filter(
      ({ text, at }) => at < before && !this.#errors.some((error) => error.text === errorOf(text)),
    );
    return heard?.text ?? storedCause(unheard, stoppedAt, this.advancedAt - SKEW_MS);
  }

  #follow(text: string, at: number): void {
    const [, action, title = ''] = PROMPT.exec(text) ?? [];
    if (action === 'begin') this.#title = title.trim().slice(0, MAX_STATUS_TEXT);
    else if (action === 'show') this.prompt = { title: this.#title, at, isObsolete: false };
    else if (action === 'end') this.prompt = null;
    else if (TEMPERATURES.test(text)) this.heatingAt = at;
    else if (RESTARTED.test(text)) this.clear();
    else if (FILE_ENDED.test(text)) this.outdatePrompt();
    else if (FILE_OPENED.test(text)) {
      this.outdatePrompt();
      this.#errors = [];
    }
  }
}
