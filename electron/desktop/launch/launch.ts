/**
 * Starts the desktop app and waits for it to exit. If no window can be opened, returns the reason so that the
 * caller can fall back. Never returns while the app runs, because two workstations cannot share a data
 * directory.
 */
import { type AppProcess, startApp } from './app-process.ts';
import { findElectron } from './find-electron.ts';
import { appArguments, type AppArguments, planLaunch } from './plan.ts';
import { type AppReport, createReport } from './report.ts';
import { outputText } from './output-text.ts';
import type { StopSignals } from './stop-signals.ts';

export type Limits = Readonly<{
  /** How long the download of Electron may receive nothing. */
  stallMs: number;
  /** Time before warning that startup is slow. */
  readyMs: number;
  /** Time from a stop signal to SIGKILL. The app's own shutdown timeout is shorter. */
  stopMs: number;
}>;

const LIMITS: Limits = { stallMs: 60_000, readyMs: 30_000, stopMs: 6_000 };

export type LaunchOptions = AppArguments &
  Readonly<{
    platform: NodeJS.Platform;
    env: Readonly<Record<string, string | undefined>>;
    /** The data directory, for display. */
    directory: string;
    limits?: Limits;
    signals: StopSignals;
    /** Writes a line to stdout; `warn` writes to stderr. */
    print: (line: string) => void;
    warn: (line: string) => void;
    /** Called once the app has been spawned. */
    started?: (app: AppProcess) => void;
  }>;

export type LaunchResult =
  | Readonly<{ kind: 'ended'; code: number }>
  /** No window could be opened. `reason` has no final full stop. */
  | Readonly<{ kind: 'headless'; reason: string }>;

export async function launch(options: LaunchOptions): Promise<LaunchResult> {
  const { env, platform, signals, print, limits = LIMITS } = options;
  const plan = planLaunch({ platform, env, electron: findElectron(env, platform) });
  if (plan.kind === 'headless') return plan;
  if (plan.kind === 'fetch') {
    print(outputText.fetching);
    // Loaded on demand, because only the first start needs it.
    const { fetchElectron } = await import('./fetch-electron.ts');
    const reason = await fetchElectron({ ...plan, stallMs: limits.stallMs, stop: signals.stop });
    if (signals.stop.aborted) return { kind: 'ended', code: 0 };
    if (reason !== null) return { kind: 'headless', reason };
  }
  return open(plan.program, options, limits);
}

/** Resolves when the app has exited. */
async function open(program: string, options: LaunchOptions, limits: Limits): Promise<LaunchResult> {
  const { env, directory, signals, print, warn, started } = options;
  const report = createReport({
    print,
    warn,
    directory,
    verbose: (env.ELECTRON_ENABLE_LOGGING ?? '') !== '',
  });
  const app = startApp({ ...report, program, args: appArguments(options), env });
  const slowTimer = setTimeout(() => {
    if (!report.isOpen()) warn(outputText.slow(limits.readyMs));
  }, limits.readyMs);
  let killTimer: NodeJS.Timeout | undefined;
  signals.subscribe((signal) => {
    app.stop(signal);
    killTimer ??= setTimeout(() => {
      warn(outputText.forced(limits.stopMs));
      app.kill();
    }, limits.stopMs);
  });
  started?.(app);
  try {
    const exit = await app.ended;
    // Dying from the forwarded signal counts as a clean stop; SIGKILL does not.
    if (signals.stop.aborted)
      return { kind: 'ended', code: exit.signal === 'SIGKILL' ? 1 : (exit.code ?? 0) };
    return toLaunchResult(exit, report);
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code ?? String(cause);
    return { kind: 'headless', reason: outputText.notRunnable(program, code) };
  } finally {
    clearTimeout(slowTimer);
    clearTimeout(killTimer);
  }
}

function toLaunchResult(exit: Awaited<AppProcess['ended']>, report: AppReport): LaunchResult {
  if (exit.code === 0) return { kind: 'ended', code: 0 };
  return report.isOpen()
    ? { kind: 'ended', code: report.reportExit(exit) }
    : { kind: 'headless', reason: report.explainEarlyExit(exit) };
}
