/** A real workstation and a simulated AD5X, which follows the slot map of the upload. */
import { expect, it } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { crossSection } from '#shared/domain/files/weight.ts';
import { forkGcode } from '../../files/slicer/testing/forks.ts';
import { simulate } from '../../printers/drivers/flashforge/testing/session.ts';
import { newSpool, SimulatedPrinter } from '../../printers/simulator/printer.ts';
import { openPrinterShop, PATIENT, SPOOL_MG, Written } from '../support/printer-shop.ts';

const COLOURS = ['#ffffff', '#000000', '#0000ff', '#ff0000'];
const MG_PER_MM = crossSection() * 1.24;
const RED_THEN_BLACK = forkGcode({
  slicer: 'Orca-Flashforge 1.4.2',
  maker: 'Flashforge',
  model: 'AD5X',
  time: '10m 0s',
  bed: [0, 0, 220, 220],
  heightMm: 220,
  objects: [[90, 90, 40, 40]],
  outlineMm: 100,
  filaments: ['#FF0000', '#000000'].map((colour) => ({ type: 'PLA', name: 'Flashforge PLA', colour })),
  layers: Array.from({ length: 100 }, (_, layer) => [layer < 40 ? 0 : 1]),
});

it('prints twice from the right slots, and books what each spool has lost', async () => {
  const { send, execute, connect, expectStatus, expectRecord } = await openPrinterShop({ workstations: 1 });
  const printer = new SimulatedPrinter({ printMs: 600_000 });
  printer.slots = COLOURS.map((colour) => newSpool('PLA', colour));
  const fullMm = printer.slots[0]!.remainingMm;
  const { url, secret, identity } = await simulate({ printer, mapsAt: 'upload' });
  const id = await connect('flashforge', url, secret);
  await expectRecord(`/printers/${id}`, {
    slots: 4,
    connection: { identity, machine: { toolMapping: 'mapped' } },
  });
  await execute({ type: 'printer.edit', id, maker: 'FlashForge', model: 'AD5X' });
  const spools: string[] = [];
  for (const [index, hex] of COLOURS.entries()) {
    const filament = { product: { maker: 'Test', material: 'PLA', colour: hex, hex } };
    spools.push(await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG }));
    await execute({ type: 'spool.move', id: spools[index], printer: id, slot: index + 1 });
  }
  const fileId = Written.parse(await send('POST', '/files?name=sign', Buffer.from(RED_THEN_BLACK))).id;

  for (const ending of ['finish', 'cancel'] as const) {
    await execute({ type: 'printer.clear', id });
    await execute({
      type: 'job.start',
      id: await execute({ type: 'job.create', fileId }),
      printer: id,
      anyway: true,
    });
    await expectStatus(id, { state: 'printing' });
    printer.advance(420_000);
    printer[ending]();
    await expectRecord(`/printers/${id}`, { state: 'plate' });
    expect(printer.run?.usage.map(({ slot }) => slot)).toEqual([4, 2]);
    for (const [index, spool] of spools.entries()) {
      const lostMg = (fullMm - printer.slots[index]!.remainingMm) * MG_PER_MM;
      const errorMg = async () =>
        Math.abs(SPOOL_MG - RECORDS.spools.parse(await send('GET', `/spools/${spool}`)).remainingMg - lostMg);
      await expect.poll(errorMg, PATIENT).toBeLessThan(500);
    }
  }
  expect(printer.starts).toMatchObject([{ result: 'started' }, { result: 'started' }]);
});
