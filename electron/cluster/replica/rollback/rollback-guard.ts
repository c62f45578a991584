/**
 * Protects the Raft core, which assumes that disks never forget, from data folders restored from older copies.
 * It only withholds messages, which Raft tolerates.
 * - A peer whose boot does not descend from the last one seen is left out of elections until it has resynced.
 * - Vote requests, entries and snapshots are accepted only after the sender's lineage has been compared with ours.
 */
import { isMember, isQuorum, isVoter } from '../../raft/configuration.ts';
import type {
  CoreView,
  Effect,
  Index,
  Lineage,
  Message,
  NodeId,
  RestoredState,
  Term,
} from '../../raft/types.ts';
import { type BootId, descendsFrom } from '../../transport/boot.ts';
import type { WireMessageOf } from '../wire.ts';
import { extendLineage, findFork, type Fork, mustYield, truncateLineage } from './lineage.ts';

/** The last trusted boot of each peer. */
export type KnownBoots = Readonly<{
  get: (peer: NodeId) => BootId | undefined;
  set: (peer: NodeId, boot: BootId) => unknown;
}>;

type History = WireMessageOf<'history'>;

export type RollbackGuardOptions = Readonly<{
  restored: RestoredState;
  boots: KnownBoots;
  view: () => CoreView;
  /** This node's boot according to the applied roster. */
  registeredBoot: () => BootId | null;
  send: (to: NodeId, message: History) => void;
  /** Monotonic ms. */
  now: () => number;
  stepDown: () => void;
  /**
   * The majority has continued without entries that this node holds.
   * @param canResync false if this node's admission is among them
   */
  onForked: (canResync: boolean) => void;
  changed: () => void;
}>;

type Peer = {
  readonly boot: BootId;
  /** The boot that the peer has forgotten, until it has resynced. */
  forgotten: BootId | null;
  history: History | null;
  fork: Fork | null;
  /** The last term of our log when we last sent our history. */
  sentTerm: Term;
  askedAt: number;
};

const ASK_INTERVAL_MS = 100;

export class RollbackGuard {
  readonly #options: RollbackGuardOptions;
  readonly #peers = new Map<NodeId, Peer>();
  /** The lineage of the whole log, committed or not. */
  #lineage: Lineage;
  /** The registered boot, and an index at or after its entry. */
  #registered: Readonly<{ boot: BootId | null; index: Index }> = { boot: null, index: 0 };

  constructor(options: RollbackGuardOptions) {
    this.#options = options;
    const { snapshot, entries } = options.restored;
    const { firstIndex, lastIndex } = options.view();
    this.#lineage = entries
      .filter(({ index }) => index >= firstIndex && index <= lastIndex)
      .reduce(extendLineage, snapshot?.lineage ?? []);
  }

  /** Connected peers that have committed a different history. */
  get diverged(): readonly NodeId[] {
    return [...this.#peers.keys()].filter((id) => this.#hasDiverged(id));
  }

  /** Nodes that are known to be rolled back and have not resynced, possibly including this one. */
  get rolledBack(): readonly NodeId[] {
    const peers = [...this.#peers];
    const others = peers.filter(([, { forgotten }]) => forgotten !== null).map(([id]) => id);
    return peers.some(([, { history }]) => history?.distrusts)
      ? [this.#options.view().id, ...others]
      : others;
  }

  #hasDiverged(id: NodeId): boolean {
    const peer = this.#peers.get(id);
    return peer !== undefined && this.#conflicts(peer, peer.history?.commit ?? 0);
  }

  /** Whether this node and the peer cannot be part of one majority at present. */
  excludes(id: NodeId): boolean {
    const peer = this.#peers.get(id);
    if (peer === undefined) return false;
    const isDistrusted = peer.forgotten !== null || peer.history?.distrusts === true;
    return (isDistrusted && this.#options.view().leader === null) || this.#hasDiverged(id);
  }

  /** Follows the log. Call with the effects of each step before any of them is performed. */
  observe(effects: readonly Effect[]): void {
    const before = this.#lineage;
    for (const effect of effects) {
      if (effect.type === 'restore') this.#lineage = effect.snapshot.lineage ?? [];
      else if (effect.type === 'persist')
        this.#lineage = effect.entries.reduce(
          extendLineage,
          truncateLineage(this.#lineage, effect.firstIndex),
        );
    }
    if (this.#lineage !== before) for (const peer of this.#peers.values()) this.#compare(peer);
  }

  onPeerUp(id: NodeId, boot: BootId): void {
    const { boots, view, stepDown } = this.#options;
    const known = boots.get(id);
    const forgotten = known === undefined || descendsFrom(boot, known) ? null : known;
    const peer = { boot, forgotten, history: null, fork: null, sentTerm: 0, askedAt: -Infinity };
    this.#peers.set(id, peer);
    if (forgotten === null) boots.set(id, boot);
    // The peer may have forgotten a later leader, so its acknowledgements must not count in this term. In a term
    // won without its vote, they count only once it holds the new leader's first entry, and so all before it.
    else if (isVoter(view().configuration, id)) stepDown();
    this.#send(id, peer, false);
  }

  onPeerDown(id: NodeId): void {
    this.#peers.delete(id);
  }

  /** Sends our history ahead of a message that the peer cannot check without it. */
  beforeSend(to: NodeId, message: Message): void {
    const peer = this.#peers.get(to);
    if (peer === undefined || (lastTermOf(message) ?? peer.sentTerm) === peer.sentTerm) return;
    this.#send(to, peer, false);
  }

  /** Whether the core may see this message. */
  admits(from: NodeId, message: Message): boolean {
    const peer = this.#peers.get(from);
    if (peer === undefined || this.#hasDiverged(from)) return false;
    const isCampaign = message.type === 'vote' || message.type === 'preVote';
    const isGrant = 'granted' in message && message.granted;
    if (peer.forgotten !== null && (isCampaign || (isGrant && !this.#isInEveryQuorum()))) return false;
    const lastTerm = lastTermOf(message);
    if (lastTerm === null) return true;
    const isKnown = peer.history?.lastTerm === lastTerm;
    if (isKnown && !this.#conflicts(peer, isCampaign ? message.lastIndex : Infinity)) return true;
    // A deposed leader may well lack committed entries. The core only tells it the current term.
    if (message.term < this.#options.view().term) return true;
    this.#ask(from, peer);
    return false;
  }

  receive(from: NodeId, history: History): void {
    const peer = this.#peers.get(from);
    if (peer === undefined) return;
    peer.history = history;
    this.#compare(peer);
    if (hasResynced(peer) && !this.#hasDiverged(from)) {
      peer.forgotten = null;
      this.#options.boots.set(from, peer.boot);
    }
    if (history.wantsReply) this.#send(from, peer, false);
    if (history.leaderConfiguration !== null && peer.fork !== null && this.#hasDiverged(from)) {
      const { id, configuration: own, leader } = this.#options.view();
      const sides = { own, other: history.leaderConfiguration, diverged: new Set(this.diverged) };
      if (mustYield({ ...sides, hasLeader: leader !== null, winsTie: peer.fork.winsTie }))
        this.#options.onForked(isMember(history.leaderConfiguration, id));
    }
    this.#options.changed();
  }

  /** Call periodically. Exchanges histories with the peers whose state is unresolved. */
  poll(): void {
    this.#peers.forEach((peer, id) => {
      if (peer.forgotten !== null || peer.history?.distrusts === true || this.#hasDiverged(id))
        this.#ask(id, peer);
    });
  }

  /** Whether the peer's log, up to `index`, differs from ours in a way that the core cannot repair. */
  #conflicts({ fork }: Peer, index: Index): boolean {
    if (fork === null || fork.index > index) return false;
    return fork.reusesTerm || fork.index <= this.#options.view().commit;
  }

  /**
   * Whether this node is in every quorum. Such a node, like either of two voters, holds every committed entry, so any
   * vote for it is safe.
   */
  #isInEveryQuorum(): boolean {
    const { id, configuration } = this.#options.view();
    return configuration.outgoing.length === 0 && !isQuorum(configuration, (voter) => voter !== id);
  }

  #compare(peer: Peer): void {
    peer.fork = findFork(this.#lineage, peer.history?.lineage ?? []);
  }

  #ask(id: NodeId, peer: Peer): void {
    const now = this.#options.now();
    if (now - peer.askedAt < ASK_INTERVAL_MS) return;
    peer.askedAt = now;
    this.#send(id, peer, true);
  }

  #send(to: NodeId, peer: Peer, wantsReply: boolean): void {
    const { lastTerm, commit, stable, committedInTerm, configuration } = this.#options.view();
    const boot = this.#options.registeredBoot();
    if (boot?.nonce !== this.#registered.boot?.nonce) this.#registered = { boot, index: commit };
    peer.sentTerm = lastTerm;
    this.#options.send(to, {
      type: 'history',
      lineage: this.#lineage,
      lastTerm,
      commit,
      leaderConfiguration: committedInTerm ? configuration : null,
      registered: stable >= this.#registered.index ? boot : null,
      distrusts: peer.forgotten !== null,
      wantsReply,
    });
  }
}

/** The last term in the log of a candidate or leader, or null if the message needs no ancestry check. */
function lastTermOf(message: Message): Term | null {
  const { type } = message;
  if (type === 'vote' || type === 'preVote') return message.lastTerm;
  return type === 'append' || type === 'heartbeat' || type === 'snapshotChunk' ? message.term : null;
}

/** A peer that holds a committed entry from after its rollback also holds all that were committed before. */
function hasResynced({ boot, forgotten, history }: Peer): boolean {
  const registered = history?.registered ?? null;
  if (forgotten === null || registered === null) return false;
  return (
    registered.nonce === boot.nonce ||
    (descendsFrom(boot, registered) && !descendsFrom(forgotten, registered))
  );
}
