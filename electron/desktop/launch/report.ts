/** Prints the desktop app's status and exit to the terminal. */
import type { AppExit } from './app-process.ts';
import type { FromApp } from './messages.ts';
import { exitCodeOf, formatExit, outputText } from './output-text.ts';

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
        rest = message.rest;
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

export type EarlyExit = Readonly<{
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The last lines on stderr. */
  lines: readonly string[];
}>;

/** Crash signals, and the exit codes that a shell maps them to. */
const CRASH_SIGNALS: ReadonlySet<string> = new Set(['SIGSEGV', 'SIGTRAP', 'SIGABRT', 'SIGILL', 'SIGBUS']);
const CRASH_CODES: ReadonlySet<number> = new Set([132, 133, 134, 135, 139]);

/** Infers from stderr why the app exited before its window opened. The reason has no final full stop. */
export function describeEarlyExit({ code, signal, lines }: EarlyExit): string {
  const text = lines.join('\n');
  const library = /error while loading shared libraries: ([^\s:]+)/.exec(text)?.[1];
  if (library !== undefined) return outputText.missingLibrary(library);
  const helper = /make sure that (\S+) is owned by root/.exec(text)?.[1];
  if (helper !== undefined) return outputText.helperNeeded(helper);
  if (/No usable sandbox|Running as root without --no-sandbox/.test(text)) return outputText.noSandbox;
  if (
    /Missing X server|cannot open display|Unable to open X display|Failed to connect to Wayland/.test(text)
  ) {
    return outputText.unreachableDisplay;
  }
  const status = formatExit({ code, signal });
  return isCrash({ code, signal }) ? outputText.crashed(status) : outputText.ended(status);
}

/** True for a crash, as opposed to an external kill. */
function isCrash({ code, signal }: Pick<EarlyExit, 'code' | 'signal'>): boolean {
  return signal === null ? CRASH_CODES.has(code ?? 0) : CRASH_SIGNALS.has(signal);
}

/** Chromium's format: `[pid:date/time:LEVEL:file.cc(line)] text`. */
const CHROMIUM = /^\[(?:\d+:)*\d{4}\/\d{6}\.\d+:(\w+):[^\]]*\]/;
/** Messages from GTK and related libraries about themes, settings and modules. */
const TOOLKIT =
  /^(?:\([^)]*:\d+\): )?(?:Gtk|Gdk|GLib|GLib-GIO|dconf|libva|MESA|libEGL|libGL)[\w-]*(?:\s(?:\*\*|error|warning|info))?:/;

/**
 * Chromium logs harmless D-Bus and GPU errors on every start. Fatal errors and the app's own output are never
 * noise.
 */
export function isNoise(line: string): boolean {
  const level = CHROMIUM.exec(line)?.[1];
  if (level !== undefined) return level !== 'FATAL';
  return TOOLKIT.test(line);
}
