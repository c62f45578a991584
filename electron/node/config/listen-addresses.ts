/** Resolves listen addresses: from flags, else from the shop's records, else the defaults. */
import {
  thrownToReport,
  type ErrorDetail,
  SystemError,
  errorDetail,
} from '#shared/contract/system-errors.ts';
import { LISTENERS } from '#shared/contract/network.ts';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { assertHttpHost, httpListenError } from '../../http/listen-errors.ts';
import type { LanAddress } from './lan-address.ts';
import { assertTransportAddress, listenError } from '../../cluster/transport/address.ts';
import type { Address } from '../../cluster/transport/types.ts';
import type { MembershipRecord } from '../data-dir/shop-file.ts';

export const DEFAULT_HTTP: Address = { host: '127.0.0.1', port: 5100 };
export const DEFAULT_PEER_ADDRESS: Address = { host: '0.0.0.0', port: LISTENERS.peers.port };

export type RequestedAddresses = Readonly<{ http: Address | undefined; peerAddress: Address | undefined }>;
/** With `allowPeerPortFallback`, no peer expects this port, so the next free one may be used. */
export type ListenAddresses = Readonly<{
  http: Address;
  peerAddress: Address;
  allowPeerPortFallback: boolean;
}>;

/** In a multi-node shop, peers dial the addresses in the first log entry. Pure. */
export function resolveListenAddresses(
  requested: RequestedAddresses,
  membership: MembershipRecord | null,
): ListenAddresses {
  const members = membership?.bootstrap.members ?? [];
  const self = members.length > 1 ? members.find(({ id }) => id === membership?.node) : undefined;
  return {
    http: requested.http ?? self?.http ?? DEFAULT_HTTP,
    peerAddress: requested.peerAddress ?? self?.peerAddress ?? DEFAULT_PEER_ADDRESS,
    allowPeerPortFallback: requested.peerAddress === undefined && self === undefined,
  };
}

/** A listen address is unavailable. The message is shown to the user. */
export class ListenAddressError extends SystemError {
  override readonly name = 'ListenAddressError';
}

/**
 * Checks that HTTP can bind, and resolves port 0. Rejects with ListenError (not loopback) or
 * ListenAddressError (in use or not permitted).
 */
export async function probeHttpAddress(address: Address): Promise<Address> {
  const host = assertHttpHost(address.host);
  try {
    return { ...address, port: await tryListen({ ...address, host }) };
  } catch (cause) {
    throw new ListenAddressError(withFlagHint(httpListenError(cause, host, address.port), '--http'), {
      cause,
    });
  }
}

/** Checks that LAN HTTPS can bind, and resolves port 0. Rejects with ListenAddressError. */
export async function probeLanAddress(address: LanAddress): Promise<LanAddress> {
  const { host, port } = address;
  try {
    return { host, port: await tryListen(host === null ? { port } : { host, port }) };
  } catch (cause) {
    const failure = httpListenError(cause, host ?? 'all addresses', port);
    throw new ListenAddressError(withFlagHint(failure, '--lan-http'), { cause });
  }
}

/** The number of further ports to try if `allowPeerPortFallback` is set. */
const MAX_PEER_PORT_ATTEMPTS = 100;

/**
 * Returns the peer address, or the next free port if `allowPeerPortFallback` is set. Rejects if the address is invalid,
 * or with ListenAddressError if it is unavailable.
 */
export async function findPeerAddress(
  { peerAddress, allowPeerPortFallback }: ListenAddresses,
  taken: Address,
): Promise<Address> {
  assertTransportAddress(peerAddress, 'listen');
  const last = allowPeerPortFallback
    ? Math.min(peerAddress.port + MAX_PEER_PORT_ATTEMPTS, 65_535)
    : peerAddress.port;
  let failure: ListenAddressError | null = null;
  for (let port = peerAddress.port; port <= last; port += 1) {
    const address = { ...peerAddress, port };
    if (port === taken.port) {
      failure ??= new ListenAddressError(errorDetail('portConflict', { port }));
      continue;
    }
    try {
      return { ...peerAddress, port: await tryListen(address) };
    } catch (cause) {
      failure ??= new ListenAddressError(withFlagHint(listenError(address, cause), '--link'), { cause });
    }
  }
  throw failure ?? new ListenAddressError(errorDetail('noFreePort', { port: peerAddress.port }));
}

/** Whether the address can be bound right now. */
export async function isFree(address: Address): Promise<boolean> {
  return tryListen(address).then(
    () => true,
    () => false,
  );
}

/** Binds briefly and returns the port. Rejects with the system error. */
async function tryListen(address: Readonly<{ host?: string; port: number }>): Promise<number> {
  const server = createServer();
  server.listen({ ...address, exclusive: true });
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

/** Adds a hint about which flag to change. */
function withFlagHint(cause: Error, flag: string): ErrorDetail {
  const { message, reason } = thrownToReport(cause);
  return errorDetail('listenFailedWithHint', { detail: reason ?? message.replace(/\.$/, ''), flag });
}
