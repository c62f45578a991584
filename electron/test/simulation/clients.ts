/**
 * Simulated clients, a few per workstation. They read and write registers (printer models), create records
 * that must exist only once, run jobs, and retry failed requests elsewhere with the same idempotency key.
 */
import type { Random } from '../../cluster/raft/testing/random.ts';
import { CommandSchema, type Command } from '#shared/domain/commands.ts';
import { KeyReusedError, NotApplied } from '../../cluster/replica/errors.ts';
import { Recorder } from '../support/linearizability/history.ts';
import type { RegisterInput, RegisterOutput } from '../support/linearizability/model.ts';
import type { Timeline } from './timeline.ts';
import { NodeDownError, type SimWorkstation } from './workstation.ts';

const REGISTERS = ['R-1', 'R-2', 'R-3'] as const;
const SPOOL = 'S-1';
/** The initial model of a register. */
const UNWRITTEN = 'none';

export type Counts = { writes: number; reads: number; refused: number; unknown: number; retried: number };

export class SimClients {
  readonly recorder: Recorder<RegisterInput, RegisterOutput>;
  readonly counts: Counts = { writes: 0, reads: 0, refused: 0, unknown: 0, retried: 0 };
  /** Whether each submitted printer model must exist once, must not exist, or may do either. */
  readonly added = new Map<string, 'once' | 'never' | 'perhaps'>();
  /** Number of clients with an operation in flight. */
  waiting = 0;
  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #shop: readonly SimWorkstation[];
  #next = 0;
  #isStopped = false;

  constructor(timeline: Timeline, random: Random, shop: readonly SimWorkstation[]) {
    this.#timeline = timeline;
    this.#random = random;
    this.#shop = shop;
    this.recorder = new Recorder(() => timeline.now);
  }

  /** Creates the records that the clients use. */
  async setUp(target: SimWorkstation): Promise<void> {
    const first: Command[] = [
      ...REGISTERS.map((id) =>
        CommandSchema.parse({ type: 'printer.create', id, maker: 'M', model: UNWRITTEN }),
      ),
      CommandSchema.parse({
        type: 'spool.create',
        id: SPOOL,
        filament: { product: { material: 'PLA', colour: 'Red' } },
        totalMg: 1_000_000,
        remainingMg: 1_000_000,
      }),
    ];
    for (const [n, command] of first.entries()) await this.#submitWithRetry(target, command, `begin-${n}`);
  }

  startClient(client: number, workstation: SimWorkstation): void {
    this.#isStopped = false;
    void this.#runClient(client, workstation);
  }

  /** Stops clients from starting new operations. */
  stop(): void {
    this.#isStopped = true;
  }

  async #runClient(client: number, workstation: SimWorkstation): Promise<void> {
    while (!this.#isStopped) {
      await this.#timeline.sleep(this.#random.between(5, 300));
      if (!workstation.isAwake) continue;
      this.waiting += 1;
      await this.#act(client, workstation);
      this.waiting -= 1;
    }
  }

  #act(client: number, workstation: SimWorkstation): Promise<void> {
    switch (this.#random.weighted({ write: 4, read: 4, add: 2, print: 1 })) {
      case 'write':
        return this.#write(client, workstation);
      case 'read':
        return this.#read(client, workstation);
      case 'add':
        return this.#add(workstation);
      case 'print':
        return this.#print(workstation);
    }
  }

  async #write(client: number, workstation: SimWorkstation): Promise<void> {
    const name = this.#random.pick(REGISTERS);
    const value = `v-${++this.#next}`;
    const call = this.recorder.call(client, { kind: 'write', name, value });
    try {
      await workstation.submit(CommandSchema.parse({ type: 'printer.edit', id: name, model: value }));
      this.counts.writes += 1;
      call.returns({ value: null });
    } catch (cause) {
      if (cause instanceof NotApplied) {
        this.counts.refused += 1;
        call.failed();
      } else {
        this.counts.unknown += 1;
        call.markUnknown();
      }
    }
  }

  async #read(client: number, workstation: SimWorkstation): Promise<void> {
    const name = this.#random.pick(REGISTERS);
    const call = this.recorder.call(client, { kind: 'read', name });
    try {
      const { replica } = workstation;
      await workstation.barrier();
      if (replica === null || workstation.replica !== replica)
        throw new NodeDownError('the workstation stopped during the read');
      const model = replica.shop.printers.get(name)?.model ?? null;
      this.counts.reads += 1;
      call.returns({ value: model === UNWRITTEN ? null : model });
    } catch {
      call.failed();
    }
  }

  /** Creates a printer. If it uses an idempotency key, retries on random workstations until it succeeds. */
  async #add(workstation: SimWorkstation): Promise<void> {
    const model = `once-${++this.#next}`;
    const command = CommandSchema.parse({ type: 'printer.create', maker: 'M', model });
    this.added.set(model, 'perhaps');
    if (this.#random.chance(0.6)) {
      await this.#submitWithRetry(workstation, command, model);
      this.added.set(model, 'once');
      return;
    }
    try {
      await workstation.submit(command);
      this.counts.writes += 1;
      this.added.set(model, 'once');
    } catch (cause) {
      if (cause instanceof NotApplied) this.added.set(model, 'never');
      else this.counts.unknown += 1;
    }
  }

  async #print(workstation: SimWorkstation): Promise<void> {
    const id = `J-${++this.#next}x`;
    const printer = this.#random.pick(REGISTERS);
    const job = { type: 'job.create', id, printer, spool: SPOOL, file: 'part.gcode', weightMg: 1_000 };
    try {
      for (const command of [job, { type: 'job.start', id, cleared: true }, { type: 'job.finish', id }])
        await workstation.submit(CommandSchema.parse(command));
    } catch {
      this.counts.unknown += 1;
    }
  }

  async #submitWithRetry(first: SimWorkstation, command: Command, key: string): Promise<void> {
    for (let target = first; ; target = this.#random.pick(this.#shop)) {
      try {
        await target.submit(command, key);
        this.counts.writes += 1;
        return;
      } catch (cause) {
        if (cause instanceof KeyReusedError) throw cause;
        this.counts.retried += 1;
        await this.#timeline.sleep(this.#random.between(20, 200));
      }
    }
  }
}
