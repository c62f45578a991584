import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { SignInLink } from '#shared/contract/access.ts';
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
  expectText,
  fieldOf,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  submit,
  openSettings,
} from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }], {
  workstations: 3,
});

it('signs in once with a link, and removes it from the address', async () => {
  const { shop, ui } = fixture();
  const page = await ui.openExternal(shop.url(1));
  await expectText(page.getByRole('main'), 'npm run printraft -- open');
  const response = await fetchAsOwner(`${shop.url(1)}/api/v2/sign-in-links`, { method: 'POST' });
  const { url } = SignInLink.parse(await response.json());
  await page.evaluate((link) => location.assign(link), url);
  await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
  expect(page.url()).toBe(`${shop.url(1)}/`);

  await button(page, 'Who are you?').click();
  await page.getByRole('menuitem', { name: 'Sign out' }).click();
  await signInHeading(page).waitFor();
  await expectText((await ui.openExternal(url)).getByRole('main'), 'already used');
});

it('pairs a tablet, and clears its page when the token is revoked', async () => {
  const owner = await fixture().ui.open(1);
  await openSettings(owner, 'integrations');
  await owner.getByRole('region', { name: 'Phones and tablets' }).locator('summary').click();
  const port = await openByButton(owner, 'Change port', 'Change port');
  await fill(port, { Port: String(await freePorts(1)) });
  await submit(port, 'Save');
  await owner.getByRole('switch', { name: 'LAN access' }).check();
  const pairing = await openByButton(owner, 'Pair a tablet', 'Pair a tablet');
  await fill(pairing, { Name: 'Wall', Scope: 'viewer' });
  await button(pairing, 'Show QR code').click();
  const link = await pairing.getByRole('code').innerText();
  expect(await storedText(owner)).not.toContain(link.split('=')[1]);
  await submit(pairing.locator('footer'), 'Close');

  const tablet = await owner.context().browser()!.newPage({ ignoreHTTPSErrors: true });
  await tablet.goto(link);
  await goTo(tablet, 'Printers');
  await printerOf(tablet, 'MK4S-1').waitFor();
  expect(tablet.url()).not.toContain('token');
  expect(await printerOf(tablet, 'MK4S-1').getByRole('button').count()).toBe(0);

  await submit(await openByButton(owner, 'Revoke Wall', 'Revoke Wall?'), 'Revoke');
  await signInHeading(tablet).waitFor();
  expect(await tablet.content()).not.toMatch(/MK4S|Test shop/);
  await tablet.close();
});

it("approves a submitter's job, keeps drafts apart and signs in while read-only", async () => {
  const { shop, ui } = fixture();
  const owner = await ui.open(1);
  await setUpPeople(owner);

  const page = await ui.openExternal(`${shop.url(2)}/#/jobs`);
  await signIn(page, { Name: 'Sam', Password: 'not the password' });
  await expectText(page.getByRole('main'), 'The name or password is incorrect.');
  await signIn(page, { Password: PASSWORD });
  await button(page, 'Signed in as Sam').waitFor();
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  await goTo(owner, 'Jobs');
  await expectText(jobOf(owner, 'J-0001'), 'Awaiting approval', 'Submitted by Sam');
  await seedAsOwner(shop.url(1), [
    { type: 'job.create', id: 'other', file: 'hook.gcode', material: 'PLA', weightMg: 1000 },
  ]);
  await jobOf(owner, 'other').waitFor();
  await button(owner, 'Awaiting approval').click();
  await jobOf(owner, 'other').waitFor({ state: 'detached' });
  await button(jobOf(owner, 'J-0001'), 'Approve').click();
  await expectText(owner.getByRole('main'), 'No jobs are awaiting approval.');

  await openSettings(owner, 'people');
  const edit = await openByMenu(owner.getByRole('list', { name: 'People' }), 'Sam', 'Edit', 'Edit Sam');
  await fill(edit, { Role: 'operator' });
  await submit(edit, 'Save');

  // The session ends while a form is open, and someone else signs in.
  const form = await openByButton(page, 'New job', 'New job');
  await fill(form, { File: 'private.gcode' });
  await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('private.gcode');
  await page.context().clearCookies();
  await page.reload();
  await owner.close();
  await Promise.all([shop.kill(1), shop.kill(3)]);
  await signIn(page, { Name: 'Ada', Password: PASSWORD });
  await button(page, 'Signed in as Ada').waitFor();
  await openByButton(page, 'New job', 'New job');
  expect(await fieldOf(form, 'File').inputValue()).toBe('');
  expect(await storedText(page)).not.toContain(PASSWORD);
  await submit(form.locator('footer'), 'Close');
  await chooseFromUserMenu(page, 'Sign out');
  await signIn(page, { Name: 'Sam', Password: PASSWORD });
  expect(await fieldOf(form, 'File').inputValue()).toBe('private.gcode');
});
