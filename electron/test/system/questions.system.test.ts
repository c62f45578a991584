/** A Prusa that asks a question before it prints, in a shop of real workstation processes. */
import { expect, it, onTestFinished } from 'vitest';
import { gcode } from '../../files/library/testing/gcode.ts';
import { servePrusaLink } from '../../printers/drivers/prusalink/simulator/prusalink.ts';
import { servePrinter } from '../../printers/simulator/simulated-printers.ts';
import { SPOOL_MG, Written, openPrinterShop } from '../support/printer-shop.ts';

const HEAD = '; printer_model = Box\n; filament used [g] = 3\n; filament_type = PLA\n';
const ASKING = { state: 'busy', busyWith: { kind: 'question' }, stale: false };

it('requeues a print that is declined after a failover, and records one that is accepted', async () => {
  const { shop, running, send, execute, connect, expectRecord, expectStatus, ownerOf } =
    await openPrinterShop();
  const simulated = await servePrinter(servePrusaLink, { printMs: 600_000 });
  onTestFinished(() => simulated.close());
  const { server, printer } = simulated;
  const id = await connect('prusalink', simulated.url, simulated.secret);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id, printer: id });
  await execute({ type: 'printer.edit', id, autoDispatch: true });
  await expectStatus(id, { state: 'idle' });
  await execute({ type: 'printer.clear', id, after: null });
  server.askBeforePrinting();
  const bytes = Buffer.concat([Buffer.from(HEAD), gcode('lid')]);
  const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
  const job = await execute({ type: 'job.create', fileId });
  await expectStatus(id, ASKING);

  await shop.kill(await ownerOf(id));
  await expectStatus(id, { ...ASKING, owner: expect.toBeOneOf(running().map((n) => shop.id(n))) as unknown });
  server.answer(false);
  await expectRecord(`/printers/${id}`, {
    state: 'ready',
    print: null,
    connection: { failures: 0, failure: { code: 'declined', job } },
  });
  await expectRecord(`/jobs/${job}`, { status: 'Queued', held: false, failedStarts: [] });
  await expectRecord('/dispatch', { printers: [{ code: 'unconfirmed' }] });
  await expectRecord(`/spools/${id}`, { remainingMg: SPOOL_MG });

  server.askBeforePrinting();
  await execute({ type: 'printer.clear', id, after: null });
  await expectStatus(id, ASKING);
  server.answer(true);
  await expectStatus(id, { state: 'printing' });
  printer.finish();
  await expectRecord(`/jobs/${job}`, { done: 1 });
  expect(printer.history).toHaveLength(1);
});
