/** What a workstation knows of the shop and of its own part in it. */
import { Counter, Gauge, type Registry } from 'prom-client';
import { type Health, Mode } from '../../shared/contract/health.ts';

const MS = 1_000;

/**
 * The reasons for a drop that `docs/operations.md` says to watch. They are told from zero on: a series that begins
 * at 1 has no `increase()`, and some of these come only once (Prometheus, "Instrumentation: Avoid missing metrics").
 */
const WATCHED = [
  'backlog full',
  'handshake failed',
  'no certificate',
  'too many from one address',
  'too much from a stranger',
  'malformed message',
  'undecodable frame',
  'silent',
  'abandoned',
  'other shop',
  'other epoch',
  'other version',
  'no room for a snapshot',
  'own snapshot damaged',
  'snapshot rejected',
  'not connected',
];

/** Registers them; call what it returns to bring them up to date. */
export function gaugesOfHealth(registry: Registry): (health: Health) => void {
  const registers = [registry];
  const gauge = (name: string, help: string) => new Gauge({ name, help, registers });
  const labelled = <L extends string>(name: string, help: string, label: L) =>
    new Gauge({ name, help, labelNames: [label], registers });
  const yes = (is: boolean) => (is ? 1 : 0);

  const mode = labelled('printraft_mode', '1 for how the shop is; 0 for the others.', 'mode');
  const mayFail = gauge('printraft_may_fail', 'How many more voters may fail while changes go on.');
  const stale = gauge(
    'printraft_stale_seconds',
    'Since when this workstation knows no leader, or is far behind it; 0 while it keeps up.',
  );
  const leads = gauge('printraft_leader', '1 where this workstation leads.');
  const term = gauge('printraft_term', 'The term (Raft §5.1); it grows with every election.');
  const commit = gauge('printraft_commit_index', 'The newest entry that is known to be committed.');
  const applied = gauge('printraft_applied_index', 'The newest entry that is applied here.');
  const last = gauge('printraft_last_index', 'The newest entry of the log here.');
  const snapshot = gauge('printraft_snapshot_index', 'The newest entry in the newest snapshot here.');
  const ownLag = gauge(
    'printraft_lag_entries',
    'Entries that this workstation has yet to apply, also those that have not come yet.',
  );
  const reachable = labelled('printraft_peer_reachable', '1 where a link with it is open.', 'peer');
  const lag = labelled(
    'printraft_peer_lag_entries',
    'Entries that it has yet to apply, as last heard.',
    'peer',
  );
  const waiting = labelled(
    'printraft_queue_depth',
    'What waits on this workstation, by where it does.',
    'queue',
  );
  const backlog = labelled('printraft_peer_backlog_bytes', 'What waits to be sent to it.', 'peer');
  const dropped = new Counter({
    name: 'printraft_dropped_total',
    help: 'What was dropped or refused, by reason.',
    labelNames: ['reason'] as const,
    registers,
  });

  return ({ mode: now, mayFail: spare, staleMs, members, details }) => {
    for (const each of Mode.options) mode.set({ mode: each }, yes(each === now));
    mayFail.set(spare);
    stale.set(staleMs / MS);
    leads.set(yes(details.role === 'leader'));
    term.set(details.term);
    commit.set(details.commitIndex);
    applied.set(details.appliedIndex);
    last.set(details.lastIndex);
    snapshot.set(details.snapshotIndex);
    ownLag.set(members.find(({ self }) => self)?.lag ?? 0);
    // Whoever has left the shop is not told of any more.
    for (const each of [reachable, lag, backlog]) each.reset();
    for (const { name, self, reachable: is, lag: behind } of members) {
      if (self) continue;
      reachable.set({ peer: name }, yes(is));
      if (behind !== null) lag.set({ peer: name }, behind);
    }
    for (const [id, bytes] of Object.entries(details.backlogs)) {
      const peer = members.find((member) => member.id === id)?.name ?? id;
      backlog.set({ peer }, bytes);
    }
    for (const [queue, depth] of Object.entries(details.waiting)) waiting.set({ queue }, depth);
    // Counted elsewhere.
    dropped.reset();
    for (const reason of WATCHED) dropped.inc({ reason }, 0);
    for (const [reason, count] of Object.entries(details.drops)) dropped.inc({ reason }, count);
  };
}
