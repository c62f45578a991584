/** The driver polls Klipper's figures every 2 s. These prints end between two polls, and Klipper's own count is the judge. */
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';
import { eventually, openDriver } from '../../../printers/drivers/testing/open-driver.ts';
import { openPrinterShop, PATIENT, SPOOL_MG } from '../../support/printer-shop.ts';
import { until } from '../../support/until.ts';
import { managePrograms } from '../program.ts';
import { gcode, startKlipperPrinter } from './moonraker.ts';

/** PLA of 1.75 mm. */
const MG_PER_MM = 2.9825;
const Prints = z.object({ items: z.array(RECORDS.prints) });

const programs = managePrograms();
let klipper: Awaited<ReturnType<typeof startKlipperPrinter>>;
beforeAll(async () => {
  klipper = await startKlipperPrinter(programs, await programs.folder());
});

/** Prints with about 8 mm of filament a second. Klipper's count misses a file's last moves unless `M400` follows. */
const feed = (mm: number) => 'G1 X11 E1 F6000\nG1 X1 E1\n'.repeat(mm / 2);

async function countedMm(): Promise<number> {
  type Query = { status: { print_stats: { filament_used: number } } };
  const { status } = await klipper.api<Query>('GET', '/printer/objects/query?print_stats');
  return status.print_stats.filament_used;
}

/** Connects, and starts the file. */
async function printing(content: Buffer, pollMs = 2000) {
  const printer = await klipper.open();
  const session = await openDriver(connectMoonraker, printer, { pollMs });
  await printer.store('a.gcode', content);
  await printer.start('a.gcode');
  async function ending() {
    await eventually(() => session.reports.some(({ outcome }) => outcome !== null)).toBe(true);
    return session.reports.find(({ outcome }) => outcome !== null);
  }
  return { printer, ending, ...session };
}

it('sees every pause, and its count, without a poll', async () => {
  const { reported } = await printing(
    gcode(...[1, 2, 3].flatMap(() => [feed(10), 'PAUSE']), 1000),
    3_600_000,
  );
  for (const mm of [10.1, 20.1, 30.1]) {
    await reported({ state: 'paused', filamentUsedMm: expect.closeTo(mm) as number, faults: [] });
    await klipper.send('RESUME');
  }
  await reported({ state: 'printing' });
});

it('never takes the reset of a cancelled print for its position, even if a poll sees it first', async () => {
  const { printer, reports, ending } = await printing(gcode(feed(1000)), 10);
  await until('some filament', () => (reports.at(-1)?.filamentUsedMm ?? 0) > 30);
  await printer.cancel();
  expect(await ending()).toMatchObject({ outcome: 'cancelled', filamentUsedMm: await countedMm() });
  const bytes = reports.flatMap(({ filePosition }) => filePosition?.byte ?? []);
  expect(bytes).toEqual(bytes.toSorted((a, b) => a - b));
});

it('blames the error that cancelled a print, although the macro is slow', async () => {
  const content = gcode(feed(30), 'RESPOND TYPE=error MSG="Spool jammed"', 'JAMMED', feed(1000));
  const { ending } = await printing(content);
  expect(await ending()).toMatchObject({
    outcome: 'failed',
    faults: [{ text: 'Spool jammed' }],
    filamentUsedMm: expect.closeTo(30.1) as number,
  });
});

it('does not blame an error that the print has outlived', async () => {
  const { printer, reports, ending } = await printing(gcode(4, 'RESPOND TYPE=error MSG="No camera"', 1000));
  await until('the complaint', () => reports.at(-1)?.complaints?.length);
  await sleep(1000);
  await printer.cancel();
  expect(await ending()).toMatchObject({ outcome: 'cancelled', faults: [] });
});

it('counts a print that the next follows at once', async () => {
  const { printer, reports, reported, ending } = await printing(gcode(feed(50), 'M400'));
  await printer.store('b.gcode', gcode(1000));
  await klipper.reach('print_stats', /complete/);
  await printer.start('b.gcode');
  expect(await ending()).toMatchObject({ file: 'a.gcode', filamentUsedMm: expect.closeTo(50.1) as number });
  await reported({ file: 'b.gcode' });
  expect(reports.find(({ file }) => file === 'b.gcode')?.filamentUsedMm).toBeLessThan(5);
});

it('charges a spool what Klipper has counted, however a print ends', async () => {
  const first = await klipper.open();
  const { send, execute, connect, expectStatus } = await openPrinterShop({ workstations: 1 });
  const id = await connect('moonraker', first.url, first.secret);
  await expectStatus(id, { state: 'idle' });
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id });
  const endings = [
    // The parts are whole, although the count falls short of the last layer's by the retraction.
    { name: 'end-code', outcome: 'done', content: gcode(feed(120), 'M400', 'G1 E-0.2', 'G1 Z999') },
    { name: 'finish', outcome: 'done', content: gcode(feed(70), 'M400') },
    { name: 'error', outcome: 'failed', content: gcode(feed(70), 'G1 X999', feed(1000)) },
    { name: 'cancel', outcome: 'cancelled', end: () => first.cancel() },
    { name: 'shutdown', outcome: 'failed', end: () => first.halt?.() },
    { name: 'power', outcome: 'failed', end: () => klipper.switchPlug('off') },
  ];
  for (const { name, outcome, content = gcode(feed(1000)), end } of endings) {
    const printer = await klipper.open();
    await expectStatus(id, { state: 'idle' });
    const file = `${name}.gcode`;
    await printer.store(file, content);
    await printer.start(file);
    await until('some filament', async () => (await countedMm()) > 60);
    await end?.();
    const recorded = async () =>
      Prints.parse(await send('GET', '/prints')).items.find(({ outside }) => outside?.file === file);
    await expect.poll(recorded, PATIENT).toMatchObject({ outcome });
    const usedMg = expect.closeTo((await countedMm()) * MG_PER_MM, -0.5) as number;
    await expect.poll(recorded, PATIENT).toMatchObject({ usage: [{ spool, usedMg, source: 'measured' }] });
  }
});
