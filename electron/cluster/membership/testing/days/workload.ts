/** Simulated users: issues reads and writes, records the results and checks them. */
import { MINUTE_MS } from '#shared/lib/time.ts';
import { Recorder } from '../../../../test/support/linearizability/history.ts';
import { checkLinearizability } from '../../../../test/support/linearizability/check.ts';
import {
  REGISTERS,
  type RegisterInput,
  type RegisterOutput,
} from '../../../../test/support/linearizability/model.ts';
import { ensure } from '../../../raft/testing/violation.ts';
import type { ShopMachine } from './machine.ts';
import type { Shop } from './shop.ts';

/** Mean interval between operations on a machine. */
const OPERATION_INTERVAL_MS = 5 * MINUTE_MS;
const REGISTERS_IN_USE = 40;

type Call = ReturnType<Recorder<RegisterInput, RegisterOutput>['call']>;
type Pending = Readonly<{ command: string; name: string; at: ShopMachine; life: number; call: Call }>;

export class Workload {
  readonly acknowledged = new Set<string>();
  refused = 0;
  unknown = 0;
  reads = 0;
  readonly #shop: Shop;
  /** Maps each write command to its register. */
  readonly #names = new Map<string, string>();
  #pending: Pending[] = [];
  #clock = 0;
  readonly #recorder = new Recorder<RegisterInput, RegisterOutput>(() => ++this.#clock);

  constructor(shop: Shop) {
    this.#shop = shop;
  }

  /** Simulates `ms` of user activity. */
  run(ms: number): void {
    const { machines, random } = this.#shop;
    machines.forEach((machine, n) => {
      if (!machine.isOn || !random.chance(ms / OPERATION_INTERVAL_MS)) return;
      if (random.chance(0.6)) this.#write(machine, n);
      else this.#read(machine, n);
    });
    this.#shop.cluster.settle();
    this.collectResults();
  }

  /** Starts writes that will still be in flight at the next event. */
  startWrites(): void {
    this.#shop.machines.forEach((machine, n) => {
      if (machine.isOn && this.#shop.random.chance(0.5)) this.#write(machine, n);
    });
  }

  /** Resolves the pending writes whose outcome is now known. */
  collectResults(): void {
    const { appliedAt, refused } = this.#shop.cluster.clients;
    this.#pending = this.#pending.filter(({ command, at, life, call }) => {
      const index = appliedAt.get(command);
      if (at.node.startCount !== life || !at.node.up) {
        this.unknown += 1;
        call.markUnknown();
      } else if (refused.has(command)) {
        this.refused += 1;
        call.failed();
      } else if (index !== undefined && at.node.machine.index >= index) {
        this.acknowledged.add(command);
        call.returns({ value: command });
      } else return true;
      return false;
    });
  }

  /**
   * Call once all machines are on.
   * @throws Violation if a member lacks an acknowledged write or the history is not linearizable
   */
  verify(): void {
    const { writer, machines } = this.#shop;
    ensure(writer !== null, () => 'all machines are on, but none can write');
    const { members } = this.#shop.rosterOf(writer);
    for (const { node } of machines.filter(({ id }) => members.some((member) => member.id === id))) {
      const applied = new Set(node.machine.commands.map(({ data }) => data));
      for (const command of this.acknowledged)
        ensure(applied.has(command), () => `${node.id} lost ${command}, which was acknowledged`);
    }
    for (const { call } of this.#pending) call.markUnknown();
    const { kind } = checkLinearizability(REGISTERS, this.#recorder.history);
    ensure(kind === 'linearizable', () => `the history is not linearizable: ${kind}`);
  }

  #write(machine: ShopMachine, client: number): void {
    const { cluster, machines, random } = this.#shop;
    const { leader } = machine.node.view;
    const at = machines.find(({ id }) => id === leader);
    const isReachable = at === machine || (at !== undefined && this.#shop.connected(machine).has(at.id));
    if (at === undefined || !isReachable) {
      this.refused += 1;
      return;
    }
    const name = `r${random.int(REGISTERS_IN_USE)}`;
    const [command = ''] = cluster.write(at.id);
    this.#names.set(command, name);
    const call = this.#recorder.call(client, { kind: 'write', name, value: command });
    this.#pending.push({ command, name, at, life: at.node.startCount, call });
  }

  #read(machine: ShopMachine, client: number): void {
    const { cluster, random } = this.#shop;
    const name = `r${random.int(REGISTERS_IN_USE)}`;
    const call = this.#recorder.call(client, { kind: 'read', name });
    const ref = cluster.read(machine.id);
    cluster.settle();
    const index = cluster.clients.readAt.get(ref);
    if (index === undefined || machine.node.machine.index < index) return call.failed();
    const found = machine.node.machine.commands.findLast(({ data }) => this.#names.get(data) === name);
    this.reads += 1;
    call.returns({ value: found?.data ?? null });
  }
}
