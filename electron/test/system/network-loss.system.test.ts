/**
 * A workstation with Ethernet and Wi-Fi loses the interface that its connections use. Packets are dropped
 * silently.
 */
import { describe, expect, it } from 'vitest';
import { canCreateNetworks } from '../../cluster/discovery/testing/namespaces.ts';
import { createComputers, bootstrapShop, createInvitation, createNetwork } from '../support/lan-setup.ts';
import type { LanWorkstation } from '../support/lan-workstation.ts';
import { until } from '../support/until.ts';

const TIMEOUT_MS = 60_000;

/** Returns the hosts of reachable members, or an empty list unless the shop is healthy. */
async function reachableHosts(node: LanWorkstation): Promise<readonly string[]> {
  const now = await node.membership();
  if (now?.mode !== 'healthy') return [];
  return now.members
    .flatMap(({ reachable, peerAddress }) => (reachable && peerAddress !== null ? [peerAddress.host] : []))
    .sort();
}

describe.runIf(canCreateNetworks)('a workstation that loses Ethernet but still has Wi-Fi', () => {
  it('reconnects immediately instead of waiting for the idle timeout', async () => {
    const lan = createNetwork();
    const laptop = await bootstrapShop(lan);
    const text = await createInvitation(laptop, 'invitation');
    const others = await createComputers(lan, [2, 3]);
    for (const node of others) node.start('--join', text);
    const all = [laptop, ...others];
    const allReachItAt = async (host: string) =>
      (await Promise.all(all.map(reachableHosts))).every(
        (hosts) => hosts.length === 3 && hosts.includes(host),
      );
    await until('connectivity over Ethernet', () => allReachItAt('10.77.0.1'), TIMEOUT_MS);
    laptop.host.plug(lan, '10.77.0.21/24', 'wlan0');

    laptop.host.unplug('eth0');

    await until('connectivity over Wi-Fi', () => allReachItAt('10.77.0.21'), TIMEOUT_MS);
    expect(await laptop.addPrinter('P-wifi')).toBe(true);
    for (const node of all) {
      const metrics = await node.request('GET', '/metrics');
      expect(metrics).toContain('printraft_dropped_total{reason="silent"} 0\n');
    }
  });
});
