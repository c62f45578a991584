/** Joining and leaving a shop through the UI. */
import { describe, expect, it } from 'vitest';
import type { Page } from 'playwright-core';
import { countInteractions } from '../support/count-interactions.ts';
import {
  addFirstPrinter,
  joinProgress,
  invitationField,
  openJoinOptions,
  invite,
  waitUntilJoined,
  joinWith,
  joinRequest,
} from '../support/joining.ts';
import { type WorkstationPage, setupOnboarding } from '../support/onboarding-fixture.ts';
import { button, dialogOf, waitForDetached, goTo, expectText, submit, toastOf } from '../support/pages.ts';

const { joiner, member } = setupOnboarding();

/** Starts both sides at once. */
const startBoth = () => Promise.all([member(), joiner()]);

async function requestToJoin(from: Page, to: WorkstationPage): Promise<void> {
  await openJoinOptions(from);
  await from.getByLabel('Address of one of its computers').fill(to.peerAddress);
  await button(from, 'Connect').click();
}

const workstation = (page: Page, name: string) => page.getByRole('article', { name: `Computer ${name}` });

async function choose(page: Page, name: string, action: string): Promise<void> {
  await button(page, `More actions for ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

describe('joining', () => {
  it('pairs by six-digit code with one address, three clicks and one approval', async () => {
    const [office, joiner] = await startBoth();
    const interactionCounts = await Promise.all([joiner, office].map(countInteractions));
    await requestToJoin(joiner, office);
    const digits = await joiner.getByText(/^\d{3} \d{3}$/).innerText();
    await expectText(joinRequest(office), digits);
    await button(joiner, 'Codes match').click();
    await expectText(joiner.getByRole('main'), /Waiting for approval/);
    await button(joinRequest(office), 'Approve').click();
    await waitUntilJoined(joiner);
    expect(await Promise.all(interactionCounts.map((interactions) => interactions()))).toEqual([
      { clicks: 3, fields: 1 },
      { clicks: 1, fields: 0 },
    ]);
    await waitForDetached(joinRequest(office));
    await goTo(office, 'Computers');
    await expectText(workstation(office, 'CNC-PC'), /Up to date/i);
  });

  it('returns to the other options after being declined', async () => {
    const [office, joiner] = await startBoth();
    await requestToJoin(joiner, office);
    await button(joinRequest(office), 'Decline').click();
    await button(joiner, 'Back').click();
    await joinWith(joiner, 'PR1-nonsense');
    await button(joinProgress(joiner), 'Back').click();
    await button(joiner, 'Back').click();
    await button(joiner, 'Start a new shop').waitFor();
  });

  it('accepts an invitation unless it was revoked', async () => {
    const [office, joiner] = await startBoth();
    const first = await invite(office, 'For Ben');
    const second = await invite(office, 'For Ann');
    await button(office, 'Revoke For Ben').click();
    await submit(dialogOf(office, 'Revoke For Ben?'), 'Revoke');
    await waitForDetached(button(office, 'Revoke For Ben'));

    await joinWith(joiner, first);
    await expectText(joinProgress(joiner), 'This invitation is not valid for this shop, or it was revoked.');
    await button(joinProgress(joiner), 'Back').click();
    expect(await invitationField(joiner).inputValue()).toBe(first);
    await joinWith(joiner, second);
    await waitUntilJoined(joiner);
  });

  it('does not show an empty shop while the records arrive', async () => {
    const [office, joiner] = await startBoth();
    await addFirstPrinter(office);
    const seen = await joiner.evaluateHandle(() => {
      const seen = { emptyShop: false };
      const check = () => (seen.emptyShop ||= document.body.textContent.includes('Try it with sample data'));
      new MutationObserver(check).observe(document.body, { childList: true, subtree: true });
      return seen;
    });
    await joinWith(joiner, await invite(office));
    await waitUntilJoined(joiner);
    expect(await seen.jsonValue()).toEqual({ emptyShop: false });
  });
});

describe('membership changes', () => {
  it('are undone by button or Ctrl+Z, with confirmation before removing a workstation', async () => {
    const [office, joiner] = await startBoth();
    await requestToJoin(joiner, office);
    await button(joiner, 'Codes match').click();
    await button(joinRequest(office), 'Approve').click();
    await waitUntilJoined(joiner);
    await toastOf(office, 'You approved computer CNC-PC').waitFor();

    await goTo(office, 'Computers');
    await choose(office, 'CNC-PC', 'Rename…');
    await office.getByLabel('Name', { exact: true }).fill('Laser-PC');
    await button(office, 'Rename').click();
    await button(toastOf(office, 'renamed a computer: CNC-PC → Laser-PC'), 'Undo').click();
    await toastOf(office, 'You undid “renamed a computer: CNC-PC → Laser-PC”').waitFor();
    await workstation(office, 'CNC-PC').waitFor();

    await choose(office, 'CNC-PC', 'Always on');
    await expectText(workstation(office, 'CNC-PC'), /Always on/);
    await office.keyboard.press('Control+z');
    await waitForDetached(workstation(office, 'CNC-PC').getByText('Always on'));

    await invite(office, 'For Ann');
    await button(office, 'Revoke For Ann').waitFor();
    await office.keyboard.press('Control+z');
    await waitForDetached(button(office, 'Revoke For Ann'));

    await office.keyboard.press('Control+z');
    await button(dialogOf(office, 'Remove CNC-PC'), 'Remove from the shop').click();
    await expectText(joiner.getByRole('main'), /was removed from the shop/);
    await expect
      .poll(() => toastOf(office, 'You removed computer CNC-PC').getByRole('button').count())
      .toBe(1);
  });
});

describe('a member', () => {
  it('can be renamed, marked always on, removed and reset', async () => {
    const [office, joiner] = await startBoth();
    await joinWith(joiner, await invite(office));
    await waitUntilJoined(joiner);
    // The join is announced to screen readers, and the lag chart has a text alternative.
    await office.getByText('CNC-PC has joined the shop.').waitFor();
    await workstation(office, 'CNC-PC')
      .getByRole('img', { name: /^(Up to date for|At most .* in|No contact in) the last minute/ })
      .waitFor();

    await choose(office, 'CNC-PC', 'Rename…');
    await office.getByLabel('Name', { exact: true }).fill('Office');
    await button(office, 'Rename').click();
    await expectText(office.getByRole('dialog'), /Another computer is already named "Office"/);
    await office.getByLabel('Name', { exact: true }).fill('Laser-PC');
    await button(office, 'Rename').click();
    await choose(office, 'Laser-PC', 'Always on');
    await expectText(workstation(office, 'Laser-PC'), /Always on/);

    await choose(office, 'Laser-PC', 'Remove from the shop…');
    await button(office, 'Remove from the shop').click();
    await waitForDetached(workstation(office, 'Laser-PC'));
    await expectText(joiner.getByRole('main'), /was removed from the shop/);
    await button(joiner, 'Start over…').click();
    await button(joiner, 'Archive and start over').click();
    await button(joiner, 'Start a new shop').waitFor();
  });
});
