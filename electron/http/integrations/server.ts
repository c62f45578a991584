/**
 * Serves slicers and Spoolman clients on the LAN, over plain HTTP. It has no other routes. Every request carries its
 * own token, so unlike the other servers it needs no Host or Origin check; Fluidd connects from the printer's origin.
 */
import type { Authenticator } from '../auth/authenticator.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { createApp, createCloser, listeningPort } from '../app.ts';
import { machineNames, type MachineNames } from '../lan/addresses.ts';
import { formatHost, type LanServer, listenOn } from '../lan/server.ts';
import { limitConnections, LIMITS } from '../lan/tls-listener.ts';
import { rejectUnknownMethods } from '../plugins/protocol.ts';
import { securityHeaders } from '../plugins/security.ts';
import { httpListenError } from '../listen-errors.ts';
import { registerOctoPrint } from './octoprint.ts';
import { registerSpoolman } from './spoolman/routes.ts';

/** Listens on all addresses. Port 0 picks a free one. Rejects with `ListenError`. */
export async function startIntegrationServer(
  options: Readonly<{ auth: Authenticator; port: number; log: Logger; names?: () => MachineNames }>,
): Promise<LanServer> {
  const { auth, log } = options;
  const app = createApp(auth.workstation, log);
  const destroyAll = limitConnections(app.server, LIMITS);
  app.decorateRequest('workstation');
  app.addHook('onSend', (request, reply, _payload, done) => {
    reply.headers(securityHeaders(undefined));
    // This puts requests without a token under the limit on new connections.
    if (request.getDecorator('workstation') === undefined) reply.header('connection', 'close');
    done();
  });
  rejectUnknownMethods(app);
  const integrations = { auth, listener: 'lan', noAuth: false, log } as const;
  registerOctoPrint(app, integrations);
  registerSpoolman(app, integrations);
  const closeApp = createCloser(app);
  const close = () => {
    destroyAll();
    return closeApp();
  };
  try {
    await listenOn(app, null, options.port);
  } catch (error) {
    await close();
    throw httpListenError(error, 'all addresses', options.port);
  }
  const port = listeningPort(app) ?? options.port;
  const endpoint = () => {
    const { addresses, names } = (options.names ?? machineNames)();
    const hosts = addresses.length === 0 ? ['localhost'] : [...addresses, ...names];
    return { origins: hosts.map((host) => `http://${formatHost(host)}:${port}`), fingerprint: '' };
  };
  return { port, endpoint, close };
}
