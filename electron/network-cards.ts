/** The order in which this computer's network interfaces count. Pure. */

/** What containers, virtual machines and VPNs add, as Linux, macOS and Windows call it. */
const VIRTUAL =
  /^(docker|br-|virbr|lx[cd]br|incusbr|podman|cni|vmnet|vboxnet|bridge\d|u?tun|tap|wg|tailscale|zt|vEthernet|VMware|VirtualBox)/i;

/**
 * The same interfaces, with those last that hardly lead to the shop's LAN: only the first few addresses fit into an invitation,
 * and only the first is shown. None is left out, since a name is only a hint.
 */
export function realFirst<T>(
  interfaces: Readonly<Record<string, T>>,
): readonly (readonly [name: string, T])[] {
  const isVirtual = ([name]: readonly [string, T]) => Number(VIRTUAL.test(name));
  return Object.entries(interfaces).sort((one, other) => isVirtual(one) - isVirtual(other));
}

/** What a card gives itself where no router answers (RFC 3927), as on a cable straight to a printer. */
const SELF_ASSIGNED = /^169\.254\./;

/** The addresses of all of them, those first that likely lead to the shop's LAN: given ones, self-assigned ones, those of virtual cards. */
export function likeliestFirst<T extends Readonly<{ address: string }>>(
  interfaces: Readonly<Partial<Record<string, readonly T[] | undefined>>>,
): readonly T[] {
  const ranked = Object.entries(interfaces).flatMap(([name, infos = []]) =>
    infos.map((info) => ({ info, rank: VIRTUAL.test(name) ? 2 : Number(SELF_ASSIGNED.test(info.address)) })),
  );
  return ranked.sort((one, other) => one.rank - other.rank).map(({ info }) => info);
}
