/** Where this computer can be reached by others, from its network interfaces. Pure. */
import type { NetworkInterfaceInfo } from 'node:os';
import type { Address } from '../shared/contract/address.ts';
import { likeliestFirst } from './network-cards.ts';

/** As many as a roster keeps of a member. */
const MAX_ADDRESSES = 8;

export type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** Whether only this computer itself can reach that. */
export function isLoopback(host: string): boolean {
  return host === '::1' || /^127\./.test(host);
}

/** Whether a socket bound there listens on all interfaces. */
export function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

/**
 * The addresses that others may dial where links are bound to `bound`, likeliest first: IPv4 before IPv6, whose
 * link-local ones mean nothing on another computer.
 */
export function ownAddresses(bound: Address, interfaces: Interfaces): readonly Address[] {
  if (!isWildcard(bound.host)) return [bound];
  const infos = likeliestFirst(interfaces);
  const usable = infos.filter(({ internal, address }) => !internal && !/^fe80:/i.test(address));
  const order = (family: string) =>
    usable.filter((info) => info.family === family).map(({ address }) => address);
  const hosts = bound.host === '::' ? [...order('IPv4'), ...order('IPv6')] : order('IPv4');
  return [...new Set(hosts)].slice(0, MAX_ADDRESSES).map((host) => ({ host, port: bound.port }));
}

/** Which of its addresses this computer has lost. */
export class AddressLosses {
  #had: readonly Address[] = [];

  /**
   * The hosts that are lost with these being its addresses now, each told once. None while it has no address at all:
   * nothing could be dialled anew, and links outlast a Wi-Fi that is back in a moment.
   */
  given(now: readonly Address[]): readonly string[] {
    if (now.length === 0) return [];
    const lost = this.#had.map(({ host }) => host).filter((host) => !now.some((one) => one.host === host));
    this.#had = now;
    return lost;
  }
}
