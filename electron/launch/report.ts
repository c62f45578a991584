/** Prints the desktop app's status and exit to the terminal. */
import type { AppEnd } from './app-process.ts';
import type { FromApp } from './messages.ts';
import { isNoise } from './noise.ts';
import { endOf, exitCodeOf, sentences } from './sentences.ts';
import { isCrash, whyNot } from './why-not.ts';

export type ReportOptions = Readonly<{
  say: (line: string) => void;
  warn: (line: string) => void;
  directory: string;
  /** Also show Chromium's log lines. */
  verbose: boolean;
}>;

export type AppReport = Readonly<{
  line: (line: string) => void;
  heard: (message: FromApp) => void;
  isOpen: () => boolean;
  /** Explains why the app exited before its window opened. */
  whyNot: (end: AppEnd) => string;
  /** Reports an abnormal exit and returns the matching exit code. */
  died: (end: AppEnd) => number;
}>;

/** Number of recent stderr lines kept for diagnosis. */
const LAST_LINES = 40;

export function createReport({ say, warn, directory, verbose }: ReportOptions): AppReport {
  let last: readonly Readonly<{ text: string; held: boolean }>[] = [];
  let isOpen = false;
  let rest: string | null | undefined;
  return {
    line(text) {
      const held = !verbose && isNoise(text);
      last = [...last.slice(1 - LAST_LINES), { text, held }];
      if (!held) warn(text);
    },
    heard(message) {
      if (message !== 'ready') {
        ({ rest } = message);
        // Before `ready`, the address is printed with the startup message instead.
        if (isOpen) say(sentences.rest(rest));
      } else if (!isOpen) {
        isOpen = true;
        say(rest === undefined ? sentences.openInTrouble : sentences.open);
        if (rest !== undefined) say(sentences.rest(rest));
        say(sentences.records(directory));
        say(sentences.howToStop);
      }
    },
    isOpen: () => isOpen,
    whyNot: (end) => whyNot({ ...end, lines: last.map(({ text }) => text) }),
    died(end) {
      if (isCrash(end)) for (const { text, held } of last) if (held) warn(text);
      warn(sentences.died(endOf(end)));
      return exitCodeOf(end);
    },
  };
}
