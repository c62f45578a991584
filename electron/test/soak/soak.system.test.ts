/** A week in one run. See docs/development/testing.md. */
import { expect, it, onTestFinished } from 'vitest';
import { DRIVER_KINDS } from '#shared/drivers/manifests.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { SEED } from '#shared/testing/depth.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { checkGrams, checkParts, checkStarts, leftoverUploads, readBooks } from './books.ts';
import { CLIPS } from './catalogue.ts';
import { Client } from './client.ts';
import { designOf, Farm, partsIn } from './farm.ts';
import { PRINTER_FAULTS, saveOutput, WORKSTATION_FAULTS } from './faults.ts';
import { levelsOf, MIN_PRINTS } from './levels.ts';
import { PROBE_ENV } from './resources.ts';
import { setUpShop } from './set-up.ts';
import { runWeek } from './week.ts';

const PRINTS = Number(process.env.PRINTRAFT_SOAK_PRINTS ?? 200);

const say = (line: string) => process.stdout.write(`${line}\n`);
const listed = (counts: Iterable<readonly [string, number]>) =>
  [...counts].map(([name, count]) => `${name} ${count}`).join(', ');

// A stall fails the test long before its time limit.
const options = { timeout: 900_000 + PRINTS * 5_000 };

it(`keeps true books through ${PRINTS} prints (seed ${SEED})`, options, async () => {
  const shop = await startShop({ env: () => PROBE_ENV });
  const farm = new Farm();
  onTestFinished(async ({ task }) => {
    await shop.killAll();
    await farm.close();
    if (task.result?.state === 'pass') return shop.stopAll();
    for (const number of shop.numbers) saveOutput(shop, number);
    say(`The data folders and logs of seed ${SEED} are in ${shop.root}`);
  });
  await farm.open();
  const client = new Client(shop);
  const fileIds = await setUpShop(new Client(shop, 120_000), farm);
  const began = performance.now();
  const { sales, operator, faults, samples } = await runWeek({
    shop,
    farm,
    client,
    fileIds,
    prints: PRINTS,
    seed: SEED,
  });
  const minutes = (performance.now() - began) / 60_000;
  const printedUploads = () => leftoverUploads(farm).filter(({ printed }) => printed);
  await until('deleted uploads', () => printedUploads().length === 0, 60_000).catch(() => null);

  const books = await readBooks(client);
  const grams = checkGrams(farm, books);
  const levels = PRINTS < MIN_PRINTS ? [] : levelsOf(samples);
  const byKind = DRIVER_KINDS.map((kind) => {
    const machines = farm.machines.filter(({ series }) => series.kind === kind);
    return [kind, machines.flatMap(({ printer }) => printer.history).length] as const;
  });
  const twoColour = farm.runs.filter(({ usage }) => usage.some(({ tool }) => tool > 0)).length;
  const clips = CLIPS.map((article) => [article.colour ?? '', partsIn(farm.runs, article)] as const);
  const clipRuns = farm.runs.filter((run) => run.state === 'done' && designOf(run)?.part === 'clip');
  const clipSizes = distinct(clipRuns.map((run) => designOf(run)?.partsPerPlate));
  say(
    `Soak test, seed ${SEED}: ${farm.finished} of ${farm.runs.length} prints finished, for ${sales.all.size} orders, in ${minutes.toFixed(1)} min`,
  );
  say(`  Prints: ${listed(byKind)}; ${twoColour} in two colours`);
  say(`  Clips: ${listed(clips)}; on ${clipRuns.length} plates of ${clipSizes.sort().join(', ')}`);
  say(`  Faults: ${listed(faults.counts)}`);
  say(`  Today: ${listed(operator.handled)}`);
  say(
    `  Filament: ${(grams.usedMg / 1e6).toFixed(1)} kg, ${operator.weighed.size} prints weighed on request`,
  );
  say(`  The largest error of a spool: ${(grams.worstMg / 1000).toFixed(2)} g`);
  say(`  Uploads left on printers: ${leftoverUploads(farm).length}`);
  for (const { name, value, limit } of levels) say(`  ${name}: ${value.toFixed(2)} (limit ${limit})`);

  expect.soft(farm.accidents).toEqual([]);
  expect.soft(checkStarts(farm, books, fileIds)).toEqual([]);
  expect.soft(checkParts(farm, books, [...sales.all.values()])).toEqual([]);
  expect.soft(grams.problems).toEqual([]);
  expect.soft(printedUploads()).toEqual([]);
  // A frozen workstation can finish an upload after its successor has deleted the file (docs/development/printing.md).
  const freezes = (faults.counts.get('freeze') ?? 0) + (faults.counts.get('freeze leader') ?? 0);
  expect.soft(leftoverUploads(farm).length, 'late uploads').toBeLessThanOrEqual(freezes);
  for (const { name, value, limit } of levels) expect.soft(value, name).toBeLessThanOrEqual(limit);

  // The checks must notice books that are slightly wrong.
  const lostPrint = {
    ...books,
    prints: books.prints.filter((print) => print !== books.prints.find(({ outcome }) => outcome === 'done')),
  };
  const wrongColours = {
    ...books,
    parts: books.parts.map((part) => ({
      ...part,
      stock: part.stock.map((entry) => ({ ...entry, colours: [{ colour: 'Pink', hex: null }] })),
    })),
  };
  const wrongSpools = {
    ...books,
    spools: books.spools.map((spool) => ({ ...spool, remainingMg: spool.remainingMg - 1_000 })),
  };
  expect.soft(checkStarts(farm, lostPrint, fileIds)).not.toEqual([]);
  expect.soft(checkParts(farm, lostPrint, [...sales.all.values()])).not.toEqual([]);
  expect.soft(checkParts(farm, wrongColours, [...sales.all.values()])).not.toEqual([]);
  expect.soft(checkGrams(farm, wrongSpools).problems).not.toEqual([]);

  // Weighing puts a print right, so it must remain the exception.
  const printerFaults = PRINTER_FAULTS.reduce((sum, fault) => sum + (faults.counts.get(fault) ?? 0), 0);
  expect.soft(operator.weighed.size).toBeLessThanOrEqual(printerFaults + PRINTS / 100);
  for (const fault of [...WORKSTATION_FAULTS, ...PRINTER_FAULTS])
    expect.soft(faults.counts.get(fault) ?? 0, fault).toBeGreaterThanOrEqual(Math.ceil(PRINTS / 250));
  for (const [kind, count] of byKind) expect.soft(count, kind).toBeGreaterThanOrEqual(PRINTS / 100);
  for (const [colour, count] of clips) expect.soft(count, colour).toBeGreaterThan(0);
  expect.soft(clipSizes.length, 'quantities of clips on a plate').toBeGreaterThanOrEqual(3);
  expect.soft(twoColour).toBeGreaterThanOrEqual(PRINTS / 100);
});
