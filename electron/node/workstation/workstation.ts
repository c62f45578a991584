/** Composes storage, transport, replica and services into a running workstation. Independent of Electron. */
import type { Health } from '#shared/contract/health.ts';
import { DONE } from '#shared/contract/membership.ts';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { NO_PARAMS, refuse } from '#shared/domain/handler.ts';
import { ServiceList } from '../service-list.ts';
import { UpdateLog } from '../update-log.ts';
import type { Address } from '../../cluster/transport/types.ts';
import { checkLiveStart } from '../../printers/dispatch/live-preflight.ts';
import type { PrinterService } from '../../printers/service.ts';
import { restoreOrBootstrap } from '../data-dir/bootstrap-log.ts';
import { RollingRestart } from '../../cluster/service/rolling-restart.ts';
import { Forecaster } from '../../api/forecast/forecaster.ts';
import type { PrepareRestart } from '../../api/restart-interface.ts';
import {
  type RequestHandlers,
  serveRequests,
  type Watcher,
  type Workstation,
} from '../../api/workstation-interface.ts';
import type { BackupSource } from '../backup/capture.ts';
import { addCore, type Core } from './core.ts';
import { addFeatures } from './features.ts';
import { addHealth, addHealthListeners } from './health-reports.ts';
import type { WorkstationOptions } from './options.ts';

export type RunningWorkstation = Workstation &
  Readonly<{
    peerAddress: Address;
    backupSource: BackupSource;
    /** Call before the system suspends, and `wake` after it resumes. */
    sleep: () => void;
    wake: () => void;
    prepareRestart: PrepareRestart;
    /** Passes on the vote and the leadership ahead of `stop`. */
    handOver: () => Promise<void>;
    stop(): Promise<void>;
  }>;

/** How long `stop` waits for another node to take over. */
const DRAIN_TIMEOUT_MS = 1_500;

/**
 * Starts the node. Resolves once it is listening and has replayed up to its stored commit index, so reads
 * never go back in time. Does not wait for a leader. If it rejects, nothing is left running.
 */
export async function startWorkstation(options: WorkstationOptions): Promise<RunningWorkstation> {
  const restored = await restoreOrBootstrap(options.storage, options.bootstrap, options.joined !== null);
  const outbox = await options.openOutbox();
  const services = new ServiceList();
  const watch = addWatchers(services);
  const core: Core = addCore(services, options, restored);
  const { replica, membership, recovery, barrier } = core;
  const health = addHealth(services, options, core);
  const watchHealth = addHealthListeners(services, health);
  const hasOtherVersions = () => core.transport.otherVersions().size > 0;
  services.add(new UpdateLog({ hasOtherVersions, health, log: options.log }));
  const { library, replicator, secrets, printers, handlers } = addFeatures(
    services,
    options,
    core,
    outbox,
    health,
    () => forecasts.agenda(),
  );
  const source = {
    get shop() {
      return replica.shop;
    },
    printers,
    health,
  };
  const forecasts: Forecaster = services.add(
    new Forecaster(source, (err) => options.log.error({ err }, 'Could not compute the forecast.')),
  );
  const restart = services.add(createRollingRestart(options.node, core, printers, health));

  const { removals, sync, knownBoots } = options;
  // All other services stop first, while the replica still runs.
  const stop = () =>
    services.stop([
      [{ stop: () => membership.drain(DRAIN_TIMEOUT_MS) }],
      [replicator, library, membership, { stop: () => replica.stop() }],
      [secrets, ...[removals, sync, knownBoots].map((file) => ({ stop: () => file.flush() }))],
      [
        ...[outbox, options.controls, options.contacts].map((file) => ({ stop: () => file.saved() })),
        { stop: options.flushWrites },
      ],
      [{ stop: () => core.wasRemoved() && options.shopKeys.erase() }],
    ]);

  let peerAddress: Address;
  try {
    peerAddress = await replica.start();
    membership.listening(peerAddress);
    await core.replayed;
    await services.start(peerAddress);
  } catch (cause) {
    await stop().catch((err: unknown) => options.log.error({ err }, 'Could not stop after a failed start.'));
    throw cause;
  }

  const manage: RequestHandlers['manage'] = async ({ action }, author) => {
    if (action.action !== 'confirmClock')
      return (await recovery.manage(action, author)) ?? membership.manage(action, author);
    core.clock.confirm();
    // The entry carries the confirmed time, so the log no longer contradicts it after a restart.
    await core.submit({ type: 'clock.confirm' }, author);
    return DONE;
  };

  return {
    peerAddress,
    backupSource: { state: () => replica.state, barrier, library, shopKey: (id) => secrets.obtainKey(id) },
    execute: async (command, meta) =>
      recovery.isSuperseded && startsPrint(command)
        ? refuse({ code: 'superseded', params: NO_PARAMS })
        : (checkLiveStart(replica.shop, printers.statuses(), command) ?? core.submit(command, meta)),
    library,
    printers,
    forecasts,
    // `runNode` answers `lan`, which also works without a shop.
    request: serveRequests({ ...handlers, manage } satisfies Omit<RequestHandlers, 'lan'>),
    resultsByKeyPrefix: (prefix) => replica.resultsByKeyPrefix(prefix),
    prepareRestart: (request) => restart.prepare(request),
    handOver: () => membership.handOver(DRAIN_TIMEOUT_MS),
    sleep() {
      void printers.sleep();
      membership.sleep();
    },
    wake() {
      membership.wake();
      printers.start();
      recovery.wake();
    },
    barrier,
    get shop() {
      return replica.shop;
    },
    get appliedIndex() {
      return replica.appliedIndex;
    },
    health,
    watch,
    watchHealth,
    stop,
  };
}

const startsPrint = (command: CommandInput | InternalCommand) =>
  (command.type === 'batch' ? command.commands : [command]).some(({ type }) => type === 'job.start');

/** Passes changes on to clients. Returns the function that subscribes one. */
function addWatchers(services: ServiceList): Workstation['watch'] {
  const watchers = new Set<Watcher>();
  services.add({
    changed(batch) {
      for (const watcher of [...watchers]) watcher.changes(batch);
    },
    reset() {
      for (const watcher of [...watchers]) watcher.reset();
    },
  });
  return (watcher) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };
}

function createRollingRestart(
  self: string,
  { replica, membership, submit }: Core,
  printers: PrinterService,
  health: () => Health,
) {
  return new RollingRestart({
    self,
    roster: () => replica.roster,
    age: () => replica.age,
    health,
    submit,
    handOverVote: (timeoutMs) => membership.handOver(timeoutMs),
    releasePrinters: () => printers.suspend(),
    ownsPrinters: () =>
      [...replica.shop.printers.values()].some(({ connection }) => connection?.owner === self),
    resume() {
      membership.wake();
      printers.start();
    },
  });
}
