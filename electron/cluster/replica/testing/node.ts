/** One node of a test cluster: its storage, which survives restarts, and the events it emitted. */
import type { Change } from '#shared/domain/model.ts';
import { type Command, CommandSchema } from '#shared/domain/commands.ts';
import type { Entry, NodeId } from '../../raft/types.ts';
import type { BootstrapRecord } from '../state-machine/envelope.ts';
import type { Replica, ReplicaOptions } from '../replica.ts';
import { MemoryStorage } from './memory-storage.ts';

export class TestNode {
  readonly id: NodeId;
  readonly storage = new MemoryStorage();
  /** Null while stopped. */
  replica: Replica | null = null;
  readonly changes: Change[] = [];
  resets = 0;
  periodicTicks = 0;
  fatal: unknown = null;
  readonly events: ReplicaOptions['on'] = {
    changes: (batch) => this.changes.push(...batch.changes),
    reset: () => {
      this.resets += 1;
    },
    status: () => undefined,
    periodicTick: () => {
      this.periodicTicks += 1;
    },
    up: () => undefined,
    refused: () => undefined,
    stalled: () => undefined,
    roster: () => undefined,
    fatal: (cause) => void (this.fatal = cause),
  };

  constructor(id: NodeId, first: Entry) {
    this.id = id;
    this.storage.entries = [first];
    this.storage.hardState = { term: 1, vote: null, commit: 1 };
  }

  get running(): Replica {
    if (this.replica === null) throw new Error(`${this.id} is not running`);
    return this.replica;
  }

  /** Counts printers of this model, which shows how often `addPrinter` was applied. */
  printers(model: string): number {
    return [...this.running.shop.printers.values()].filter((printer) => printer.model === model).length;
  }
}

/** A non-idempotent command: each application creates a printer with a new id. */
export function addPrinter(model: string): Command {
  return CommandSchema.parse({ type: 'printer.create', maker: 'Prusa', model });
}

/** The bootstrap entry that every initial member writes locally. */
export function firstEntry(ids: readonly NodeId[]): Entry {
  const bootstrap: BootstrapRecord = {
    clusterId: 'cluster-1',
    epoch: 0,
    shop: 'Test shop',
    members: ids.map((id) => ({ id, name: id, peerAddress: { host: 'memory', port: 1 }, http: null })),
  };
  const configuration = { voters: ids, outgoing: [], learners: [] };
  const data = JSON.stringify(bootstrap);
  return { index: 1, term: 1, payload: { kind: 'configuration', configuration, data } };
}
