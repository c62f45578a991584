/** Connecting a failure detector, and what a printer's own camera sees. */
import { beforeAll, expect, it } from 'vitest';
import { runCli } from '#electron/cli/testing/run-cli.ts';
import { startPrintGuard } from '#electron/printers/detection/testing/printguard.ts';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import {
  type RunningPrinter,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { CANARIES, findLeaks, readFiles } from '#electron/test/support/canary.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, waitForPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, fill, openByButton, submit } from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'A1', maker: 'Bambu Lab', model: 'A1' }]);

let bambu: RunningPrinter;

beforeAll(async () => {
  const camera = () => cameraPicture(bambu.printer, '#ff6f1e');
  bambu = await startSimulatedPrinter('bambu', { model: 'A1', camera, tickMs: 0 });
  await connectPrinter(fixture().shop.url(1), 'A1', 'bambu', bambu);
  return () => bambu.close();
});

it('connects, tests and disconnects on the command line', async () => {
  const detector = await startPrintGuard('pg_token');
  const { host } = new URL(fixture().shop.url(1));
  const cli = (line: string, input?: string) =>
    runCli(host, ['detector', ...line.split(' ').filter(Boolean)], input);
  expect(await cli(`connect ${detector.url}`)).toMatchObject({ code: 0 });
  const refused = await cli('test');
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain('needs a valid token');
  await cli(`connect ${detector.url} --ask-secret`, 'pg_token\n');
  expect((await cli('test A1')).stdout).toContain('scores 2 of 100');
  expect(await cli('')).toMatchObject({ stdout: `Connected to ${detector.url}.\n` });
  expect(await cli('disconnect')).toMatchObject({ code: 0 });
  expect(await cli('')).toMatchObject({ stdout: 'No detector is connected.\n' });
});

it("names an object on the bed on Today, with the camera's picture and no detector", async () => {
  const { shop, ui } = fixture();
  const { printer } = bambu;
  printer.store('lamp.gcode.3mf');
  printer.start('lamp.gcode.3mf');
  printer.advance(1_000);
  await waitForPrinter(shop.url(1), 'A1', 'printing');
  printer.pause({ kind: 'attention', code: '0500-806E', text: '' });
  const page = await ui.open(1);
  await page.evaluate(() => (location.hash = '#/today'));
  const row = page.locator('.today-row', { hasText: 'The printer has detected an object on the bed.' });
  await row.getByRole('img', { name: 'Camera picture of' }).waitFor();
  expect(await row.count()).toBe(1);
});

it("connects only with the right token, shows a camera's score, and leaks the token nowhere", async () => {
  const { shop, ui } = fixture();
  const detector = await startPrintGuard(CANARIES.secret);
  const page = await ui.open(1);
  await page.evaluate(() => (location.hash = '#/settings/integrations'));
  const dialog = await openByButton(page, 'Connect PrintGuard', 'Connect PrintGuard');
  await fill(dialog, { Address: detector.url });
  await button(dialog, 'Test and connect').click();
  await expectText(dialog, 'needs a valid token');
  await fill(dialog, { Token: CANARIES.secret });
  await submit(dialog, 'Test and connect');

  const section = page.getByRole('region', { name: 'Failure detection' });
  await expectText(section, detector.url, 'scores 2 of 100');
  detector.answer = 0.9;
  await button(section, 'Test').click();
  await expectText(section, 'looks like a failed print');
  const shown = await section.getByRole('img').getAttribute('src');
  expect(shown).toBe(`data:image/jpeg;base64,${detector.requests.at(-1)?.picture.toString('base64')}`);

  const read = async (path: string) => (await fetchAsOwner(`${shop.url(1)}/api/v2/${path}`)).text();
  const replies = {
    detector: await read('detector'),
    activity: await read('activity'),
    export: await read('export'),
  };
  expect(replies.activity).toContain(detector.url);
  await page.close();
  await shop.killAll();
  const places = { ...(await readFiles(shop.root)), ...replies, output: shop.stderr(1) };
  expect(findLeaks({ token: CANARIES.secret }, places)).toEqual([]);
});
