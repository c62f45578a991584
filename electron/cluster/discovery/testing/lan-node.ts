/** Controls a node-program.ts process on a virtual host. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import type { RunningProcess } from '../../../test/support/running-process.ts';
import { until } from '../../../test/support/until.ts';
import type { DiscoveryOptions } from '../discovery.ts';
import type { Announcement, DiscoveredPeer } from '../types.ts';
import type { Host } from './namespaces.ts';
import type { Command, Stats } from './node-program.ts';

/** Generous, to allow for a loaded machine. */
const TIMEOUT_MS = 30_000;

export function createAnnouncement(node: string, overrides: Partial<Announcement> = {}): Announcement {
  return {
    clusterId: 'c-1',
    shop: 'Test shop',
    node,
    name: `Workstation ${node}`,
    port: 7_100,
    ...overrides,
  };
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

  send(command: Command): void {
    this.#process.type(`${JSON.stringify(command)}\n`);
  }

  announce(announcement: Announcement | null): void {
    this.send({ do: 'announce', announcement });
  }

  /** The peers that the node last reported. */
  peers(): readonly DiscoveredPeer[] {
    const [line] = /^seen .*\n(?![^]*^seen .*\n)/m.exec(this.#process.stdout) ?? [];
    return line === undefined ? [] : (JSON.parse(line.slice('seen '.length)) as DiscoveredPeer[]);
  }

  /** Number of change notifications so far. */
  changes(): number {
    return this.#process.stdout.match(/^seen /gm)?.length ?? 0;
  }

  /** Waits until the node sees exactly these peers. Returns the elapsed ms. */
  async waitForPeers(nodes: readonly string[], timeoutMs = TIMEOUT_MS): Promise<number> {
    const wanted = [...nodes].sort().join();
    const names = () => this.peers().map(({ node }) => node);
    return this.#waitFor(`${wanted} seen`, () => names().sort().join() === wanted, names, timeoutMs);
  }

  /** Waits until the node sees the peer at these hosts, in this order. Returns the elapsed ms. */
  async waitForHosts(node: string, hosts: readonly string[]): Promise<number> {
    const currentHosts = () => this.peers().find((peer) => peer.node === node)?.hosts ?? [];
    return this.#waitFor(
      `${node} at ${hosts.join()}`,
      () => currentHosts().join() === hosts.join(),
      currentHosts,
      TIMEOUT_MS,
    );
  }

  async stats(): Promise<Stats> {
    const before = this.#process.stdout.length;
    this.send({ do: 'stats' });
    const line = await until('stats', () => /^stats (.*)\n/m.exec(this.#process.stdout.slice(before))?.[1]);
    return JSON.parse(line) as Stats;
  }

  /** Stops discovery gracefully. Returns the elapsed ms. */
  async stop(): Promise<number> {
    this.send({ do: 'stop' });
    const [, ms] = await this.#process.waitForOutput(/^stopped (\d+)$/m);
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

  async #waitFor(
    label: string,
    condition: () => boolean,
    actual: () => readonly string[],
    timeoutMs: number,
  ): Promise<number> {
    const startedAt = performance.now();
    try {
      await until(label, condition, timeoutMs);
    } catch (cause) {
      throw new Error(`${label}: not within ${timeoutMs} ms, but ${actual().join() || 'nobody'}`, { cause });
    }
    return Math.round(performance.now() - startedAt);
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
  await child.waitForOutput(/^ready /m);
  const started = new LanNode(child);
  if (node !== null) started.announce(typeof node === 'string' ? createAnnouncement(node) : node);
  return started;
}
