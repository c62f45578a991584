/** Checks Raft's safety properties (fig. 3) and our own invariants after every step. */
import type { Configuration, Entry, Index, Message, NodeId, Term } from '../types.ts';
import type { DiskWrite } from './disk-image.ts';
import type { SimStateMachine } from './state-machine.ts';
import { checkDurability, type ObservedNode } from './durability-check.ts';
import { ensure } from './violation.ts';

export class Checker {
  /** Every entry ever committed. Log index i is at position i − 1. */
  readonly committed: Entry[] = [];
  readonly leaders = new Map<Term, NodeId>();
  /** The candidate voted for, by node and term. */
  readonly #votes = new Map<string, NodeId>();
  /** Each entry's payload and preceding term, by index and term. */
  readonly #entries = new Map<string, Readonly<{ text: string; before: Term | null }>>();
  /** Every configuration ever committed, starting with the initial one. */
  readonly configurations: { index: Index; configuration: Configuration }[] = [];
  #nodes: readonly ObservedNode[] = [];

  /** @param nodes a live array that may grow */
  watch(nodes: readonly ObservedNode[], initial: Configuration): void {
    this.#nodes = nodes;
    this.configurations.push({ index: 0, configuration: initial });
  }

  /** Log matching: an index and term identify an entry and its predecessor (Raft §5.3). */
  appended({ id, mirror }: ObservedNode, { entries }: DiskWrite): void {
    for (const { index, term, payload } of entries) {
      const key = `${index}:${term}`;
      const text = JSON.stringify(payload);
      const before = mirror.termAt(index - 1);
      const known = this.#entries.get(key);
      if (known === undefined) this.#entries.set(key, { text, before });
      else {
        ensure(known.text === text, () => `${id} holds ${text} at ${key}, others ${known.text}`);
        const agrees = known.before === null || before === null || known.before === before;
        ensure(agrees, () => `${id} has term ${before} before ${key}, others ${known.before}`);
      }
    }
  }

  sent(node: ObservedNode, message: Message, to: NodeId): void {
    checkDurability(node, message, to);
    if (message.type === 'vote') this.#checkSingleVote(node, message.term, node.id);
    if (message.type === 'voteReply' && message.granted) this.#checkSingleVote(node, message.term, to);
    if (message.type !== 'timeoutNow') return;
    // A transfer target must have the whole log on disk (dissertation §3.10).
    const successor = this.#nodes.find(({ id }) => id === to);
    // A later leader may have replaced the target's entries, in which case it ignores this message.
    if ((successor?.disk.term ?? 0) > message.term) return;
    const { lastIndex } = node.mirror;
    const hasWholeLog = successor?.disk.isDurable(lastIndex, node.mirror.termAt(lastIndex)) ?? false;
    ensure(
      hasWholeLog || successor?.disk.damaged === true,
      () => `${node.id} transfers leadership to ${to}, which lacks entries`,
    );
  }

  /** At most one vote per term, even across restarts (Raft §5.2). */
  #checkSingleVote({ id }: ObservedNode, term: Term, candidate: NodeId): void {
    const key = `${id}:${term}`;
    const first = this.#votes.get(key) ?? candidate;
    ensure(first === candidate, () => `${id} voted for ${first} and for ${candidate} in term ${term}`);
    this.#votes.set(key, candidate);
  }

  /** State machine safety (Raft §5.4.3). Also checks that a committed entry is on a majority of disks. */
  applied(node: ObservedNode, entry: Entry): void {
    const { index, term } = entry;
    const known = this.committed[index - 1];
    if (known !== undefined)
      return ensure(known === entry || same(known, entry), () => formatMismatch(node, known, entry));
    ensure(
      index === this.committed.length + 1,
      () => `${node.id} applied ${index}, but no node applied its predecessor`,
    );
    const { voters, outgoing } = node.before.configuration;
    const holders = this.#nodes.filter(({ disk }) => disk.damaged || disk.isDurable(index, term));
    for (const half of [voters, outgoing])
      ensure(
        half.length === 0 || 2 * holders.filter(({ id }) => half.includes(id)).length > half.length,
        () =>
          `${node.id} committed ${index} of term ${term} among ${half.join()}, held by ${holders.map(({ id }) => id).join()}`,
      );
    this.#checkCannotBeLost(node, entry);
    this.committed.push(entry);
    if (entry.payload.kind === 'configuration')
      this.#checkReconfiguration(index, entry.payload.configuration);
    for (const leader of this.#nodes)
      if (leader.isLeader && leader.view.term > node.view.term) this.#checkLeaderCompleteness(leader, index);
  }

  /**
   * Checks leader completeness in advance: no node lacking the entry could win an election (Raft §5.4.2, fig.
   * 8).
   */
  #checkCannotBeLost(node: ObservedNode, { index, term }: Entry): void {
    const { voters, outgoing } = node.before.configuration;
    const lacking = this.#nodes.filter(({ disk }) => !disk.damaged && !disk.isDurable(index, term));
    for (const candidate of lacking) {
      const grants = this.#nodes.filter(
        ({ disk }) => !disk.damaged && !isMoreUpToDate(disk.last, candidate.disk.last),
      );
      for (const half of [voters, outgoing]) {
        if (!half.includes(candidate.id)) continue;
        const electorate = grants.filter(({ id }) => half.includes(id));
        ensure(
          2 * electorate.length <= half.length,
          () => `${node.id} committed ${index} of term ${term}, without which ${candidate.id} can be elected`,
        );
      }
    }
  }

  /** Voters change only through a joint configuration, one change at a time. */
  #checkReconfiguration(index: Index, next: Configuration): void {
    const before = this.configurationAt(index - 1);
    const same = (a: readonly NodeId[], b: readonly NodeId[]) =>
      JSON.stringify([...a].sort()) === JSON.stringify([...b].sort());
    const isValid =
      before.outgoing.length > 0
        ? JSON.stringify(next) === JSON.stringify({ ...before, outgoing: [] })
        : next.outgoing.length > 0
          ? same(next.outgoing, before.voters) && !same(next.voters, before.voters)
          : same(next.voters, before.voters);
    ensure(isValid, () => `${JSON.stringify(next)} at ${index} follows ${JSON.stringify(before)}`);
    this.configurations.push({ index, configuration: next });
  }

  /** @throws Violation if there is none */
  configurationAt(at: Index): Configuration {
    const known = this.configurations.findLast(({ index }) => index <= at);
    ensure(known !== undefined, () => `no configuration at ${at}`);
    return known.configuration;
  }

  restored({ id }: ObservedNode, { index, commands, configuration }: SimStateMachine): void {
    ensure(index <= this.committed.length, () => `${id} restored ${index}, which was never committed`);
    const expected = JSON.stringify(this.configurationAt(index));
    ensure(
      JSON.stringify(configuration) === expected,
      () => `${id} restored another configuration at ${index}`,
    );
    for (const { index: at, data } of commands) {
      const payload = this.committed[at - 1]?.payload;
      ensure(payload?.kind === 'command' && payload.data === data, () => `${id} restored ${data} at ${at}`);
    }
  }

  stepped(node: ObservedNode): void {
    const { id, before, view, mirror, machine, disk } = node;
    ensure(view.term >= before.term, () => `${id}'s term decreased`);
    ensure(view.commit >= before.commit, () => `${id}'s commit index decreased`);
    ensure(view.applied === view.commit, () => `${id} applied ${view.applied} of ${view.commit}`);
    ensure(machine.index === view.applied, () => `${id}'s state is at ${machine.index}, not ${view.applied}`);
    ensure(
      view.lastIndex === mirror.lastIndex && view.lastTerm === mirror.termAt(mirror.lastIndex),
      () => `${id} has a log that differs from its persist effects`,
    );
    ensure(
      disk.isDurable(view.stable, mirror.termAt(view.stable)),
      () => `${id} believes ${view.stable} durable`,
    );
    if (view.role !== 'leader') return;
    const leader = this.leaders.get(view.term) ?? id;
    ensure(leader === id, () => `${leader} and ${id} both lead term ${view.term}`);
    if (before.role === 'leader' && before.term === view.term) return;
    const { voters, outgoing } = view.configuration;
    // A non-voter may be elected while its removal is uncommitted, since it may be needed to commit it.
    const votes = [...voters, ...outgoing].includes(id);
    ensure(votes || !view.configurationCommitted, () => `${id} was elected, but is not a voter`);
    this.leaders.set(view.term, id);
    for (const half of [voters, outgoing]) {
      const votes = half.filter((voter) => voter === id || this.#votes.get(`${voter}:${view.term}`) === id);
      const won = half.length === 0 || 2 * votes.length > half.length;
      ensure(won, () => `${id} leads term ${view.term} by the votes of ${votes.join()} among ${half.join()}`);
    }
    for (let index = mirror.base + 1; index <= this.committed.length; index++)
      this.#checkLeaderCompleteness(node, index);
  }

  /** Leader completeness: every later leader has all committed entries (Raft §5.4.3). */
  #checkLeaderCompleteness({ id, view, mirror }: ObservedNode, index: Index): void {
    const term = this.committed[index - 1]?.term ?? null;
    const complete = index <= mirror.base || mirror.termAt(index) === term;
    ensure(
      complete,
      () => `${id} leads term ${view.term} without ${index} of term ${term}, which is committed`,
    );
  }
}

/** Whether a log ending at `a` is more up to date than one ending at `b` (Raft §5.4.1). */
function isMoreUpToDate(a: ObservedNode['disk']['last'], b: ObservedNode['disk']['last']): boolean {
  return a.term > b.term || (a.term === b.term && a.index > b.index);
}

function same(a: Entry, b: Entry): boolean {
  return a.term === b.term && JSON.stringify(a.payload) === JSON.stringify(b.payload);
}

function formatMismatch({ id }: ObservedNode, known: Entry, entry: Entry): string {
  return `${id} applied ${JSON.stringify(entry)} where ${JSON.stringify(known)} is committed`;
}
