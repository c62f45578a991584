/**
 * A workstation with Ethernet and Wi-Fi loses the interface that its connections use. Packets are dropped
 * silently.
 */
import { describe, expect, it } from 'vitest';
import { mayMakeNetworks } from './discovery/testing/namespaces.ts';
import { computers, founded, invitation, network } from './testing/lan-people.ts';
import type { LanWorkstation } from './testing/lan-workstation.ts';
import { until } from './testing/until.ts';

const PATIENCE_MS = 60_000;

/** Returns the hosts of reachable members, or an empty list unless the shop is healthy. */
async function reachedAt(one: LanWorkstation): Promise<readonly string[]> {
  const now = await one.membership();
  if (now?.mode !== 'well') return [];
  return now.members.flatMap(({ reachable, link }) => (reachable && link !== null ? [link.host] : [])).sort();
}

describe.runIf(mayMakeNetworks)("a workstation that loses Ethernet but still has Wi-Fi", () => {
  it("reconnects immediately instead of waiting for the idle timeout", async () => {
    const lan = network();
    const laptop = await founded(lan);
    const text = await invitation(laptop, 'invitation');
    const others = await computers(lan, [2, 3]);
    for (const one of others) one.start('--join', text);
    const all = [laptop, ...others];
    const allReachItAt = async (host: string) =>
      (await Promise.all(all.map(reachedAt))).every((hosts) => hosts.length === 3 && hosts.includes(host));
    await until('all reach it by cable', () => allReachItAt('10.77.0.1'), PATIENCE_MS);
    laptop.host.plug(lan, '10.77.0.21/24', 'wlan0');

    laptop.host.unplug('eth0');

    await until('all reach it by Wi-Fi', () => allReachItAt('10.77.0.21'), PATIENCE_MS);
    expect(await laptop.adds('P-wifi')).toBe(true);
    for (const one of all) {
      const metrics = await one.ask('GET', '/metrics');
      expect(metrics).toContain('printraft_dropped_total{reason="silent"} 0\n');
    }
  });
});
