/** Prints the desktop app's status and exit to the terminal. */
import type { AppExit } from './app-process.ts';
import type { FromApp } from './messages.ts';
import { isNoise } from './stderr-filter.ts';
import { formatExit, exitCodeOf, outputText } from './output-text.ts';
import { isCrash, describeEarlyExit } from './failure-reason.ts';

export type ReportOptions = Readonly<{
  print: (line: string) => void;
  warn: (line: string) => void;
  directory: string;
  /** Also show Chromium's log lines. */
  verbose: boolean;
}>;

export type AppReport = Readonly<{
  onLine: (line: string) => void;
  onMessage: (message: FromApp) => void;
  isOpen: () => boolean;
  /** Explains why the app exited before its window opened. */
  explainEarlyExit: (exit: AppExit) => string;
  /** Reports an abnormal exit and returns the matching exit code. */
  reportExit: (exit: AppExit) => number;
}>;

/** Number of recent stderr lines kept for diagnosis. */
const LAST_LINES = 40;

export function createReport({ print, warn, directory, verbose }: ReportOptions): AppReport {
  let recent: readonly Readonly<{ text: string; suppressed: boolean }>[] = [];
  let isOpen = false;
  let rest: string | null | undefined;
  return {
    onLine(text) {
      const suppressed = !verbose && isNoise(text);
      recent = [...recent.slice(1 - LAST_LINES), { text, suppressed }];
      if (!suppressed) warn(text);
    },
    onMessage(message) {
      if (message !== 'ready') {
        ({ rest } = message);
        // Before `ready`, the address is printed with the startup message instead.
        if (isOpen) print(outputText.rest(rest));
      } else if (!isOpen) {
        isOpen = true;
        print(rest === undefined ? outputText.openErrorPage : outputText.open);
        if (rest !== undefined) print(outputText.rest(rest));
        print(outputText.records(directory));
        print(outputText.howToStop);
      }
    },
    isOpen: () => isOpen,
    explainEarlyExit: (exit) => describeEarlyExit({ ...exit, lines: recent.map(({ text }) => text) }),
    reportExit(exit) {
      if (isCrash(exit)) for (const { text, suppressed } of recent) if (suppressed) warn(text);
      warn(outputText.died(formatExit(exit)));
      return exitCodeOf(exit);
    },
  };
}
