import { type Listener, LISTENERS } from '#shared/contract/network.ts';

/**
 * The environment variables from which `installer.nsh` takes the ports of its firewall rules, in netsh's notation. One
 * listener whose port can change needs `any`.
 */
export function firewallVariables(listeners: readonly Listener[] = Object.values(LISTENERS)) {
  const portsFor = (protocol: Listener['protocol']) => {
    const own = listeners.filter((listener) => listener.protocol === protocol);
    return own.every(({ isFixed }) => isFixed) ? own.map(({ port }) => port).join(',') : 'any';
  };
  return { PRINTRAFT_TCP_PORTS: portsFor('tcp'), PRINTRAFT_UDP_PORTS: portsFor('udp') };
}
