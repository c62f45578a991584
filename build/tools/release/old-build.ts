/** Runs the programs of a built checkout, and reads records with its code. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { StateMachine } from '#electron/cluster/replica/state-machine/state-machine.ts';
import { unzip } from '#electron/test/released/fixtures.ts';
import { recordsOf } from '#electron/test/released/records.ts';
import { ShopApi } from '#electron/test/released/shop-api.ts';
import { storedForm } from '#electron/test/released/stored-form.ts';
import { firstPort, freePorts } from '#electron/test/support/free-ports.ts';
import { type ProcessOptions, RunningProcess } from '#electron/test/support/running-process.ts';
import { until } from '#electron/test/support/until.ts';
import type * as Entities from '#shared/domain/entities.ts';
import type * as Model from '#shared/domain/model.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';

/** Long enough to be seen printing, and short enough to wait for. */
const PRINT_SECONDS = 8;

export class OldBuild {
  readonly #checkout: string;
  readonly #scratch: string;

  /** @param scratch an empty folder */
  constructor(checkout: string, scratch: string) {
    this.#checkout = checkout;
    this.#scratch = scratch;
  }

  /** Starts the demo, and stops its workstation again. Its printers keep running until `demo` is killed. */
  async startDemo() {
    const port = await firstPort();
    const args = ['--workstations', '1', '--print-seconds', String(PRINT_SECONDS)];
    const demo = this.#run('demo', args, { env: { PRINTRAFT_DEMO_PORTS: `${port},${port + 10}` } });
    const [, pid] = await demo.waitForOutput(/\(process (\d+)\)/, 5 * MINUTE_MS);
    process.kill(Number(pid), 'SIGTERM');
    await demo.waitForOutput(/Workstation 1 exited/);
    return { demo, directory: join(this.#scratch, '.demo', '1') };
  }

  /** Makes one of the demo's printers do something, such as `runout`. */
  async actOnPrinter(...words: string[]): Promise<void> {
    const program = this.#run('demo', ['--printer', ...words]);
    if ((await program.ended).code !== 0) throw new Error(program.stderr);
  }

  /**
   * Resolves once the workstation accepts changes. `api` acts as its owner.
   * @param preload a script in this folder
   */
  async startWorkstation(
    directory: string,
    args: readonly string[],
    env: ProcessOptions['env'],
    preload: string,
  ) {
    const [http, link] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`) as [string, string];
    const flags = ['--data', directory, '--http', http, '--link', link, ...args];
    const workstation = this.#run('headless', flags, { env, ipc: true }, [
      '--import',
      new URL(preload, import.meta.url).href,
    ]);
    await workstation.waitForOutput(new RegExp(`http://${http}`));
    const api = new ShopApi(`http://${http}`, (await readFile(join(directory, 'api-token'), 'utf8')).trim());
    await until('the shop accepts changes', () => api.isWritable());
    return { workstation, api };
  }

  /** Opening a data folder repairs it, so pass a copy. */
  async readFolder(directory: string) {
    type Reader = { readStoredState: (directory: string) => Promise<StateMachine> };
    const { readStoredState } = await this.#load<Reader>('electron/node/data-dir/export-records.ts');
    return this.#storedIn(await readStoredState(directory));
  }

  async readBackup(path: string) {
    const module = await this.#load<{ StateMachine: typeof StateMachine }>(
      'electron/cluster/replica/state-machine/state-machine.ts',
    );
    const machine = new module.StateMachine();
    const lines = new TextDecoder().decode(unzip(path)['records.jsonl']).trimEnd().split('\n');
    for (const line of lines) machine.restore(line);
    machine.finishRestore();
    return this.#storedIn(machine);
  }

  async readForm() {
    return storedForm((await this.#load<typeof Entities>('shared/domain/entities.ts')).SHAPES);
  }

  async #storedIn({ index, shop }: StateMachine) {
    return { index, records: recordsOf(shop, await this.#load<typeof Model>('shared/domain/model.ts')) };
  }

  async #load<T>(path: string): Promise<T> {
    return (await import(pathToFileURL(join(this.#checkout, path)).href)) as T;
  }

  #run(entry: string, args: readonly string[], options: ProcessOptions = {}, nodeArgs: string[] = []) {
    const path = join(this.#checkout, 'dist', 'node', `${entry}.js`);
    return new RunningProcess(process.execPath, [...nodeArgs, path, ...args], {
      ...options,
      cwd: this.#scratch,
      env: { ...options.env, TZ: 'UTC', PRINTRAFT_RUNTIME_DIR: join(this.#scratch, 'runtime') },
    });
  }
}
