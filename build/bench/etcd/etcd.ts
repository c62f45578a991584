/** etcd on the same machine: three nodes on loopback, each with a directory of its own, and its load (`load.go`). */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { z } from 'zod';
import { freePorts } from '../../../electron/testing/free-ports.ts';
import { RunningProcess } from '../../../electron/testing/running-process.ts';
import { until } from '../../../electron/testing/until.ts';
import type { Operation } from '../client/operations.ts';
import type { Cluster } from '../cluster.ts';
import type { Loaded } from '../loaded.ts';

const run = promisify(execFile);

const NODES = [0, 1, 2] as const;
const START_MS = 20_000;
const base64 = (text: string) => Buffer.from(text).toString('base64');

/** What `load.go` prints. It does not tell a refusal from silence. */
const Told = z
  .object({ perSecond: z.number(), p50: z.number(), p99: z.number(), failed: z.number() })
  .transform(({ failed, ...rates }): Loaded => ({ ...rates, refused: 0, unanswered: failed }));

/** `atMost`: it ends sooner once so many are done, and fails if one of them does. */
export type Load = Readonly<{
  operation: Operation;
  clients: number;
  warmUpMs: number;
  ms: number;
  atMost?: number;
}>;

const Status = z.array(
  z.object({
    Endpoint: z.string(),
    Status: z.object({ header: z.object({ member_id: z.number() }), leader: z.number() }),
  }),
);

/** etcd, etcdctl and Go are taken from where Debian's packages put them (`docs/performance.md`). */
export class Etcd {
  readonly #root: string;
  readonly #ports: readonly number[];
  readonly #load: string;
  readonly #nodes: RunningProcess[];

  private constructor(root: string, ports: readonly number[], load: string) {
    this.#root = root;
    this.#ports = ports;
    this.#load = load;
    this.#nodes = NODES.map((n) => this.#spawn(n));
  }

  static async start(): Promise<Etcd> {
    // Where there is none, this part fails and the others go on.
    await run('etcd', ['--version']);
    const root = await mkdtemp(join(tmpdir(), 'printraft-etcd-'));
    const load = join(root, 'load');
    const source = fileURLToPath(new URL('./load.go', import.meta.url));
    const env = {
      ...process.env,
      GO111MODULE: 'off',
      GOPATH: '/usr/share/gocode',
      GOCACHE: join(root, 'go'),
    };
    await run('go', ['build', '-o', load, source], { env });
    const etcd = new Etcd(root, await freePorts(2 * NODES.length), load);
    await etcd.#untilLed().catch(async (cause: unknown) => {
      await etcd.stop();
      throw cause;
    });
    return etcd;
  }

  #spawn(n: number): RunningProcess {
    const url = `http://${this.#endpoint(n)}`;
    const cluster = NODES.map((each) => `n${each}=${this.#peer(each)}`).join(',');
    const args = ['--name', `n${n}`, '--data-dir', join(this.#root, `${n}`), '--initial-cluster', cluster];
    args.push('--listen-client-urls', url, '--advertise-client-urls', url);
    args.push('--listen-peer-urls', this.#peer(n), '--initial-advertise-peer-urls', this.#peer(n));
    args.push('--logger', 'zap', '--log-level', 'error');
    return new RunningProcess('etcd', args);
  }

  #endpoint(n: number): string {
    return `127.0.0.1:${this.#ports[n]}`;
  }

  #peer(n: number): string {
    return `http://127.0.0.1:${this.#ports[NODES.length + n]}`;
  }

  #untilLed(): Promise<string> {
    return until('a leader of etcd', () => this.#leader().catch(() => null), START_MS);
  }

  /** One load on its leader, by clients that share eight connections. */
  async load({ operation, clients, warmUpMs, ms, atMost = 0 }: Load): Promise<Loaded> {
    const at = await this.#leader();
    if (at === null) throw new Error('etcd has no leader.');
    const flags = { op: operation, c: clients, warm: warmUpMs, ms, most: atMost, ep: at };
    const args = Object.entries(flags).map(([name, value]) => `-${name}=${value}`);
    const load = new RunningProcess(this.#load, args);
    if ((await load.ended).code !== 0) throw new Error(`The load on etcd failed: ${load.stderr}`);
    return Told.parse(JSON.parse(load.stdout));
  }

  /** Its nodes, for whoever wants them to fail. */
  get cluster(): Cluster {
    const url = (n: number) => `http://${this.#endpoint(n)}`;
    const key = base64('failover');
    const ask = async (n: number, what: 'put' | 'range', body: object, signal: AbortSignal | null = null) =>
      (await fetch(`${url(n)}/v3/kv/${what}`, { method: 'POST', body: JSON.stringify(body), signal })).ok;
    return {
      numbers: NODES,
      leader: async () => this.#ports.indexOf(Number((await this.#untilLed()).split(':')[1])),
      url,
      read: (n) => ask(n, 'range', { key }),
      write: (n, value, signal) => ask(n, 'put', { key, value: base64(value) }, signal),
      signal: (n, signal) => this.#nodes[n]?.signal(signal),
      kill: async (n) => this.#nodes[n]?.kill(),
      start: (n) => {
        this.#nodes[n] = this.#spawn(n);
        return Promise.resolve();
      },
    };
  }

  async stop(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.kill()));
    await rm(this.#root, { recursive: true, force: true });
  }

  /** Where the node answers that leads. */
  async #leader(): Promise<string | null> {
    // One that does not answer would fail the question as a whole.
    const running = NODES.filter((n) => this.#nodes[n]?.isRunning);
    const endpoints = running.map((n) => this.#endpoint(n)).join(',');
    const args = ['--endpoints', endpoints, 'endpoint', 'status', '-w', 'json'];
    const { stdout } = await run('etcdctl', args, { env: { ...process.env, ETCDCTL_API: '3' } });
    const leading = Status.parse(JSON.parse(stdout)).find(
      ({ Status: { header, leader } }) => leader !== 0 && header.member_id === leader,
    );
    return leading?.Endpoint ?? null;
  }
}

/** etcd for the time of `use`, where it is wanted; null otherwise. */
export async function withEtcd<T>(isWanted: boolean, use: (etcd: Etcd | null) => Promise<T>): Promise<T> {
  const etcd = isWanted ? await Etcd.start() : null;
  try {
    return await use(etcd);
  } finally {
    await etcd?.stop();
  }
}
