/** Where links may listen and dial. */
import { formatAddress } from '../../shared/contract/address.ts';
import { Troubled, trouble } from '../../shared/contract/troubles.ts';
import type { Address } from './types.ts';

/** An address that links cannot use; the message is one sentence for the user. */
export class LinkAddressError extends Error {
  override readonly name = 'LinkAddressError';
}

/** The address is fine, and yet listening there failed; the message is one sentence for the user. */
export class LinkListenError extends Troubled {
  override readonly name = 'LinkListenError';
}

/** Throws LinkAddressError unless there is a host and a port; port 0 (any free one) is for listening only. */
export function assertLinkAddress(address: Address, purpose: 'listen' | 'dial'): void {
  const { host, port } = address;
  if (host === '') throw new LinkAddressError(`Cannot ${purpose} on port ${port} of no address.`);
  if (!Number.isInteger(port) || port < (purpose === 'listen' ? 0 : 1) || port > 65_535) {
    throw new LinkAddressError(`Cannot ${purpose} on ${formatAddress(address)}: ${port} is not a port.`);
  }
}

/** A host as sockets name it: IPv4 that came in on an IPv6 socket is IPv4 (RFC 4291 §2.5.5.2). */
export function plainHost(host: string | undefined): string {
  return (host ?? '').replace(/^::ffff:(?=\d+\.\d+\.\d+\.\d+$)/i, '');
}

/** The failure of a listening socket, as a sentence. */
export function listenError(address: Address, cause: unknown): LinkListenError {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : 'unknown error';
  const why =
    code === 'EADDRINUSE'
      ? trouble('otherProgram')
      : code === 'EACCES'
        ? trouble('notThisPort')
        : code === 'EADDRNOTAVAIL'
          ? trouble('notThisAddress')
          : code;
  return new LinkListenError(trouble('cannotListen', { address: formatAddress(address), why }), { cause });
}
