/**
 * Screens connections before the costly TLS handshake: limits them per network and peeks at the first byte to
 * give plain HTTP a helpful error. Connections stay rate-limited until they present a credential.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { UNAUTHENTICATED_TIME_BUDGET, ThrottledStream } from '../../platform/rate-limit/throttled-stream.ts';
import { type RateLimit, TokenBuckets } from '../../platform/rate-limit/token-buckets.ts';
import { rateLimitKey } from './addresses.ts';
import { rawErrorResponse } from '../errors.ts';

export type ListenerLimits = Readonly<{
  /** Concurrent connections per network. */
  open: number;
  /** New connections per network within `windowMs`. */
  newConnections: number;
  windowMs: number;
  /** Timeout for the first byte. */
  firstByteTimeoutMs: number;
  /** Event loop budget in ms for one network's unauthenticated connections. */
  unauthenticated: RateLimit;
}>;

export const LIMITS: ListenerLimits = {
  open: 64,
  newConnections: 300,
  windowMs: 10_000,
  firstByteTimeoutMs: 10_000,
  unauthenticated: UNAUTHENTICATED_TIME_BUDGET,
};

/** The first byte of a TLS record that begins a handshake (RFC 8446 §5.1). */
const HANDSHAKE = 0x16;
const MAX_NETWORKS = 4096;
/**
 * Estimated cost of an unauthenticated response. It cannot be measured while reading, because the work starts
 * only after the previous response is sent.
 */
const RESPONSE_COST_MS = 0.5;

type Network = { open: number; newConnections: number; since: number };

export type TlsGuard = Readonly<{
  /** Marks the connection as authenticated. */
  trust: (socket: Socket) => void;
  destroyAll: () => void;
}>;

/** Intercepts an HTTPS server's incoming connections. */
export function installTlsGuard(server: Server, limits: ListenerLimits = LIMITS): TlsGuard {
  const tlsListeners = server.listeners('connection') as ((this: Server, socket: Duplex) => void)[];
  server.removeAllListeners('connection');
  const limiter = createStreamLimiter(server, new TokenBuckets(limits.unauthenticated));
  const destroyAll = limitConnections(server, limits, (socket, name) => {
    const timer = setTimeout(() => socket.destroy(), limits.firstByteTimeoutMs);
    socket.once('close', () => clearTimeout(timer));
    socket.once('readable', () => {
      clearTimeout(timer);
      const first = socket.read() as Buffer | null;
      if (first === null) socket.destroy();
      else if (first[0] === HANDSHAKE) {
        // Put the bytes back for TLS to read.
        socket.unshift(first);
        const stream = limiter.of(socket, name);
        for (const listener of tlsListeners) listener.call(server, stream);
      } else {
        const message = 'This port accepts HTTPS only. Use an https:// URL.';
        socket.end(rawErrorResponse(400, message), () => socket.destroy());
      }
    });
  });
  return { trust: limiter.trust, destroyAll };
}

/** Drops the connections that exceed their network's limits. Returns a function that destroys all the others. */
export function limitConnections(
  server: Server,
  limits: ListenerLimits,
  onAdmitted?: (socket: Socket, network: string) => void,
): () => void {
  const networks = new Map<string, Network>();
  const sockets = new Set<Socket>();

  const admit = (name: string): Network | null => {
    const now = performance.now();
    let network = networks.get(name);
    if (network === undefined) {
      if (networks.size >= MAX_NETWORKS) evictIdle(networks, now - limits.windowMs);
      if (networks.size >= MAX_NETWORKS) return null;
      network = { open: 0, newConnections: 0, since: now };
      networks.set(name, network);
    }
    if (now - network.since >= limits.windowMs) {
      network.since = now;
      network.newConnections = 0;
    }
    network.newConnections += 1;
    return network.open < limits.open && network.newConnections <= limits.newConnections ? network : null;
  };

  server.on('connection', (socket: Socket) => {
    socket.on('error', () => socket.destroy());
    const name = rateLimitKey(socket.remoteAddress ?? '');
    const network = admit(name);
    if (network === null) {
      socket.destroy();
      return;
    }
    network.open += 1;
    sockets.add(socket);
    socket.once('close', () => {
      network.open -= 1;
      sockets.delete(socket);
    });
    onAdmitted?.(socket, name);
  });

  return () => {
    for (const socket of sockets) socket.destroy();
  };
}

/** Creates the rate-limited streams underneath TLS and maps each TLS socket back to its stream. */
function createStreamLimiter(server: Server, budget: TokenBuckets) {
  const streams = new WeakMap<Socket, ThrottledStream>();
  // Node does not expose a TLS socket's underlying stream, but the handshake completes while that stream is
  // emitting data.
  let emitting: ThrottledStream | null = null;
  server.prependListener('secureConnection', (socket: TLSSocket) => {
    // HTTP removes its error listener when it rejects CONNECT, but Electron's TLS can still emit errors for
    // trailing data.
    socket.on('error', () => undefined);
    if (emitting === null) {
      socket.destroy();
      return;
    }
    streams.set(socket, emitting);
    emitting.attachTls(socket);
    emitting.markSecured();
  });
  for (const event of ['request', 'checkExpectation']) {
    server.prependListener(event, ({ socket }: IncomingMessage) =>
      streams.get(socket)?.charge(RESPONSE_COST_MS),
    );
  }
  return {
    of: (socket: Socket, network: string): ThrottledStream => {
      const stream = new ThrottledStream(socket, budget, network);
      return stream.prependListener('data', () => (emitting = stream));
    },
    trust: (socket: Socket): void => streams.get(socket)?.trust(),
  };
}

function evictIdle(networks: Map<string, Network>, before: number): void {
  for (const [name, { open, since }] of networks) if (open === 0 && since < before) networks.delete(name);
}
