/**
 * A shop whose workstations are each on a computer of its own, on one switch: network namespaces, which root can make
 * on Linux. What is between them can be cut, and lose packets.
 */
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Host, Switch } from '../../../electron/discovery/testing/namespaces.ts';
import { layOut } from '../../../electron/lay-out.ts';
import { LanWorkstation } from '../../../electron/testing/lan-workstation.ts';
import { until } from '../../../electron/testing/until.ts';
import { type Clients, startClients } from '../client/clients.ts';
import { type Metrics, metricsIn } from '../metrics-of.ts';
import { losing, losingNothing } from './losing.ts';

const HTTP = { host: '127.0.0.1', port: 5100 };
const PATIENCE_MS = 60_000;
const JOINED_MS = 240_000;
/** Who founds a shop votes for good; the others are let in, and then it is settled who votes. */
const FOUNDERS = 3;

export class LanShop {
  /** Where each workstation's console is, seen from its own computer. */
  readonly url = `http://${HTTP.host}:${HTTP.port}`;
  readonly numbers: readonly number[];
  readonly #root: string;
  readonly #lan = new Switch();
  readonly #workstations: readonly LanWorkstation[];
  readonly #clients = new Map<number, Clients>();

  private constructor(root: string, size: number) {
    this.#root = root;
    this.numbers = Array.from({ length: size }, (_, n) => n + 1);
    this.#workstations = this.numbers.map((number) => {
      const host = new Host();
      host.plug(this.#lan, `${addressOf(number)}/24`);
      return new LanWorkstation(host, join(root, `${number}`));
    });
  }

  /** Resolves once all of them name one leader. */
  static async start(size = 3): Promise<LanShop> {
    const shop = new LanShop(await mkdtemp(join(tmpdir(), 'printraft-lan-')), size);
    try {
      await shop.#start();
      return shop;
    } catch (cause) {
      await shop.stop();
      throw cause;
    }
  }

  async #start(): Promise<void> {
    const cluster = join(this.#root, 'cluster.json');
    const founders = this.numbers.slice(0, FOUNDERS);
    await layOut({
      shop: 'Northside',
      members: founders.map((number) => ({
        ...{ id: `w-${number}`, name: nameOf(number), http: HTTP },
        link: { host: addressOf(number), port: 7100 },
      })),
      directoryOf: (id) => join(this.#root, id.slice(2)),
      clusterFile: cluster,
    });
    const started = founders.map((number) =>
      this.#workstation(number)
        .start('--cluster', cluster, '--node', `w-${number}`)
        .said(/ · http:\/\//, PATIENCE_MS),
    );
    await Promise.all(started);
    await this.#letIn(this.numbers.slice(FOUNDERS));
    await this.untilLed();
  }

  async #letIn(numbers: readonly number[]): Promise<void> {
    if (numbers.length === 0) return;
    const first = this.#workstation(1);
    const made = await first.manage({
      ...{ action: 'invite', label: 'bench', kind: 'keyFile' },
      ...{ uses: null, hours: 1 },
    });
    if (!made.ok || made.invitation === null) throw new Error('There is no key to join with.');
    const key = join(this.#root, 'shop.key');
    await writeFile(key, made.invitation.text, { mode: 0o600 });
    for (const number of numbers)
      await this.#workstation(number)
        .start('--key', key, '--name', nameOf(number))
        .said(/ · http:\/\//, PATIENCE_MS);
    const areMembers = async () => (await first.membership())?.members.length === this.numbers.length;
    await until('all are members', areMembers, JOINED_MS);
  }

  /** Resolves with the number of the one whom all call the leader, once there is one. */
  untilLed(): Promise<number> {
    return until(
      'a leader that all agree on',
      async () => {
        const asked = this.#workstations.map((workstation) => workstation.membership());
        const named = (await Promise.all(asked)).map(
          (now) => now?.members.find(({ leader }) => leader)?.name,
        );
        const [name] = named;
        if (name === undefined || named.some((other) => other !== name)) return null;
        return this.numbers.find((number) => nameOf(number) === name) ?? null;
      },
      PATIENCE_MS,
    );
  }

  /** Clients on that computer, in a process of their own: nobody else reaches its console. */
  clientsOn(number: number): Clients {
    const known = this.#clients.get(number);
    if (known !== undefined) return known;
    const clients = startClients(this.#host(number).namespace);
    this.#clients.set(number, clients);
    return clients;
  }

  async metrics(number: number): Promise<Metrics> {
    return metricsIn((await this.#workstation(number).ask('GET', '/metrics')) ?? '');
  }

  /** Bytes that it has sent to the others. */
  sent(number: number): number {
    return this.#bytes(number, 'tx');
  }

  /** Bytes that have reached it. */
  received(number: number): number {
    return this.#bytes(number, 'rx');
  }

  #bytes(number: number, way: 'tx' | 'rx'): number {
    const told = execFileSync('ip', ['-n', this.#host(number).namespace, '-s', '-j', 'link', 'show', 'eth0']);
    const [link] = JSON.parse(told.toString()) as { stats64: Record<typeof way, { bytes: number }> }[];
    return link?.stats64[way].bytes ?? 0;
  }

  /** Nothing passes between it and the others, and nobody is told. */
  cutOff(number: number): void {
    this.#host(number).side('B');
  }

  reconnect(number: number): void {
    this.#host(number).side('A');
  }

  /** As `Host.throttle`. */
  throttle(number: number, megabits: number): () => void {
    return this.#host(number).throttle(megabits);
  }

  /** Each computer loses that share (0 to 1) of the packets that reach it, until the returned function is called. */
  lose(share: number): () => void {
    const each = (calls: readonly (readonly string[])[]) => {
      for (const { host } of this.#workstations)
        for (const args of calls) execFileSync('ip', ['netns', 'exec', host.namespace, 'tc', ...args]);
    };
    each(losing(share));
    return () => each([losingNothing()]);
  }

  async stop(): Promise<void> {
    for (const clients of this.#clients.values()) clients.end();
    await Promise.all(this.#workstations.map(({ host }) => host.remove()));
    this.#lan.remove();
    await rm(this.#root, { recursive: true, force: true });
  }

  #workstation(number: number): LanWorkstation {
    const workstation = this.#workstations[number - 1];
    if (workstation === undefined) throw new RangeError(`There is no workstation ${number}.`);
    return workstation;
  }

  #host(number: number): Host {
    return this.#workstation(number).host;
  }
}

const addressOf = (number: number) => `10.80.0.${number}`;
const nameOf = (number: number) => `W${number}`;
