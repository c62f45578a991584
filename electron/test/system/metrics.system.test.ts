/** Scrapes `/metrics` from real workstations. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { addPrinter } from '../support/add-printer.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { fetchAsOwner } from '../support/owner.ts';

let shop: ShopProcesses;
beforeAll(async () => {
  shop = await startShop({ names: { shop: 'Shop', workstation: (number) => `PC "${number}"` } });
});
afterAll(() => shop.stopAll());

async function scrape(number: number): Promise<string> {
  const response = await fetchAsOwner(`${shop.url(number)}/metrics`);
  expect([response.status, response.headers.get('content-type')]).toEqual([
    200,
    'text/plain; version=0.0.4; charset=utf-8',
  ]);
  return response.text();
}

const valueOf = (text: string, line: string) =>
  Number(
    text
      .split('\n')
      .find((item) => item.startsWith(`${line} `))
      ?.slice(line.length + 1),
  );

describe('/metrics', () => {
  it('reports writes, fsyncs and peer state', async () => {
    const before = await scrape(1);
    for (let n = 1; n <= 5; n += 1) expect(await addPrinter(shop.url(1), `P-${n}`)).toBe(201);
    const text = await scrape(1);
    // A lower bound, because a leader also writes roster changes.
    const written = ['printraft_write_seconds_count', 'printraft_fsync_seconds_count'].map(
      (count) => valueOf(text, count) - valueOf(before, count),
    );
    for (const times of written) expect(times).toBeGreaterThanOrEqual(5);
    expect(valueOf(text, 'printraft_write_seconds_sum')).toBeGreaterThan(0.001);
    expect(valueOf(text, 'printraft_mode{mode="healthy"}')).toBe(1);
    expect(valueOf(text, 'process_resident_memory_bytes')).toBeGreaterThan(20e6);
    // Names are user input and must be escaped.
    expect(valueOf(text, String.raw`printraft_peer_reachable{peer="PC \"2\""}`)).toBe(1);
    for (const number of shop.numbers) {
      const applied = async () => valueOf(await scrape(number), 'printraft_applied_index');
      const hasCaughtUp = async () => (await applied()) >= valueOf(text, 'printraft_applied_index');
      await until(`workstation ${number} has it all`, hasCaughtUp);
    }
  });

  it('reports exactly one leader and counts leader changes', async () => {
    const leaders = async () =>
      Promise.all(
        shop.numbers
          .filter((number) => shop.isRunning(number))
          .map(async (number) => valueOf(await scrape(number), 'printraft_leader')),
      );
    await until('a leader', async () => (await leaders()).filter((leads) => leads === 1).length === 1);
    const leader = await shop.waitForLeader();
    const [other = 1] = shop.numbers.filter((number) => number !== leader);
    const before = valueOf(await scrape(other), 'printraft_leader_changes_total');
    await shop.kill(leader);
    await shop.waitForLeader();
    const after = async () => valueOf(await scrape(other), 'printraft_leader_changes_total');
    await until('the metric to update', async () => (await after()) > before);
    await until('the peer to be reported unreachable', async () =>
      (await scrape(other)).includes(String.raw`printraft_peer_reachable{peer="PC \"${leader}\""} 0`),
    );
  });

  it('rejects POST', async () => {
    const [number = 1] = shop.numbers.filter((item) => shop.isRunning(item));
    expect((await fetchAsOwner(`${shop.url(number)}/metrics`, { method: 'POST' })).status).toBe(405);
  });
});
