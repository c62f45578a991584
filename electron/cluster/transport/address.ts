/** Validates the addresses that the transport listens on and dials. */
import { formatAddress } from '#shared/contract/address.ts';
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import type { Address } from './types.ts';

/** The address is invalid. The message is shown to the user. */
export class TransportAddressError extends Error {
  override readonly name = 'TransportAddressError';
}

/** The address is valid, but listening on it failed. The message is shown to the user. */
export class TransportListenError extends SystemError {
  override readonly name = 'TransportListenError';
}

/**
 * Throws TransportAddressError unless host and port are valid. Port 0 (any free port) is allowed only for
 * listening.
 */
export function assertTransportAddress(address: Address, purpose: 'listen' | 'dial'): void {
  const { host, port } = address;
  if (host === '') throw new TransportAddressError(`Cannot ${purpose} on port ${port} without a host.`);
  if (!Number.isInteger(port) || port < (purpose === 'listen' ? 0 : 1) || port > 65_535) {
    throw new TransportAddressError(`Cannot ${purpose} on ${formatAddress(address)}: ${port} is not a port.`);
  }
}

/** Converts an IPv4-mapped IPv6 address to plain IPv4 (RFC 4291 §2.5.5.2). */
export function normaliseHost(host: string | undefined): string {
  return (host ?? '').replace(/^::ffff:(?=\d+\.\d+\.\d+\.\d+$)/i, '');
}

/** Wraps a socket's listen error in a user-facing one. */
export function listenError(address: Address, cause: unknown): TransportListenError {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : 'unknown error';
  const reason =
    code === 'EADDRINUSE'
      ? errorDetail('addressInUse')
      : code === 'EACCES'
        ? errorDetail('portNotAllowed')
        : code === 'EADDRNOTAVAIL'
          ? errorDetail('addressNotAvailable')
          : code;
  return new TransportListenError(
    errorDetail('peerListenFailed', { address: formatAddress(address), reason }),
    {
      cause,
    },
  );
}
