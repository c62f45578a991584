/** A workstation's HTTP servers: one on loopback, and those for tablets and for slicers on the LAN. */
import type { HealthWarning } from '#shared/contract/health.ts';
import type { LanChange, LanListener, LanResult } from '#shared/contract/lan.ts';
import type { Address } from '../cluster/transport/types.ts';
import { createConcurrencyLimit, IMPORTS } from '../http/concurrency-limit.ts';
import { createSelfSignedSource } from '../http/lan/certificate.ts';
import { ListenError } from '../http/listen-errors.ts';
import type { HttpOptions } from '../http/server.ts';
import { registerWorkstation } from '../platform/local-workstations.ts';
import type { LanAddress } from './config/lan-address.ts';
import { LanAccess, serverOffWarning } from './lan-http.ts';
import type { NetworkWatch } from './network-watch.ts';

type ServersOptions = Omit<HttpOptions, keyof Address | 'imports'> &
  Readonly<{
    directory: string;
    /** The loopback address, or null to serve none. */
    http: Address | null;
    /** Replaces the saved setting of the tablets' server. */
    lanOverride: LanAddress | null;
    names: NetworkWatch['names'];
    /** If set, a loopback port that is in use is reported here, instead of failing the start. */
    onUnavailable: ((warning: HealthWarning) => void) | undefined;
    /** Receives each step that stops something again. The caller runs them in reverse order. */
    addCleanup: (step: () => Promise<unknown>) => void;
  }>;

type HttpServers = Readonly<{
  /** Loads and starts the servers. Call it once. Resolves with the loopback address, or null if there is none. */
  start: () => Promise<Address | null>;
  /** Returns the status of a LAN server, after applying the change if there is one. */
  control: (listener: LanListener, change?: LanChange) => Promise<LanResult>;
}>;

/** The servers' code is loaded only when they start, so that it does not delay the app's window. */
export function createHttpServers(options: ServersOptions): HttpServers {
  const { workstation, auth, uiDirectory, build, metrics, log } = options;
  const { directory, http, names, noAuth, ownerToken, onUnavailable, addCleanup } = options;
  const serving = {
    workstation,
    auth,
    uiDirectory,
    build,
    metrics,
    log,
    imports: createConcurrencyLimit(IMPORTS),
  };
  const lan = {
    tablets: new LanAccess({
      listener: 'tablets',
      directory,
      override: options.lanOverride,
      listen: async (address) => {
        const { startLanServer } = await import('../http/lan/server.ts');
        const certificate = createSelfSignedSource(directory);
        return startLanServer({ ...serving, ...address, names, certificate });
      },
      log,
    }),
    integrations: new LanAccess({
      listener: 'integrations',
      directory,
      override: null,
      listen: async ({ port }) => {
        const { startIntegrationServer } = await import('../http/integrations/server.ts');
        return startIntegrationServer({ auth, port, names, log });
      },
      log,
    }),
  };
  for (const access of Object.values(lan)) addCleanup(() => access.stop());

  const startLoopback = async (address: Address) => {
    const { startHttp } = await import('../http/server.ts');
    addCleanup(await registerWorkstation(directory, address, log));
    try {
      const server = await startHttp({ ...serving, ...address, noAuth, ownerToken });
      addCleanup(() => server.close());
      return server.address;
    } catch (cause) {
      // Another program may have taken the port since it was checked.
      if (!onUnavailable || !(cause instanceof ListenError)) throw cause;
      onUnavailable(serverOffWarning('httpUnavailable', cause));
      return null;
    }
  };
  return {
    async start() {
      // Loopback comes first, because a LAN server waits for its saved setting while that file is locked.
      const address = http && (await startLoopback(http));
      await Promise.all(Object.values(lan).map((access) => access.start()));
      return address;
    },
    control: (listener, change) => lan[listener].control(change),
  };
}
