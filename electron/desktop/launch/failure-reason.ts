/** Infers from stderr why the app exited before its window opened. Pure. */
import { formatExit, outputText } from './output-text.ts';

export type EarlyExit = Readonly<{
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The last lines on stderr. */
  lines: readonly string[];
}>;

/** Crash signals, and the exit codes that a shell maps them to. */
const CRASH_SIGNALS: ReadonlySet<string> = new Set(['SIGSEGV', 'SIGTRAP', 'SIGABRT', 'SIGILL', 'SIGBUS']);
const CRASH_CODES: ReadonlySet<number> = new Set([132, 133, 134, 135, 139]);

/** Returns the reason, without a final full stop. */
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
export function isCrash({ code, signal }: Pick<EarlyExit, 'code' | 'signal'>): boolean {
  return signal === null ? CRASH_CODES.has(code ?? 0) : CRASH_SIGNALS.has(signal);
}
