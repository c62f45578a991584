/** What a self-clearing Klipper printer leaves behind, in a real workstation process. */
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { openPrinterShop, SPOOL_MG, Written } from '../support/printer-shop.ts';

/** A photo takes a report, a snapshot and another report in the second half of a print, each over a second apart. */
const PRINT_MS = 15_000;
const HEAD = '; printer_model = Box\n; filament used [g] = 3\n; filament_type = PLA\nG28\nM83\nM205 X8\n';
const layer = (n: number) =>
  `;LAYER_CHANGE\nG1 Z${n / 5}\n${'G1 X100 Y100 E1\nG1 X110 Y100 E1\n'.repeat(10)}`;
const LAYERS = Array.from({ length: 50 }, (_, n) => layer(n + 1));
const FILE = Buffer.from([HEAD, ...LAYERS, 'G1 E-2\nM300 S440\nM104 S0\nM140 S0\nM84 X Y E\n'].join(''));

it('keeps the parts and a photo whatever the ejection does, and goes on only after a clean one', async () => {
  const { shop, send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({
    workstations: 1,
  });
  const camera = () => {
    const view = (simulated.printer.active?.filamentUsedMm ?? Infinity) < 1_000 ? 'part' : 'bare';
    return Buffer.concat([Buffer.of(0xff, 0xd8, 0xff, 0xe0), Buffer.from(view), Buffer.of(0xff, 0xd9)]);
  };
  const simulated: Awaited<ReturnType<typeof startSimulatedPrinter>> = await startSimulatedPrinter(
    'moonraker',
    { printMs: PRINT_MS, camera },
  );
  onTestFinished(() => simulated.close());
  const id = await connect('moonraker', simulated.url, simulated.secret);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id, printer: id });
  await expectStatus(id, { state: 'idle' });
  const fileId = Written.parse(await send('POST', '/files?name=lid', FILE)).id;
  const eject = (ejectSnippet: string) =>
    execute({
      type: 'printer.edit',
      id,
      autoDispatch: true,
      selfClearing: true,
      clears: 'plate',
      ejectSnippet,
    });

  await eject('G1 Y0');
  await execute({ type: 'printer.clear', id, after: null });
  await execute({ type: 'job.create', fileId });
  await expectRecord('/prints/P-0001', { outcome: 'done', attempt: { ejection: { cleared: true } } });

  await eject('EJECT_PART');
  const job = await execute({ type: 'job.create', fileId, copies: 2 });
  await expectRecord('/prints/P-0002', { outcome: 'done', failureReason: 'Unknown command:"EJECT_PART"' });
  await expectRecord(`/printers/${id}`, { state: 'plate' });

  await eject('G1 Y9999');
  await execute({ type: 'printer.clear', id, after: 'P-0002' });
  await expectRecord('/prints/P-0003', {
    outcome: 'done',
    stoppedAtEnd: true,
    failureReason: expect.stringContaining('out of range') as string,
  });
  await expectRecord(`/jobs/${job}`, { status: 'Done', done: 2, failed: 0 });

  for (const print of ['P-0001', 'P-0002', 'P-0003']) {
    await expectRecord(`/prints/${print}`, { photoAt: expect.any(Number) as number });
    const photo = await fetchAsOwner(`${shop.url(1)}/api/v2/prints/${print}/photo`);
    expect(await photo.text()).toContain('part');
  }
});

it('says that a cancellation has not worked while Klipper waits for the bed, and keeps the parts', async () => {
  const { shop, send, execute, connect, expectRecord, expectStatus } = await openPrinterShop({
    workstations: 1,
  });
  const simulated = await startSimulatedPrinter('moonraker', { printMs: 2_000 });
  onTestFinished(() => simulated.close());
  simulated.printer.machine.roomCelsius = 35;
  const id = await connect('moonraker', simulated.url, simulated.secret);
  const filament = { product: { material: 'PLA', colour: 'Black' } };
  await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
  await execute({ type: 'spool.move', id, printer: id });
  await expectStatus(id, { state: 'idle' });
  const ejectSnippet = 'TEMPERATURE_WAIT SENSOR=heater_bed MAXIMUM=30\nG1 X105 Y200\nG1 Z1\nG1 Y0';
  await execute({ type: 'printer.edit', id, autoDispatch: true, selfClearing: true, ejectSnippet });
  await execute({ type: 'printer.clear', id, after: null });
  await execute({
    type: 'job.create',
    fileId: Written.parse(await send('POST', '/files?name=lid', FILE)).id,
  });
  await expectRecord('/prints/P-0001', { reading: { track: { madeAt: expect.any(Number) as number } } });

  const answer = await fetchAsOwner(`${shop.url(1)}/api/v2/printers/${id}/cancel`, { method: 'POST' });
  expect([answer.status, await answer.text()]).toEqual([504, expect.stringContaining('emergency stop')]);
  await send('POST', `/printers/${id}/emergency-stop`);
  await expectRecord('/prints/P-0001', { outcome: 'done', stoppedAtEnd: true });
  await expectRecord(`/printers/${id}`, { state: 'plate' });
});
