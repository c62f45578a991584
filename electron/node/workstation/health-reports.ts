/** Gathers a workstation's health, and reports its changes. */
import type { Health } from '#shared/contract/health.ts';
import { channelWarnings, computeHealth, observeSync, warningsToReport } from '../health.ts';
import { MemberWarnings } from '../member-warnings.ts';
import type { ServiceList } from '../service-list.ts';
import type { Address } from '../../cluster/transport/types.ts';
import { findMember, wasAdmitted } from '../../cluster/membership/roster/roster.ts';
import { operatingSystem } from '../../platform/operating-system.ts';
import { residentBytes } from '../metrics/process-gauges.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import type { Core } from './core.ts';
import type { WorkstationOptions } from './options.ts';

/** Minimum interval between health notifications. */
const HEALTH_MS = 100;
/** Minimum interval between state digests, which take up to 4 ms. */
const DIGEST_MS = 1_000;

/** Tracks what only health reports need. Returns the function that computes one. */
export function addHealth(services: ServiceList, options: WorkstationOptions, core: Core): () => Health {
  const { node, sync, divergences } = options;
  const { replica, membership, recovery, clock, ownName } = core;
  const storedCommit = replica.core.commit;
  const handshakes = new Map<string, { http: Address | null }>([[node, { http: options.http }]]);
  services.add({
    stop: options.network.watch(() => services.emit('statusChanged')),
    changed({ changes, appends, to }) {
      if (changes.length + appends.length > 0 && to > storedCommit) sync.recordChange(to);
    },
    peerConnected: (peer, { http }) => void handshakes.set(peer, { http }),
    periodicTick() {
      void divergences.report(ownName(), core.submit);
      if (sync.observe(observeSync(replica.status(), Date.now()))) services.emit('statusChanged');
    },
  });
  const warningInputs = () => {
    const status = replica.status();
    const roster = core.roster();
    return {
      status,
      members: roster.members,
      otherVersions: core.transport.otherVersions(),
      divergences: [...(roster.divergences ?? []), ...divergences.unreported(ownName())],
      warnings: [
        ...recovery.warnings(),
        ...clock.warnings(status.core.leader, (id) => findMember(roster, id)?.name ?? id),
        ...options.warnings(),
        ...membership.warnings(),
        ...channelWarnings(replica.shop.channels),
      ],
    };
  };
  const { reported } = services.add(
    new MemberWarnings({
      channel: core.transport.channel('health'),
      own: () => warningsToReport(warningInputs()),
      onChange: () => services.emit('statusChanged'),
    }),
  );
  let cached = { digest: '', at: -Infinity };
  return () => {
    const inputs = warningInputs();
    const { status } = inputs;
    const now = performance.now();
    if (now - cached.at >= DIGEST_MS) cached = { digest: status.digest, at: now };
    const { shop, clusterId } = status.bootstrap ?? options.bootstrap;
    return computeHealth({
      ...inputs,
      self: node,
      system: operatingSystem(),
      reported,
      digest: cached.digest,
      unsyncedMs: sync.syncedAt === null ? 0 : Date.now() - sync.syncedAt,
      hasOnlyCopy: sync.hasOnlyCopy,
      awaitingRecords: options.joined !== null && !wasAdmitted(replica.roster, node),
      shop,
      clusterId,
      membership: membership.membership(),
      handshakes,
      addresses: membership.addresses,
      latencies: options.metrics.recentLatencies(),
      residentBytes: residentBytes(),
    });
  };
}

/** Reports changes of health, which is computed only while someone listens. Returns the function that subscribes. */
export function addHealthListeners(services: ServiceList, health: () => Health): Workstation['watchHealth'] {
  const listeners = new Set<(health: Health) => void>();
  let timer: NodeJS.Timeout | undefined;
  let notifiedAt = -Infinity;
  const notify = () => {
    timer = undefined;
    notifiedAt = performance.now();
    const now = health();
    for (const listener of [...listeners]) listener(now);
  };
  const schedule = () => {
    if (listeners.size > 0)
      timer ??= setTimeout(notify, Math.max(0, notifiedAt + HEALTH_MS - performance.now()));
  };
  const stop = () => {
    clearTimeout(timer);
    listeners.clear();
  };
  services.add({ changed: schedule, rosterChanged: schedule, statusChanged: schedule, stop });
  return (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
}
