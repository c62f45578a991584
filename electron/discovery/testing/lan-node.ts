/** Controls a node-program.ts process on a virtual host. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import type { RunningProcess } from '../../testing/running-process.ts';
import { until } from '../../testing/until.ts';
import type { DiscoveryOptions } from '../discovery.ts';
import type { Announcement, Sighting } from '../types.ts';
import type { Host } from './namespaces.ts';
import type { Command, Stats } from './node-program.ts';

/** Generous, to allow for a loaded machine. */
const PATIENCE_MS = 30_000;

export function saying(node: string, more: Partial<Announcement> = {}): Announcement {
  return { clusterId: 'c-1', shop: 'Test shop', node, name: `Workstation ${node}`, port: 7_100, ...more };
}

export class LanNode {
  readonly #process: RunningProcess;

  constructor(process: RunningProcess) {
    this.#process = process;
  }

  get pid(): number {
    return this.#process.pid;
  }

  get isRunning(): boolean {
    return this.#process.isRunning;
  }

  get stderr(): string {
    return this.#process.stderr;
  }

  tell(command: Command): void {
    this.#process.type(`${JSON.stringify(command)}\n`);
  }

  announce(announcement: Announcement | null): void {
    this.tell({ do: 'announce', announcement });
  }

  /** The peers that the node last reported. */
  seen(): readonly Sighting[] {
    const [line] = /^seen .*\n(?![^]*^seen .*\n)/m.exec(this.#process.stdout) ?? [];
    return line === undefined ? [] : (JSON.parse(line.slice('seen '.length)) as Sighting[]);
  }

  /** Number of change notifications so far. */
  changes(): number {
    return this.#process.stdout.match(/^seen /gm)?.length ?? 0;
  }

  /** Waits until the node sees exactly these peers. Returns the elapsed ms. */
  async sees(nodes: readonly string[], limitMs = PATIENCE_MS): Promise<number> {
    const wanted = [...nodes].sort().join();
    const names = () => this.seen().map(({ node }) => node);
    return this.#when(`${wanted} seen`, () => names().sort().join() === wanted, names, limitMs);
  }

  /** Waits until the node sees the peer at these hosts, in this order. Returns the elapsed ms. */
  async seesAt(node: string, hosts: readonly string[]): Promise<number> {
    const of = () => this.seen().find((sighting) => sighting.node === node)?.hosts ?? [];
    return this.#when(`${node} at ${hosts.join()}`, () => of().join() === hosts.join(), of, PATIENCE_MS);
  }

  async stats(): Promise<Stats> {
    const before = this.#process.stdout.length;
    this.tell({ do: 'stats' });
    const line = await until('stats', () => /^stats (.*)\n/m.exec(this.#process.stdout.slice(before))?.[1]);
    return JSON.parse(line) as Stats;
  }

  /** Stops discovery gracefully. Returns the elapsed ms. */
  async stop(): Promise<number> {
    this.tell({ do: 'stop' });
    const [, ms] = await this.#process.said(/^stopped (\d+)$/m);
    return Number(ms);
  }

  kill(): Promise<unknown> {
    return this.#process.kill('SIGKILL');
  }

  /** Number of open UDP sockets. */
  sockets(): number {
    const table = readFileSync(`/proc/${this.pid}/net/udp`, 'utf8').trim().split('\n').slice(1);
    const names = new Set(table.map((line) => `socket:[${line.trim().split(/\s+/)[9] ?? ''}]`));
    return this.#descriptors().filter((target) => names.has(target)).length;
  }

  /** Number of open file descriptors. */
  files(): number {
    return this.#descriptors().length;
  }

  #descriptors(): string[] {
    const directory = `/proc/${this.pid}/fd`;
    return readdirSync(directory).flatMap((fd) => {
      try {
        return [readlinkSync(`${directory}/${fd}`)];
      } catch {
        return []; // Already closed.
      }
    });
  }

  async #when(
    what: string,
    is: () => boolean,
    now: () => readonly string[],
    limitMs: number,
  ): Promise<number> {
    const from = performance.now();
    try {
      await until(what, is, limitMs);
    } catch (cause) {
      throw new Error(`${what}: not within ${limitMs} ms, but ${now().join() || 'nobody'}`, { cause });
    }
    return Math.round(performance.now() - from);
  }
}

/** Starts a node on the host and waits until it accepts commands. */
export async function startNode(
  program: string,
  host: Host,
  node: string | Announcement | null,
  options: DiscoveryOptions = {},
): Promise<LanNode> {
  const child = host.run(process.execPath, ['--expose-gc', program, JSON.stringify(options)]);
  await child.said(/^ready /m);
  const started = new LanNode(child);
  if (node !== null) started.announce(typeof node === 'string' ? saying(node) : node);
  return started;
}
