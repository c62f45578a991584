/** Tests discovery between workstations in separate network namespaces, over various topologies. */
import { DNSPacket } from 'dns-js';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { until } from '../support/until.ts';
import type { DiscoveryOptions } from '../../cluster/discovery/discovery.ts';
import { type LanNode, createAnnouncement, startNode } from '../../cluster/discovery/testing/lan-node.ts';
import { Host, canCreateNetworks, Switch } from '../../cluster/discovery/testing/namespaces.ts';
import { buildPrograms, type Programs } from '../../cluster/discovery/testing/programs.ts';
import type { Announcement } from '../../cluster/discovery/types.ts';

let programs: Programs;
const hosts: Host[] = [];
const switches: Switch[] = [];

function newSwitch(): Switch {
  const created = new Switch();
  switches.push(created);
  return created;
}

/** Creates a host and connects it to the switch, if one is given. */
function createHost(into: Switch | null = null, address = ''): Host {
  const created = new Host();
  hosts.push(created);
  if (into !== null) created.plug(into, address);
  return created;
}

const start = (host: Host, node: string | Announcement | null, options: DiscoveryOptions = {}) =>
  startNode(programs.node, host, node, options);

/** Waits until the LAN has been quiet long enough for every node to send without delay (RFC 6762 §6). */
async function waitForSilence(lan: Switch): Promise<void> {
  let packets = lan.packets();
  let since = performance.now();
  await until('silence', () => {
    const now = lan.packets();
    if (now !== packets) {
      packets = now;
      since = performance.now();
    }
    return performance.now() - since > 1_100;
  });
}

/** Only for tests in which the passing of time is the point. */
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Short TTL for tests that wait for an announcement to expire. */
const SHORT_TTL = { ttlSeconds: 3 };
/**
 * Deadline for updates that are sent immediately, generous enough for a loaded machine. A missed update would
 * take 120 s or never arrive.
 */
const PROMPT_DEADLINE_MS = 5_000;

describe.runIf(canCreateNetworks)('discovery', () => {
  beforeAll(async () => {
    programs = await buildPrograms();
  });
  afterAll(() => programs.remove());
  afterEach(async () => {
    await Promise.all(hosts.splice(0).map((host) => host.remove()));
    for (const lanSwitch of switches.splice(0)) lanSwitch.remove();
  });

  describe('finds peers', () => {
    it.each([
      ['with a default route', true],
      ['on an isolated switch', false],
    ])('within a second %s', async (_label, hasRoute) => {
      const lan = newSwitch();
      const a = createHost(lan, '10.77.0.1/24');
      const b = createHost(lan, '10.77.0.2/24');
      if (hasRoute) for (const host of [a, b]) host.route('10.77.0.254');
      const first = await start(a, 'a');
      await waitForSilence(lan);
      const unjoined = createAnnouncement('b', { clusterId: null, shop: '', port: 7_105 });
      const second = await start(b, unjoined);
      const elapsed = await Promise.all([first.waitForPeers(['b']), second.waitForPeers(['a'])]);
      console.info(`found in ${elapsed.join(' and ')} ms`);
      // The first query must have been enough: the second follows a second later.
      expect(Math.max(...elapsed)).toBeLessThan(900);
      expect(second.peers()).toEqual([{ ...createAnnouncement('a'), hosts: ['10.77.0.1'] }]);
      expect(first.peers()).toEqual([{ ...unjoined, hosts: ['10.77.0.2'] }]);
    });

    it('at all their addresses, over Ethernet and Wi-Fi', async () => {
      const cable = newSwitch();
      const wifi = newSwitch();
      const a = createHost(cable, '10.77.0.1/24');
      const b = createHost(cable, '10.77.0.2/24');
      for (const [n, host] of [a, b].entries()) host.plug(wifi, `10.78.0.${n + 1}/24`, 'wlan0');
      const c = createHost(wifi, '10.78.0.3/24');
      const nodes = await Promise.all([start(a, 'a'), start(b, 'b'), start(c, 'c')]);
      await Promise.all(nodes.map((node, n) => node.waitForPeers(['a', 'b', 'c'].filter((_, m) => m !== n))));
      const [first, , third] = nodes;
      const hostsOf = (node: LanNode, name: string) =>
        [...(node.peers().find((seen) => seen.node === name)?.hosts ?? [])].sort();
      await until('both addresses', () => hostsOf(first, 'b').join() === '10.77.0.2,10.78.0.2');
      expect(hostsOf(first, 'c')).toEqual(['10.78.0.3']);
      expect(hostsOf(third, 'a')).toEqual(['10.78.0.1']);
      expect(nodes.map((node) => node.sockets())).toEqual([2, 2, 1]);
    });

    it('on the same machine, with or without a network', async () => {
      const plugged = createHost(newSwitch(), '10.77.0.1/24');
      const a = await start(plugged, 'a');
      const b = await start(plugged, 'b');
      await Promise.all([a.waitForPeers(['b']), b.waitForPeers(['a'])]);
      const alone = createHost();
      const c = await start(alone, 'c', { loopback: true });
      const d = await start(alone, 'd', { loopback: true });
      await Promise.all([c.waitForPeers(['d']), d.waitForPeers(['c'])]);
      expect(c.peers()[0]?.hosts).toEqual(['127.0.0.1']);
    });

    it('among thirty nodes, with one socket each and little traffic afterwards', async () => {
      const lan = newSwitch();
      const names = Array.from({ length: 30 }, (_, n) => `n${n + 1}`);
      const without = (n: number) => names.filter((_, m) => m !== n);
      const nodes = await Promise.all(
        names.map((name, n) => {
          const host = createHost().withoutIPv6();
          host.plug(lan, `10.77.0.${n + 1}/24`);
          return start(host, name);
        }),
      );
      await Promise.all(nodes.map((node, n) => node.waitForPeers(without(n), 60_000)));
      expect(new Set(nodes.map((node) => node.sockets()))).toEqual(new Set([1]));
      // Wait for every node's second announcement.
      await sleep(1_500);
      const before = lan.packets();
      for (const node of nodes) node.send({ do: 'refresh' });
      await sleep(3_000);
      const perSecond = (lan.packets() - before) / 3;
      console.info(`thirty nodes refreshing: ${perSecond.toFixed(1)} packets a second on the whole LAN`);
      // Each node queries two or three times. Without known-answer suppression the rate would be about a
      // hundred.
      expect(perSecond).toBeLessThan(45);
      expect(nodes.map((node) => node.peers().length)).toEqual(names.map(() => 29));
    });
  });

  describe('recovers from', () => {
    it('starting without a network', async () => {
      const lan = newSwitch();
      const other = await start(createHost(lan, '10.77.0.1/24'), 'a');
      const host = createHost();
      host.isolate();
      const node = await start(host, 'b');
      node.send({ do: 'refresh' });
      expect((await node.stats()).drops).toEqual({});
      expect(node.sockets()).toBe(0);
      host.plug(lan, '10.77.0.2/24');
      expect(await other.waitForPeers(['b'])).toBeLessThan(PROMPT_DEADLINE_MS);
      await node.waitForPeers(['a']);
    });

    it('a cable being plugged in late, unplugged and plugged in again', async () => {
      const lan = newSwitch();
      const second = newSwitch();
      const host = createHost(lan, '10.77.0.1/24');
      const node = await start(host, 'a');
      const late = await start(createHost(second, '10.78.0.2/24'), 'b');
      host.plug(second, '10.78.0.1/24', 'eth1');
      expect(await late.waitForPeers(['a'])).toBeLessThan(PROMPT_DEADLINE_MS);
      await node.waitForPeers(['b']);
      host.unplug('eth1');
      await until('a socket to close', () => node.sockets() === 1);
      // Same name and address, as when an adapter is reconnected.
      host.plug(second, '10.78.0.1/24', 'eth1');
      await until('a socket to open', () => node.sockets() === 2);
      const third = await start(createHost(second, '10.78.0.3/24'), 'c');
      await Promise.all([node.waitForPeers(['b', 'c']), third.waitForPeers(['a', 'b'])]);
    });

    it('an adapter being swapped for an identical one between two polls', async () => {
      const lan = newSwitch();
      const host = createHost().withoutIPv6();
      host.plugWithFixedMac(lan, '10.77.0.1/24');
      const node = await start(host, 'a');
      await until('a socket', () => node.sockets() === 1);
      host.unplug();
      host.plugWithFixedMac(lan, '10.77.0.1/24');
      const other = await start(createHost(lan, '10.77.0.2/24'), 'b');
      await Promise.all([node.waitForPeers(['b']), other.waitForPeers(['a'])]);
      expect(node.sockets()).toBe(1);
    });

    it('an address change: peers learn the new address at once and expire the old one', async () => {
      const lan = newSwitch();
      const host = createHost(lan, '10.77.0.1/24');
      // Long enough to see both addresses, short enough to wait for one to expire.
      const node = await start(host, 'a', { ttlSeconds: 9 });
      const other = await start(createHost(lan, '10.77.0.9/24'), 'b');
      await other.waitForHosts('a', ['10.77.0.1']);
      host.changeAddress('10.77.0.50/24');
      expect(await other.waitForHosts('a', ['10.77.0.50', '10.77.0.1'])).toBeLessThan(PROMPT_DEADLINE_MS);
      await other.waitForHosts('a', ['10.77.0.50']);
      await node.waitForPeers(['b']);
      expect(node.sockets()).toBe(1);
    });
  });

  describe('forgets a peer', () => {
    it('as soon as it stops, and finds it again after a restart', async () => {
      const lan = newSwitch();
      const a = createHost(lan, '10.77.0.1/24');
      const b = createHost(lan, '10.77.0.2/24');
      const node = await start(a, 'a');
      const other = await start(b, 'b');
      await other.waitForPeers(['a']);
      const gone = other.waitForPeers([]);
      expect(await node.stop()).toBeLessThan(PROMPT_DEADLINE_MS);
      expect(await gone).toBeLessThan(PROMPT_DEADLINE_MS);
      expect(node.sockets()).toBe(0);
      await start(a, 'a');
      await other.waitForPeers(['a']);
    });

    it('as soon as it withdraws or replaces its announcement', async () => {
      const lan = newSwitch();
      const node = await start(createHost(lan, '10.77.0.1/24'), 'a');
      const other = await start(createHost(lan, '10.77.0.2/24'), 'b');
      await other.waitForPeers(['a']);
      node.announce(null);
      expect(await other.waitForPeers([])).toBeLessThan(PROMPT_DEADLINE_MS);
      node.announce(createAnnouncement('a', { shop: 'Halle 2.1 – Süd', port: 7_200 }));
      expect(await other.waitForPeers(['a'])).toBeLessThan(PROMPT_DEADLINE_MS);
      expect(other.peers()[0]).toMatchObject({ shop: 'Halle 2.1 – Süd', port: 7_200 });
      node.announce(createAnnouncement('joined'));
      expect(await other.waitForPeers(['joined'])).toBeLessThan(PROMPT_DEADLINE_MS);
    });

    it('that was killed once its TTL expires, and no sooner', async () => {
      const lan = newSwitch();
      const node = await start(createHost(lan, '10.77.0.1/24'), 'a', SHORT_TTL);
      const other = await start(createHost(lan, '10.77.0.2/24'), 'b');
      await other.waitForPeers(['a']);
      // Longer than the TTL, so the announcement must have been renewed.
      await sleep(4_000);
      expect(other.changes()).toBe(1);
      await node.kill();
      const elapsed = await other.waitForPeers([]);
      expect(elapsed).toBeGreaterThan(1_000);
      expect(elapsed).toBeLessThan(10_000);
    });
  });

  it('leaks no file descriptors over repeated queries and announcements', async () => {
    const lan = newSwitch();
    const node = await start(createHost(lan, '10.77.0.1/24'), 'a');
    const other = await start(createHost(lan, '10.77.0.2/24'), 'b');
    await node.waitForPeers(['b']);
    const before = node.files();
    for (let n = 1; n <= 20; n += 1) {
      node.send({ do: 'refresh' });
      node.announce(createAnnouncement('a', { name: `Name ${n}` }));
    }
    await until('the last name', () => other.peers()[0]?.name === 'Name 20');
    expect(node.files()).toBe(before);
    expect(node.sockets()).toBe(1);
    expect(node.stderr).toBe('');
  });

  it('sends standard mDNS: from port 5353, no cache flush on PTR records, only the address on that link', async () => {
    const lan = newSwitch();
    const host = createHost(lan, '10.77.0.1/24');
    host.plug(newSwitch(), '10.78.0.1/24', 'eth1');
    const listener = createHost(lan, '10.77.0.2/24').run(process.execPath, [
      programs.flood,
      'listen',
      '0',
      '10.77.0.2',
    ]);
    await listener.waitForOutput(/^ready$/m);
    await start(host, 'a');
    const [, port, bytes] = await listener.waitForOutput(/^(\d+) (0000840000.*)$/m);
    expect(port).toBe('5353');
    const packet = DNSPacket.parse(Buffer.from(bytes ?? '', 'hex')) as DNSPacket;
    const all = [...packet.answer, ...packet.additional];
    expect(new Set(all.map(({ ttl }) => ttl))).toEqual(new Set([120]));
    expect(all.filter(({ type }) => type === 12).map((record) => record.class)).toEqual([1, 1]);
    expect(packet.additional.map(({ address }) => address)).toEqual(['10.77.0.1']);
  });
});
