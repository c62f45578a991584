/** Tests that discovery keeps working on a network flooded with unrelated or malicious packets. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { RunningProcess } from '../support/running-process.ts';
import { until } from '../support/until.ts';
import { type LanNode, startNode } from '../../cluster/discovery/testing/lan-node.ts';
import { Host, canCreateNetworks, Switch } from '../../cluster/discovery/testing/namespaces.ts';
import type { Stats } from '../../cluster/discovery/testing/node-program.ts';
import { buildPrograms, type Programs } from '../../cluster/discovery/testing/programs.ts';

/** Event loop delay in ms. Far above normal values, to allow for a loaded machine. */
const MAX_DELAY = { p99: 100, max: 1_000 };
/** Maximum heap growth in bytes after a flood. */
const MAX_GROWTH = 8 * 1024 * 1024;
/** Enough source addresses to exhaust the global rate limit. */
const ADDRESSES = Array.from({ length: 64 }, (_, n) => `10.77.1.${n + 1}`);

let programs: Programs;
let lan: Switch;
let victim: LanNode;
let before: Stats;
const hosts: Host[] = [];

function createHost(address: string): Host {
  const host = new Host();
  hosts.push(host);
  host.plug(lan, address);
  return host;
}

function flood(kind: string, count: number, addresses = ADDRESSES): RunningProcess {
  const attacker = createHost(`${addresses[0] ?? ''}/16`);
  for (const address of addresses.slice(1)) attacker.addAddress(`${address}/16`);
  return attacker.run(process.execPath, [programs.flood, kind, String(count), addresses.join(',')]);
}

/** Checks the victim's event loop delay and heap growth, and returns its stats. */
async function expectUnharmed(): Promise<Stats> {
  const stats = await victim.stats();
  const total = Object.values(stats.drops).reduce((sum, count) => sum + count, 0);
  const growth = Math.round((stats.heap - before.heap) / 1024);
  console.info(`p99 ${stats.delay.p99} ms, max ${stats.delay.max} ms, heap ${growth} KiB, ${total} dropped`);
  expect(stats.delay.p99).toBeLessThan(MAX_DELAY.p99);
  expect(stats.delay.max).toBeLessThan(MAX_DELAY.max);
  expect(stats.heap - before.heap).toBeLessThan(MAX_GROWTH);
  return stats;
}

describe.runIf(canCreateNetworks)('discovery stays responsive and finds peers despite', () => {
  beforeAll(async () => {
    programs = await buildPrograms();
  });
  afterAll(() => programs.remove());

  beforeEach(async () => {
    lan = new Switch();
    victim = await startNode(programs.node, createHost('10.77.0.1/16'), 'victim');
    before = await victim.stats();
    victim.send({ do: 'measure' });
  });
  afterEach(async () => {
    await Promise.all(hosts.splice(0).map((host) => host.remove()));
    lan.remove();
  });

  it('a flood of packets for other services', async () => {
    const flooding = flood('foreign', 30_000, ['10.77.1.1']);
    const friend = await startNode(programs.node, createHost('10.77.0.2/16'), 'friend');
    await Promise.all([victim.waitForPeers(['friend']), friend.waitForPeers(['victim'])]);
    await flooding.waitForOutput(/^sent$/m, 60_000);
    const { drops } = await expectUnharmed();
    // The friend's packets may fall into a slice whose shared allowance the flood has just used up.
    const { 'too many from all sources': overflow = 0, ...others } = drops;
    expect(others).toEqual({ 'too many from one source': expect.any(Number) as number });
    expect(overflow).toBeLessThan((drops['too many from one source'] ?? 0) / 10);
  });

  it('an 18-byte packet that would hang the parser', async () => {
    const flooding = flood('self', 1, ['10.77.1.1']);
    await flooding.waitForOutput(/^sent$/m);
    const friend = await startNode(programs.node, createHost('10.77.0.2/16'), 'friend');
    await Promise.all([victim.waitForPeers(['friend']), friend.waitForPeers(['victim'])]);
    expect((await expectUnharmed()).drops).toEqual({ 'bad name': 1 });
  });

  it('announcements from outside its subnets', async () => {
    const outsider = createHost('192.168.9.1/24');
    const flooding = outsider.run(process.execPath, [programs.flood, 'many', '10', '192.168.9.1']);
    await flooding.waitForOutput(/^sent$/m);
    const friend = await startNode(programs.node, createHost('10.77.0.2/16'), 'friend');
    await Promise.all([victim.waitForPeers(['friend']), friend.waitForPeers(['victim'])]);
    expect((await expectUnharmed()).drops).toEqual({ 'outside the subnet': 10 });
  });

  it('100,000 fuzzed packets from 64 addresses', async () => {
    const flooding = flood('fuzz', 100_000);
    const friend = await startNode(programs.node, createHost('10.77.0.2/16'), 'friend');
    const seesFriend = () => victim.peers().some(({ node }) => node === 'friend');
    await until('the friend', seesFriend);
    await flooding.waitForOutput(/^sent$/m, 60_000);
    const { drops } = await expectUnharmed();
    for (const reason of ['bad name', 'record of another shape', 'record beyond the packet']) {
      expect(drops[reason], reason).toBeGreaterThan(0);
    }
    expect(drops['too many from all sources']).toBeGreaterThan(0);
    expect(victim.isRunning).toBe(true);
    // The peer receives the same flood, so its rate limit may drop the victim's response.
    await until('the victim', () => friend.peers().some(({ node }) => node === 'victim'));
  });

  it('a flood of fake workstations, keeping known peers and a bounded cache', async () => {
    const friend = await startNode(programs.node, createHost('10.77.0.2/16'), 'friend');
    await victim.waitForPeers(['friend']);
    const flooding = flood('many', 20_000);
    await flooding.waitForOutput(/^sent$/m, 60_000);
    const { drops } = await expectUnharmed();
    expect(victim.peers().length).toBeLessThanOrEqual(256);
    expect(victim.peers().map(({ node }) => node)).toContain('friend');
    expect(drops['too many workstations']).toBeGreaterThan(0);
    // A goodbye sent in the flood's last second could still be rate-limited.
    await new Promise((resolve) => setTimeout(resolve, 1_100));
    await friend.stop();
    await until('the friend gone', () => !victim.peers().some(({ node }) => node === 'friend'));
  });
});
