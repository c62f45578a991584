import { expect, it } from 'vitest';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { setupBrowserE2e } from '../support/e2e-fixture.ts';
import { button, expectText, todayRow, waitForDetached } from '../support/pages.ts';

const printing = (id: string): CommandInput[] => [
  printer(id),
  spool(`S-${id}`),
  job(`J-${id}`, { printer: id, spool: `S-${id}` }),
  { type: 'job.start', id: `J-${id}`, printer: id },
];

const fixture = setupBrowserE2e([
  ...['A', 'B', 'C'].flatMap(printing),
  { type: 'job.finish', id: 'J-A' },
  { type: 'job.finish', id: 'J-C' },
]);

it('keeps rows under the pointer in place, and sorts them once it has left', async () => {
  const url = fixture().shop.url(1);
  const page = await fixture().ui.open(1, {}, 'Today');
  await page.getByRole('link', { name: 'Today 3 things need you' }).waitFor();
  const plateOnC = button(todayRow(page, 'C Plate to clear'), 'Plate is clear');
  const place = await plateOnC.boundingBox();

  await todayRow(page, 'A Plate to clear').hover();
  await button(todayRow(page, 'A Plate to clear'), 'Plate is clear').click();
  await todayRow(page, 'A Done').waitFor();
  expect(await plateOnC.boundingBox()).toEqual(place);
  await seedAsOwner(url, [{ type: 'job.finish', id: 'J-B' }]);
  await todayRow(page, 'B Plate to clear').waitFor();
  expect(await plateOnC.boundingBox()).toEqual(place);

  await page.mouse.move(0, 0);
  await expectText(todayRow(page, /./).first(), 'Plate to clear', 'J-B.gcode');
  await button(todayRow(page, /When is someone there/), 'Always').click();
  await waitForDetached(todayRow(page, /When is someone there/));
  expect(await (await fetchAsOwner(`${url}/api/v2/settings`)).json()).toMatchObject({
    staffedHoursSet: true,
  });
});

it('opens Today from the address of the to-do list, and shows a dead workstation', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/schedule'));
  await expect.poll(() => page.url()).toMatch(/#\/today$/);
  await fixture().shop.kill(3);
  await todayRow(page, /Workstation offline/).waitFor();
});
