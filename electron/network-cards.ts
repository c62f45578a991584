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
