/** Streams the state and all later changes to one client. */
import type { Logger } from '../../platform/logging/logger.ts';
import type { Printers, ChangeBatch, Workstation } from '../workstation-interface.ts';
import type { Push, Reply } from '#shared/contract/protocol.ts';
import { type Change, PUBLIC_TABLES, type Shop } from '#shared/domain/model.ts';
import { exclusiveTurn } from './turn-queue.ts';

/** The outgoing side of a client connection, with back-pressure. */
export type StreamPort = Readonly<{
  send: (message: Push | Reply) => void;
  /** Bytes passed to `send` that the client has not yet received. */
  unsent: () => number;
  /** Resolves once the client can accept more data, or has disconnected. */
  drained: () => Promise<void>;
}>;

/**
 * A state push ends once it reaches this many characters: about 400 rows, or 1 ms to serialise. At three
 * bytes per character it fits between `WAIT_AT_BYTES` and `MAX_UNSENT_BYTES`.
 */
const SLICE_LENGTH = 128 * 1024;
/** A client with a larger backlog is reset and must resubscribe. */
export const MAX_UNSENT_BYTES = 1024 * 1024;
/** Sending state or archive pages pauses above this backlog. */
export const WAIT_AT_BYTES = MAX_UNSENT_BYTES / 2;
/** Maximum number of changes buffered while the initial state is sent. */
const MAX_BUFFERED_CHANGES = 20_000;

/** Statuses wait above this backlog, so that they never cause a reset. */
const STATUS_BACKLOG_BYTES = WAIT_AT_BYTES;
const STATUSES_PER_PUSH = 50;
const STATUS_RETRY_MS = 100;

type Source = Workstation & Readonly<{ submitter?: string | null }>;

/** One client's subscription. */
export type Subscription = Readonly<{
  /** Replaces the current stream with a new one. */
  restart: (workstation: Source) => void;
  end: () => void;
}>;

/**
 * A stream starts only after the previous one has released its state, and renewals in between are merged.
 * However often a client subscribes, it holds one copy of the state and one place in the turn queue.
 */
export function createSubscription(port: StreamPort, log: Logger): Subscription {
  let stream: Stream | null = null;
  let next: Source | null = null;
  let isStarting = false;
  const begin = async () => {
    await stream?.sent;
    await exclusiveTurn();
    stream = next && streamShop(next, port, log);
    isStarting = false;
  };
  return {
    restart(workstation) {
      stream?.stop();
      next = workstation;
      if (!isStarting) void begin();
      isStarting = true;
    },
    end() {
      stream?.stop();
      next = null;
    },
  };
}

/** `sent` resolves once the initial state has been sent or abandoned. */
type Stream = Readonly<{ stop: () => void; sent: Promise<void> }>;

/**
 * Sends the state at one index in slices, then changes and health until stopped. Ends with `reset` if the
 * client falls behind or the state is replaced.
 */
function streamShop(workstation: Source, port: StreamPort, log: Logger): Stream {
  let live = true;
  let following = false;
  let buffered: ChangeBatch[] = [];
  let bufferedChanges = 0;
  const unsubscribers: (() => void)[] = [];

  const stop = () => {
    live = false;
    buffered = [];
    for (const unsubscribe of unsubscribers.splice(0)) unsubscribe();
  };
  const resetClient = (reason: 'behind' | 'snapshot') => {
    if (!live) return;
    stop();
    port.send({ push: 'reset', body: { reason } });
  };
  const push = (message: Push) => {
    if (!live) return;
    if (port.unsent() > MAX_UNSENT_BYTES) resetClient('behind');
    else port.send(message);
  };

  const onChanges = (batch: ChangeBatch) => {
    if (following) {
      push({ push: 'changes', body: batch });
      return;
    }
    buffered.push(batch);
    bufferedChanges += batch.changes.length;
    if (bufferedChanges > MAX_BUFFERED_CHANGES) resetClient('behind');
  };

  const run = async () => {
    unsubscribers.push(workstation.watch({ changes: onChanges, reset: () => resetClient('snapshot') }));
    unsubscribers.push(workstation.watchHealth((health) => push({ push: 'health', body: health })));
    push({ push: 'health', body: workstation.health() });
    const index = workstation.appliedIndex;
    let first = true;
    for (const { rows, done } of slices(
      workstation.shop,
      workstation.submitter ? ['settings', 'users'] : PUBLIC_TABLES,
    )) {
      push({ push: 'state', body: { index, first, done, rows } });
      first = false;
      if (port.unsent() > WAIT_AT_BYTES) await port.drained();
      await exclusiveTurn();
      if (!live) return;
    }
    following = true;
    unsubscribers.push(streamStatuses(workstation.printers, port));
    for (const batch of buffered.splice(0)) {
      if (batch.to <= index) continue;
      push({ push: 'changes', body: { ...batch, from: Math.max(batch.from, index) } });
    }
  };
  const sent = run().catch((error: unknown) => {
    stop();
    log.error({ err: error }, 'Could not stream updates to a client.');
  });
  return { stop, sent };
}

/** Sends printer statuses until the returned function is called. While the client is behind, only ids accumulate. */
function streamStatuses(printers: Printers, port: StreamPort): () => void {
  const changed = new Set<string>();
  let retry: NodeJS.Timeout | undefined;
  const send = (ids: Iterable<string>) => {
    for (const id of ids) changed.add(id);
    clearTimeout(retry);
    const all = printers.statuses();
    while (changed.size > 0 && port.unsent() <= STATUS_BACKLOG_BYTES) {
      const batch = [...changed].slice(0, STATUSES_PER_PUSH);
      for (const id of batch) changed.delete(id);
      const statuses = batch.flatMap((id) => all.get(id) ?? []);
      port.send({ push: 'printers', body: { statuses, removed: batch.filter((id) => !all.has(id)) } });
    }
    if (changed.size > 0) retry = setTimeout(send, STATUS_RETRY_MS, []);
  };
  const unwatch = printers.watch(send);
  send(printers.statuses().keys());
  return () => {
    unwatch();
    clearTimeout(retry);
  };
}

type Slice = Readonly<{ rows: readonly Change[]; done: boolean }>;

/** Captures the current state in slices. Entities are immutable, so copying references is enough. */
function slices(shop: Shop, tables: typeof PUBLIC_TABLES): Generator<Slice> {
  return splitIntoSlices(
    tables.map((table) => ({ table, entities: Array.from<{ id: string }>(shop[table].values()) })),
  );
}

type Snapshot = readonly Readonly<{ table: Change['table']; entities: readonly { id: string }[] }>[];

function* splitIntoSlices(tables: Snapshot): Generator<Slice> {
  let rows: Change[] = [];
  let characters = 0;
  for (const { table, entities } of tables) {
    for (const entity of entities) {
      if (characters >= SLICE_LENGTH) {
        yield { rows, done: false };
        rows = [];
        characters = 0;
      }
      // TypeScript cannot correlate the table with its entity type in a loop.
      const row = { table, id: entity.id, entity } as Change;
      rows.push(row);
      characters += JSON.stringify(row).length;
    }
  }
  yield { rows, done: true };
}
