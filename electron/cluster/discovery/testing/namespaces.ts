/** Virtual hosts and switches: network namespaces joined by veth pairs. Requires root on Linux. */
import { execFileSync } from 'node:child_process';
import { RunningProcess } from '../../../test/support/running-process.ts';

const ip = (...args: readonly string[]) => execFileSync('ip', args, { stdio: ['ignore', 'pipe', 'pipe'] });

function checkSupport(): boolean {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return false;
  try {
    ip('netns', 'list');
    return true;
  } catch (cause) {
    throw new Error('These tests need the ip command from iproute2.', { cause });
  }
}

/** Whether this user can create network namespaces. A warning is printed if not. */
export const canCreateNetworks = checkSupport();
if (!canCreateNetworks) console.warn('NOT TESTED: network namespaces require root on Linux.');

let namespaceCount = 0;
const alive = new Set<string>();

function createNamespace(): string {
  namespaceCount += 1;
  const name = `printraft-${process.pid}-${namespaceCount}`;
  ip('netns', 'add', name);
  alive.add(name);
  ip('-n', name, 'link', 'set', 'lo', 'up');
  return name;
}

function removeNamespace(name: string): void {
  if (!alive.delete(name)) return;
  ip('netns', 'del', name);
}

// Clean up even if the test run ends early.
process.on('exit', () => {
  for (const name of [...alive]) removeNamespace(name);
});

let ports = 0;

/** An isolated layer 2 switch. */
export class Switch {
  readonly namespace = createNamespace();
  #isSplit = false;

  constructor() {
    ip('-n', this.namespace, 'link', 'add', 'br0', 'type', 'bridge');
    ip('-n', this.namespace, 'link', 'set', 'br0', 'up');
  }

  /** Moves a port to one side of a partition. All ports start on side A. */
  movePort(port: string, half: 'A' | 'B'): void {
    const bridge = half === 'A' ? 'br0' : 'br1';
    if (half === 'B' && !this.#isSplit) {
      ip('-n', this.namespace, 'link', 'add', bridge, 'type', 'bridge');
      ip('-n', this.namespace, 'link', 'set', bridge, 'up');
      this.#isSplit = true;
    }
    ip('-n', this.namespace, 'link', 'set', port, 'master', bridge, 'up');
  }

  /** Total packets sent by the connected hosts. */
  packets(): number {
    const links = JSON.parse(
      ip('-n', this.namespace, '-s', '-j', 'link', 'show', 'master', 'br0').toString(),
    ) as { stats64: { rx: { packets: number } } }[];
    return links.reduce((sum, { stats64 }) => sum + stats64.rx.packets, 0);
  }

  remove(): void {
    removeNamespace(this.namespace);
  }
}

/** A host that starts with only loopback. */
export class Host {
  readonly namespace = createNamespace();
  readonly #processes: RunningProcess[] = [];
  readonly #cables = new Map<string, Readonly<{ into: Switch; port: string }>>();

  /**
   * Connects the host to a switch.
   * @param address in CIDR notation: `10.77.0.1/24`
   */
  plug(into: Switch, address: string, name = 'eth0'): void {
    ports += 1;
    const port = `port${ports}`;
    this.#cables.set(name, { into, port });
    const cable = ['type', 'veth', 'peer', 'name', port, 'netns', into.namespace];
    ip('link', 'add', name, 'netns', this.namespace, ...cable);
    ip('-n', into.namespace, 'link', 'set', port, 'master', 'br0', 'up');
    ip('-n', this.namespace, 'addr', 'add', address, 'dev', name);
    ip('-n', this.namespace, 'link', 'set', name, 'up');
  }

  /**
   * Like `plug`, but with a fixed MAC address, so that successive adapters look identical. Disable IPv6
   * first.
   */
  plugWithFixedMac(into: Switch, address: string, name = 'eth0'): void {
    this.plug(into, address, name);
    ip('-n', this.namespace, 'link', 'set', name, 'address', '02:00:00:00:77:01');
  }

  /** Disables IPv6 on adapters added later, so that they send no traffic of their own. */
  withoutIPv6(): this {
    const setting = 'net.ipv6.conf.default.disable_ipv6=1';
    ip('netns', 'exec', this.namespace, 'sysctl', '-qw', setting);
    return this;
  }

  /** Moves the host to one side of the switch's partition. */
  moveToSide(half: 'A' | 'B', name = 'eth0'): void {
    const cable = this.#cables.get(name);
    cable?.into.movePort(cable.port, half);
  }

  /** Blocks multicast to this host, as many access points do. */
  withoutMulticast(name = 'eth0'): void {
    const cable = this.#cables.get(name);
    const setting = ['type', 'bridge_slave', 'mcast_flood', 'off'];
    if (cable !== undefined) ip('-n', cable.into.namespace, 'link', 'set', cable.port, ...setting);
  }

  /** Removes the interface. */
  unplug(name = 'eth0'): void {
    ip('-n', this.namespace, 'link', 'del', name);
  }

  /** Changes the address, as DHCP would. */
  changeAddress(address: string, name = 'eth0'): void {
    ip('-n', this.namespace, 'addr', 'flush', 'dev', name);
    ip('-n', this.namespace, 'addr', 'add', address, 'dev', name);
  }

  addAddress(address: string, name = 'eth0'): void {
    ip('-n', this.namespace, 'addr', 'add', address, 'dev', name);
  }

  /** Adds a default route. The gateway need not exist. */
  route(via: string): void {
    ip('-n', this.namespace, 'route', 'add', 'default', 'via', via);
  }

  /** Blocks inbound connections to the port, as a firewall would. Outbound connections still work. */
  blockPort(port: number): void {
    ip('-n', this.namespace, 'rule', 'add', 'ipproto', 'tcp', 'sport', `${port}`, 'blackhole');
  }

  /** Undoes `blockPort`. */
  unblockPort(port: number): void {
    ip('-n', this.namespace, 'rule', 'del', 'ipproto', 'tcp', 'sport', `${port}`, 'blackhole');
  }

  /** Adds a dead-end `docker0` interface with the address that Docker uses on every machine. */
  installDocker(): void {
    ip('-n', this.namespace, 'link', 'add', 'docker0', 'type', 'veth', 'peer', 'name', 'container');
    ip('-n', this.namespace, 'addr', 'add', '172.17.0.1/16', 'dev', 'docker0');
    for (const name of ['docker0', 'container']) ip('-n', this.namespace, 'link', 'set', name, 'up');
  }

  /** Takes loopback down. */
  isolate(): void {
    ip('-n', this.namespace, 'link', 'set', 'lo', 'down');
  }

  /** Starts a program on this host. */
  run(file: string, args: readonly string[], env: Readonly<Record<string, string>> = {}): RunningProcess {
    const inside = ['netns', 'exec', this.namespace, file, ...args];
    // Node would load all public CAs at startup, and none is needed here.
    const child = new RunningProcess('ip', inside, {
      stdin: true,
      env: { NODE_EXTRA_CA_CERTS: undefined, ...env },
    });
    this.#processes.push(child);
    return child;
  }

  /** Kills the host's processes and removes its namespace. */
  async remove(): Promise<void> {
    await Promise.all(this.#processes.map((child) => child.kill()));
    removeNamespace(this.namespace);
  }
}
