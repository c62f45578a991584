/** Invariants checked across all workstations at every instant of a run. */
import { isQuorum } from '../../cluster/raft/configuration.ts';
import { ensure } from '../../cluster/raft/testing/violation.ts';
import type { PolicyRules } from '../../cluster/membership/policy/types.ts';
import type { CoreView, Index, NodeId, Term } from '../../cluster/raft/types.ts';
import type { SimWorkstation } from './workstation.ts';

/** A leader's view of the voters. */
type Voting = Readonly<{ term: Term; index: Index; voters: readonly NodeId[] }>;

type Last = Readonly<{ boot: number; term: Term; commit: Index; applied: Index }>;

export class InvariantChecker {
  readonly leaders = new Map<Term, NodeId>();
  /** Indexes of the committed configurations seen. */
  readonly configurations = new Set<Index>();
  committed: Index = 0;
  readonly #digests = new Map<Index, Readonly<{ digest: string; id: NodeId }>>();
  readonly #voting = new Map<NodeId, Voting>();
  readonly #rules: PolicyRules;
  readonly #last = new Map<NodeId, Last>();

  constructor(rules: PolicyRules) {
    this.#rules = rules;
  }

  check(shop: readonly SimWorkstation[]): void {
    for (const workstation of shop) {
      const status = workstation.replica?.status();
      if (status === undefined) continue;
      const { core, applied, digest } = status;
      this.#checkSingleLeader(core);
      this.#checkMonotonic(workstation, core, applied);
      if (workstation.replica?.isProvisional === false) this.#checkDigest(workstation.id, applied, digest);
      this.#checkVoters(core, shop);
      if (core.configurationCommitted) this.configurations.add(core.configurationIndex);
      if (core.commit > this.committed) {
        this.committed = core.commit;
        this.#checkDurability(core, shop);
      }
    }
  }

  /** At most one leader per term (Raft §5.2). */
  #checkSingleLeader({ id, role, term }: CoreView): void {
    if (role !== 'leader') return;
    const known = this.leaders.get(term) ?? id;
    ensure(known === id, () => `${known} and ${id} both lead in term ${term}`);
    this.leaders.set(term, id);
  }

  /** Term, commit index and applied index never decrease within a boot, unless a provisional state is replaced. */
  #checkMonotonic(
    { id, boots: boot, replica }: SimWorkstation,
    { term, commit, provisional }: CoreView,
    applied: Index,
  ): void {
    const last = this.#last.get(id) ?? { boot: 0, term: 0, commit: 0, applied: 0 };
    ensure(
      last.boot !== boot || term >= last.term,
      () => `${id}'s term went back from ${last.term} to ${term}`,
    );
    ensure(last.boot !== boot || commit >= last.commit, () => `${id}'s commit index went back to ${commit}`);
    ensure(
      last.boot !== boot || applied >= last.applied,
      () => `${id}'s applied index went back to ${applied}`,
    );
    const isProvisional = provisional || replica?.isProvisional === true;
    this.#last.set(
      id,
      isProvisional ? { boot, term, commit: 0, applied: 0 } : { boot, term, commit, applied },
    );
  }

  /**
   * Only nearly caught-up nodes are promoted, and the voter count never shrinks. Checks only a leader's own
   * changes, because progress at the time of earlier ones is unknown.
   */
  #checkVoters(
    { id, role, term, configuration, configurationIndex: index }: CoreView,
    shop: readonly SimWorkstation[],
  ): void {
    if (role !== 'leader') return;
    const { voters } = configuration;
    const before = this.#voting.get(id);
    this.#voting.set(id, { term, index, voters });
    if (before?.term !== term || before.index === index) return;
    ensure(
      voters.length >= before.voters.length,
      () => `${id} has ${voters.join()} vote, and had ${before.voters.join()}`,
    );
    for (const voter of voters) {
      if (before.voters.includes(voter) || voter === id) continue;
      const { snapshot, entries } = shop.find((workstation) => workstation.id === voter)?.disk.read() ?? {
        snapshot: null,
        entries: [],
      };
      const behind = index - 1 - ((snapshot?.index ?? 0) + entries.length);
      ensure(
        behind <= 2 * this.#rules.lag,
        () => `${id} lets ${voter} vote, which is ${behind} entries behind`,
      );
    }
  }

  /** Equal applied indexes imply equal state digests. */
  #checkDigest(id: NodeId, applied: Index, digest: string): void {
    if (applied === 0) return;
    const known = this.#digests.get(applied);
    if (known === undefined) this.#digests.set(applied, { digest, id });
    else ensure(known.digest === digest, () => `after entry ${applied} ${id} has diverged from ${known.id}`);
  }

  /** Committed entries are on a majority of disks. Skipped while any disk is damaged. */
  #checkDurability(
    { commit, configuration, configurationCommitted, role, id }: CoreView,
    shop: readonly SimWorkstation[],
  ): void {
    if (role !== 'leader' || !configurationCommitted || shop.some(({ disk }) => disk.damaged)) return;
    const terms = new Set(shop.map(({ disk }) => termAt(disk.read(), commit)));
    const isOnMajority = (term: Term) =>
      isQuorum(
        configuration,
        (voter) => shop.find((workstation) => workstation.id === voter)?.disk.hasEntry(commit, term) ?? false,
      );
    ensure(
      [...terms].some((term) => term !== null && isOnMajority(term)),
      () => `${id} counts entry ${commit} as committed, which is not on the disks of a majority`,
    );
  }
}

function termAt(
  { snapshot, entries }: ReturnType<SimWorkstation['disk']['read']>,
  index: Index,
): Term | null {
  const base = snapshot?.index ?? 0;
  if (index <= base) return snapshot?.term ?? null;
  return entries[index - 1 - base]?.term ?? null;
}
