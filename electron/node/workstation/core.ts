/** The parts of a workstation that keep the log. */
import { randomBytes } from 'node:crypto';
import { systemTimeZone } from '#shared/i18n/zoned-time.ts';
import { ShopClock } from '../clock/shop-clock.ts';
import type { ServiceList } from '../service-list.ts';
import { createTlsTransport } from '../../cluster/transport/tls-transport.ts';
import { verifyPeer } from '../../cluster/membership/identity/trust.ts';
import { findMember, wasAdmitted } from '../../cluster/membership/roster/roster.ts';
import type { Roster } from '../../cluster/membership/roster/types.ts';
import { Recovery } from '../recovery/recovery.ts';
import type { LogInput } from '../../cluster/replica/state-machine/envelope.ts';
import {
  DivergedError,
  ForkedError,
  KeyReusedError,
  NotApplied,
  OutcomeUnknown,
} from '../../cluster/replica/errors.ts';
import { initialRoster } from '../../cluster/replica/state-machine/initial-roster.ts';
import { initialConfiguration } from '../data-dir/bootstrap-log.ts';
import type { RestoredState } from '../../cluster/raft/types.ts';
import { Replica } from '../../cluster/replica/replica.ts';
import { systemClock } from '../../cluster/replica/timestamper.ts';
import { parseWire } from '../../cluster/replica/wire.ts';
import { MembershipService } from '../../cluster/service/membership-service.ts';
import { KeyReused, Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import type { WriteContext } from '../../cluster/replica/requests/pending-writes.ts';
import type { WorkstationOptions } from './options.ts';

export type Core = ReturnType<typeof addCore>;

/** The transport, the replica, and the services that they cannot run without. */
export function addCore(services: ServiceList, options: WorkstationOptions, restored: RestoredState) {
  const onChange = () => services.emit('statusChanged');
  // The transport calls this before the membership service exists.
  let isQuitting = () => false;
  const network = createNetwork(
    options,
    () => membership,
    () => isQuitting(),
  );
  const { transport, roster, trusted } = network;
  const { replica, replayed } = createReplica(services, options, restored, network, () => clock.now());
  const clock: ShopClock = services.add(
    new ShopClock({
      self: options.node,
      clock: systemClock,
      peerClocks: () => replica.peerClocks,
      logTime: () => replica.logTime,
      isTrusted: options.trustsClock,
    }),
  );
  const submit = <C extends LogInput>(command: C, context?: WriteContext) =>
    withApiErrors(() => replica.submit(command, context));
  const barrier = () => withApiErrors(() => replica.barrier());
  let wasRemoved = false;
  const membership: MembershipService = services.add(
    new MembershipService({
      ...options,
      roster,
      trusted,
      replica,
      transport,
      channel: transport.channel('membership'),
      submit,
      onChange,
      hasWrongClock: (id) => clock.isWrong(id),
      answerOther: (socket, value) => recovery.notices.answer(socket, value),
      onEnded: (reason) => {
        wasRemoved ||= reason === 'removed';
        options.onEnded(reason);
      },
    }),
  );
  isQuitting = () => membership.quitting;
  const recovery: Recovery = services.add(
    new Recovery({
      ...options,
      replica,
      trusted,
      now: () => clock.now(),
      peers: () => membership.peers(),
      connected: () => transport.connected(),
      hasOtherVersions: () => transport.otherVersions().size > 0,
      channel: transport.channel('recovery'),
      onChange,
    }),
  );
  return {
    ...network,
    replica,
    replayed,
    clock,
    submit,
    barrier,
    membership,
    recovery,
    wasRemoved: () => wasRemoved,
  };
}

/** The transport, and the roster that it verifies peers against. */
function createNetwork(
  options: WorkstationOptions,
  membership: () => MembershipService,
  isQuitting: () => boolean,
) {
  const { node, bootstrap, identity, joined, removals, http } = options;
  const { clusterId, epoch } = bootstrap;
  // Until the log provides a roster, use the one from the join response or the bootstrap entry.
  let roster: Roster = joined ?? initialRoster(bootstrap);
  removals.update(roster);
  const trusted = () => removals.trustState(roster);
  const ownName = () => findMember(roster, node)?.name ?? node;
  const tlsIdentity = ({ authorities }: Roster) => ({
    certificate: identity.leaf,
    privateKey: identity.key,
    chain: authorities.map(({ certificate }) => certificate),
  });
  const transport = createTlsTransport({
    self: () => ({
      clusterId,
      epoch,
      node,
      name: ownName(),
      http,
      boot: identity.boot,
      quitting: isQuitting(),
    }),
    identity: tlsIdentity(roster),
    verify: (leaf, chain, hello) =>
      verifyPeer(trusted(), { clusterId, epoch }, leaf, chain, hello, (peer) =>
        membership().connectedBoot(peer),
      ),
    listen: options.peerAddress,
    peers: () => membership().peers(),
    isMembersHost: (host) => membership().isMemberHost(host),
    onJoin: (socket) => membership().joinServer.accept(socket),
    decode: parseWire,
    log: options.log,
  });
  const setRoster = (now: Roster, isProvisional: boolean) => {
    if (now.authorities.at(-1)?.certificate !== roster.authorities.at(-1)?.certificate)
      transport.setIdentity(tlsIdentity(now));
    // A removal cannot be undone, and those in a provisional state may never have been committed.
    roster = isProvisional ? { ...now, tombstones: removals.tombstones } : now;
    if (!isProvisional) removals.update(now);
  };
  return { transport, roster: () => roster, setRoster, trusted, ownName };
}

/** `replayed` resolves once the stored commit index is applied, or a fatal error has ended the replay. */
function createReplica(
  services: ServiceList,
  options: WorkstationOptions,
  restored: RestoredState,
  { transport, roster, setRoster }: ReturnType<typeof createNetwork>,
  timestamp: () => number,
) {
  const { promise: replayed, resolve: endReplay }: PromiseWithResolvers<void> = Promise.withResolvers();
  const replica = new Replica({
    id: options.node,
    boot: randomBytes(8).toString('hex'),
    knownBoots: options.knownBoots,
    storage: options.storage,
    restored,
    fallbackConfiguration: initialConfiguration(options.bootstrap),
    transport,
    timestamp,
    timeZone: systemTimeZone,
    isDiskFull: options.isDiskFull,
    hasOtherVersions: () => transport.otherVersions().size > 0,
    metrics: options.metrics,
    on: {
      changes: (batch) => services.emit('changed', batch),
      reset: () => services.emit('reset'),
      status: () => services.emit('statusChanged'),
      periodicTick: () => services.emit('periodicTick'),
      roster: (now, isProvisional) => {
        // Skip rosters from before this node joined; they may contain members removed since.
        if (options.joined !== null && !wasAdmitted(now, options.node)) return;
        setRoster(now, isProvisional);
        services.emit('rosterChanged');
      },
      up: (...args) => services.emit('peerConnected', ...args),
      refused: (...args) => services.emit('refused', ...args),
      // Logged only after the stall, because the log file may be on the same disk.
      stalled: (ms) => options.log.warn(`A disk write took ${(ms / 1_000).toFixed(1)} s.`),
      fatal: (cause) => {
        endReplay();
        if (cause instanceof DivergedError) options.onDiverged(roster(), false);
        else if (cause instanceof ForkedError) options.onDiverged(roster(), true);
        else {
          services.emit('failed');
          options.onFatal(cause);
        }
      },
    },
  });
  // A provisional state has no entries to replay, and its replacement may have a lower index.
  const storedCommit = replica.core.provisional ? 1 : replica.core.commit;
  const checkReplay = () => {
    if (replica.appliedIndex >= storedCommit) endReplay();
  };
  services.add({ changed: checkReplay, reset: checkReplay });
  checkReplay();
  return { replica, replayed };
}

async function withApiErrors<T>(request: () => Promise<T>): Promise<T> {
  try {
    return await request();
  } catch (cause) {
    if (cause instanceof NotApplied) throw new Unavailable(cause.message, { cause });
    if (cause instanceof OutcomeUnknown) throw new UnknownOutcome(cause.message, { cause });
    if (cause instanceof KeyReusedError) throw new KeyReused(cause.message, { cause });
    throw cause;
  }
}
