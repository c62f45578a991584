import { expect, it } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { openPrinterShop, SPOOL_MG } from '../../support/printer-shop.ts';
import { managePrograms } from '../program.ts';
import { gcode, startKlipperPrinter } from './moonraker.ts';

const programs = managePrograms();

it('charges a print from Mainsail once, although Moonraker reports it too', async () => {
  const { shop, send, execute, connect, expectStatus, expectRecord, expectCharged } = await openPrinterShop({
    workstations: 1,
  });
  const { token } = z
    .object({ token: z.string() })
    .parse(await send('POST', '/tokens', { name: 'Voron', scope: 'spoolman' }));
  const config = `[spoolman]\nserver: ${shop.url(1)}/spoolman/${token}\nsync_rate: 1\n`;
  const klipper = await startKlipperPrinter(programs, await programs.folder(), config);
  const printer = await klipper.open();
  const id = await connect('moonraker', printer.url, printer.secret);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id });
  await expectStatus(id, { state: 'idle' });
  await klipper.api('POST', '/server/spoolman/spool_id?spool_id=1');

  await printer.store('own.gcode', gcode(...Array.from({ length: 5 }, () => ['G1 E20 F6000', 4]).flat()));
  await printer.start('own.gcode');
  await expectRecord('/prints', { items: [{ outcome: 'done' }] });
  const read = async () =>
    z.object({ items: z.tuple([RECORDS.prints]) }).parse(await send('GET', '/prints')).items[0];
  const { id: print, usedMg, reportedSpools } = await read();
  expect(reportedSpools).toMatchObject([{ spool }]);
  // 100 mm of PLA.
  expect(usedMg).toBeCloseTo(300, -1.5);
  await expectCharged(print, spool);
});
