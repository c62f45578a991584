/**
 * Detects state divergence at run time. Each replica broadcasts its digest at fixed entry intervals and sends
 * its latest checkpoints to newly connected peers.
 */
import type { Configuration, NodeId } from '../../raft/types.ts';
import { type Checkpoint, checkDivergence } from './divergence-check.ts';
import { type WireMessageOf, MAX_CHECKPOINTS } from '../wire.ts';

export type DivergenceMonitorOptions = Readonly<{
  id: NodeId;
  transport: Readonly<{
    send: (to: NodeId, message: WireMessageOf<'digest'>) => void;
    connected: () => ReadonlySet<NodeId>;
  }>;
  configuration: () => Configuration;
  /** Called when a majority has a different state. */
  onDiverged: () => void;
  /** Called when `split` or `forked` changes. */
  changed: () => void;
}>;

export class DivergenceMonitor {
  readonly #options: DivergenceMonitorOptions;
  #own: readonly Checkpoint[] = [];
  readonly #peers = new Map<NodeId, readonly Checkpoint[]>();
  #split = false;
  #forked = false;

  constructor(options: DivergenceMonitorOptions) {
    this.#options = options;
  }

  /** Whether digests conflict with none in the majority. */
  get split(): boolean {
    return this.#split;
  }

  /**
   * Whether the cluster has moved on without entries that are committed here. A forked replica never reaches
   * another checkpoint. It keeps its data for export, since that may be the last copy.
   */
  get forked(): boolean {
    return this.#forked;
  }

  /** @param forked true if the leader contradicted this log; false for a new leader that has not */
  setForked(forked: boolean): void {
    if (this.#forked === forked) return;
    this.#forked = forked;
    this.#options.changed();
  }

  /** Records and broadcasts a local checkpoint. */
  addCheckpoint(checkpoint: Checkpoint): void {
    this.#own = newest([...this.#own, checkpoint]);
    for (const peer of this.#options.transport.connected()) this.#send(peer, [checkpoint], false);
    this.#compare();
  }

  /** Discards the local checkpoints after a snapshot has replaced the state. */
  reset(): void {
    this.#own = [];
    this.setForked(false);
    for (const peer of this.#options.transport.connected()) this.#send(peer, [], true);
    this.#compare();
  }

  /** @param all whether to replace the peer's earlier checkpoints, which otherwise outlive a disconnect */
  receive(peer: NodeId, checkpoints: readonly Checkpoint[], all: boolean): void {
    const before = all ? [] : (this.#peers.get(peer) ?? []);
    this.#peers.set(peer, newest([...before, ...checkpoints]));
    this.#compare();
  }

  onPeerUp(peer: NodeId): void {
    this.#send(peer, this.#own, true);
  }

  /** Re-evaluates without waiting for the disconnected peer. */
  onPeerDown(): void {
    this.#compare();
  }

  #compare(): void {
    const { id, transport, configuration, onDiverged: differs, changed } = this.#options;
    // A different log is left to the `RollbackGuard`, which has the records exported before a resync.
    const isComparable = ({ index, tenure }: Checkpoint) =>
      this.#own.every((own) => own.index !== index || own.tenure === tenure);
    const peers = new Map([...this.#peers].map(([peer, all]) => [peer, all.filter(isComparable)]));
    const reported = { own: this.#own, peers };
    const verdict = checkDivergence(reported, id, configuration().voters, transport.connected());
    if (verdict === 'differs') return differs();
    // Keep the previous verdict while reports are outstanding.
    if (verdict === 'open' || this.#split === (verdict === 'split')) return;
    this.#split = verdict === 'split';
    changed();
  }

  #send(peer: NodeId, checkpoints: readonly Checkpoint[], all: boolean): void {
    this.#options.transport.send(peer, { type: 'digest', checkpoints: [...checkpoints], all });
  }
}

const newest = (checkpoints: readonly Checkpoint[]): readonly Checkpoint[] =>
  checkpoints.slice(-MAX_CHECKPOINTS);
