/**
 * Mutants outside the core: sessions, idempotency keys, the disk queue, reads, snapshots and the voter
 * policy.
 */
import type { Mutant } from './types.ts';

export const SHOP_MUTANTS: readonly Omit<Mutant, 'level'>[] = [
  {
    name: 'retry-applied-twice',
    foundAt: 3,
    rule: 'a retried command is applied once and gets its original result (§8)',
    file: 'cluster/replica/state-machine/sessions.ts',
    find: '    if (first !== undefined) return first.outcome;\n',
    replace: '',
  },
  {
    name: 'below-the-window-applied',
    foundAt: 7,
    rule: 'a command below the session window is not applied (dissertation §6.3)',
    file: 'cluster/replica/state-machine/sessions.ts',
    find: "    if (seq < session.low) return { kind: 'unknown' };\n",
    replace: '',
  },
  {
    name: 'key-applied-twice',
    foundAt: 3,
    rule: 'a repeated Idempotency-Key gets the original result on any workstation',
    file: 'cluster/replica/state-machine/idempotency-keys.ts',
    find: '    if (first !== undefined) {',
    replace: '    if (first !== undefined && first.command !== command) {',
  },
  {
    name: 'keys-not-in-snapshots',
    foundAt: 4,
    rule: 'snapshots include idempotency keys',
    file: 'cluster/replica/state-machine/idempotency-keys.ts',
    find: '    return [...this.#records.values()];',
    replace: '    return [];',
  },
  {
    name: 'fsync-error-as-success',
    foundAt: 6,
    rule: 'a failed sync is never treated as a success',
    file: 'cluster/replica/disk-queue.ts',
    find: '        await this.#storage.append(append);\n',
    replace: '        await this.#storage.append(append).catch(() => undefined);\n',
  },
  {
    name: 'durable-before-written',
    rule: 'nothing is reported durable before it is',
    file: 'cluster/replica/disk-queue.ts',
    find: '        await this.#storage.append(append);\n',
    replace: '        this.#on.durable(write);\n        await this.#storage.append(append);\n',
  },
  {
    name: 'merged-writes-lose-entries',
    foundAt: 10,
    rule: 'a merged write has the effect of both writes',
    file: 'cluster/replica/disk-queue.ts',
    find: 'entries: kept.concat(later.entries) };',
    replace: 'entries: later.entries.length > 0 ? kept.concat(later.entries) : [] };',
  },
  {
    name: 'read-before-applied',
    rule: 'a read waits until its index is applied locally (dissertation §6.4)',
    file: 'cluster/replica/requests/pending-reads.ts',
    find: '    this.applied(applied);\n',
    replace: '    this.applied(Math.max(applied, index));\n',
  },
  {
    name: 'refused-though-sent',
    rule: 'a command is reported as not applied only if no leader can have accepted it',
    file: 'cluster/replica/requests/pending-writes.ts',
    find: 'if (pending.open.size === 0 && waited >= ACCEPT_TIMEOUT_MS) {',
    replace: 'if (waited >= ACCEPT_TIMEOUT_MS) {',
  },
  {
    name: 'any-refusal-counts',
    foundAt: 37,
    rule: 'a rejected attempt does not settle the other attempts',
    file: 'cluster/replica/requests/pending-writes.ts',
    find: '    if (pending === undefined || !pending.open.delete(attempt)) return;\n',
    replace: '    if (pending === undefined) return;\n    pending.open.clear();\n',
  },
  {
    name: 'own-clock-in-apply',
    rule: 'apply depends only on the log',
    file: 'cluster/replica/state-machine/state-machine.ts',
    find: 'return { at, index,',
    replace: 'return { at: at + Math.random(), index,',
  },
  {
    name: 'lagging-learner-promoted',
    foundAt: 106,
    rule: 'a lagging learner is not promoted (dissertation §4.2.1)',
    file: 'cluster/membership/policy/candidates.ts',
    find: `  if (now - since < requiredUptime(flaps, rules)) return false;
  if (!isCaughtUp(member, input, rules)) return false;
  return caughtUpSince !== null && now - caughtUpSince >= rules.caughtUp;
`,
    replace: '  return now + since + flaps + (caughtUpSince ?? 0) + requiredUptime(flaps, rules) >= 0;\n',
  },
  {
    name: 'silent-voters-dropped',
    foundAt: 7,
    rule: 'unreachable voters are never dropped without replacement',
    file: 'cluster/membership/policy/voters.ts',
    find: 'const replaced = departures.slice(0, candidates.length).map(({ member }) => member);',
    replace: 'const replaced = departures.map(({ member }) => member);',
  },
  {
    name: 'lineage-ignored',
    foundAt: 29,
    rule: 'histories that diverged after a rollback are detected',
    file: 'cluster/replica/rollback/rollback-guard.ts',
    find: 'findFork(this.#lineage, peer.history?.lineage ?? [])',
    replace: 'null',
  },
  {
    name: 'damaged-for-ever',
    foundAt: 13,
    rule: 'a damaged voter gets its vote back',
    file: 'cluster/membership/policy/next-change.ts',
    find: '  if (!isQuitting && !hasRepairedMember(input, rules)) return null;\n',
    replace: '  if (!isQuitting) return null;\n',
  },
];
