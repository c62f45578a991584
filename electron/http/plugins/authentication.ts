/**
 * Authenticates every request on both listeners. Scripts send `Authorization: Bearer TOKEN` (RFC 6750) and browsers a
 * session cookie. A route needs one of them unless its `config` says otherwise. The decision follows the matched
 * route, never the spelling of the URL.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import fastifyCookie from '@fastify/cookie';
import type { FastifyContextConfig, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { OWNER_TOKEN_FILE } from '#shared/contract/access.ts';
import { can, type Permission, V1_CLIENT, viaV1 } from '#shared/domain/access/permissions.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { authorize, type AuthorizedWorkstation } from '../../api/authorize.ts';
import type { ClientSession } from '../../api/client-session.ts';
import {
  type Authenticator,
  type Caller,
  HELD,
  type NewSession,
  ownerCaller,
} from '../auth/authenticator.ts';
import { createSocketSession } from '../auth/client-sessions.ts';
import type { Listener } from '../auth/session-store.ts';
import { authError, CHALLENGE, HttpError } from '../errors.ts';
import { onResponseClosed } from '../responses.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * `public` needs no credential, and `loopback` none on loopback. Nor does `v1`, if the shop has turned that on.
     * An `integration` route checks its own kind of credential.
     */
    access?: 'public' | 'loopback' | 'v1' | 'integration';
    /** Checked before the body is read. Defaults to `shop.view`, which submitters lack. Commands are checked when they are executed. */
    permission?: Permission;
  }
  interface FastifyRequest {
    /** Not set on routes that need no credential, except for `workstation` on `v1`. */
    caller: Caller;
    workstation: AuthorizedWorkstation;
  }
}

export type AuthenticationOptions = Readonly<
  { auth: Authenticator } & (
    { listener: 'loopback'; noAuth: boolean } | { listener: 'lan'; onAuthenticated: (socket: Socket) => void }
  )
>;

/** Authentication as configured for one listener. */
export type HttpAuth = Readonly<{
  auth: Authenticator;
  listener: Listener;
  noAuth: boolean;
  /** Resolves with null if there is neither a token nor a valid cookie. Rejects with HttpError. */
  identify: (request: IncomingMessage) => Promise<Caller | null>;
  /** Authenticates a WebSocket upgrade. Rejects with HttpError. */
  openSession: (request: IncomingMessage) => Promise<ClientSession>;
  /** Ends the browser's session, if it has one, and gives it `next`. */
  replaceSession: (reply: FastifyReply, next: NewSession | null) => Promise<void>;
}>;

const HELP: Readonly<Record<Listener, string>> = {
  loopback: `Sign in, or send Authorization: Bearer TOKEN. The owner's token is in ${OWNER_TOKEN_FILE} in the data folder.`,
  lan: 'Sign in, or send Authorization: Bearer TOKEN. An admin can create a token in Settings.',
};

const V1_HELP =
  'The original API needs Authorization: Bearer TOKEN. To use it without a token, an admin turns on Settings > Connections > API access > More > Original API without a token, or runs "printraft settings --v1 on".';

/** Rejects with Unavailable while the workstation is starting, since it may not have read the shop's setting yet. */
async function isV1Open({ workstation }: Authenticator): Promise<boolean> {
  const isOpen = () => can(workstation.shop, V1_CLIENT, 'shop.view');
  if (!isOpen() && workstation.health().mode === 'starting') await workstation.barrier();
  return isOpen();
}

/** Call after adding the Host and Origin check, and before adding any route. */
export async function registerAuthentication(
  app: FastifyInstance,
  port: () => number,
  options: AuthenticationOptions,
): Promise<HttpAuth> {
  const { auth, listener } = options;
  const noAuth = options.listener === 'loopback' && options.noAuth;
  await app.register(fastifyCookie, { hook: false });
  // Browsers send a cookie to every port of a host. The prefix ties it to one host and HTTPS (RFC 6265bis §4.1.3.2).
  const cookieName = () => `${listener === 'lan' ? '__Host-' : ''}printraft-${port()}`;
  const cookieOf = ({ headers }: IncomingMessage) => app.parseCookie(headers.cookie ?? '')[cookieName()];

  const fromBearer = async (authorization: string): Promise<Caller> => {
    const token = /^Bearer +(\S+)$/i.exec(authorization)?.[1];
    if (token === undefined) throw new HttpError(401, HELP[listener], CHALLENGE);
    const caller = await auth.fromToken(token, listener);
    if (caller === null) throw authError({ ok: false, error: 'invalidToken' });
    return caller;
  };
  const fromCookie = async (request: IncomingMessage): Promise<Caller | null> => {
    const cookie = cookieOf(request);
    const caller = cookie === undefined ? null : await auth.fromCookie(cookie, listener);
    // Browsers send Origin with every write and upgrade.
    if (caller !== null && !isRead(request) && request.headers.origin === undefined)
      throw new HttpError(
        403,
        'Cookie authentication requires an Origin header. Scripts should send Authorization: Bearer TOKEN.',
      );
    return caller;
  };
  const identify = async (request: IncomingMessage): Promise<Caller | null> => {
    if (noAuth) return ownerCaller(listener);
    const { authorization } = request.headers;
    const caller = await (authorization === undefined ? fromCookie(request) : fromBearer(authorization));
    if (caller !== null && options.listener === 'lan') options.onAuthenticated(request.socket);
    return caller;
  };
  const authenticate = async (request: IncomingMessage): Promise<Caller> => {
    const caller = await identify(request);
    if (caller === null) throw new HttpError(401, HELP[listener], CHALLENGE);
    return caller;
  };

  app.decorateRequest('caller');
  app.decorateRequest('workstation');
  app.addHook('onRequest', async (request, reply) => {
    const access = accessOf(request);
    if (access === 'public' || access === 'integration' || (access === 'loopback' && listener === 'loopback'))
      return;
    if (
      access === 'v1' &&
      listener === 'loopback' &&
      !noAuth &&
      request.headers.authorization === undefined
    ) {
      if (!(await isV1Open(auth))) throw new HttpError(401, V1_HELP, CHALLENGE);
      if (settingsOf(auth.workstation.shop).accessHeld) throw authError(HELD);
      request.workstation = authorize(auth.workstation, V1_CLIENT);
      return;
    }
    request.caller = await authenticate(request.raw);
    const { principal } = request.caller;
    request.workstation = authorize(
      auth.workstation,
      access === 'v1' ? viaV1(principal) : principal,
      undefined,
      listener === 'lan',
    );
    request.workstation.require(request.routeOptions.config.permission ?? 'shop.view');
    abortWhenRevoked(auth, request.caller, reply.raw);
  });

  return {
    auth,
    listener,
    noAuth,
    identify,
    openSession: async (request) => createSocketSession(auth, await authenticate(request), noAuth),
    async replaceSession(reply, next) {
      const previous = cookieOf(reply.request.raw);
      if (previous !== undefined) await auth.signOut(previous);
      const cookie = app.serializeCookie(cookieName(), next?.cookie ?? '', {
        maxAge: (next?.lifetimeMs ?? 0) / 1000,
        path: '/',
        httpOnly: true,
        secure: listener === 'lan',
        sameSite: 'strict',
      });
      reply.header('set-cookie', cookie);
    },
  };
}

/** Sets `access` for the routes that are added to `scope` after this call. */
export function setAccess(scope: FastifyInstance, access: FastifyContextConfig['access']): void {
  scope.addHook('onRoute', (route) => {
    route.config = { access, ...route.config };
  });
}

/** The `config` of a route that submitters may use. It must read only through `request.workstation`. */
export const OWN_RECORDS = { permission: 'own.view' } as const;

/** Without a matching route there is nothing to protect, so the URL only chooses between 401 and 404 or 405. */
function accessOf({ is404, routeOptions, url }: FastifyRequest): FastifyContextConfig['access'] {
  if ((is404 || routeOptions.url === '/*') && url.startsWith('/api/v2')) return undefined;
  return is404 ? 'loopback' : routeOptions.config.access;
}

const isRead = ({ method, headers }: IncomingMessage): boolean =>
  (method === 'GET' || method === 'HEAD') && headers.upgrade === undefined;

/** Ends streams and transfers. A write that has fully arrived is still answered: it may be the revocation itself. */
export function abortWhenRevoked(auth: Authenticator, caller: Caller, response: ServerResponse): void {
  const { req: request } = response;
  const unwatch = auth.watch(() => {
    const isAwaitingResult = request.method !== 'GET' && request.complete;
    if (!isAwaitingResult && !caller.isValid()) response.destroy();
  });
  onResponseClosed(response, unwatch);
}
