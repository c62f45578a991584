/** Runs the built app from dist/ in Electron, loaded like a packaged app. */
import { RunningProcess } from './running-process.ts';
import type { ProcessOptions } from './running-process.ts';

export type AppOptions = Pick<ProcessOptions, 'env' | 'cwd'> &
  Readonly<{
    /** App flags, including `--data`, and Chromium flags. */
    args: readonly string[];
    /** Defaults to the Electron prepared by the desktop suite's setup. */
    executable?: string;
  }>;

/** Environment variable with the Electron path, set by the desktop suite's setup. */
export const ELECTRON = 'PRINTRAFT_ELECTRON';

/** Chromium's sandbox does not work as root, so it is disabled only then. */
const SANDBOX = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
/**
 * Test machines have no GPU. If Chromium discovers that during the first page load, it kills its GPU process
 * and sometimes loses the page.
 */
const SOFTWARE_RENDERING = ['--disable-gpu'];

/** Starts the app. Requires a display. Await `ready` before using it. */
export function runApp(options: AppOptions): RunningApp {
  return new RunningApp(options);
}

export class RunningApp extends RunningProcess {
  constructor({ args, executable = process.env[ELECTRON], ...rest }: AppOptions) {
    if (executable === undefined) {
      throw new Error(`${ELECTRON} is not set: run the suite with npm test -- --project desktop`);
    }
    super(executable, [...SANDBOX, ...SOFTWARE_RENDERING, '--remote-debugging-port=0', ...args], {
      ...rest,
      ipc: true,
      group: true,
    });
  }

  /** Resolves once the window is open and the workstation is running or shows a startup error. */
  ready(): Promise<void> {
    return this.waitForMessage('ready');
  }

  /** The DevTools endpoint, for Playwright's `connectOverCDP`. */
  async devTools(): Promise<string> {
    const [, address = ''] = await this.waitForOutput(/DevTools listening on (ws:\S+)/);
    return address;
  }
}
