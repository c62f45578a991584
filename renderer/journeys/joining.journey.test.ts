/** Joining and leaving a shop through the UI. */
import { describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { countEffort } from '../testing/effort.ts';
import { attemptOf, invitationField, invite, isMember, joinWith, requestAt } from '../testing/joining.ts';
import { type Opened, startNewcomers } from '../testing/newcomers.ts';
import { button, dialogOf, gone, goTo, says, submit, toastOf } from '../testing/pages.ts';

const { newcomer, member } = startNewcomers();

/** Starts both sides at once. */
const startBoth = () => Promise.all([member(), newcomer()]);

async function askAt(from: Page, to: Opened): Promise<void> {
  await from.getByLabel('Workstation address').fill(to.link);
  await button(from, 'Connect').click();
}

const workstation = (page: Page, name: string) => page.getByRole('article', { name: `Workstation ${name}` });

async function choose(page: Page, name: string, action: string): Promise<void> {
  await button(page, `More actions for ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

describe("joining", () => {
  it("pairs by six-digit code with one address, two clicks and one approval", async () => {
    const [office, fresh] = await startBoth();
    const efforts = await Promise.all([fresh, office].map(countEffort));
    await askAt(fresh, office);
    const digits = await fresh.getByText(/^\d{3} \d{3}$/).innerText();
    await says(requestAt(office), digits);
    await button(fresh, 'Codes match').click();
    await says(fresh.getByRole('main'), /Waiting for approval/);
    await button(requestAt(office), 'Approve').click();
    await isMember(fresh);
    expect(await Promise.all(efforts.map((effort) => effort()))).toEqual([
      { clicks: 2, fields: 1 },
      { clicks: 1, fields: 0 },
    ]);
    await gone(requestAt(office));
    await goTo(office, 'Shop');
    await says(workstation(office, 'CNC-PC'), /Up to date/i);
  });

  it("returns to the other options after being declined", async () => {
    const [office, fresh] = await startBoth();
    await askAt(fresh, office);
    await button(requestAt(office), 'Decline').click();
    await button(fresh, 'Back').click();
    await joinWith(fresh, 'PR1-nonsense');
    await button(attemptOf(fresh), 'Back').click();
    await button(fresh, 'Create shop').waitFor();
  });

  it("accepts an invitation unless it was revoked", async () => {
    const [office, fresh] = await startBoth();
    const first = await invite(office, 'For Ben');
    const second = await invite(office, 'For Ann');
    await button(office, 'Revoke For Ben').click();
    await submit(dialogOf(office, 'Revoke For Ben?'), 'Revoke');
    await gone(button(office, 'Revoke For Ben'));

    await joinWith(fresh, first);
    await says(attemptOf(fresh), 'This invitation is not valid for this shop, or it was revoked.');
    await button(attemptOf(fresh), 'Back').click();
    expect(await invitationField(fresh).inputValue()).toBe(first);
    await joinWith(fresh, second);
    await isMember(fresh);
  });
});

describe("membership changes", () => {
  it("are undone by button or Ctrl+Z, with confirmation before removing a workstation", async () => {
    const [office, fresh] = await startBoth();
    await askAt(fresh, office);
    await button(fresh, 'Codes match').click();
    await button(requestAt(office), 'Approve').click();
    await isMember(fresh);
    const letIn = toastOf(office, 'You approved workstation CNC-PC');
    await says(letIn, 'Undo asks whether to remove it.');

    await goTo(office, 'Shop');
    await choose(office, 'CNC-PC', 'Rename…');
    await office.getByLabel('Name', { exact: true }).fill('Laser-PC');
    await button(office, 'Rename').click();
    await button(toastOf(office, 'renamed a workstation: CNC-PC → Laser-PC'), 'Undo').click();
    await toastOf(office, 'You undid “renamed a workstation: CNC-PC → Laser-PC”').waitFor();
    await workstation(office, 'CNC-PC').waitFor();

    await choose(office, 'CNC-PC', 'Always on');
    await says(workstation(office, 'CNC-PC'), /Always on/);
    await office.keyboard.press('Control+z');
    await gone(workstation(office, 'CNC-PC').getByText('Always on'));

    await invite(office, 'For Ann');
    await button(office, 'Revoke For Ann').waitFor();
    await office.keyboard.press('Control+z');
    await gone(button(office, 'Revoke For Ann'));

    await office.keyboard.press('Control+z');
    await button(dialogOf(office, 'Remove CNC-PC'), 'Remove from the shop').click();
    await says(fresh.getByRole('main'), /was removed from the shop/);
    await expect
      .poll(() => toastOf(office, 'You removed workstation CNC-PC').getByRole('button').count())
      .toBe(1);
  });
});

describe("a member", () => {
  it("can be renamed, marked always on, removed and reset", async () => {
    const [office, fresh] = await startBoth();
    await joinWith(fresh, await invite(office));
    await isMember(fresh);
    // The join is announced to screen readers, and the lag chart has a text alternative.
    await office.getByText('CNC-PC has joined the shop.').waitFor();
    await workstation(office, 'CNC-PC')
      .getByRole('img', { name: /^(Up to date for|At most .* in|No contact in) the last minute/ })
      .waitFor();

    await choose(office, 'CNC-PC', 'Rename…');
    await office.getByLabel('Name', { exact: true }).fill('Office');
    await button(office, 'Rename').click();
    await says(office.getByRole('dialog'), /Another workstation is already named "Office"/);
    await office.getByLabel('Name', { exact: true }).fill('Laser-PC');
    await button(office, 'Rename').click();
    await choose(office, 'Laser-PC', 'Always on');
    await says(workstation(office, 'Laser-PC'), /Always on/);

    await choose(office, 'Laser-PC', 'Remove from the shop…');
    await button(office, 'Remove from the shop').click();
    await gone(workstation(office, 'Laser-PC'));
    await says(fresh.getByRole('main'), /was removed from the shop/);
    await button(fresh, 'Start over…').click();
    await button(fresh, 'Archive and start over').click();
    await button(fresh, 'Create shop').waitFor();
  });
});
