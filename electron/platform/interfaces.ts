/** Ranks network interfaces by how likely they are to reach the LAN. Pure. */

/** Names of container, VM and VPN interfaces on Linux, macOS and Windows. */
const VIRTUAL =
  /^(docker|br-|virbr|lx[cd]br|incusbr|podman|cni|vmnet|vboxnet|bridge\d|u?tun|tap|wg|tailscale|zt|vEthernet|VMware|VirtualBox)/i;

/**
 * Sorts virtual interfaces last, because only a few get a socket.
 * None is dropped, since the name is only a hint.
 */
export function physicalFirst<T>(
  interfaces: Readonly<Record<string, T>>,
): readonly (readonly [name: string, T])[] {
  const isVirtual = ([name]: readonly [string, T]) => Number(VIRTUAL.test(name));
  return Object.entries(interfaces).sort((a, b) => isVirtual(a) - isVirtual(b));
}

/** IPv4 link-local addresses (RFC 3927), as on a direct cable to a printer. */
const SELF_ASSIGNED = /^169\.254\./;

/** A tunnel has no hardware address, and OpenVPN's adapter for Windows has one of its own range. */
const TUNNEL = /^(00:00:00:00:00:00|00:ff:)/i;
/** The host's side of VirtualBox's and VMware's private networks. */
const HOST_ONLY = /^(0a:00:27|00:50:56:c0)/i;

/** The local addresses by which the system reaches each printer and peer, and the internet. */
export type Routes = Readonly<{ toShop: readonly string[]; toInternet: string | null }>;
export const NO_ROUTES: Routes = { toShop: [], toInternet: null };

/**
 * Returns all addresses, starting with the one that reaches most of the shop. Without printers or peers, that is the
 * default route's, unless a VPN has taken it. The rest are in order: assigned, self-assigned, then virtual.
 */
export function rankAddresses<T extends Readonly<{ address: string; mac?: string }>>(
  interfaces: Readonly<Partial<Record<string, readonly T[] | undefined>>>,
  { toShop, toInternet }: Routes,
): readonly T[] {
  const guess = (name: string, { address, mac = '' }: T) => {
    if (TUNNEL.test(mac) || HOST_ONLY.test(mac)) return 3;
    if (address === toInternet) return 0;
    return VIRTUAL.test(name) ? 3 : SELF_ASSIGNED.test(address) ? 2 : 1;
  };
  const ranked = Object.entries(interfaces).flatMap(([name, infos = []]) =>
    infos.map((info) => ({
      info,
      reached: toShop.filter((source) => source === info.address).length,
      rank: guess(name, info),
    })),
  );
  return ranked.sort((a, b) => b.reached - a.reached || a.rank - b.rank).map(({ info }) => info);
}
