/**
 * Screens connections before the costly TLS handshake: limits them per network and peeks at the first byte to
 * give plain HTTP a helpful error. Connections stay rate-limited until they present a device token.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { OF_A_STRANGER, RationedStream } from '../../rations/rationed-stream.ts';
import { type Ration, TokenBuckets } from '../../rations/token-buckets.ts';
import { networkOf } from './addresses.ts';
import { rawRefusal } from '../errors.ts';

export type DoorLimits = Readonly<{
  /** Concurrent connections per network. */
  open: number;
  /** New connections per network within `windowMs`. */
  fresh: number;
  windowMs: number;
  /** Timeout for the first byte. */
  silenceMs: number;
  /** Event loop budget in ms for one network's unauthenticated connections. */
  strangers: Ration;
}>;

export const LIMITS: DoorLimits = {
  open: 64,
  fresh: 300,
  windowMs: 10_000,
  silenceMs: 10_000,
  strangers: OF_A_STRANGER,
};

/** The first byte of a TLS record that begins a handshake (RFC 8446 §5.1). */
const HANDSHAKE = 0x16;
const MAX_NETWORKS = 4096;
/**
 * Estimated cost of an unauthenticated response. It cannot be measured while reading, because the work starts
 * only after the previous response is sent.
 */
const ANSWER_MS = 0.5;

type Network = { open: number; fresh: number; since: number };

export type TlsDoor = Readonly<{
  /** Marks the connection as authenticated. */
  trust: (socket: Socket) => void;
  cut: () => void;
}>;

/** Intercepts an HTTPS server's incoming connections. */
export function standBefore(server: Server, limits: DoorLimits = LIMITS): TlsDoor {
  const serve = server.listeners('connection') as ((this: Server, socket: Duplex) => void)[];
  server.removeAllListeners('connection');
  const networks = new Map<string, Network>();
  const sockets = new Set<Socket>();
  const rations = ration(server, new TokenBuckets(limits.strangers));

  const admit = (name: string): Network | null => {
    const now = performance.now();
    let network = networks.get(name);
    if (network === undefined) {
      if (networks.size >= MAX_NETWORKS) forgetIdle(networks, now - limits.windowMs);
      if (networks.size >= MAX_NETWORKS) return null;
      network = { open: 0, fresh: 0, since: now };
      networks.set(name, network);
    }
    if (now - network.since >= limits.windowMs) {
      network.since = now;
      network.fresh = 0;
    }
    network.fresh += 1;
    return network.open < limits.open && network.fresh <= limits.fresh ? network : null;
  };

  server.on('connection', (socket: Socket) => {
    socket.on('error', () => socket.destroy());
    const name = networkOf(socket.remoteAddress ?? '');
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
    const timer = setTimeout(() => socket.destroy(), limits.silenceMs);
    socket.once('close', () => clearTimeout(timer));
    socket.once('readable', () => {
      clearTimeout(timer);
      const first = socket.read() as Buffer | null;
      if (first === null) socket.destroy();
      else if (first[0] === HANDSHAKE) {
        // Put the bytes back for TLS to read.
        socket.unshift(first);
        const stream = rations.of(socket, name);
        for (const listener of serve) listener.call(server, stream);
      } else {
        const words = 'This port accepts HTTPS only. Use an https:// URL.';
        socket.end(rawRefusal(400, words), () => socket.destroy());
      }
    });
  });

  return {
    trust: rations.trust,
    cut: () => {
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Creates the rate-limited streams underneath TLS and maps each TLS socket back to its stream. */
function ration(server: Server, time: TokenBuckets) {
  const streams = new WeakMap<Socket, RationedStream>();
  // Node does not expose a TLS socket's underlying stream, but the handshake completes while that stream is
  // emitting data.
  let handsOn: RationedStream | null = null;
  server.prependListener('secureConnection', (socket: TLSSocket) => {
    // HTTP removes its error listener when it rejects CONNECT, but Electron's TLS can still emit errors for
    // trailing data.
    socket.on('error', () => undefined);
    if (handsOn === null) return void socket.destroy();
    streams.set(socket, handsOn);
    handsOn.carries(socket);
    handsOn.secured();
  });
  for (const asked of ['request', 'checkExpectation']) {
    server.prependListener(asked, ({ socket }: IncomingMessage) => streams.get(socket)?.charge(ANSWER_MS));
  }
  return {
    of: (socket: Socket, network: string): RationedStream => {
      const stream = new RationedStream(socket, time, network);
      return stream.prependListener('data', () => (handsOn = stream));
    },
    trust: (socket: Socket): void => streams.get(socket)?.trust(),
  };
}

function forgetIdle(networks: Map<string, Network>, before: number): void {
  for (const [name, { open, since }] of networks) if (open === 0 && since < before) networks.delete(name);
}
