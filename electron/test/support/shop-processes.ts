/** A shop of real workstation processes, each with its own data directory and loopback ports. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { provisionShop } from '../../cli/demo/provision.ts';
import { INSPECT_FLAG } from '../../desktop/testing/main-process.ts';
import { RunningApp, runApp } from './app-process.ts';
import { readOwnerToken } from '../../platform/local-workstations.ts';
import { freePorts } from './free-ports.ts';
import { runEntry } from './run-entry.ts';
import { type ExitStatus, RunningProcess } from './running-process.ts';
import { until } from './until.ts';

export type ShopOptions = Readonly<{
  /** Number of workstations, which are numbered from 1. */
  workstations?: number;
  /** Names of the shop and its workstations. */
  names?: Readonly<{ shop: string; workstation: (number: number) => string }>;
  /** Extra environment variables, evaluated at each start. */
  env?: (number: number) => Readonly<Record<string, string>>;
  /** Selects the workstations that run the desktop app. The rest are headless. */
  apps?: (number: number) => boolean;
  /** An alternative program, or null for the current build. Evaluated at each start. */
  program?: (number: number) => string | null;
  /** Runtime for `program`. Defaults to this process's Node. */
  runtime?: string;
  /** Extra flags, such as Chromium's for an app. */
  flags?: (number: number) => readonly string[];
}>;

const DEFAULT_NAMES = { shop: 'Test shop', workstation: (number: number) => `Workstation ${number}` };

type SpawnOptions = Required<Pick<ShopOptions, 'env' | 'apps' | 'flags' | 'program' | 'runtime'>>;
type Address = Readonly<{ host: string; port: number }>;
type Member = Readonly<{ id: string; name: string; http: Address; peerAddress: Address }>;

const NodeStatus = z.object({ leader: z.object({ node_id: z.string() }).nullable() });
/** A process paused by SIGSTOP accepts connections but never responds. */
const RESPONSE_TIMEOUT_MS = 2_000;

/** Provisions the shop without starting it. */
export async function createShop(options: ShopOptions = {}): Promise<ShopProcesses> {
  const {
    workstations = 3,
    names = DEFAULT_NAMES,
    env = () => ({}),
    apps = () => false,
    flags = () => [],
    program = () => null,
    runtime = process.execPath,
  } = options;
  const directory = await mkdtemp(join(tmpdir(), 'printraft-shop-'));
  const ports = await freePorts(2 * workstations);
  const at = (port: number | undefined): Address => ({ host: '127.0.0.1', port: port ?? 0 });
  const members = Array.from({ length: workstations }, (_, n) => ({
    id: `workstation-${n + 1}`,
    name: names.workstation(n + 1),
    http: at(ports[2 * n]),
    peerAddress: at(ports[2 * n + 1]),
  }));
  await provisionShop({
    shop: names.shop,
    members,
    directoryOf: (id) => join(directory, String(members.findIndex((member) => member.id === id) + 1)),
    clusterFile: join(directory, 'cluster.json'),
  });
  return new ShopProcesses(directory, members, { env, apps, flags, program, runtime });
}

/** Provisions and starts the shop. Resolves once all workstations serve HTTP and agree on a leader. */
export async function startShop(options: ShopOptions = {}): Promise<ShopProcesses> {
  const shop = await createShop(options);
  try {
    await shop.startAll();
    await shop.waitForLeader();
    return shop;
  } catch (cause) {
    await shop.stopAll();
    throw cause;
  }
}

export class ShopProcesses {
  /** Directory with all of the shop's data. Removed by `stopAll`. */
  readonly root: string;
  readonly numbers: readonly number[];
  readonly #members: readonly Member[];
  readonly #spawnOptions: SpawnOptions;
  readonly #processes = new Map<number, RunningProcess>();

  constructor(root: string, members: readonly Member[], spawnOptions: SpawnOptions) {
    this.root = root;
    this.#members = members;
    this.#spawnOptions = spawnOptions;
    this.numbers = members.map((_, n) => n + 1);
  }

  /**
   * Resolves once the workstation serves HTTP and any window is open. Rejects with its output if it exits.
   */
  async start(number: number, limitMs?: number): Promise<void> {
    const child = this.spawn(number);
    if (child instanceof RunningApp) await child.ready();
    else await child.waitForOutput(/ · http:\/\//, limitMs);
  }

  /** Starts the process without waiting for it. */
  spawn(number: number): RunningProcess {
    const { id, http, peerAddress } = this.#member(number);
    if (this.isRunning(number)) throw new Error(`workstation ${number} is running`);
    const args = [
      ...this.#spawnOptions.flags(number),
      '--data',
      this.directory(number),
      '--cluster',
      join(this.root, 'cluster.json'),
    ];
    args.push(
      '--node',
      id,
      '--http',
      `${http.host}:${http.port}`,
      '--link',
      `${peerAddress.host}:${peerAddress.port}`,
    );
    // This variable makes Node load all root certificates at startup, which a workstation does not need.
    const env = { NODE_EXTRA_CA_CERTS: undefined, ...this.#spawnOptions.env(number) };
    const program = this.#spawnOptions.program(number);
    const child = this.#spawnOptions.apps(number)
      ? runApp({ args: [INSPECT_FLAG, ...args], env })
      : program === null
        ? runEntry('headless', { args, env })
        : new RunningProcess(this.#spawnOptions.runtime, [program, ...args], { env });
    this.#processes.set(number, child);
    return child;
  }

  async startAll(): Promise<void> {
    await Promise.all(this.numbers.filter((number) => !this.isRunning(number)).map((n) => this.start(n)));
  }

  /** Resolves once the process has exited. Keeps its data directory. */
  kill(number: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<ExitStatus> {
    return this.process(number).kill(signal);
  }

  async killAll(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await Promise.all([...this.#processes.values()].map((child) => child.kill(signal)));
  }

  /** Sends a signal such as SIGSTOP or SIGCONT without waiting. */
  signal(number: number, signal: NodeJS.Signals): void {
    this.process(number).signal(signal);
  }

  async restart(number: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await this.kill(number, signal);
    await this.start(number);
  }

  /** Kills all processes and removes their data. */
  async stopAll(): Promise<void> {
    await this.killAll();
    await rm(this.root, { recursive: true, force: true });
  }

  /** Origin of the web UI and REST API, without a trailing slash. */
  url(number: number): string {
    const { host, port } = this.#member(number).http;
    return `http://${host}:${port}`;
  }

  /** The HTTP and transport ports. */
  ports(number: number): readonly number[] {
    const { http, peerAddress } = this.#member(number);
    return [http.port, peerAddress.port];
  }

  /** The data directory. */
  directory(number: number): string {
    return join(this.root, String(number));
  }

  /** The node id, as reported by /NodeStatus. */
  id(number: number): string {
    return this.#member(number).id;
  }

  pid(number: number): number {
    return this.process(number).pid;
  }

  /** Error output since the last start. */
  stderr(number: number): string {
    return this.process(number).stderr;
  }

  isRunning(number: number): boolean {
    return this.#processes.get(number)?.isRunning ?? false;
  }

  /** The workstation's most recently started process. */
  process(number: number): RunningProcess {
    const child = this.#processes.get(number);
    if (child === undefined) throw new Error(`workstation ${number} was never started`);
    return child;
  }

  /** Like `process`, for a desktop app. */
  app(number: number): RunningApp {
    const child = this.process(number);
    if (!(child instanceof RunningApp)) throw new Error(`workstation ${number} has no window`);
    return child;
  }

  /** The leader's number if all responding workstations agree on a running one, otherwise null. */
  async leader(): Promise<number | null> {
    const running = this.numbers.filter((number) => this.isRunning(number));
    const named = (await Promise.all(running.map((number) => this.#leaderAt(number)))).filter(
      (id) => id !== undefined,
    );
    const [id] = named;
    if (id === undefined || id === null || named.some((other) => other !== id)) return null;
    const number = this.#members.findIndex((member) => member.id === id) + 1;
    return this.isRunning(number) ? number : null;
  }

  /** Resolves with the leader's number once all workstations agree. */
  waitForLeader(): Promise<number> {
    return until('a leader that all agree on', () => this.leader());
  }

  /** The leader id a workstation reports: null if none, undefined if it does not respond. */
  async #leaderAt(number: number): Promise<string | null | undefined> {
    // From the folder, since a workstation under Wine registers its port where this process does not look.
    const token = readOwnerToken(this.directory(number));
    try {
      const response = await fetch(`${this.url(number)}/NodeStatus`, {
        headers: { authorization: `Bearer ${token}` },
        signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
      });
      return NodeStatus.parse(await response.json()).leader?.node_id ?? null;
    } catch (cause) {
      if (cause instanceof z.ZodError) throw cause;
      return undefined;
    }
  }

  #member(number: number): Member {
    const member = this.#members[number - 1];
    if (member === undefined) throw new Error(`there is no workstation ${number}`);
    return member;
  }
}
