/** Gauges derived from the workstation's health report. */
import { Counter, Gauge, type Registry } from 'prom-client';
import { warningsByWorkstation } from '#shared/contract/health-messages.ts';
import { type Health, Mode } from '#shared/contract/health.ts';
import { SECOND_MS } from '#shared/lib/time.ts';

/**
 * Drop reasons worth alerting on. They are initialised to zero because a series that starts at 1 has no
 * `increase()`, and some occur only once (Prometheus, "Instrumentation: Avoid missing metrics").
 */
const ALERT_DROP_REASONS = [
  'backlog full',
  'handshake failed',
  'no certificate',
  'too many from one address',
  'unauthenticated limit',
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

/** Registers the gauges and returns a function that updates them. */
export function registerHealthGauges(registry: Registry): (health: Health) => void {
  const registers = [registry];
  const gauge = (name: string, help: string) => new Gauge({ name, help, registers });
  const labelled = <L extends string>(name: string, help: string, label: L) =>
    new Gauge({ name, help, labelNames: [label], registers });
  const toBit = (flag: boolean) => (flag ? 1 : 0);

  const mode = labelled('printraft_mode', '1 for the current mode of the shop, otherwise 0.', 'mode');
  const mayFail = gauge('printraft_may_fail', 'Number of further voter failures the shop can tolerate.');
  const stale = gauge(
    'printraft_stale_seconds',
    'Time since the last sync, across restarts; 0 while up to date.',
  );
  const isLeader = gauge('printraft_leader', '1 if this workstation is the leader.');
  const term = gauge('printraft_term', 'Current term (Raft §5.1).');
  const commit = gauge('printraft_commit_index', 'Highest index known to be committed.');
  const applied = gauge('printraft_applied_index', 'Highest index applied locally.');
  const last = gauge('printraft_last_index', 'Last index of the local log.');
  const snapshot = gauge('printraft_snapshot_index', 'Last index covered by the latest local snapshot.');
  const ownLag = gauge(
    'printraft_lag_entries',
    'Entries this workstation has yet to apply, including those not yet received.',
  );
  const reachable = labelled('printraft_peer_reachable', '1 if the peer is connected.', 'peer');
  const lag = labelled(
    'printraft_peer_lag_entries',
    'Entries the peer has yet to apply, as last reported.',
    'peer',
  );
  const waiting = labelled('printraft_queue_depth', 'Items waiting in each local queue.', 'queue');
  const backlog = labelled('printraft_peer_backlog_bytes', 'Bytes queued for the peer.', 'peer');
  const warningCount = gauge('printraft_warnings', 'Number of warnings on all workstations of the shop.');
  const warning = new Gauge({
    name: 'printraft_warning',
    help: '1 for each warning on any workstation of the shop.',
    labelNames: ['workstation', 'code'] as const,
    registers,
  });
  const dropped = new Counter({
    name: 'printraft_dropped_total',
    help: 'Messages and connections dropped, by reason.',
    labelNames: ['reason'] as const,
    registers,
  });

  return (health) => {
    const { mode: currentMode, mayFail: spare, staleMs, members, details } = health;
    const warnings = warningsByWorkstation(health);
    warningCount.set(warnings.length);
    warning.reset();
    for (const { workstation, code } of warnings) warning.set({ workstation, code }, 1);
    for (const item of Mode.options) mode.set({ mode: item }, toBit(item === currentMode));
    mayFail.set(spare);
    stale.set(staleMs / SECOND_MS);
    isLeader.set(toBit(details.role === 'leader'));
    term.set(details.term);
    commit.set(details.commitIndex);
    applied.set(details.appliedIndex);
    last.set(details.lastIndex);
    snapshot.set(details.snapshotIndex);
    ownLag.set(members.find(({ self }) => self)?.lag ?? 0);
    // Drop the series of removed members.
    for (const item of [reachable, lag, backlog]) item.reset();
    for (const { name, self, reachable: flag, lag: behind } of members) {
      if (self) continue;
      reachable.set({ peer: name }, toBit(flag));
      if (behind !== null) lag.set({ peer: name }, behind);
    }
    for (const [id, bytes] of Object.entries(details.backlogs)) {
      const peer = members.find((member) => member.id === id)?.name ?? id;
      backlog.set({ peer }, bytes);
    }
    for (const [queue, depth] of Object.entries(details.waiting)) waiting.set({ queue }, depth);
    // The totals are kept elsewhere; this counter only mirrors them.
    dropped.reset();
    for (const reason of ALERT_DROP_REASONS) dropped.inc({ reason }, 0);
    for (const [reason, count] of Object.entries(details.drops)) dropped.inc({ reason }, count);
  };
}
