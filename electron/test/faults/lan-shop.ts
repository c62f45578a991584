/** Five workstations on one virtual LAN, each on its own host that can be partitioned, frozen or killed. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Host, Switch } from '../../cluster/discovery/testing/namespaces.ts';
import { provisionShop } from '../../cli/demo/provision.ts';
import { simulatePowerLoss } from '../support/power-loss.ts';
import { LanWorkstation } from '../support/lan-workstation.ts';
import type { RunningProcess } from '../support/running-process.ts';
import { mount } from '../support/disks.ts';
import { until } from '../support/until.ts';
import { REGISTERS } from './agent-protocol.ts';

const SIZE = 5;
/** Disk size per host: a few log segments plus the reserve. */
const DISK_MIB = 64;
const UNSYNCED = fileURLToPath(new URL('../support/unsynced.mjs', import.meta.url));
const AGENT = fileURLToPath(new URL('agent.ts', import.meta.url));
const CLOCK = fileURLToPath(new URL('../support/clock-offset.cjs', import.meta.url));
/** Generous, because five workstations share a machine that may be busy. */
const TIMEOUT_MS = 60_000;
const http = { host: '127.0.0.1', port: 5100 };

export class Computer {
  readonly number: number;
  readonly address: string;
  readonly workstation: LanWorkstation;
  readonly #host: Host;
  readonly #root: string;
  #process: RunningProcess | null = null;
  isFrozen = false;
  /** Number of packets dropped by traffic shaping. */
  droppedPackets = 0;

  constructor(number: number, lan: Switch, root: string) {
    this.number = number;
    this.address = `10.78.0.${number}`;
    this.#root = root;
    this.#host = new Host();
    const recording = {
      node: ['--require', CLOCK, '--import', UNSYNCED],
      env: { PRINTRAFT_SYNC_JOURNAL: this.#journal, PRINTRAFT_CLOCK_FILE: this.#clock },
    };
    this.workstation = new LanWorkstation(this.#host, join(root, `${number}`), recording);
    this.#host.plug(lan, `${this.address}/24`);
  }

  get isRunning(): boolean {
    return this.#process?.isRunning ?? false;
  }

  get #journal(): string {
    return join(this.#root, `journal-${this.number}`);
  }

  get #clock(): string {
    return join(this.#root, `clock-${this.number}`);
  }

  /** Offsets the wall clock by the given ms. */
  setClock(offsetMs: number): Promise<void> {
    return writeFile(this.#clock, String(Math.round(offsetMs)));
  }

  /** Resolves once the workstation has a leader. Restarts it if it has exited, or exits while waiting. */
  async ensureRunning(): Promise<void> {
    await until(
      `W${this.number} works`,
      async () => {
        if (!this.isRunning) {
          await rm(this.#journal, { force: true });
          await this.start();
        }
        return hasLeader(this);
      },
      TIMEOUT_MS,
    );
  }

  async start(): Promise<void> {
    const cluster = join(this.#root, 'cluster.json');
    this.#process = this.workstation.start('--cluster', cluster, '--node', `w-${this.number}`);
    await this.#process.waitForOutput(/ · http:\/\//);
  }

  /** Kills the process. A power loss also discards unsynced data. */
  async kill(how: 'program' | 'power', random: () => number): Promise<void> {
    await this.#process?.kill();
    this.isFrozen = false;
    if (how === 'power') simulatePowerLoss(this.#journal, this.workstation.data, random);
    await rm(this.#journal, { force: true });
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.signal(signal);
  }

  freeze(): void {
    this.#process?.signal('SIGSTOP');
    this.isFrozen = true;
  }

  thaw(): void {
    this.#process?.signal('SIGCONT');
    this.isFrozen = false;
  }

  /** Drops packets sent to `to`, but not those received from it. */
  mute(to: Computer): void {
    this.#ip('rule', 'add', 'to', to.address, 'blackhole');
  }

  unmute(): void {
    for (;;) {
      const rules = execFileSync('ip', ['-n', this.#host.namespace, 'rule']).toString();
      const rule = /^\d+:\s+from all to (\S+) blackhole/m.exec(rules);
      if (rule === null) return;
      this.#ip('rule', 'del', 'to', rule[1] ?? '', 'blackhole');
    }
  }

  /**
   * Limits bandwidth to `kilobits` per second. Drops packets that overflow a queue of 50 ms, or of `queue`
   * bytes.
   */
  throttle(kilobits: number | null, queue: number | null = null): void {
    const tc = (...args: readonly string[]) =>
      execFileSync('ip', ['netns', 'exec', this.#host.namespace, 'tc', ...args]);
    if (kilobits === null) {
      const stats = tc('-s', 'qdisc', 'show', 'dev', 'eth0').toString();
      this.droppedPackets += Number(/dropped (\d+)/.exec(stats)?.[1] ?? 0);
      tc('qdisc', 'del', 'dev', 'eth0', 'root');
    } else {
      const queueLimit = queue === null ? ['latency', '50ms'] : ['limit', `${queue}`];
      const limits = ['rate', `${kilobits}kbit`, 'burst', '4k', ...queueLimit];
      tc('qdisc', 'add', 'dev', 'eth0', 'root', 'tbf', ...limits);
    }
  }

  /** Connects the host to one side of the switch. */
  plug(side: 'A' | 'B'): void {
    this.#host.moveToSide(side);
  }

  clients(first: number, count: number): RunningProcess {
    const address = `${http.host}:${http.port}`;
    return this.#host.run(process.execPath, [AGENT, address, `${first}`, `${count}`]);
  }

  #ip(...args: readonly string[]): void {
    execFileSync('ip', ['-n', this.#host.namespace, ...args]);
  }

  remove(): Promise<void> {
    return this.#host.remove();
  }
}

/** Bootstraps the shop and creates its registers. */
export async function openShop(): Promise<readonly Computer[]> {
  const root = await mkdtemp(join(tmpdir(), 'printraft-faults-'));
  const lan = new Switch();
  onTestFinished(async () => {
    lan.remove();
    await rm(root, { recursive: true, force: true });
  });
  const computers = Array.from({ length: SIZE }, (_, n) => new Computer(n + 1, lan, root));
  for (const computer of computers) onTestFinished(() => computer.remove());
  // Small separate disks, so that a fault can fill them.
  for (const { workstation } of computers) {
    await mkdir(workstation.data, { recursive: true });
    mount(workstation.data, `size=${DISK_MIB}m`);
  }
  await provisionShop({
    shop: 'Northside',
    members: computers.map(({ number, address }) => ({
      id: `w-${number}`,
      name: `W${number}`,
      http,
      peerAddress: { host: address, port: 7100 },
    })),
    directoryOf: (id) => join(root, id.slice(2)),
    clusterFile: join(root, 'cluster.json'),
  });
  await Promise.all(computers.map((computer) => computer.start()));
  await waitForLeader(computers);
  for (const id of REGISTERS) await createRegister(computers, id);
  return computers;
}

async function createRegister([first]: readonly Computer[], id: string): Promise<void> {
  const body = { id, company: 'Register', model: 'new' };
  await until(`register ${id}`, async () =>
    /"success":\s*true/.test(
      (await first?.workstation.request('POST', '/api/v1/printers', body, `add ${id}`)) ?? '',
    ),
  );
}

/** Waits until every workstation has a leader and accepts writes. */
export async function waitForLeader(computers: readonly Computer[]): Promise<void> {
  await until(
    'a leader known to all',
    async () => (await Promise.all(computers.map(hasLeader))).every(Boolean),
    TIMEOUT_MS,
  );
}

async function hasLeader({ workstation }: Computer): Promise<boolean> {
  const membership = await workstation.membership();
  return membership !== null && membership.mode !== 'readOnly' && membership.mode !== 'starting';
}
