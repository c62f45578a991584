/**
 * Runs one workstation in this process: locks its directory, opens storage, and starts the node and HTTP.
 * Stops them in reverse order.
 */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HealthWarning } from '#shared/contract/health.ts';
import { createDiscovery } from '../cluster/discovery/discovery.ts';
import { type MembershipRecord, readShopFile, ShopFileError, writeShopFile } from './data-dir/shop-file.ts';
import {
  pidFilePath,
  recordsDir,
  restrictDataDir,
  retryWithReserve,
  withStorageErrors,
} from './data-dir/access.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { resolveMembership, type StartupMode } from './config/startup-mode.ts';
import { createHttpServers } from './http-servers.ts';
import { probeLanOverride, serverOffWarning } from './lan-http.ts';
import type { Address } from '../cluster/transport/types.ts';
import { Metrics } from './metrics/metrics.ts';
import { createKeyStore } from '../cluster/membership/identity/key-store.ts';
import { isLoopback } from '../platform/own-addresses.ts';
import {
  findPeerAddress,
  ListenAddressError,
  probeHttpAddress,
  resolveListenAddresses,
} from './config/listen-addresses.ts';
import { archiveMemberData, resumeArchive } from './data-dir/archive.ts';
import { resolveQuotas } from './config/quotas.ts';
import { resumeEpoch } from './data-dir/new-epoch.ts';
import { NodeLifecycle } from './lifecycle.ts';
import { discardFile, listDirectory, pathExists } from '../platform/files.ts';
import { storagePaths } from '../cluster/storage/paths.ts';
import { lockDirectory } from '../cluster/storage/lock.ts';
import { serveRequests, type Workstation } from '../api/workstation-interface.ts';
import type { PrepareRestart } from '../api/restart-interface.ts';
import { formatAddress } from '#shared/contract/address.ts';
import type { WindowSession } from '../api/client-session.ts';
import { Authenticator } from '../http/auth/authenticator.ts';
import { createWindowSession } from '../http/auth/client-sessions.ts';
import { loadOwnerToken } from '../http/auth/owner-token.ts';
import { openSessionStore } from '../http/auth/session-store.ts';
import { NetworkWatch } from './network-watch.ts';
import type { Discovery } from '../cluster/discovery/types.ts';
import { assertOpenable, finishUpgrade, upgradeFolder } from './upgrade/upgrade-folder.ts';
import { planRestore, restoreBackup, type RestorePlan } from './backup/restore.ts';
import { type BackupService, createBackupService } from './backup/service.ts';
import { longWaits, retryWhileLocked } from '../platform/retry-locked-file.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { bootstrapIfRequested, defaultName, lifecyclePorts, movedMessage } from './lifecycle-ports.ts';
import type { NodeOptions } from './node-options.ts';

type StartedNode = Readonly<{
  workstation: Workstation;
  windowSession: WindowSession;
  /** Returns a URL that signs one browser in as the owner. Never log it. */
  signInLink: (http: Address) => string;
  /**
   * Loads and starts the HTTP servers, once. Resolves with the loopback address, or null if the port was unavailable and
   * `httpOptional` is set. On failure, stops the node and rejects.
   */
  serve: () => Promise<Address | null>;
  /** The shop's name at startup, or null if unjoined. */
  shop: string | null;
  /** Call before the system suspends, and `wake` after it resumes. */
  sleep: () => void;
  wake: () => void;
  prepareRestart: PrepareRestart;
  stop(): Promise<void>;
}>;

export type RunningNode = StartedNode & Readonly<{ http: Address | null }>;

type Cleanups = (() => Promise<unknown>)[];

/** Like `startNode`, but resolves once HTTP is listening. */
export async function runNode(options: NodeOptions): Promise<RunningNode> {
  const node = await startNode(options);
  return { ...node, http: await node.serve() };
}

/**
 * Starts everything but the HTTP servers, which the app's window does not need. On failure, releases everything and
 * rejects with a typed error. A shop is created only after all other checks have passed.
 */
export async function startNode(options: NodeOptions): Promise<StartedNode> {
  const { directory, startupMode, noAuth = false, log } = options;
  assertOpenable(directory);
  const quotas = resolveQuotas();
  // Checked first, so that a refused backup does not even create the directory.
  const plan =
    startupMode.kind === 'restore'
      ? await planRestore(directory, startupMode, startupMode.askPassphrase)
      : null;
  const cleanups: Cleanups = [logLockedFiles(log)];
  const abandon = async (cause: unknown): Promise<never> => {
    // Report the original error, not a cleanup failure.
    await runCleanups(cleanups).catch(() => undefined);
    throw cause;
  };
  try {
    await acquireDirectory(directory, cleanups);
    await restrictDataDir(directory, log);
    await finishUpgrade(directory);
    await withStorageErrors(directory, () => resumeEpoch(directory));
    const move = options.startOver === true ? archiveMemberData : resumeArchive;
    const archive = await withStorageErrors<string | null>(directory, () => move(directory));
    if (archive !== null) log.info(movedMessage(archive));
    await upgradeFolder(options);
    const stored = await readShopFile(directory);
    if (stored === null) await assertNoOrphanedRecords(directory);
    const requested = resolveMembership(directory, stored, startupMode);
    const addresses = resolveListenAddresses(options, requested);
    const optional = options.httpOptional ?? false;
    const { http, warnings } = await resolveHttp(addresses.http, optional);
    const prepared = await probeLanOverride(options.lanHttp ?? null, optional);
    const peerAddress = once(() => findPeerAddress(addresses, http ?? addresses.http));
    if (requested !== null || startupMode.kind === 'create') await peerAddress();
    const ownerToken = await retryWithReserve(directory, () =>
      withStorageErrors(directory, () => loadOwnerToken(directory)),
    );
    const restore = async (from: RestorePlan, name?: string) =>
      restoreBackup(options, from, {
        name: name || defaultName(startupMode),
        http: http ?? addresses.http,
        peerAddress: await peerAddress(),
      });
    const membership =
      plan !== null
        ? await restore(plan)
        : (requested ??
          (await bootstrapIfRequested(directory, startupMode, http ?? addresses.http, peerAddress)));
    if (membership !== null) await assertIdentity(directory, membership);
    if (membership !== null && stored === null)
      await withStorageErrors(directory, () => writeShopFile(directory, membership));

    const backups: BackupService = createBackupService({
      directory,
      source: () => lifecycle.backupSource,
      restore: (from, name) => lifecycle.restore(() => restore(from, name)),
      log,
    });
    const meters = new Metrics();
    const network = new NetworkWatch();
    const discovery = isLoopback(addresses.peerAddress.host) ? null : createDiscovery();
    const lifecycle = await NodeLifecycle.open(
      lifecyclePorts(
        {
          ...options,
          http,
          warnings: () => [
            ...warnings,
            ...prepared.warnings,
            ...backups.warnings(),
            ...network.warnings(),
            ...(options.desktopWarnings?.() ?? []),
          ],
          network,
          discovery,
          metrics: meters,
          quotas,
        },
        peerAddress,
      ),
      membership,
    );
    // Both stop together, because a backup may be waiting for a file transfer.
    cleanups.push(() => Promise.all([backups.stop(), lifecycle.stop()]));
    await backups.start();
    const { workstation } = lifecycle;
    if (discovery !== null) network.start(() => shopHosts(workstation, discovery));
    cleanups.push(() => Promise.resolve().then(() => network.stop()));
    if (membership === null) await joinUnattended(lifecycle, directory, startupMode);
    const auth = new Authenticator({
      workstation,
      ownerToken,
      sessions: await openSessionStore(directory, log),
    });
    cleanups.push(() => auth.close());
    const servers = createHttpServers({
      ...options,
      workstation,
      auth,
      ownerToken,
      http,
      lanOverride: prepared.override,
      names: network.names,
      metrics: () => meters.text(workstation.health()),
      onUnavailable: optional ? (warning) => warnings.push(warning) : undefined,
      addCleanup: (step) => cleanups.push(step),
    });
    let served: Promise<Address | null> | null = null;
    const serve = () => (served ??= servers.start().catch(abandon));
    // The LAN server both serves the workstation and is controlled through it.
    Object.assign(workstation, {
      backups,
      request: serveRequests(
        {
          lan: async ({ change, listener }) => {
            await serve();
            return servers.control(listener ?? 'tablets', change);
          },
        },
        workstation.request,
      ),
    } satisfies Partial<Workstation>);
    return {
      workstation,
      windowSession: createWindowSession(auth, noAuth),
      signInLink: (address: Address) => auth.createSignInLink(`http://${formatAddress(address)}`).url,
      shop: lifecycle.shop,
      serve,
      sleep: () => lifecycle.sleep(),
      wake: () => lifecycle.wake(),
      prepareRestart: lifecycle.prepareRestart.bind(lifecycle),
      stop: async () => {
        // A busy client or a locked file can hold up the steps below for longer than a shutdown waits.
        lifecycle.handOver().catch((err: unknown) => log.warn({ err }, 'Could not hand over.'));
        // No server may start after this.
        served ??= Promise.resolve(null);
        await Promise.allSettled([served]);
        await runCleanups(cleanups);
      },
    };
  } catch (cause) {
    return abandon(cause);
  }
}

/** The hosts of the printers, and those from which other workstations have been heard. */
const shopHosts = ({ shop }: Workstation, discovery: Discovery) => [
  ...[...shop.printers.values()].flatMap(({ connection }) =>
    connection && URL.canParse(connection.url) ? new URL(connection.url).hostname : [],
  ),
  ...discovery.peers().flatMap(({ hosts }) => hosts),
];

/** Returns the HTTP address, or null with a health warning if it is optional and unavailable. */
async function resolveHttp(
  requested: Address,
  optional: boolean,
): Promise<{ http: Address | null; warnings: HealthWarning[] }> {
  try {
    return { http: await probeHttpAddress(requested), warnings: [] };
  } catch (cause) {
    if (!optional || !(cause instanceof ListenAddressError)) throw cause;
    return { http: null, warnings: [serverOffWarning('httpUnavailable', cause)] };
  }
}

/** Runs every cleanup in reverse order, then rejects with the first failure. */
async function runCleanups(cleanups: Cleanups): Promise<void> {
  const failures: unknown[] = [];
  for (let step = cleanups.pop(); step !== undefined; step = cleanups.pop()) {
    await step().catch((cause: unknown) => failures.push(cause));
  }
  if (failures.length > 0) throw failures[0];
}

/** Returns a function that stops the logging. */
function logLockedFiles(log: Logger): () => Promise<unknown> {
  const warn = (error: unknown) =>
    log.warn(`Waiting for another program to close a file (${errorMessage(error)}).`);
  subscribe(longWaits.name, warn);
  return () => Promise.resolve(unsubscribe(longWaits.name, warn));
}

async function acquireDirectory(directory: string, cleanups: Cleanups): Promise<void> {
  await retryWithReserve(directory, async () => {
    const lock = await lockDirectory(directory);
    cleanups.push(() => lock.release());
  });
  const pidFile = pidFilePath(directory);
  cleanups.push(() => discardFile(pidFile));
  await retryWithReserve(directory, () =>
    withStorageErrors(directory, () => retryWhileLocked(() => writeFile(pidFile, `${process.pid}\n`))),
  );
}

/** A new shop must not adopt records whose `shop.json` is missing. */
async function assertNoOrphanedRecords(directory: string): Promise<void> {
  const { log, snapshots } = storagePaths(recordsDir(directory));
  const files = [...(await listDirectory(log)), ...(await listDirectory(snapshots))];
  if (files.length === 0) return;
  throw new ShopFileError(errorDetail('shopFileMissing', { directory }));
}

/** The node must not start with a missing or foreign key. */
async function assertIdentity(directory: string, { node }: MembershipRecord): Promise<void> {
  const identity = await createKeyStore(directory).readNode();
  if (identity?.node === node) return;
  const path = join(directory, 'identity');
  throw new ShopFileError(
    identity === null
      ? errorDetail('identityMissing', { path })
      : errorDetail('identityMismatch', { path, theirs: identity.node, own: node }),
  );
}

/** Joins with an invitation or key file from the command line or an installer, if there is one. */
async function joinUnattended(
  lifecycle: NodeLifecycle,
  directory: string,
  startupMode: StartupMode,
): Promise<void> {
  const defaultKeyFile = join(directory, 'shop.key');
  if (startupMode.kind === 'join') lifecycle.startJoin({ kind: 'invitation', text: startupMode.invitation });
  else if (startupMode.kind === 'key') lifecycle.startJoin({ kind: 'keyFile', path: startupMode.path });
  else if (await pathExists(defaultKeyFile)) lifecycle.startJoin({ kind: 'keyFile', path: defaultKeyFile });
}

function once<T>(work: () => Promise<T>): () => Promise<T> {
  let done: Promise<T> | null = null;
  return () => (done ??= work());
}
