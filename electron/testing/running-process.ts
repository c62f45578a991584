/** A child process whose output, liveness and exit status a test can inspect. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { setImmediate as turn } from 'node:timers/promises';

export type Ended = Readonly<{ code: number | null; signal: NodeJS.Signals | null }>;

export type ProcessOptions = Readonly<{
  /** Merged into this process's environment. `undefined` unsets a variable. */
  env?: Readonly<Record<string, string | undefined>>;
  cwd?: string;
  /** Keeps stdin open for `type`. */
  stdin?: boolean;
  /** Opens an IPC channel for `waitForMessage`. */
  ipc?: boolean;
  /** Starts a POSIX process group, which is killed when the process exits. */
  group?: boolean;
}>;

/** Allows for process startup on a busy machine. */
const PATIENCE_MS = 60_000;

const alive = new Set<ChildProcess>();
// Leave no orphans if the test run exits early.
process.on('exit', () => {
  for (const child of alive) child.kill('SIGKILL');
});

function killGroup(leader: number): void {
  try {
    process.kill(-leader, 'SIGKILL');
  } catch {
    // The group has already exited.
  }
}

export class RunningProcess {
  /** Resolves once the process has exited and all its output has been read. */
  readonly ended: Promise<Ended>;
  readonly #child: ChildProcess;
  #stdout = '';
  #stderr = '';
  #isEnded = false;
  readonly #messages: unknown[] = [];
  readonly #listeners = new Set<() => void>();

  constructor(file: string, args: readonly string[], options: ProcessOptions = {}) {
    const { env = {}, cwd, stdin = false, ipc = false } = options;
    const isGroup = options.group === true && process.platform !== 'win32';
    const child = spawn(file, args, {
      stdio: [stdin ? 'pipe' : 'ignore', 'pipe', 'pipe', ...(ipc ? (['ipc'] as const) : [])],
      env: { ...process.env, ...env },
      ...(cwd === undefined ? {} : { cwd }),
      detached: isGroup,
    });
    this.#child = child;
    // A killed Electron orphans its network process, which holds a scarce inotify instance.
    if (isGroup) child.once('exit', () => killGroup(this.pid));
    alive.add(child);
    // The process may exit before reading all its input.
    child.stdin?.on('error', () => undefined);
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.#stdout += text;
      this.#tell();
    });
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr += text;
      this.#tell();
    });
    child.on('message', (message) => {
      this.#messages.push(message);
      this.#tell();
    });
    this.ended = new Promise((resolve, reject) => {
      child.once('error', reject);
      // Chromium's helper processes share the pipes and may outlive the app, so `close` may never fire.
      child.once(ipc ? 'exit' : 'close', (code: number | null, signal: NodeJS.Signals | null) => {
        alive.delete(child);
        void this.#heardOut().then(() => {
          if (ipc && child.connected) child.disconnect();
          this.#isEnded = true;
          resolve({ code, signal });
          this.#tell();
        });
      });
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  get stdout(): string {
    return this.#stdout;
  }

  get stderr(): string {
    return this.#stderr;
  }

  get isRunning(): boolean {
    return !this.#isEnded;
  }

  /** Writes to stdin. */
  type(text: string): void {
    this.#child.stdin?.write(text);
  }

  /** Closes stdin. */
  endInput(): void {
    this.#child.stdin?.end();
  }

  /** Sends a signal without waiting. */
  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Resolves once the process has exited. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<Ended> {
    if (!this.#isEnded) this.#child.kill(signal);
    return this.ended;
  }

  /** Resolves with the first match in stdout or stderr. Rejects on exit or after `limitMs`. */
  said(pattern: RegExp, limitMs = PATIENCE_MS): Promise<RegExpExecArray> {
    const found = () => pattern.exec(this.#stdout) ?? pattern.exec(this.#stderr);
    return this.#comes(`did not print ${String(pattern)}`, found, limitMs);
  }

  /** Resolves once the process has sent this IPC message. Rejects like `waitForOutput`. */
  async sent(message: unknown, limitMs = PATIENCE_MS): Promise<void> {
    const found = () => (this.#messages.includes(message) ? message : null);
    await this.#comes(`did not send ${String(message)}`, found, limitMs);
  }

  /** Resolves once the output and messages buffered at exit have been read. */
  async #heardOut(): Promise<void> {
    const heard = () => this.#stdout.length + this.#stderr.length + this.#messages.length;
    for (let before = -1; before !== heard();) {
      before = heard();
      // Wait two turns, because this turn's poll phase may be over.
      await turn();
      await turn();
    }
  }

  #comes<T>(otherwise: string, found: () => T | null, limitMs: number): Promise<T> {
    return new Promise((resolve, reject) => {
      const finish = (act: () => void) => {
        clearTimeout(timer);
        this.#listeners.delete(look);
        act();
      };
      const fail = (when: string) =>
        reject(new Error(`${otherwise} ${when}; output: ${this.#stdout}${this.#stderr}`));
      const look = () => {
        const it = found();
        if (it !== null) finish(() => resolve(it));
        else if (this.#isEnded) finish(() => fail('before it ended'));
      };
      const timer = setTimeout(() => finish(() => fail(`within ${limitMs} ms`)), limitMs);
      this.#listeners.add(look);
      look();
    });
  }

  #tell(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
