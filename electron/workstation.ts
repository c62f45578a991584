/**
 * Composes storage, transport and replica into a running workstation, and stops them in reverse order.
 * Independent of Electron.
 */
import { randomBytes } from 'node:crypto';
import type { Finding, Health } from '../shared/contract/health.ts';
import { healthOf } from './health.ts';
import { createTlsLinks } from './links/tls.ts';
import type { Address } from './links/types.ts';
import type { Discovery } from './discovery/types.ts';
import type { Logger } from './logging/logger.ts';
import type { AuthorityKey, KeyStore, NodeIdentity } from './membership/identity/key-store.ts';
import type { Removals } from './membership/identity/removals.ts';
import { judgeLink } from './membership/identity/trust.ts';
import { memberOf, wasAdmitted } from './membership/roster/roster.ts';
import type { Roster, RosterAnswer, RosterCommand } from './membership/roster/types.ts';
import type { Meters } from './metrics/meters.ts';
import { residentBytes } from './metrics/of-process.ts';
import type { Founding } from './replica/envelope.ts';
import { DivergedError, KeyUsedOtherwise, NotApplied, OutcomeUnknown } from './replica/errors.ts';
import { rosterOf } from './replica/founding-roster.ts';
import { untilApplied } from './replay.ts';
import { configurationOf, restoreOrFound } from './restore.ts';
import { Replica } from './replica/replica.ts';
import { parseWire } from './replica/wire.ts';
import type { Storage } from './storage/types.ts';
import { Stewardship } from './stewardship.ts';
import {
  KeyReused,
  Unavailable,
  UnknownOutcome,
  type Watcher,
  type Workstation,
} from './workstation-interface.ts';

export type Ended = 'removed' | 'copy';

/** Events after which a member cannot keep running. */
export type MemberEvents = Readonly<{
  /** The node was removed or is a clone, and must be stopped. */
  ended: (why: Ended) => void;
  /**
   * The node's state has diverged from its peers'.
   * @param roster the last known roster
   */
  diverged: (roster: Roster) => void;
}>;

export type WorkstationOptions = Readonly<{
  node: string;
  founding: Founding;
  /** The roster when this node joined, or null for an initial member. */
  joined: Roster | null;
  /** The node's identity, including the current boot. */
  identity: NodeIdentity;
  /** The latest CA keys that this node holds. */
  authorities: readonly AuthorityKey[];
  store: KeyStore;
  /** Known removals, including those that the log has not replayed yet. */
  removals: Removals;
  storage: Storage;
  /** Resolves once the caller's pending writes for this member are durable. `stop` waits for it. */
  written: () => Promise<void>;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  /** This node's HTTP address, advertised to peers. */
  http: Address | null;
  /** The peer listen address. */
  link: Address;
  /** Additional health warnings. */
  findings: () => readonly Finding[];
  meters: Meters;
  log: Logger;
  /** Called after an unrecoverable error has stopped the node. The process should exit. */
  fatal: (cause: unknown) => void;
}> &
  MemberEvents;

export type RunningWorkstation = Workstation &
  Readonly<{
    link: Address;
    /** Call before the system suspends, and `wake` after it resumes. */
    sleep: () => void;
    wake: () => void;
    stop(): Promise<void>;
  }>;

/** Minimum interval between health notifications. */
const HEALTH_MS = 100;
/** Minimum interval between state digests, which take up to 4 ms. */
const DIGEST_MS = 1_000;
/** How long `stop` waits for another node to take over. */
const RETIRE_MS = 1_500;

/**
 * Starts the node. Resolves once it is listening and has replayed up to its stored commit index, so reads
 * never go back in time. Does not wait for a leader.
 */
export async function startWorkstation(options: WorkstationOptions): Promise<RunningWorkstation> {
  const { node, founding, storage, identity, joined, removals } = options;
  const restored = await restoreOrFound(storage, founding, joined !== null);
  const watchers = new Set<Watcher>();
  const healthListeners = new Set<(health: Health) => void>();
  const learned = new Map<string, { http: Address | null }>();
  // A fatal error stops replay, so startup must stop waiting for it.
  let giveUp: () => void = () => undefined;
  const failed = new Promise<void>((resolve) => {
    giveUp = resolve;
  });
  const watch = (watcher: Watcher) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };

  let timer: NodeJS.Timeout | null = null;
  let healthToldAt = -Infinity;
  const tellHealth = () => {
    timer = null;
    healthToldAt = performance.now();
    const now = health();
    for (const listener of [...healthListeners]) listener(now);
  };
  const healthChanged = () => {
    if (timer !== null || healthListeners.size === 0) return;
    timer = setTimeout(tellHealth, Math.max(0, healthToldAt + HEALTH_MS - performance.now()));
  };

  const { clusterId, epoch } = founding;
  // Until the log provides a roster, use the one from the join response or the bootstrap entry.
  let roster: Roster = joined ?? rosterOf(founding);
  removals.note(roster);
  const believed = () => removals.believed(roster);
  const linkIdentity = ({ authorities }: Roster) => ({
    certificate: identity.leaf,
    privateKey: identity.key,
    chain: authorities.map(({ certificate }) => certificate),
  });
  // The transport calls this before the membership service exists.
  let isQuitting = () => false;
  const links = createTlsLinks({
    self: () => {
      const { boot } = identity;
      const name = memberOf(roster, node)?.name ?? node;
      return { clusterId, epoch, node, name, http: options.http, boot, quitting: isQuitting() };
    },
    identity: linkIdentity(roster),
    judge: (leaf, chain, hello) => judgeLink(believed(), { clusterId, epoch }, leaf, chain, hello),
    listen: options.link,
    peers: () => stewardship.peers(),
    isMembersHost: (host) => stewardship.isMembersHost(host),
    onJoin: (socket) => stewardship.desk.receive(socket),
    decode: parseWire,
    log: options.log,
  });
  const replica = new Replica({
    id: node,
    boot: randomBytes(8).toString('hex'),
    storage,
    restored,
    fallbackConfiguration: configurationOf(founding),
    links,
    meters: options.meters,
    on: {
      changes: (batch) => {
        for (const watcher of [...watchers]) watcher.changes(batch);
        healthChanged();
      },
      reset: () => {
        for (const watcher of [...watchers]) watcher.reset();
      },
      status: healthChanged,
      beat: () => stewardship.tick(),
      roster: (now) => {
        // Skip rosters from before this node joined; they may contain members removed since.
        if (joined !== null && !wasAdmitted(now, node)) return;
        if (now.authorities.length !== roster.authorities.length) links.setIdentity(linkIdentity(now));
        roster = now;
        removals.note(now);
        stewardship.rosterChanged();
        healthChanged();
      },
      aside: (from, aside) => stewardship.aside(from, aside),
      up: (peer, hello, remoteAddress) => {
        learned.set(peer, { http: hello.http });
        stewardship.up(peer, hello, remoteAddress);
      },
      refused: (peer, code) => stewardship.refused(peer, code),
      // Logged only after the stall, because the log file may be on the same disk.
      stalled: (ms) => options.log.warn(`A disk write took ${(ms / 1_000).toFixed(1)} s.`),
      fatal: (cause) => {
        giveUp();
        if (cause instanceof DivergedError) options.diverged(roster);
        else options.fatal(cause);
      },
    },
  });

  const submit = async (command: RosterCommand, operator?: string): Promise<RosterAnswer> => {
    try {
      return await replica.submit(command, { operator });
    } catch (cause) {
      throw toInterface(cause);
    }
  };
  const stewardship: Stewardship = new Stewardship({
    ...options,
    roster: () => roster,
    believed,
    replica,
    links,
    submit,
    changed: healthChanged,
  });
  isQuitting = () => stewardship.quitting;

  let told = { digest: '', at: -Infinity };
  function health(): Health {
    const status = replica.status();
    const now = performance.now();
    if (now - told.at >= DIGEST_MS) told = { digest: status.digest, at: now };
    const { shop, clusterId } = status.founding ?? founding;
    return healthOf({
      self: node,
      status,
      digest: told.digest,
      shop,
      clusterId,
      members: roster.members,
      membership: stewardship.membership(),
      learned,
      addresses: stewardship.addresses,
      findings: [...options.findings(), ...stewardship.findings()],
      quickness: options.meters.lately(),
      residentBytes: residentBytes(),
    });
  }

  const known = replica.status().core.commit;
  const link = await replica.start();
  stewardship.start(link);
  await Promise.race([untilApplied({ appliedIndex: () => replica.appliedIndex, watch }, known), failed]);

  return {
    link,
    async execute(command, by = {}) {
      try {
        return await replica.submit(command, by);
      } catch (cause) {
        throw toInterface(cause);
      }
    },
    answers: (prefix) => replica.answers(prefix),
    manage: (action, operator) => stewardship.manage(action, operator),
    sleep: () => stewardship.sleep(),
    wake: () => stewardship.wake(),
    async barrier() {
      try {
        await replica.barrier();
      } catch (cause) {
        throw toInterface(cause);
      }
    },
    get shop() {
      return replica.shop;
    },
    get appliedIndex() {
      return replica.appliedIndex;
    },
    health,
    watch,
    watchHealth(listener) {
      healthListeners.add(listener);
      return () => healthListeners.delete(listener);
    },
    async stop() {
      if (timer !== null) clearTimeout(timer);
      healthListeners.clear();
      await stewardship.retire(RETIRE_MS);
      await Promise.all([stewardship.stop(), replica.stop()]);
      await Promise.all([removals.written(), options.written()]);
    },
  };
}

function toInterface(cause: unknown): unknown {
  if (cause instanceof NotApplied) return new Unavailable(cause.message, { cause });
  if (cause instanceof OutcomeUnknown) return new UnknownOutcome(cause.message, { cause });
  if (cause instanceof KeyUsedOtherwise) return new KeyReused(cause.message, { cause });
  return cause;
}
