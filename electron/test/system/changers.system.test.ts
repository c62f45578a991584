/** A real workstation and a simulated Klipper printer with a filament changer. */
import { expect, it, onTestFinished } from 'vitest';
import { gcode } from '../../files/library/testing/gcode.ts';
import { serveMoonraker } from '../../printers/drivers/moonraker/simulator/moonraker.ts';
import { newSpool } from '../../printers/simulator/printer.ts';
import { servePrinter } from '../../printers/simulator/simulated-printers.ts';
import { PATIENT, SPOOL_MG, Written, openPrinterShop } from '../support/printer-shop.ts';

const HEAD = '; filament used [g] = 3\n; filament_type = PLA\nT0\nG1 E1000\nG92 E0\n';

it('prints from the recorded gate of a changer that describes nothing and was down at first contact', async () => {
  const { send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({ workstations: 1 });
  const running = await servePrinter(serveMoonraker, { changer: 'happy-hare', printMs: 600_000 });
  onTestFinished(() => running.close());
  const { printer, server, url, secret } = running;
  printer.slots = ['#ff0000', '#00ff00', '#000000'].map((hex) => newSpool('PLA', hex));
  server.equipment.settings.described = false;
  server.stopKlipper();
  const id = await connect('moonraker', url, secret);
  await expectRecord(`/printers/${id}`, { slots: 1, connection: { identified: true } });
  server.startKlipper();
  await expectStatus(id, { state: 'idle', toolMapping: 'mapped' });
  await expectRecord(`/printers/${id}`, { slots: 4 });

  const filament = { product: { maker: 'Test', material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id, slot: 3 });
  await execute({ type: 'printer.clear', id });
  const bytes = Buffer.concat([Buffer.from(HEAD), gcode('lid')]);
  const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
  const job = await execute({ type: 'job.create', fileId, colour: 'Black' });
  await execute({ type: 'job.start', id: job, printer: id });
  await expect.poll(() => printer.active, PATIENT).not.toBeNull();
  printer.finish();
  expect(printer.run?.usage).toMatchObject([{ tool: 0, slot: 3 }]);
  await expectRecord(`/jobs/${job}`, { status: 'Done' });
  // The next print from Mainsail takes the filament that it took before.
  await expect.poll(() => printer.toolMap[0], PATIENT).toBe(1);
});
