/** The state and everything that changes after it, as a stream of pushes to one viewer. */
import type { Logger } from '../logging/logger.ts';
import type { ChangeBatch, Workstation } from '../workstation-interface.ts';
import type { Push, Reply } from '../../shared/contract/protocol.ts';
import { TABLES } from '../../shared/domain/model.ts';
import type { Change, Shop } from '../../shared/domain/model.ts';
import { ownTurn } from './turns.ts';

/** The outgoing side of a client connection, with back-pressure. */
export type StreamPort = Readonly<{
  send: (message: Push | Reply) => void;
  /** Bytes handed to `send` that the viewer has not taken yet. */
  unsent: () => number;
  /** Resolves once the viewer has taken enough to be sent more, or will never take anything again. */
  drained: () => Promise<void>;
}>;

/**
 * A state push ends with the record that makes it so long, in characters: some 400 rows, and a millisecond to write out. At
 * three bytes each that stays within what lies between `WAIT_AT_BYTES` and `MAX_UNSENT_BYTES`.
 */
const SLICE_LENGTH = 128 * 1024;
/** A viewer with more unsent than this is cut off until it subscribes anew. */
export const MAX_UNSENT_BYTES = 1024 * 1024;
/** While the state or pages of archives are on their way, a viewer with more unsent than this is waited for. */
export const WAIT_AT_BYTES = MAX_UNSENT_BYTES / 2;
/** Changes kept for a viewer that is still being sent the state. */
const MAX_KEPT_CHANGES = 20_000;

/** What one viewer is pushed. */
export type Subscription = Readonly<{
  /** Ends the stream that there is, and starts another. */
  renew: () => void;
  end: () => void;
}>;

/**
 * A stream begins only when the one before it has let go of its state, and all that are asked for meanwhile are one: however often a
 * viewer subscribes, it holds one copy of the state, and waits for one turn.
 */
export function createSubscription(workstation: Workstation, port: StreamPort, log: Logger): Subscription {
  let stream: Stream | null = null;
  let next: 'none' | 'wanted' | 'unwanted' = 'none';
  const begin = async () => {
    await stream?.sent;
    await ownTurn();
    stream = next === 'wanted' ? streamShop(workstation, port, log) : null;
    next = 'none';
  };
  return {
    renew() {
      stream?.stop();
      if (next === 'none') void begin();
      next = 'wanted';
    },
    end() {
      stream?.stop();
      if (next === 'wanted') next = 'unwanted';
    },
  };
}

/** `sent`: resolves when the state is sent, or no more of it will be. */
type Stream = Readonly<{ stop: () => void; sent: Promise<void> }>;

/**
 * The state at one index in slices, then changes and health, until it is stopped, the viewer falls behind, or the state is
 * replaced (both end with `reset`).
 */
function streamShop(workstation: Workstation, port: StreamPort, log: Logger): Stream {
  let live = true;
  let following = false;
  let kept: ChangeBatch[] = [];
  let keptChanges = 0;
  const stops: (() => void)[] = [];

  const stop = () => {
    live = false;
    kept = [];
    for (const undo of stops.splice(0)) undo();
  };
  const cut = (reason: 'behind' | 'snapshot') => {
    if (!live) return;
    stop();
    port.send({ push: 'reset', body: { reason } });
  };
  const push = (message: Push) => {
    if (!live) return;
    if (port.unsent() > MAX_UNSENT_BYTES) cut('behind');
    else port.send(message);
  };

  const onChanges = (batch: ChangeBatch) => {
    if (following) {
      push({ push: 'changes', body: batch });
      return;
    }
    kept.push(batch);
    keptChanges += batch.changes.length;
    if (keptChanges > MAX_KEPT_CHANGES) cut('behind');
  };

  const run = async () => {
    stops.push(workstation.watch({ changes: onChanges, reset: () => cut('snapshot') }));
    stops.push(workstation.watchHealth((health) => push({ push: 'health', body: health })));
    push({ push: 'health', body: workstation.health() });
    const index = workstation.appliedIndex;
    let first = true;
    for (const { rows, done } of slices(workstation.shop)) {
      push({ push: 'state', body: { index, first, done, rows } });
      first = false;
      if (port.unsent() > WAIT_AT_BYTES) await port.drained();
      await ownTurn();
      if (!live) return;
    }
    following = true;
    for (const batch of kept.splice(0)) {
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

type Slice = Readonly<{ rows: readonly Change[]; done: boolean }>;

/** The state as it is at this moment, in slices: entities are immutable, so references are a snapshot. */
function slices(shop: Shop): Generator<Slice> {
  return cutUp(
    TABLES.map((table) => ({ table, entities: Array.from<{ id: string }>(shop[table].values()) })),
  );
}

type Snapshot = readonly Readonly<{ table: Change['table']; entities: readonly { id: string }[] }>[];

function* cutUp(tables: Snapshot): Generator<Slice> {
  let rows: Change[] = [];
  let characters = 0;
  for (const { table, entities } of tables) {
    for (const entity of entities) {
      if (characters >= SLICE_LENGTH) {
        yield { rows, done: false };
        rows = [];
        characters = 0;
      }
      // Table and entity belong together as in `Shop`, which a loop over tables cannot say in types.
      const row = { table, id: entity.id, entity } as Change;
      rows.push(row);
      characters += JSON.stringify(row).length;
    }
  }
  yield { rows, done: true };
}
