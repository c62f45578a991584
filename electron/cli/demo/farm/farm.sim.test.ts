import { expect, it, onTestFinished, vi } from 'vitest';
import { drain } from '#shared/domain/steps.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { profitReport } from '#shared/reports/profit.ts';
import { aggregate } from '#shared/reports/report.ts';
import { serveSolo } from '../../../test/support/http.ts';
import { callApi } from '../demo-api.ts';
import { seedShop } from '../demo-fill.ts';
import { PRINTERS } from './catalogue.ts';
import { prepareFarmData } from './farm.ts';
import { PAST_ORDERS } from './history.ts';
import { openingJob } from './records.ts';

const dayOf = (at: number) => new Date(at).toISOString().slice(0, 10);

it('fills a busy and profitable shop with files that the library understands', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  const events = await prepareFarmData({ url: served.url });
  const now = Date.now();
  onTestFinished(() => void vi.useRealTimers());
  const commands = events.map(({ command }) => command);
  await seedShop(served.url, commands, {
    before: (n) => Promise.resolve(void vi.setSystemTime(now - (events[n]?.ago ?? 0))),
  });
  const { shop } = served.solo;

  const month = { from: dayOf(now - 30 * DAY_MS), to: dayOf(now) };
  const { total } = drain(profitReport(shop, { by: 'product', ...month }, now));
  const { utilisation } = drain(aggregate(shop, { by: 'printer', ...month }, now)).total;
  expect(total.profit.complete).toBe(true);
  expect(total.profit.cents).toBeGreaterThan((total.income.cents ?? Infinity) / 3);
  expect(utilisation).toBeGreaterThan(0.45);

  const { printers, spools, jobs, files } = shop;
  const open = [...jobs.values()].filter(({ completedAt }) => completedAt === null);
  const inUse = [...spools.values()].filter(({ retired }) => !retired);
  expect([printers.size, inUse.length, open.length]).toEqual([40, 150, 500]);
  const states = [...shop.orders.values()].map(({ state }) => state).filter((state) => state !== 'delivered');
  expect(states).toEqual(['ready', ...Array.from({ length: 10 }, () => 'open')]);
  expect(total.orders).toBeGreaterThan(0.9 * PAST_ORDERS);
  expect(open.filter(({ held }) => held)).toHaveLength(4);
  expect(open.filter(({ dueAt }) => dueAt !== null && dueAt < Date.now())).not.toEqual([]);

  const [tags = [], parts = []] = [true, false].map((isTag) =>
    [...shop.parts.values()].filter((part) => part.mergedInto === null && (part.personal !== null) === isTag),
  );
  expect(tags.map(({ plates }) => plates.length)).toEqual([1, 1, 1, 1, 1, 1]);
  const plates = parts.flatMap((part) => part.plates);
  expect([parts.length, plates.length]).toEqual([12, files.size - tags.length]);
  expect(plates.filter(({ replacedBy }) => replacedBy !== null)).toHaveLength(1);
  expect(plates.filter(({ quantityFrom }) => quantityFrom === 'guess')).toHaveLength(1);
  expect(new Set(parts[0]?.plates.map(({ quantity }) => quantity)).size).toBeGreaterThan(2);
  expect(parts[0]?.stock.map(({ quantity }) => quantity)).toEqual([12, 15, 9]);
  for (const { fileId, quantity, quantityFrom } of plates) {
    const file = files.get(fileId);
    expect(file?.plates, file?.name).toMatchObject([{ thumbnail: true }]);
    if (quantityFrom === 'file') expect(file?.name).toContain(`_x${quantity}_`);
  }

  const starts = PRINTERS.map(({ id }, n) => ({
    type: 'job.start',
    id: openingJob(n),
    printer: id,
    cleared: true,
  }));
  await callApi({ url: served.url }, 'POST', 'commands', { type: 'batch', commands: starts });
  expect([...served.solo.shop.printers.values()].filter(({ print }) => print !== null)).toHaveLength(40);
});
