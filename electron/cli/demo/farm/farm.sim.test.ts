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
  expect(states).toEqual(['delivered', 'ready', 'open', 'open', 'open', 'open']);
  expect(open.filter(({ held }) => held)).toHaveLength(4);
  expect(open.filter(({ dueAt }) => dueAt !== null && dueAt < Date.now())).not.toEqual([]);
  expect([...jobs.values()].filter(({ done }) => done === 2)).toHaveLength(160);

  const parts = [...served.solo.shop.parts.values()].filter(({ mergedInto }) => mergedInto === null);
  const plates = parts.flatMap((part) => part.plates);
  expect([parts.length, plates.length]).toEqual([12, files.size]);
  expect(plates.filter(({ replacedBy }) => replacedBy !== null)).toHaveLength(1);
  expect(plates.filter(({ quantityFrom }) => quantityFrom === 'guess')).toHaveLength(1);
  expect(new Set(parts[0]?.plates.map(({ quantity }) => quantity)).size).toBeGreaterThan(2);
  expect(parts[0]?.stock.map(({ quantity }) => quantity)).toEqual([12, 15, 9]);
  for (const { fileId, quantity, quantityFrom } of plates) {
    const file = files.get(fileId);
    expect(file?.plates, file?.name).toMatchObject([{ thumbnail: true }]);
    if (quantityFrom === 'file') expect(file?.name).toContain(`_x${quantity}_`);
  }
});
