/** Real workstations, and a simulated Bambu Lab printer that prints straight from the slicer. */
import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { serveBambu } from '../../printers/drivers/bambu/simulator/bambu.ts';
import { newSpool } from '../../printers/simulator/printer.ts';
import { servePrinter } from '../../printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { PATIENT, SPOOL_MG, openPrinterShop } from '../support/printer-shop.ts';

const PRINT = '/prints/P-0001';

it('books a print from Bambu Studio, and serves its picture and file from another workstation', async () => {
  const { shop, send, execute, connect, expectRecord, expectStatus, ownerOf } = await openPrinterShop({
    workstations: 2,
  });
  const running = await servePrinter(serveBambu, { printMs: 600_000 });
  onTestFinished(() => running.close());
  const { printer, server, url, secret } = running;
  printer.slots = ['#ff0000', '#000000'].map((hex) => newSpool('PLA', hex));
  const id = await connect('bambu', url, secret);
  await expectStatus(id, { state: 'idle' });
  await expectRecord(`/printers/${id}`, { connection: { machine: { toolMapping: 'mapped' } } });
  const filament = { product: { maker: 'Test', material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.link', id: spool, printer: id, slot: 2 });

  const content = await readFile(samplePath('screw-bin.gcode.3mf'));
  server.firmware.printFromStudio({ name: 'Screw bin', content, slots: [2, 2] });
  await expectRecord(`/printers/${id}`, { connection: { external: { print: 'P-0001' } } });
  const print = async () => RECORDS.prints.parse(await send('GET', PRINT));
  await expect.poll(async () => (await print()).materials.length, PATIENT).toBeGreaterThan(0);
  printer.finish();
  await expectRecord(PRINT, { outcome: 'done', job: null, outside: { file: 'Screw bin' } });
  const { usage, usedMg } = await print();
  for (const figure of usage) expect(figure).toMatchObject({ spool, slot: 2, source: 'computed' });
  await expectRecord(`/spools/${spool}`, { remainingMg: SPOOL_MG - usedMg });

  const other = 3 - (await ownerOf(id));
  const picture = await fetchAsOwner(`${shop.url(other)}/api/v2${PRINT}/thumbnail`);
  expect([picture.status, picture.headers.get('content-type')]).toEqual([200, 'image/png']);
  await send('POST', `${PRINT}/save`, undefined, other);
  const file = RECORDS.files.parse(await send('GET', `/files/${(await print()).fileId}`));
  expect(file).toMatchObject({ name: 'Screw bin.gcode.3mf', sizeBytes: content.length });
  expect(usedMg).toBe(file.plates[0]?.filaments.reduce((sum, { weightMg }) => sum + (weightMg ?? 0), 0));
});
