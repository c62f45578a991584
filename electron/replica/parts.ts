/** The components of a replica and the wiring between them. */
import type { Links } from '../links/types.ts';
import { createCore } from '../raft/core.ts';
import type { Effect, Message, NodeId, Term } from '../raft/types.ts';
import type { Storage } from '../storage/types.ts';
import { Comparison } from './comparison.ts';
import { DiskQueue } from './disk-queue.ts';
import { Driver } from './driver.ts';
import type { Proposal } from './envelope.ts';
import { DivergedError } from './errors.ts';
import { KnownCommit } from './known-commit.ts';
import { LocalState } from './local-state.ts';
import { NO_METERS } from './meters.ts';
import { coreOptions, defaultTiming, type ReplicaOptions } from './options.ts';
import { Outbox } from './outbox.ts';
import { OwnLag } from './own-lag.ts';
import { Proposals } from './proposals.ts';
import { readChunk, storeChunk } from './snapshot-chunks.ts';
import { systemClock } from './stamps.ts';
import { StatusExchange } from './status-exchange.ts';
import { occasionOf, Ticks } from './ticks.ts';
import type { Of, WireMessage } from './wire.ts';
import { Witness } from './witness.ts';

export type Parts = Readonly<{
  witness: Witness;
  links: Links<WireMessage>;
  storage: Storage;
  driver: Driver;
  ticks: Ticks;
  disk: DiskQueue;
  knownCommit: KnownCommit;
  state: LocalState;
  outbox: Outbox;
  proposals: Proposals;
  comparison: Comparison;
  exchange: StatusExchange;
  lag: OwnLag;
  /** Whether the disk is stalled. */
  isStalled: () => boolean;
  /** Monotonic ms. */
  now: () => number;
  leadership: (leader: NodeId | null, term: Term) => void;
  /** A message violated the protocol, or a snapshot was discarded. */
  dropped: (reason: string) => void;
  /** The replica's status changed. */
  status: () => void;
  failed: (cause: unknown) => void;
}>;

/** Callbacks from the components to the replica. */
export type Whole = Pick<Parts, 'leadership' | 'dropped' | 'failed'> &
  Readonly<{
    /** Called with the number of elapsed ticks. */
    tick: (ticks: number) => void;
    /** Timestamps the bodies and proposes them to the core under `ref`. */
    propose: (ref: number, bodies: readonly Proposal[], askers: readonly NodeId[]) => void;
    /** The node that can currently accept a write or serve a read index, or null. */
    leaderInReach: () => NodeId | null;
    /** Whether the reachable quorum depends on voters with stalled disks. */
    lacksDisks: () => boolean;
  }>;

/** Creates and connects the components. They are inactive until the first input. */
export function assemble(options: ReplicaOptions, whole: Whole): Parts {
  const { id, boot, storage, restored, links, on } = options;
  const { timing = defaultTiming, clock = systemClock, meters = NO_METERS } = options;
  const { leadership, dropped, failed } = whole;
  const now = () => clock.monotonic();
  const core = createCore(coreOptions(options, timing));
  const driver = new Driver(
    core,
    (effect) => carryOut(parts, effect),
    failed,
    (input) => {
      const occasion = occasionOf(input);
      if (occasion === 'news') ticks.stir();
      // A new leader may still receive its predecessor's heartbeats.
      else if (occasion === 'heartbeat' && driver.view().role !== 'leader') ticks.awake();
    },
  );
  const ticks = new Ticks({
    clock,
    ...{ tick: timing.tick, silence: timing.election - timing.heartbeat },
    // Tick at full rate while busy, so that request timeouts and disk stalls are detected on time.
    calm: () => (outbox.waiting === 0 && proposals.waiting === 0 && !disk.isBusy ? core.calmTicks() : 1),
    work: whole.tick,
    rest: () => state.rest(),
    late: (ms) => meters.late(ms),
  });
  const disk = new DiskQueue(storage, now, {
    written: (ms, waitedMs) => {
      meters.written(ms);
      if (waitedMs >= timing.stalledDisk) on.stalled(ms);
    },
    durable: (write) => driver.input({ type: 'persisted', write }),
    failed,
  });
  const isStalled = () => disk.stalledMs >= timing.stalledDisk;
  const commit = () => driver.view().commit;
  const knownCommit = new KnownCommit(restored.hardState.commit, commit, () =>
    driver.input({ type: 'writeCommit' }),
  );
  const proposals = new Proposals(whole.propose);
  const comparison = new Comparison({
    id,
    links,
    configuration: () => driver.view().configuration,
    differs: () => failed(new DivergedError()),
    changed: () => {
      outbox.schedule();
      on.status();
    },
  });
  const exchange = new StatusExchange({
    links,
    clock,
    commit,
    own: () => {
      const { lastIndex: last, damaged } = driver.view();
      return { applied: state.machine.index, last, damaged, forked: comparison.forked, stalled: isStalled() };
    },
  });
  const lag = new OwnLag({ applied: () => state.machine.index, commit, now });
  const outbox = new Outbox({
    id,
    boot,
    links,
    proposals,
    now,
    leaderInReach: whole.leaderInReach,
    mayWrite: () =>
      !comparison.split && !comparison.forked && !isStalled() && !whole.lacksDisks() && !lag.isFar,
    hasSession: (session) => state.machine.hasSession(session),
    log: () => {
      const { leader, lastIndex } = driver.view();
      // The leader may have entries that it has not sent yet.
      const told = leader === null ? undefined : exchange.peers.get(leader);
      return { applied: state.machine.index, last: Math.max(lastIndex, told?.last ?? 0) };
    },
    askRead: (ref) => driver.input({ type: 'read', ref }),
    openEvery: timing.election,
    meters,
  });
  const witness = new Witness(() => driver.view(), now);
  const state = new LocalState(storage, timing, restored.snapshot, {
    changes: on.changes,
    roster: on.roster,
    reset: () => {
      outbox.replaced();
      comparison.replaced();
      on.reset();
    },
    outcome: (session, seq, outcome, index) => {
      if (outbox.isOwn(session)) witness.hold(index, () => outbox.outcome(session, seq, outcome));
    },
    checkpoint: (checkpoint) => comparison.reached(checkpoint),
    applied: (index) => outbox.applied(index),
    behind: (behind) => driver.input({ type: 'behind', behind }),
    putOff: (bytes) => bytes < timing.catchUpBytes && core.isSendingSnapshot(),
    compacted: (snapshot) => driver.input({ type: 'compacted', snapshot }),
    dropped,
    failed,
  });
  const parts: Parts = {
    witness,
    links,
    storage,
    driver,
    ticks,
    disk,
    knownCommit,
    state,
    outbox,
    proposals,
    comparison,
    exchange,
    lag,
    isStalled,
    now,
    leadership,
    dropped,
    status: on.status,
    failed,
  };
  return parts;
}

/** Routes an effect of the Raft core to the component that handles it. */
function carryOut(parts: Parts, effect: Effect): void {
  const { links, storage, driver, state, outbox, proposals } = parts;
  switch (effect.type) {
    case 'persist':
      parts.knownCommit.written(effect.hardState.commit);
      return parts.disk.push(effect);
    case 'send':
      return links.send(effect.to, onWire(effect.message));
    case 'apply':
      state.apply(effect.entries);
      return proposals.committed(effect.entries.at(-1)?.index ?? 0);
    case 'restore':
      parts.disk.replaced();
      return state.restore(effect.snapshot);
    case 'proposed':
      return proposals.proposed(effect.ref, effect.lastIndex);
    case 'notProposed':
      return proposals.notProposed(effect.ref);
    case 'readable':
      return outbox.reads.readable(effect.ref, effect.index, state.machine.index);
    case 'notReadable':
      return outbox.reads.notReadable(effect.ref, parts.now());
    case 'leadership':
      proposals.leaderChanged();
      if (effect.leader !== null) parts.comparison.fork(false);
      return parts.leadership(effect.leader, effect.term);
    case 'sendSnapshotChunk':
      return later(parts, readChunk(storage, effect), (message) => {
        if (message === 'damaged') state.renewSnapshot();
        else if (message !== null) links.send(effect.to, { type: 'raft', message }, 'bulk');
      });
    case 'storeSnapshotChunk':
      return later(parts, storeChunk(storage, effect), (input) => {
        if (input.type === 'snapshotRejected') parts.dropped('snapshot rejected');
        driver.input(input);
      });
    case 'healed':
      return later(parts, storage.healed(), parts.status);
    case 'contradicted':
      return parts.comparison.fork(true);
    case 'dropped':
      return parts.dropped(effect.reason);
  }
}

/** Reuses the wrapper for consecutive peers, so that the transport encodes the message once. */
let wired: Of<'raft'> | null = null;

function onWire(message: Message): Of<'raft'> {
  if (wired?.message !== message) wired = { type: 'raft', message };
  return wired;
}

function later<T>({ failed }: Parts, work: Promise<T>, done: (result: T) => void): void {
  work.then(done).catch(failed);
}
