/**
 * Authenticates LAN requests before any other handling. Scripts send a device token as `Authorization: Bearer
 * TOKEN` (RFC 6750); browsers exchange it for a cookie.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Logger } from '../../logging/logger.ts';
import type { DeviceRow } from '../../../shared/contract/devices.ts';
import type { AuthThrottle } from './auth-throttle.ts';
import { type DeviceStore, hashToken, isTokenShaped } from './devices.ts';
import { normaliseAddress } from './addresses.ts';
import { HttpError } from '../errors.ts';

/** The login page gives the same instructions. */
export const TOKEN_HELP =
  'This device needs an access token. Run printraft devices add NAME on the workstation, then open the link it prints on this device.';

export type Authenticator = Readonly<{
  /**
   * Returns an error unless the request has a valid token. On success, ties the connection to the device, so
   * that removing the device closes it.
   */
  authenticate: (request: IncomingMessage) => HttpError | null;
  /** Returns the token's device. Throws `HttpError` if the token is invalid or the address is blocked. */
  verifyToken: (token: string, request: IncomingMessage) => DeviceRow;
  /** `Set-Cookie` values that start and end a session. */
  cookieFor: (token: string) => string;
  readonly expiredCookie: string;
  /** Stops tracking connections. */
  close: () => void;
}>;

/** The maximum that browsers allow: 400 days (RFC 6265bis §5.5). */
const COOKIE_SECONDS = 400 * 24 * 60 * 60;
/** Query parameters commonly used for tokens. */
const TOKEN_PARAMETER = /^(access_?token|device_?token|token|bearer|authorization|api_?key|key)$/i;
const SAFE_METHODS = new Set(['GET', 'HEAD']);
const CHALLENGE = { 'www-authenticate': 'Bearer realm="PrintRaft"' };

export type AuthenticatorOptions = Readonly<{
  devices: DeviceStore;
  throttle: AuthThrottle;
  /**
   * The server's port. It is part of the cookie name, because browsers send cookies to every port of a host.
   */
  port: () => number;
  log: Logger;
}>;

export function createAuthenticator({
  devices,
  throttle: attempts,
  port,
  log,
}: AuthenticatorOptions): Authenticator {
  const connections = new Map<string, Set<Duplex>>();
  const stopWatching = devices.watchRemoved((id) => {
    const sockets = connections.get(id) ?? [];
    connections.delete(id);
    for (const socket of sockets) socket.destroy();
  });
  // The prefix restricts the cookie to this host, HTTPS and `/` (RFC 6265bis §4.1.3.2).
  const cookieName = () => `__Host-printraft-${port()}`;
  const expiredCookie = () => `${cookieName()}=; ${COOKIE_ATTRIBUTES}; Max-Age=0`;

  const trackConnection = (device: string, socket: Duplex): void => {
    const sockets = connections.get(device) ?? new Set<Duplex>();
    if (sockets.has(socket)) return;
    connections.set(device, sockets.add(socket));
    socket.once('close', () => {
      sockets.delete(socket);
      if (sockets.size === 0 && connections.get(device) === sockets) connections.delete(device);
    });
  };

  const findDevice = (token: string, request: IncomingMessage): DeviceRow | HttpError => {
    const address = normaliseAddress(request.socket.remoteAddress ?? '');
    const waitMs = attempts.retryAfterMs(address);
    if (waitMs > 0) {
      const seconds = Math.ceil(waitMs / 1000);
      return new HttpError(429, `Too many invalid tokens from ${address}. Try again in ${seconds} s.`, {
        'retry-after': String(seconds),
      });
    }
    const device = isTokenShaped(token) ? devices.find(token) : null;
    if (device !== null) return device;
    if (attempts.recordFailure(address, hashToken(token).toString('hex'))) {
      log.warn(`Too many invalid device tokens from ${address}; blocking it for a minute.`);
    }
    return new HttpError(401, `The token is invalid or has been revoked. ${TOKEN_HELP}`, {
      'www-authenticate': `${CHALLENGE['www-authenticate']}, error="invalid_token"`,
    });
  };

  return {
    authenticate: (request) => {
      const { url = '/', method = '', headers } = request;
      if (hasTokenParameter(url)) {
        return new HttpError(
          400,
          'Do not put a token in the URL, where it can be logged. Send it as Authorization: Bearer TOKEN.',
        );
      }
      const { authorization } = headers;
      const bearer = authorization === undefined ? null : parseBearer(authorization);
      const cookie = bearer === null ? readCookie(headers.cookie, cookieName()) : null;
      const token = bearer ?? cookie;
      if (token === null || (authorization !== undefined && bearer === null)) {
        return new HttpError(401, TOKEN_HELP, CHALLENGE);
      }
      const device = findDevice(token, request);
      if (device instanceof HttpError) {
        // Clear a revoked cookie, so that the browser stops sending an invalid token.
        return cookie === null || device.status !== 401
          ? device
          : new HttpError(401, device.message, { ...device.headers, 'set-cookie': expiredCookie() });
      }
      const isPlainRead = SAFE_METHODS.has(method) && headers.upgrade === undefined;
      if (cookie !== null && !isPlainRead && headers.origin === undefined) {
        // Cookies come from browsers, which always send Origin with such requests.
        return new HttpError(
          403,
          'Cookie authentication requires an Origin header. Scripts should send Authorization: Bearer TOKEN.',
        );
      }
      trackConnection(device.id, request.socket);
      return null;
    },
    verifyToken: (token, request) => {
      const device = findDevice(token, request);
      if (device instanceof HttpError) throw device;
      return device;
    },
    cookieFor: (token) => `${cookieName()}=${token}; ${COOKIE_ATTRIBUTES}; Max-Age=${COOKIE_SECONDS}`,
    get expiredCookie() {
      return expiredCookie();
    },
    close: () => {
      stopWatching();
      connections.clear();
    },
  };
}

const COOKIE_ATTRIBUTES = 'Path=/; Secure; HttpOnly; SameSite=Strict';

function parseBearer(authorization: string): string | null {
  return /^Bearer +([A-Za-z0-9._~+/-]+=*)$/i.exec(authorization)?.[1] ?? null;
}

/** Returns null if the cookie is duplicated, which suggests that one was injected. */
function readCookie(header: string | undefined, name: string): string | null {
  const values = (header ?? '')
    .split(';')
    .map((pair) => pair.trim())
    .filter((pair) => pair.startsWith(`${name}=`))
    .map((pair) => pair.slice(name.length + 1));
  return values.length === 1 ? (values[0] ?? null) : null;
}

function hasTokenParameter(url: string): boolean {
  const start = url.indexOf('?');
  if (start < 0) return false;
  return [...new URLSearchParams(url.slice(start + 1)).keys()].some((name) => TOKEN_PARAMETER.test(name));
}
