/** A print's alarm through real workstations, with a stand-in for PrintGuard. Each alarm takes two checks, 30 s apart. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { startPrintGuard } from '../../printers/detection/testing/printguard.ts';
import { cameraPicture } from '../../printers/simulator/camera.ts';
import { type RunningPrinter, startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { cli, get, PASSPHRASE, readBackup, start } from '../support/backups.ts';
import { CANARIES, findLeaks, sendAsOwner } from '../support/canary.ts';
import { createTempDir } from '../support/fixtures.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { openPrinterShop, PATIENT, SPOOL_MG, Written } from '../support/printer-shop.ts';

const HEAD = '; printer_model = Box\n; filament used [g] = 3\n; filament_type = PLA\nG28\nM83\n';
const layer = (n: number) =>
  `;LAYER_CHANGE\nG1 Z${n / 5}\n${'G1 X100 Y100 E1\nG1 X110 Y100 E1\n'.repeat(10)}`;
const FILE = Buffer.from(
  [HEAD, ...Array.from({ length: 50 }, (_, n) => layer(n + 1)), 'M104 S0\nM140 S0\n'].join(''),
);
const PRINT_MS = 5 * MINUTE_MS;

async function startFailingPrinter() {
  const detector = await startPrintGuard(CANARIES.secret);
  detector.answer = 0.99;
  const simulated: RunningPrinter = await startSimulatedPrinter('moonraker', {
    printMs: PRINT_MS,
    camera: () => cameraPicture(simulated.printer, '#ff6f1e'),
  });
  onTestFinished(() => simulated.close());
  return { detector, simulated };
}

it(
  'pauses once, reprints, and holds a self-clearing printer, across a failover',
  { timeout: 4 * MINUTE_MS },
  async () => {
    const { shop, running, send, execute, connect, expectRecord, expectStatus, ownerOf } =
      await openPrinterShop();
    const { detector, simulated } = await startFailingPrinter();
    const expectPictures = (count: number) =>
      expect.poll(() => detector.requests.length, { timeout: MINUTE_MS }).toBe(count);
    const expectItem = (item: object) =>
      expect
        .poll(() => send('GET', '/attention'), PATIENT)
        .toMatchObject({
          items: expect.arrayContaining([expect.objectContaining(item)]) as unknown,
        });

    const id = await connect('moonraker', simulated.url, simulated.secret);
    const filament = { product: { material: 'PLA', colour: 'Black' } };
    await execute({ type: 'spool.create', id, filament, totalMg: SPOOL_MG, remainingMg: SPOOL_MG });
    await execute({ type: 'spool.move', id, printer: id });
    await expectStatus(id, { state: 'idle' });
    await send('PUT', '/detector', { url: detector.url, token: detector.token });
    const clearing = { autoDispatch: true, selfClearing: true, clears: 'plate', ejectSnippet: 'G1 Y0' };
    await execute({ type: 'printer.edit', id, ...clearing, pauseOnAlarm: true });
    await execute({ type: 'printer.clear', id, after: null });
    const fileId = Written.parse(await send('POST', '/files?name=lid', FILE)).id;
    const order = await execute({ type: 'order.create', customer: 'Ada', lines: [{ fileId, quantity: 2 }] });

    // The next owner starts its own count of pictures.
    await expectRecord('/prints/P-0001', { watched: true, alarm: null });
    await expectStatus(id, { watch: { state: 'watching' } });
    await shop.kill(await ownerOf(id));
    await expectPictures(3);
    await expectStatus(id, { state: 'paused', watch: null });
    await expectItem({ kind: 'alarm', stage: 'paused', resumes: true });
    for (const at of running()) {
      const photo = await fetchAsOwner(`${shop.url(at)}/api/v2/prints/P-0001/photo?of=alarm`);
      expect(Buffer.from(await photo.arrayBuffer())).toEqual(detector.requests[2]?.picture);
    }

    simulated.printer.resume();
    await expectItem({ kind: 'alarm', stage: 'printing' });
    await execute({ type: 'printer.edit', id, pauseOnAlarm: false });
    expect(simulated.printer.active?.state).toBe('printing');
    await execute({ type: 'print.fail', id: 'P-0001', reason: 'Spaghetti' });
    await expectRecord('/prints/P-0001', { outcome: 'failed', alarm: { verdict: 'failed' } });
    await expectRecord(`/printers/${id}`, { state: 'plate' });

    await execute({ type: 'printer.clear', id, after: 'P-0001' });
    await expectPictures(5);
    await expectRecord('/prints/P-0002', { alarm: { verdict: null, pause: null } });
    simulated.printer.advance(PRINT_MS);
    await expectRecord('/prints/P-0002', {
      outcome: 'done',
      collectedAt: null,
      attempt: { ejection: { obstacle: 'alarm', cleared: false } },
    });
    await expectRecord(`/printers/${id}`, { state: 'plate', print: null });
    await expectItem({ kind: 'alarm', stage: 'finished' });

    await execute({ type: 'print.dismissAlarm', id: 'P-0002' });
    await execute({ type: 'printer.clear', id, after: 'P-0002' });
    await expectRecord(`/orders/${order}`, { items: [{ allocated: [{ quantity: 1 }] }] });
    await expectRecord(`/printers/${id}`, { print: 'P-0003' });
  },
);

it('keeps the alarm of a print that finishes without a majority', { timeout: 3 * MINUTE_MS }, async () => {
  const { shop, send, connect, printFile, expectRecord, expectStatus, ownerOf } = await openPrinterShop();
  const { detector, simulated } = await startFailingPrinter();
  const id = await connect('moonraker', simulated.url, simulated.secret);
  await expectStatus(id, { state: 'idle' });
  await send('PUT', '/detector', { url: detector.url, token: detector.token });
  await printFile(id, FILE);
  const owner = await ownerOf(id);
  const expectKept = (text: string) =>
    expect
      .poll(() => readFile(join(shop.directory(owner), 'print-endings.json'), 'utf8'), { timeout: MINUTE_MS })
      .toContain(text);

  for (const number of shop.numbers) if (number !== owner) await shop.kill(number);
  await expectKept('seenBy');
  simulated.printer.advance(PRINT_MS);
  await expectKept('outcome');
  await shop.kill(owner);
  await shop.startAll();
  await expectRecord('/prints/P-0001', { outcome: 'done', alarm: { verdict: null } });
});

it(
  'watches a print that is started at the printer without a majority',
  { timeout: 3 * MINUTE_MS },
  async () => {
    const { shop, send, execute, connect, expectRecord, expectStatus, ownerOf } = await openPrinterShop();
    const { detector, simulated } = await startFailingPrinter();
    const id = await connect('moonraker', simulated.url, simulated.secret);
    await expectStatus(id, { state: 'idle' });
    await send('PUT', '/detector', { url: detector.url, token: detector.token });
    await execute({ type: 'printer.edit', id, pauseOnAlarm: true });
    const owner = await ownerOf(id);
    await send('GET', '/detector', undefined, owner);
    const others = shop.numbers.filter((number) => number !== owner);
    for (const number of others) await shop.kill(number);

    simulated.printer.store('own.gcode', { content: FILE });
    simulated.printer.start('own.gcode');
    await expect
      .poll(() => send('GET', '/attention?consistency=local'), { timeout: MINUTE_MS })
      .toHaveProperty(
        'items',
        expect.arrayContaining([expect.objectContaining({ kind: 'alarm', print: null })]),
      );

    for (const number of others) await shop.start(number);
    await expectRecord('/prints/P-0001', { watched: true, alarm: { verdict: null, pause: 'done' } });
    const photo = await get(shop.url(owner), '/prints/P-0001/photo?of=alarm');
    expect(Buffer.from(await photo.arrayBuffer())).toEqual(detector.requests[1]?.picture);
  },
);

it(
  'restores the detector and an open alarm, and sends no picture before the review',
  { timeout: 3 * MINUTE_MS },
  async () => {
    const { shop, send, execute, connect, printFile, expectStatus } = await openPrinterShop({
      workstations: 1,
    });
    const { detector, simulated } = await startFailingPrinter();
    const id = await connect('moonraker', simulated.url, simulated.secret);
    await expectStatus(id, { state: 'idle' });
    await send('PUT', '/detector', { url: detector.url, token: detector.token });
    await execute({ type: 'printer.edit', id, pauseOnAlarm: true });
    await printFile(id, FILE);
    const alarm = { seenBy: 'detector', pause: 'done', verdict: null };
    await expect.poll(() => send('GET', '/prints/P-0001'), { timeout: MINUTE_MS }).toMatchObject({ alarm });

    const folder = await createTempDir();
    const plain = join(folder, 'plain.zip');
    const encrypted = join(folder, 'encrypted.zip');
    await cli(shop.url(1), 'backup', 'create', plain);
    await cli(shop.url(1), 'backup', 'create', encrypted, '--passphrase');
    const exported = JSON.stringify(await send('GET', '/export'));
    const backup = JSON.stringify(await readBackup(plain));
    expect(findLeaks({ token: detector.token }, { backup, exported })).toEqual([]);
    await shop.kill(1);

    async function restore(path: string, passphrase?: string) {
      const { url, entry } = await start(['--restore', path], passphrase);
      const expectRead = (route: string) =>
        expect.poll(async (): Promise<unknown> => (await get(url, route)).json(), PATIENT);
      await expectRead('/detector').toMatchObject({ url: detector.url });
      await expectRead(`/printers/${id}`).toMatchObject({ pauseOnAlarm: true });
      await expectRead('/prints/P-0001').toMatchObject({ watched: true, alarm });
      for (const kind of ['alarm', 'accessHeld'])
        await expectRead('/attention').toHaveProperty(
          'items',
          expect.arrayContaining([expect.objectContaining({ kind })]),
        );
      // Photos are not in backups.
      expect((await get(url, '/prints/P-0001/photo?of=alarm')).status).toBe(404);
      return { url, entry, expectRead };
    }

    const withoutSecrets = await restore(plain);
    const tested = await sendAsOwner(withoutSecrets.url, 'POST', '/detector-tests', {});
    expect(await tested.json()).toMatchObject({ problem: 'secretMissing' });
    await withoutSecrets.entry.kill();

    const { url, expectRead } = await restore(encrypted, PASSPHRASE);
    await expectRead(`/printers/${id}/status`).toMatchObject({ state: 'paused' });
    simulated.printer.cancel();
    simulated.printer.store('own.gcode', { content: FILE });
    simulated.printer.start('own.gcode');
    // A watched print would have been checked within its first five seconds.
    await expectRead(`/printers/${id}/status`).toSatisfy(
      ({ file, elapsedSeconds }: PrinterStatus) => file === 'own.gcode' && (elapsedSeconds ?? 0) > 5,
    );
    expect(detector.requests).toHaveLength(2);
    await cli(url, 'settings', '--hold-access', 'off');
    await expectRead('/prints/P-0002').toMatchObject({ watched: true });
  },
);
