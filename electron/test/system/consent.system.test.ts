/** Warm heaters, prompts and speeds between automatic prints, in a real workstation process. */
import { expect, it, onTestFinished } from 'vitest';
import { gcode } from '../../files/library/testing/gcode.ts';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { SPOOL_MG, Written, openPrinterShop } from '../support/printer-shop.ts';

const HEAD = '; printer_model = Box\n; filament used [g] = 3\n; filament_type = PLA\n';

it.each(['moonraker', 'octoprint'] as const)(
  'keeps a warm %s printing, unless someone has just turned a heater on',
  async (kind) => {
    const { send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({ workstations: 1 });
    const simulated = await startSimulatedPrinter(kind, { printMs: 600_000 });
    onTestFinished(() => simulated.close());
    const { printer } = simulated;
    const id = await connect(kind, simulated.url, simulated.secret);
    const filament = { product: { material: 'PLA', colour: 'Black' } };
    await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id, printer: id });
    await execute({
      type: 'printer.edit',
      id,
      autoDispatch: true,
      selfClearing: true,
      clears: 'plate',
      ejectSnippet: 'G1 Y0',
    });
    await expectStatus(id, { state: 'idle' });
    await execute({ type: 'printer.clear', id, after: null });
    await expectRecord(`/printers/${id}`, { connection: { consent: { due: [] } } });

    printer.heat('bed', 60);
    await expectRecord('/dispatch', { printers: [{ code: 'heaters' }] });
    await expectRecord(`/printers/${id}`, { connection: { consent: { exceededBy: { target: 60 } } } });
    if (kind === 'moonraker') {
      printer.occupy('question');
      await expectRecord('/dispatch', { printers: [{ code: 'prompt' }] });
    }
    const bytes = Buffer.concat([Buffer.from(HEAD), gcode('lid'), Buffer.from('M140 S25\n')]);
    const fileId = Written.parse(await send('POST', '/files?name=lid', bytes)).id;
    const job = await execute({ type: 'job.create', fileId, copies: 2 });
    await execute({ type: 'printer.clear', id, after: null });
    await expectStatus(id, { state: 'printing' });

    await send('POST', `/printers/${id}/set-speed`, { percent: 150 });
    printer.finish();
    await expectRecord(`/jobs/${job}`, { done: 1 });
    await expectStatus(id, { state: 'printing' });
    expect([printer.starts.length, printer.speed]).toEqual([2, 1]);
    printer.finish();
    await expectRecord(`/jobs/${job}`, { done: 2 });
    await expectRecord(`/printers/${id}`, {
      connection: { consent: { due: [] }, preheat: { targets: [{ heater: 'bed', target: 25 }] } },
    });
  },
);
