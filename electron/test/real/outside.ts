/** Prints that PrintRaft did not start, on a real program and a built workstation. */
import { expect } from 'vitest';
import { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import type { TestPrinter } from '../../printers/drivers/testing/test-printer.ts';
import { PATIENT, SPOOL_MG, openPrinterShop } from '../support/printer-shop.ts';

const Prints = z.object({ items: z.array(RECORDS.prints) });

/**
 * One print is watched, one ends while the workstation is off, and one is missed altogether.
 * @param usedMg what `content` uses of PLA
 */
export async function printThroughOutage(
  kind: DriverKind,
  printer: TestPrinter,
  content: Buffer,
  usedMg: number,
) {
  const { shop, send, execute, connect, expectStatus, expectRecord } = await openPrinterShop({
    workstations: 1,
  });
  const id = await connect(kind, printer.url, printer.secret);
  await expectStatus(id, { state: 'idle' });
  await expectRecord(`/printers/${id}`, { connection: { history: { keys: expect.any(Array) as unknown } } });
  const filament = { product: { maker: 'Test', material: 'PLA', colour: 'Black' } };
  const spool = await execute({ type: 'spool.create', filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id: spool, printer: id });

  const prints = async () =>
    Prints.parse(await send('GET', '/prints')).items.sort((a, b) => a.startedAt - b.startedAt);
  const finished = (file: string) => ({
    outside: { file },
    outcome: 'done',
    duration: { source: 'measured' },
    usage: [{ spool, source: expect.stringMatching(/measured|computed/) as unknown }],
  });
  async function start(name: string) {
    await printer.store(name, content);
    await printer.start(name);
  }
  await start('watched.gcode');
  await expectStatus(id, { state: 'printing' });
  await printer.finish();
  await expect.poll(prints, PATIENT).toMatchObject([finished('watched.gcode')]);

  await start('begun.gcode');
  await expect.poll(prints, PATIENT).toHaveLength(2);
  await shop.kill(1);
  await printer.finish();
  await start('missed.gcode');
  await printer.finish();
  await start('last.gcode');
  await printer.finish();
  await shop.start(1);
  const all = ['watched', 'begun', 'missed', 'last'].map((name) => finished(`${name}.gcode`));
  await expect.poll(prints, PATIENT).toMatchObject(all);
  await expect.poll(async () => (await prints()).every(({ run }) => run?.historyKey), PATIENT).toBe(true);
  expect(await prints()).toHaveLength(4);
  const { remainingMg } = RECORDS.spools.parse(await send('GET', `/spools/${spool}`));
  expect((SPOOL_MG - remainingMg) / (4 * usedMg)).toBeCloseTo(1, 1);
}
