import { expect, it } from 'vitest';
import { binaryStlOf, box } from '#electron/files/models/testing/models.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import {
  chooseFromUserMenu,
  PASSWORD,
  setUpPeople,
  signIn,
  signInHeading,
  storedText,
} from '../support/access.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  submit,
  toastsOf,
  todayRow,
  waitForDetached,
  openSettings,
} from '../support/pages.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }], {
  workstations: 3,
});

async function openAsSam(workstation: number) {
  const { shop, ui } = fixture();
  const page = await ui.openExternal(`${shop.url(workstation)}/#/jobs`);
  await signIn(page, { Name: 'Sam', Password: PASSWORD });
  await button(page, 'Signed in as Sam').waitFor();
  return page;
}

/** Opens Settings as the admin Ada, and signs the submitter Sam in on another workstation. */
async function openBoth() {
  const { shop, ui } = fixture();
  // The tests share one shop.
  await fetchAsOwner(`${shop.url(1)}/api/v2/users`, { method: 'DELETE' });
  const ada = await ui.open(1);
  await setUpPeople(ada);
  return { ada, sam: await openAsSam(2) };
}

it("turns a submitter's model into an order in their name, which they can withdraw", async () => {
  const { ada, sam } = await openBoth();
  const chooser = sam.waitForEvent('filechooser');
  await button(sam, 'Send a print').click();
  await (
    await chooser
  ).setFiles({ name: 'rocket.stl', mimeType: 'model/stl', buffer: binaryStlOf(box(20, 20, 60)) });
  const row = sam.getByRole('listitem', { name: 'rocket' });
  await expectText(row, 'Waiting to be sliced', '20 × 20 × 60');
  await goTo(ada, 'Today');
  await expectText(todayRow(ada, /rocket/), 'To slice', 'Sam');
  await button(row, 'Withdraw').click();
  await expectText(row, 'Cancelled');
});

it("declines a submitter's model with a reason", async () => {
  const { ada, sam } = await openBoth();
  const chooser = sam.waitForEvent('filechooser');
  await button(sam, 'Send a print').click();
  await (
    await chooser
  ).setFiles({ name: 'tower.stl', mimeType: 'model/stl', buffer: binaryStlOf(box(20, 20, 90)) });
  const row = sam.getByRole('listitem', { name: 'tower' });
  await expectText(row, 'Waiting to be sliced');
  await goTo(ada, 'Today');
  await expectText(todayRow(ada, /tower/), 'Sam');
  await button(todayRow(ada, /tower/), 'Decline order').click();
  await ada.getByRole('dialog').getByLabel('Reason').fill('Too tall');
  await button(ada.getByRole('dialog'), 'Decline order').click();
  await expectText(row, 'Declined', 'Too tall');
});

it('gives a submitter one page, to send prints and follow their own', async () => {
  const { shop } = fixture();
  const { ada, sam } = await openBoth();
  await goTo(ada, 'Jobs');
  await dropFiles(ada, samplePath('cable-clips.gcode'));
  await jobOf(ada, 'J-0001').waitFor();

  await sam.setViewportSize({ width: 390, height: 844 });
  for (const address of ['#/wall', '#/files', '#/settings/computers']) {
    await sam.goto(`${shop.url(2)}/${address}`);
    await sam.keyboard.press('n');
    await sam.keyboard.press('Control+k');
    await expectText(sam.getByRole('main'), 'What you send appears here');
    expect(await sam.getByRole('navigation').or(sam.getByRole('dialog')).count()).toBe(0);
  }

  const prints = sam.getByRole('list', { name: 'Your prints' }).getByRole('listitem');
  const newest = prints.first();
  const [chooser] = await Promise.all([sam.waitForEvent('filechooser'), button(sam, 'Send a print').click()]);
  await chooser.setFiles(samplePath('corner-bracket.gcode'));
  await expectText(newest, 'corner-bracket', 'Waiting for approval');
  await newest.locator('img').waitFor();
  const form = await openByButton(jobOf(ada, 'J-0002'), 'Decline job', 'Decline job corner-bracket?');
  await fill(form, { Reason: 'Needs supports' });
  await submit(form, 'Decline job');
  await expectText(newest, 'Declined', 'Needs supports');

  await dropFiles(sam, samplePath('corner-bracket.gcode'));
  await button(newest, 'Withdraw').click();
  await button(newest, 'Send again').click();
  await button(jobOf(ada, 'J-0004'), 'Approve').click();
  await expectText(newest, 'Queued', 'Expected:');
  await seedAsOwner(shop.url(1), [{ type: 'job.start', id: 'J-0004', printer: 'MK4S-1' }]);
  await expectText(newest, 'Printing', 'Expected:');
  expect(await newest.getByRole('button').count()).toBe(0);
  await seedAsOwner(shop.url(1), [{ type: 'job.finish', id: 'J-0004' }]);
  await expectText(newest, 'Printed, still on the printer');
  await seedAsOwner(shop.url(1), [{ type: 'printer.clear', id: 'MK4S-1' }]);
  await expectText(newest, 'Ready to collect');
  expect(await prints.count()).toBe(3);
  expect(await toastsOf(sam).count()).toBe(0);
});

it('renames, demotes and removes a person who is signed in', async () => {
  const { ada, sam } = await openBoth();
  const people = ada.getByRole('list', { name: 'People' });
  const form = await openByMenu(people, 'Sam', 'Edit', 'Edit Sam');
  await fill(form, { Name: 'Samira', Role: 'viewer' });
  await submit(form, 'Save');
  await expectText(people, /Samira\s+Viewer/);
  await button(sam, 'Signed in as Samira').waitFor();
  await dropFiles(sam, samplePath('corner-bracket.gcode'));
  await sam.getByText('Your role does not allow you to upload').waitFor();

  await submit(await openByMenu(people, 'Samira', 'Remove person', 'Remove Samira?'), 'Remove person');
  await waitForDetached(people.getByText('Samira'));
  await signIn(sam, { Name: 'Samira', Password: PASSWORD });
  await expectText(sam.getByRole('main'), 'The name or password is incorrect.');
});

it("changes one's own password, and signs out only the other browsers", async () => {
  const { sam } = await openBoth();
  const other = await openAsSam(3);
  const next = 'purple monkey dishwasher';
  await chooseFromUserMenu(sam, 'Change password');
  const form = dialogOf(sam, 'Change password');
  await fill(form, { 'Current password': 'not the password', 'New password': next, 'Repeat password': next });
  await button(form, 'Save').click();
  await expectText(form, 'incorrect');
  await fill(form, { 'Current password': PASSWORD });
  await submit(form, 'Save');
  expect(await storedText(sam)).not.toContain(next);
  await signInHeading(other).waitFor();
  await sam.reload();
  await button(sam, 'Signed in as Sam').waitFor();

  await signIn(other, { Name: 'Sam', Password: PASSWORD });
  await expectText(other.getByRole('main'), 'The name or password is incorrect.');
  await signIn(other, { Password: next });
  await button(other, 'Signed in as Sam').waitFor();
});

it('opens and closes the original API on another workstation', async () => {
  const { shop, ui } = fixture();
  const page = await ui.open(1);
  await openSettings(page, 'integrations');
  await page.getByRole('region', { name: 'API access' }).locator('summary').click();
  const toggle = page.getByRole('switch', { name: 'Original API without a token' });
  const status = async () => (await fetch(`${shop.url(2)}/api/v1/printers`)).status;
  await toggle.check();
  await expect.poll(status, { timeout: UI_TIMEOUT_MS }).toBe(200);
  await toggle.uncheck();
  await expect.poll(status, { timeout: UI_TIMEOUT_MS }).toBe(401);
});
