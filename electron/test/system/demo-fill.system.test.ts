/** Loads the sample data into a single workstation over a real WebSocket. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { isUnavailability } from '#shared/domain/preflight/blockers.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { preflight } from '#shared/domain/preflight/preflight.ts';
import { sampleShop } from '#shared/sample/shop.ts';
import { prepareDemoData } from '../../cli/demo/demo-data.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { plateOf } from '#shared/domain/jobs/schema.ts';
import { seedShop } from '../../cli/demo/demo-fill.ts';
import { MACHINES } from '../../cli/demo/demo-printers.ts';
import { dumpRecords, type TestServer, serveSolo } from '../support/http.ts';
import { UnknownOutcome } from '../../api/workstation-interface.ts';

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo();
});
afterEach(() => served.http.close());

const sizes = () => {
  const { printers, filaments, spools, jobs } = served.solo.shop;
  return [printers.size, filaments.size, spools.size, jobs.size];
};
const FULL_SIZES = [8, 12, 40, 60];

it('loads all records and is idempotent', async () => {
  const counts: number[] = [];
  await seedShop(served.url, sampleShop(), {
    progress: (count) => Promise.resolve(void counts.push(count)),
  });
  expect(sizes()).toEqual(FULL_SIZES);
  expect(counts).toEqual(sampleShop().map((_, n) => n + 1));
  const before = dumpRecords(served);
  await seedShop(served.url, sampleShop());
  expect(dumpRecords(served)).toBe(before);
});

it('uploads the sample files and makes jobs from them', async () => {
  const commands = (await prepareDemoData({ url: served.url })).map(({ command }) => command);
  await seedShop(served.url, commands);
  const { files, jobs } = served.solo.shop;
  const manual = [...jobs.values()].filter((job) => job.completedAt === null && plateOf(job).fileId === null);
  expect(new Set(manual.map((job) => job.printer))).toEqual(new Set(['X1C-1']));
  expect([files.size, jobs.size]).toEqual([13, 84]);
  expect(viewJob(served.solo.shop, jobs.get('J-0061'))).toMatchObject({ estimateSeconds: 3259 });
  expect(jobs.get('J-0063')?.materials).toMatchObject([{ material: 'PLA' }, { material: 'PETG' }]);
  const { shop } = served.solo;
  const fits = (id: string) =>
    [...shop.printers.values()].flatMap((printer) => {
      const { blockers, changes } = preflight(new ShopFacts(shop), jobs.get(id)!, printer);
      return changes === 0 && blockers.every(isUnavailability) ? printer.id : [];
    });
  const expected = {
    'J-0061': 'X1C-2',
    'J-0062': 'X1C-2',
    'J-0063': 'XL-1',
    'J-0069': 'Centauri-1',
    'J-0070': 'K1C-1',
    'J-0071': 'AD5M-1',
  };
  for (const [job, printer] of Object.entries(expected)) expect(fits(job), job).toContain(printer);
  for (const { id, opening } of MACHINES) if (opening) expect(fits(opening.job), id).toContain(id);
});

it('resumes after an interruption', async () => {
  const half = 100;
  await seedShop(served.url, sampleShop().slice(0, half));
  await seedShop(served.url, sampleShop(), { from: half });
  expect(sizes()).toEqual(FULL_SIZES);
});

it('retries a command whose outcome is unknown', async () => {
  served.solo.failNext(new UnknownOutcome('nobody confirmed it in time'));
  await seedShop(served.url, sampleShop());
  expect(sizes()).toEqual(FULL_SIZES);
});

it('does not start an existing job that has the same id', async () => {
  const commands = sampleShop();
  const taken = commands.find((command) => command.type === 'job.start');
  if (taken === undefined) throw new Error('expected a started job in the sample');
  const create = commands.find((command) => command.type === 'job.create' && command.id === taken.id);
  if (create?.type !== 'job.create') throw new Error('expected a job.create command');
  const inventory = commands.filter(({ type }) => !type.startsWith('job.'));
  await seedShop(served.url, inventory);
  await served.solo.execute({ ...create, note: 'mine' });
  await seedShop(served.url, commands);
  expect(served.solo.shop.jobs.get(taken.id)).toMatchObject({ note: 'mine', status: 'Queued', print: null });
});
