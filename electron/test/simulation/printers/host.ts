/** Stands in for the printer service on a simulated workstation. The loops, journal and ownership policy are real. */
import { InternalCommand } from '../../../../shared/domain/commands.ts';
import { MANIFESTS } from '../../../../shared/drivers/manifests.ts';
import { DriverError } from '../../../printers/drivers/driver.ts';
import { Journal, type JournalEntry, type ShopAccess } from '../../../printers/journal.ts';
import { assignOwners, monitorDelay } from '../../../printers/ownership.ts';
import { PrintLoop } from '../../../printers/print-loop.ts';
import {
  MEMORY_LIBRARY,
  memoryDriver,
  type Operation,
  reportOf,
  type Wire,
} from '../../../printers/testing/memory-driver.ts';
import type { Random } from '../../../cluster/raft/testing/random.ts';
import type { Timeline } from '../timeline.ts';
import type { SimProcess } from '../workstation.ts';
import type { Machine } from './machine.ts';

/** The moments in a print at which a fault can hit its owner. */
export const STEPS = [
  'before upload',
  'after upload',
  'proposing starting',
  'after starting',
  'before start',
  'after start',
  'proposing printing',
  'in mid-print',
  'proposing print.end',
  'before remove',
  'after remove',
] as const;

export type HostEnvironment = Readonly<{
  timeline: Timeline;
  random: Random;
  machines: readonly Machine[];
  /** Each workstation's journal file. */
  journals: Map<string, readonly JournalEntry[]>;
  /** Called at each step, including those that are not in `STEPS`. */
  onStep: (node: string, step: string) => void;
  onViolation: (cause: unknown) => void;
}>;

/** The loops' clock runs this much faster than the replicas', so that faults of a few seconds outlast their timeouts. */
const TIME_SCALE = 10;
const TICK_MS = 100;
const LATENCY_MS = 10;

type Held = { readonly loop: PrintLoop; unsubscribe: (() => void) | null };

export class PrinterHost {
  readonly #self: string;
  readonly #process: SimProcess;
  readonly #environment: HostEnvironment;
  readonly #access: ShopAccess;
  readonly #journal: Journal;
  readonly #held = new Map<Machine, Held>();
  readonly #unattendedSince = new Map<Machine, number>();
  #isAssigning = false;

  constructor(self: string, process: SimProcess, environment: HostEnvironment) {
    this.#self = self;
    this.#process = process;
    this.#environment = environment;
    const { timeline, journals, onStep } = environment;
    const { replica } = process;
    this.#access = {
      shop: () => replica.shop,
      barrier: async () => {
        await this.#awake();
        await replica.barrier().finally(() => this.#awake());
      },
      submit: async (command) => {
        const step = command.type === 'print.advance' ? command.to : command.type;
        await this.#awake();
        const proposal = replica.submit(InternalCommand.parse(command), {});
        // The delay decides whether the proposal gets out before the fault.
        timeline.after(environment.random.int(4), () => onStep(self, `proposing ${step}`));
        const result = await proposal.finally(() => this.#awake());
        onStep(self, `after ${step}`);
        await this.#awake();
        return result;
      },
    };
    const write = async (entries: readonly JournalEntry[]) => {
      await timeline.sleep(LATENCY_MS);
      await this.#awake();
      journals.set(self, entries);
    };
    this.#journal = new Journal(journals.get(self) ?? [], write, () => 1_700_000_000_000 + timeline.now);
    process.every(TICK_MS, () => this.#tick());
  }

  /** Resolves when the process next runs, and never if it has crashed. */
  #awake(): Promise<void> {
    return new Promise((resolve) => this.#process.whenAwake(resolve));
  }

  #tick(): void {
    const { replica, responsive, now } = this.#process;
    const self = this.#self;
    const available = [self, ...responsive()];
    const { role, leader } = replica.core;
    if (role === 'leader') this.#assign(available);
    for (const machine of this.#environment.machines) {
      const owner = replica.shop.printers.get(machine.id)?.connection?.owner ?? null;
      const connected = this.#held.has(machine) ? [self] : [];
      const delay =
        owner === self ? 0 : monitorDelay({ self, owner, available, hasLeader: leader !== null, connected });
      if (delay === null || !this.#unattendedSince.has(machine)) this.#unattendedSince.set(machine, now());
      if (delay === null) this.#drop(machine);
      else if (now() - (this.#unattendedSince.get(machine) ?? 0) >= delay) this.#hold(machine);
      if (owner === self && (machine.printer.active?.progress ?? 0) > 0.5)
        this.#environment.onStep(self, 'in mid-print');
    }
    void this.#journal.flush(this.#access);
  }

  #assign(available: readonly string[]): void {
    if (this.#isAssigning) return;
    const connectionOf = (id: string) => this.#access.shop().printers.get(id)?.connection;
    const printers = this.#environment.machines.flatMap(({ id, cutOff }) => {
      const owner = connectionOf(id)?.owner;
      if (owner === undefined) return [];
      return {
        id,
        owner,
        reachedBy: cutOff.has(owner ?? '') ? available.filter((node) => !cutOff.has(node)) : [],
      };
    });
    const assignments = assignOwners(printers, available).map(({ id, owner }) => ({
      printer: id,
      owner,
      generation: connectionOf(id)?.generation ?? 0,
    }));
    if (assignments.length === 0) return;
    this.#isAssigning = true;
    const done = () => (this.#isAssigning = false);
    this.#access.submit({ type: 'printer.assign', assignments }).then(done, done);
  }

  #drop(machine: Machine): void {
    const held = this.#held.get(machine);
    held?.loop.stop();
    held?.unsubscribe?.();
    this.#held.delete(machine);
  }

  #hold(machine: Machine): void {
    const held = this.#held.get(machine) ?? { loop: this.#createLoop(machine), unsubscribe: null };
    this.#held.set(machine, held);
    if (machine.cutOff.has(this.#self)) {
      held.unsubscribe?.();
      held.unsubscribe = null;
      held.loop.disconnected({ code: 'unreachable', detail: '' });
    } else held.unsubscribe ??= this.#connect(machine, held.loop);
    held.loop.wake();
  }

  #createLoop({ id, kind }: Machine): PrintLoop {
    return new PrintLoop({
      ...this.#access,
      printer: id,
      manifest: MANIFESTS[kind],
      self: this.#self,
      library: MEMORY_LIBRARY,
      journal: this.#journal,
      now: () => this.#process.now() * TIME_SCALE,
      onUpload: () => undefined,
      onError: this.#environment.onViolation,
    });
  }

  #connect(machine: Machine, loop: PrintLoop): () => void {
    const { printer, kind } = machine;
    loop.report(reportOf(printer, kind));
    const wire: Wire = (operation, perform) => this.#request(machine, operation, perform);
    loop.connected(memoryDriver(printer, kind, wire, () => this.#process.now() * TIME_SCALE));
    return printer.subscribe((event) => {
      if (event === 'changed' && printer.active === null) return;
      const report = reportOf(printer, kind);
      this.#environment.timeline.after(LATENCY_MS, () => this.#process.whenAwake(() => loop.report(report)));
    });
  }

  /** A process that freezes here sends its request on waking, however late that is. */
  async #request<T>({ cutOff }: Machine, operation: Operation, perform: () => T): Promise<T> {
    const { timeline, random, onStep } = this.#environment;
    const mayGetLost = () => {
      if (cutOff.has(this.#self) || random.chance(0.01)) throw new DriverError('timeout');
    };
    onStep(this.#self, `before ${operation}`);
    await this.#awake();
    await timeline.sleep(operation === 'upload' ? random.pick([50, 200, 600]) : LATENCY_MS);
    try {
      mayGetLost();
      const answer = perform();
      onStep(this.#self, `after ${operation}`);
      mayGetLost();
      return answer;
    } finally {
      await timeline.sleep(LATENCY_MS);
      await this.#awake();
    }
  }
}
