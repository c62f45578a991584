import { expect, it, onTestFinished } from 'vitest';
import { serveSolo } from '../../../test/support/http.ts';
import { seedShop } from '../demo-fill.ts';
import { prepareFarmData } from './farm.ts';

it('fills a shop with files that the library understands, and with no command refused', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  const commands = (await prepareFarmData({ url: served.url })).map(({ command }) => command);
  await seedShop(served.url, commands);
  const { printers, spools, jobs, files } = served.solo.shop;
  const open = [...jobs.values()].filter(({ completedAt }) => completedAt === null);
  expect([printers.size, spools.size, open.length]).toEqual([40, 150, 500]);
  const states = [...served.solo.shop.orders.values()].map(({ state }) => state);
  expect(states).toEqual(['delivered', 'ready', 'open', 'open', 'open']);
  expect(open.filter(({ held }) => held)).toHaveLength(4);
  expect(open.filter(({ dueAt }) => dueAt !== null && dueAt < Date.now())).not.toEqual([]);
  for (const { name, plates } of files.values()) {
    const objectCount = Number(/_x(\d+)_/.exec(name)?.[1]);
    expect(plates, name).toMatchObject([{ thumbnail: true, objectCount }]);
  }
});
