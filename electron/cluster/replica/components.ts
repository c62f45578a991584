/** The components of a replica and the wiring between them. */
import type { Transport } from '../transport/types.ts';
import { findMember } from '../membership/roster/roster.ts';
import { createCore } from '../raft/core.ts';
import type { CoreView, Effect, Message, NodeId, Term } from '../raft/types.ts';
import type { Storage } from '../storage/types.ts';
import { DivergenceMonitor } from './status/divergence-monitor.ts';
import { DiskQueue } from './disk-queue.ts';
import { Driver } from './driver.ts';
import type { Proposal } from './state-machine/envelope.ts';
import { DivergedError, ForkedError } from './errors.ts';
import { CommitIndexWriter } from './commit-index-writer.ts';
import { LocalState } from './state-machine/local-state.ts';
import { NO_METRICS } from './metrics.ts';
import { coreOptions, defaultTiming, type ReplicaOptions } from './options.ts';
import { Outbox } from './requests/outbox.ts';
import { LagTracker } from './status/lag-tracker.ts';
import { ProposalBatcher } from './requests/proposal-batcher.ts';
import { RollbackGuard } from './rollback/rollback-guard.ts';
import { readChunk, storeChunk } from './snapshots/chunks.ts';
import { systemClock } from './timestamper.ts';
import { StatusExchange } from './status/status-exchange.ts';
import { classifyInput, Ticker } from './ticker.ts';
import type { WireMessageOf, WireMessage } from './wire.ts';
import { LearnerAckGate } from './requests/learner-ack-gate.ts';

/** A leader without other members sends no heartbeats, so only periodic work needs its ticks. */
const isStandalone = ({ role, configuration: { voters, outgoing, learners } }: CoreView) =>
  role === 'leader' && voters.length + outgoing.length + learners.length === 1;

export type ReplicaComponents = Readonly<{
  ackGate: LearnerAckGate;
  transport: Transport<WireMessage>;
  storage: Storage;
  driver: Driver;
  ticker: Ticker;
  disk: DiskQueue;
  commitWriter: CommitIndexWriter;
  state: LocalState;
  outbox: Outbox;
  proposals: ProposalBatcher;
  divergence: DivergenceMonitor;
  guard: RollbackGuard;
  exchange: StatusExchange;
  lag: LagTracker;
  /** Whether the disk is stalled or full. */
  isStalled: () => boolean;
  isFull: () => boolean;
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
export type ReplicaHooks = Pick<ReplicaComponents, 'leadership' | 'dropped' | 'failed'> &
  Readonly<{
    /** Called with the number of elapsed ticks. */
    tick: (ticks: number) => void;
    /** Timestamps the bodies and proposes them to the core under `ref`. */
    propose: (ref: number, bodies: readonly Proposal[], submitters: readonly NodeId[]) => void;
    /** The node that can currently accept a write or serve a read index, or null. */
    reachableLeader: () => NodeId | null;
    /** Whether the reachable quorum depends on voters with stalled disks. */
    isQuorumStalled: () => boolean;
  }>;

/** Creates and connects the components. They are inactive until the first input. */
export function createComponents(options: ReplicaOptions, hooks: ReplicaHooks): ReplicaComponents {
  const { id, boot, storage, restored, transport, on } = options;
  const { timing = defaultTiming, clock = systemClock, metrics = NO_METRICS } = options;
  const { leadership, dropped, failed } = hooks;
  const now = () => clock.monotonic();
  const core = createCore(coreOptions(options, timing));
  const driver: Driver = new Driver(
    {
      ...core,
      step: (input) => {
        const effects = core.step(input);
        guard.observe(effects);
        return effects;
      },
    },
    (effect) => handleEffect(components, effect),
    failed,
    (input) => {
      const inputKind = classifyInput(input);
      if (inputKind === 'news') ticks.onActivity();
      // A new leader may still receive its predecessor's heartbeats.
      else if (inputKind === 'heartbeat' && driver.view().role !== 'leader') ticks.onHeartbeat();
    },
  );
  const ticks = new Ticker({
    clock,
    tick: timing.tick,
    maxSilenceMs: timing.election - timing.heartbeat,
    // Tick at full rate while busy, so that request timeouts and disk stalls are detected on time.
    batchableTicks: () => {
      if (outbox.waiting > 0 || proposals.waiting > 0 || disk.isBusy) return 1;
      return isStandalone(driver.view())
        ? Math.ceil(timing.idleHeartbeat / timing.tick)
        : core.batchableTicks();
    },
    onTicks: hooks.tick,
    onIdle: () => state.onIdle(),
    onDelay: (ms) => metrics.recordEventLoopDelay(ms),
  });
  const disk = new DiskQueue(storage, now, {
    written: (ms, waitedMs) => {
      metrics.recordFsync(ms);
      if (waitedMs >= timing.stalledDisk) on.stalled(ms);
    },
    durable: (write) => driver.input({ type: 'persisted', write }),
    failed,
  });
  const isFull = () => disk.isFull || options.isDiskFull?.() === true;
  const isStalled = () => isFull() || disk.stalledMs >= timing.stalledDisk;
  const commit = () => driver.view().commit;
  const commitWriter = new CommitIndexWriter(restored.hardState.commit, commit, () =>
    driver.input({ type: 'writeCommit' }),
  );
  const proposals = new ProposalBatcher(hooks.propose);
  const divergence = new DivergenceMonitor({
    id,
    transport,
    configuration: () => driver.view().configuration,
    onDiverged: () => failed(new DivergedError()),
    changed: () => {
      outbox.schedule();
      on.status();
    },
  });
  const guard: RollbackGuard = new RollbackGuard({
    restored,
    boots: options.knownBoots ?? new Map(),
    view: () => driver.view(),
    registeredBoot: () => (state.isProvisional ? null : (findMember(state.machine.roster, id)?.boot ?? null)),
    send: (to, message) => transport.send(to, message),
    now,
    stepDown: () => driver.input({ type: 'stepDown' }),
    onForked: (canResync) => {
      divergence.setForked(true);
      if (canResync) failed(new ForkedError('the majority has a different history'));
    },
    changed: on.status,
  });
  const exchange = new StatusExchange({
    isExcluded: (peer) => guard.excludes(peer),
    transport,
    clock,
    commit,
    own: () => {
      const { lastIndex: last, damaged } = driver.view();
      return { applied: state.applied, last, damaged, forked: divergence.forked, stalled: isStalled() };
    },
  });
  const lag = new LagTracker({ applied: () => state.applied, commit, now });
  const outbox = new Outbox({
    id,
    boot,
    transport,
    proposals,
    now,
    reachableLeader: hooks.reachableLeader,
    mayWrite: () =>
      !divergence.split && !divergence.forked && !isStalled() && !hooks.isQuorumStalled() && !lag.isFarBehind,
    hasSession: (session) => state.machine.hasSession(session),
    log: () => {
      const { leader, lastIndex } = driver.view();
      // The leader may have entries that it has not sent yet.
      const leaderStatus = leader === null ? undefined : exchange.peers.get(leader);
      return { applied: state.applied, last: Math.max(lastIndex, leaderStatus?.last ?? 0) };
    },
    requestReadIndex: (ref) => driver.input({ type: 'read', ref }),
    openRetryMs: timing.election,
    metrics,
  });
  const ackGate = new LearnerAckGate(() => driver.view(), now);
  const state = new LocalState(storage, timing, restored.snapshot, {
    changes: on.changes,
    roster: on.roster,
    reset: () => {
      outbox.onSnapshotInstalled();
      divergence.reset();
      on.reset();
    },
    outcome: (session, seq, outcome, index) => {
      if (outbox.isOwnSession(session)) ackGate.hold(index, () => outbox.outcome(session, seq, outcome));
    },
    checkpoint: (checkpoint) => divergence.addCheckpoint(checkpoint),
    applied: (index) => outbox.applied(index),
    behind: (behind) => driver.input({ type: 'behind', behind }),
    now,
    shouldDefer: (bytes) => bytes < timing.catchUpBytes && core.isSendingSnapshot(),
    compacted: (snapshot) => driver.input({ type: 'compacted', snapshot }),
    dropped,
    failed,
  });
  const components: ReplicaComponents = {
    ackGate,
    transport,
    storage,
    driver,
    ticker: ticks,
    disk,
    commitWriter,
    state,
    outbox,
    proposals,
    divergence,
    guard,
    exchange,
    lag,
    isStalled,
    isFull,
    now,
    leadership,
    dropped,
    status: on.status,
    failed,
  };
  return components;
}

/** Routes an effect of the Raft core to the component that handles it. */
function handleEffect(components: ReplicaComponents, effect: Effect): void {
  const { transport, storage, driver, state, outbox, proposals } = components;
  switch (effect.type) {
    case 'persist':
      components.commitWriter.markWritten(effect.hardState.commit);
      return components.disk.push(effect);
    case 'send':
      components.guard.beforeSend(effect.to, effect.message);
      return transport.send(effect.to, toWireMessage(effect.message));
    case 'apply':
      state.apply(effect.entries);
      return proposals.committed(effect.entries.at(-1)?.index ?? 0);
    case 'restore':
      components.disk.dropQueued();
      return state.restore(effect.snapshot);
    case 'proposed':
      return proposals.proposed(effect.ref, effect.lastIndex);
    case 'notProposed':
      return proposals.notProposed(effect.ref);
    case 'readable':
      return outbox.reads.onReadIndex(effect.ref, effect.index, state.applied);
    case 'notReadable':
      return outbox.reads.onReadIndexFailed(effect.ref, components.now());
    case 'leadership':
      proposals.leaderChanged();
      if (effect.leader !== null) components.divergence.setForked(false);
      return components.leadership(effect.leader, effect.term);
    case 'sendSnapshotChunk':
      return whenDone(components, readChunk(storage, effect), (message) => {
        if (message === 'damaged') state.renewSnapshot();
        else if (message !== null) transport.send(effect.to, { type: 'raft', message }, 'bulk');
      });
    case 'storeSnapshotChunk':
      return whenDone(components, storeChunk(storage, effect), (input) => {
        if (input.type === 'snapshotRejected') components.dropped('snapshot rejected');
        driver.input(input);
      });
    case 'healed':
      return whenDone(components, storage.clearDamageMarker(), components.status);
    case 'contradicted':
      return components.divergence.setForked(true);
    case 'dropped':
      return components.dropped(effect.reason);
  }
}

/** Reuses the wrapper for consecutive peers, so that the transport encodes the message once. */
let lastWireMessage: WireMessageOf<'raft'> | null = null;

function toWireMessage(message: Message): WireMessageOf<'raft'> {
  if (lastWireMessage?.message !== message) lastWireMessage = { type: 'raft', message };
  return lastWireMessage;
}

function whenDone<T>({ failed }: ReplicaComponents, work: Promise<T>, done: (result: T) => void): void {
  work.then(done).catch(failed);
}
