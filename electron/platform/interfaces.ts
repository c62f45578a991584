/** Ranks network interfaces by how likely they are to reach the LAN. Pure. */

/** Names of container, VM and VPN interfaces on Linux, macOS and Windows. */
const VIRTUAL =
  /^(docker|br-|virbr|lx[cd]br|incusbr|podman|cni|vmnet|vboxnet|bridge\d|u?tun|tap|wg|tailscale|zt|vEthernet|VMware|VirtualBox)/i;

/**
 * Sorts virtual interfaces last, because invitations hold only a few addresses and the UI shows only the
 * first. None is dropped, since the name is only a hint.
 */
export function physicalFirst<T>(
  interfaces: Readonly<Record<string, T>>,
): readonly (readonly [name: string, T])[] {
  const isVirtual = ([name]: readonly [string, T]) => Number(VIRTUAL.test(name));
  return Object.entries(interfaces).sort((a, b) => isVirtual(a) - isVirtual(b));
}

/** IPv4 link-local addresses (RFC 3927), as on a direct cable to a printer. */
const SELF_ASSIGNED = /^169\.254\./;

/** Returns all addresses in order: assigned, self-assigned, then virtual. */
export function rankAddresses<T extends Readonly<{ address: string }>>(
  interfaces: Readonly<Partial<Record<string, readonly T[] | undefined>>>,
): readonly T[] {
  const ranked = Object.entries(interfaces).flatMap(([name, infos = []]) =>
    infos.map((info) => ({ info, rank: VIRTUAL.test(name) ? 2 : Number(SELF_ASSIGNED.test(info.address)) })),
  );
  return ranked.sort((a, b) => a.rank - b.rank).map(({ info }) => info);
}
