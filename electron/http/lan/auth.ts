/**
 * Authenticates LAN requests before any other handling. Scripts send a device token as `Authorization: Bearer
 * TOKEN` (RFC 6750); browsers exchange it for a cookie.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Logger } from '../../logging/logger.ts';
import type { DeviceRow } from '../../../shared/contract/devices.ts';
import type { Attempts } from './auth-throttle.ts';
import { type Devices, digestOf, isTokenShaped } from './devices.ts';
import { plainAddress } from './addresses.ts';
import { Refused } from '../errors.ts';

/** The login page gives the same instructions. */
export const WHAT_TO_DO =
  'This device needs an access token. Run printraft devices add NAME on the workstation, then open the link it prints on this device.';

export type Access = Readonly<{
  /**
   * Returns an error unless the request has a valid token. On success, ties the connection to the device, so
   * that removing the device closes it.
   */
  judge: (request: IncomingMessage) => Refused | null;
  /** Returns the token's device. Throws `HttpError` if the token is invalid or the address is blocked. */
  exchange: (token: string, request: IncomingMessage) => DeviceRow;
  /** `Set-Cookie` values that start and end a session. */
  cookieFor: (token: string) => string;
  readonly endedCookie: string;
  /** Stops tracking connections. */
  close: () => void;
}>;

/** The maximum that browsers allow: 400 days (RFC 6265bis §5.5). */
const COOKIE_SECONDS = 400 * 24 * 60 * 60;
/** Query parameters commonly used for tokens. */
const TOKEN_PARAMETER = /^(access_?token|device_?token|token|bearer|authorization|api_?key|key)$/i;
const SAFE_METHODS = new Set(['GET', 'HEAD']);
const CHALLENGE = { 'www-authenticate': 'Bearer realm="PrintRaft"' };

export type AccessOptions = Readonly<{
  devices: Devices;
  attempts: Attempts;
  /**
   * The server's port. It is part of the cookie name, because browsers send cookies to every port of a host.
   */
  port: () => number;
  log: Logger;
}>;

export function createAccess({ devices, attempts, port, log }: AccessOptions): Access {
  const connections = new Map<string, Set<Duplex>>();
  const stopWatching = devices.watchRemoved((id) => {
    const own = connections.get(id) ?? [];
    connections.delete(id);
    for (const socket of own) socket.destroy();
  });
  // The prefix restricts the cookie to this host, HTTPS and `/` (RFC 6265bis §4.1.3.2).
  const cookieName = () => `__Host-printraft-${port()}`;
  const endedCookie = () => `${cookieName()}=; ${ATTRIBUTES}; Max-Age=0`;

  const hold = (device: string, socket: Duplex): void => {
    const own = connections.get(device) ?? new Set<Duplex>();
    if (own.has(socket)) return;
    connections.set(device, own.add(socket));
    socket.once('close', () => {
      own.delete(socket);
      if (own.size === 0 && connections.get(device) === own) connections.delete(device);
    });
  };

  const find = (token: string, request: IncomingMessage): DeviceRow | Refused => {
    const address = plainAddress(request.socket.remoteAddress ?? '');
    const waitMs = attempts.waitOf(address);
    if (waitMs > 0) {
      const seconds = Math.ceil(waitMs / 1000);
      return new Refused(429, `Too many invalid tokens from ${address}. Try again in ${seconds} s.`, {
        'retry-after': String(seconds),
      });
    }
    const device = isTokenShaped(token) ? devices.find(token) : null;
    if (device !== null) return device;
    if (attempts.failed(address, digestOf(token).toString('hex'))) {
      log.warn(`Too many invalid device tokens from ${address}; blocking it for a minute.`);
    }
    return new Refused(401, `The token is invalid or has been revoked. ${WHAT_TO_DO}`, {
      'www-authenticate': `${CHALLENGE['www-authenticate']}, error="invalid_token"`,
    });
  };

  return {
    judge: (request) => {
      const { url = '/', method = '', headers } = request;
      if (hasTokenParameter(url)) {
        return new Refused(
          400,
          'Do not put a token in the URL, where it can be logged. Send it as Authorization: Bearer TOKEN.',
        );
      }
      const { authorization } = headers;
      const bearer = authorization === undefined ? null : bearerOf(authorization);
      const cookie = bearer === null ? cookieOf(headers.cookie, cookieName()) : null;
      const token = bearer ?? cookie;
      if (token === null || (authorization !== undefined && bearer === null)) {
        return new Refused(401, WHAT_TO_DO, CHALLENGE);
      }
      const device = find(token, request);
      if (device instanceof Refused) {
        // Clear a revoked cookie, so that the browser stops sending an invalid token.
        return cookie === null || device.status !== 401
          ? device
          : new Refused(401, device.message, { ...device.headers, 'set-cookie': endedCookie() });
      }
      const isPlainRead = SAFE_METHODS.has(method) && headers.upgrade === undefined;
      if (cookie !== null && !isPlainRead && headers.origin === undefined) {
        // Cookies come from browsers, which always send Origin with such requests.
        return new Refused(
          403,
          'Cookie authentication requires an Origin header. Scripts should send Authorization: Bearer TOKEN.',
        );
      }
      hold(device.id, request.socket);
      return null;
    },
    exchange: (token, request) => {
      const device = find(token, request);
      if (device instanceof Refused) throw device;
      return device;
    },
    cookieFor: (token) => `${cookieName()}=${token}; ${ATTRIBUTES}; Max-Age=${COOKIE_SECONDS}`,
    get endedCookie() {
      return endedCookie();
    },
    close: () => {
      stopWatching();
      connections.clear();
    },
  };
}

const ATTRIBUTES = 'Path=/; Secure; HttpOnly; SameSite=Strict';

function bearerOf(authorization: string): string | null {
  return /^Bearer +([A-Za-z0-9._~+/-]+=*)$/i.exec(authorization)?.[1] ?? null;
}

/** Returns null if the cookie is duplicated, which suggests that one was injected. */
function cookieOf(header: string | undefined, name: string): string | null {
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
