/** Answering a print's alarm on Today, and lighting a camera that is in the dark. */
import { encode } from 'jpeg-js';
import { expect, it, onTestFinished } from 'vitest';
import { startPrintGuard } from '#electron/printers/detection/testing/printguard.ts';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { DETECTOR_PATH } from '#shared/contract/detector.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { connectPrinter, uploadSample, waitForPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, submit } from '../support/pages.ts';

const fixture = setupE2e();

const SPAGHETTI = { kind: 'attention', code: '0C00-8042', text: '' } as const;
const DARK = encode({ data: Buffer.alloc(4 * 64 * 36, 10), width: 64, height: 36 }).data;

const expectPrint = (id: string, fields: object) =>
  expect
    .poll(async (): Promise<unknown> =>
      (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/prints/${id}`)).json(),
    )
    .toMatchObject(fields);

/** A printer that is half-way through a print from its panel, and Today on screen. */
async function printing(id: string, picture?: Uint8Array) {
  const url = fixture().shop.url(1);
  const camera = () => picture ?? cameraPicture(server.printer, '#ff6f1e');
  const server: RunningPrinter = await startSimulatedPrinter('bambu', {
    model: 'A1',
    camera,
    printMs: HOUR_MS,
  });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [{ type: 'printer.create', id, maker: 'Bambu Lab', model: 'A1' }]);
  await connectPrinter(url, id, 'bambu', server);
  const { printer } = server;
  printer.store('lamp.gcode.3mf');
  printer.start('lamp.gcode.3mf');
  printer.advance(HOUR_MS / 2);
  await waitForPrinter(url, id, 'printing');
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/today'));
  return { printer, page, row: page.getByRole('listitem', { name: new RegExp(`^${id} `) }) };
}

it("shows a printer's own finding with its picture, and resumes if all is well", async () => {
  const { printer, page, row } = await printing('A');
  printer.pause(SPAGHETTI);
  await row.getByRole('button', { name: 'The picture that raised the alarm' }).waitFor();
  await button(row, 'All is well, resume').click();
  await submit(page.getByRole('dialog'), 'Resume');
  await expectPrint('P-0001', { alarm: { seenBy: 'printer', finding: 'spaghetti', verdict: 'fine' } });
  expect(printer.active?.state).toBe('printing');
});

it('stops a print that has failed', async () => {
  const { printer, page, row } = await printing('B');
  printer.pause(SPAGHETTI);
  await row.getByRole('button', { name: 'The picture that raised the alarm' }).waitFor();
  await button(row, 'Stop…').click();
  await submit(page.getByRole('dialog'), 'Cancel print');
  await expectPrint('P-0002', { outcome: 'failed', alarm: { verdict: 'failed' } });
});

it("shows the alarm's picture on the tile that asks about it", async () => {
  const { printer, page } = await printing('D');
  printer.pause(SPAGHETTI);
  await page.evaluate(() => (location.hash = '#/printers'));
  const picture = page.getByRole('article').getByRole('button', { name: 'raised the alarm on D' });
  expect(await picture.locator('img').getAttribute('src')).toContain('P-0003/photo?of=alarm');
});

it("answers a finished print's alarm in the dialog that counts its good parts", async () => {
  const url = fixture().shop.url(1);
  const server = await startSimulatedPrinter('creality', { printMs: HOUR_MS });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [{ type: 'printer.create', id: 'E', maker: 'Test', model: 'MK4S' }]);
  await connectPrinter(url, 'E', 'creality', server);
  const fileId = await uploadSample(url, 'corner-bracket.gcode');
  const filament = { product: { material: 'PETG', colour: 'Orange' } };
  await seedAsOwner(url, [
    { type: 'spool.create', id: 'E', filament, totalMg: 1_000_000, remainingMg: 1_000_000 },
    { type: 'job.create', id: 'E', fileId, printer: 'E', partsPerPlate: 2 },
    { type: 'job.start', id: 'E', spool: 'E', cleared: true, anyway: true },
  ]);
  await waitForPrinter(url, 'E', 'printing');
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/today'));
  const row = page.getByRole('listitem', { name: /^E / });
  server.printer.advance(HOUR_MS / 2);
  server.printer.pause(SPAGHETTI);
  await button(row, 'Stop and reprint…').waitFor();
  server.printer.resume();
  await row.getByText('< 1 min ago').waitFor();
  server.printer.advance(HOUR_MS);
  await button(row, 'Some are bad…').click();
  await submit(page.getByRole('dialog'), 'Plate is clear');
  await expectPrint('P-0004', { outcome: 'done', alarm: { verdict: 'fine' } });
});

it(
  'offers the light after three dark pictures, which are 30 s apart',
  { timeout: 3 * MINUTE_MS },
  async () => {
    const { printer, page } = await printing('C', DARK);
    printer.setLight(false);
    const detector = await startPrintGuard();
    await fetchAsOwner(fixture().shop.url(1) + DETECTOR_PATH, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ url: detector.url }),
    });
    const row = page.getByRole('listitem', { name: 'Too dark to watch' });
    await row.waitFor({ timeout: 2 * MINUTE_MS });
    await button(row, 'Turn the light on').click();
    await expect.poll(() => printer.light).toBe(true);
    expect(detector.requests).toEqual([]);
  },
);
