/** First run: from a fresh install to a working shop. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { countInteractions } from '../support/count-interactions.ts';
import {
  addFirstPrinter,
  joinProgress,
  invitationField,
  invite,
  waitUntilJoined,
  joinWith,
} from '../support/joining.ts';
import { setupOnboarding } from '../support/onboarding-fixture.ts';
import { button, dialogOf, goTo, openSettings, printerOf, expectText } from '../support/pages.ts';

const { ui, joiner: openJoiner, member } = setupOnboarding();

it('creates a shop with one field and one click, and adds a printer without an operator prompt', async () => {
  const page = await openJoiner();
  const interactions = await countInteractions(page);
  await page.getByLabel('Shop name').fill('Southside');
  await button(page, 'Start a new shop').click();
  await waitUntilJoined(page);
  expect(await interactions()).toEqual({ clicks: 1, fields: 1 });
  await expect.poll(() => page.title()).toBe('Today · Southside · PrintRaft');
  await addFirstPrinter(page);
});

it('keeps onboarding input, except the invitation, across a crash and a new window', async () => {
  const typed = { 'This computer’s name': 'Cellar-PC', 'Address of one of its computers': '192.168.1.' };
  const page = await openJoiner();
  await page.getByLabel('Shop name').fill('Southside 🧵');
  await button(page, 'Join one').click();
  for (const [label, text] of Object.entries(typed)) await page.getByLabel(label, { exact: true }).fill(text);
  await invitationField(page).fill('PR1-ABCDE-FGH');
  const expectRestored = async (window: Page) => {
    for (const [label, text] of Object.entries({ ...typed, Invitation: '' }))
      await expect.poll(() => window.getByLabel(label, { exact: true }).inputValue()).toBe(text);
  };
  const crashed = await ui().crash(page);
  await expectRestored(crashed);
  const opened = await ui().reopen(crashed);
  await expectRestored(opened);
  await button(opened, 'Back').click();
  expect(await opened.getByLabel('Shop name').inputValue()).toBe('Southside 🧵');
  await button(opened, 'Start a new shop').click();
  await waitUntilJoined(opened);
  await opened.reload();
  await waitUntilJoined(opened);
  expect(await opened.getByRole('dialog').count()).toBe(0);
  const draftKeys = () => opened.evaluate(() => Object.keys(localStorage).filter((key) => /draft/.test(key)));
  await expect.poll(draftKeys).toEqual([]);
});

describe('invitation field', () => {
  it('shows an error for invalid text and keeps the input', async () => {
    const page = await openJoiner();
    const field = invitationField(page);
    for (const rubbish of [
      'Hello, please join us!',
      'x'.repeat(10_000),
      'שלום עולם, הצטרפו לבית הדפוס',
      '<img src=x onerror=alert(1)><b>PRINT</b>',
    ]) {
      await joinWith(page, rubbish);
      await expectText(
        page.getByRole('main'),
        'No invitation found in this text. Invitations start with "PR1-".',
      );
      expect(await field.inputValue()).toBe(rubbish);
      expect(await field.getAttribute('aria-invalid')).toBe('true');
    }
    await joinWith(page, 'PR1-ABCDE-FGH');
    await expectText(joinProgress(page), /invitation is incomplete/);
    await button(joinProgress(page), 'Back').click();
    expect(await field.inputValue()).toBe('PR1-ABCDE-FGH');
  });

  it('accepts an invitation quoted and wrapped in an email', async () => {
    const [office, joiner] = await Promise.all([member(), openJoiner()]);
    const text = await invite(office);
    const quoted = (text.match(/.{1,40}/g) ?? []).map((line) => `> ${line}`).join('\n');
    await joinWith(joiner, `Ann wrote:\n> "\n${quoted}"\n\nSee you!`);
    await waitUntilJoined(joiner);
  });
});

it('adds and removes sample data', async () => {
  const page = await member();
  await expectText(page.getByRole('main'), 'No printers yet');
  await button(page, 'Try it with sample data').click();
  await expectText(printerOf(page, 'Demo-MK4S-1'), 'By the window', 'cable_tray_left.gcode');
  await goTo(page, 'Today');
  await button(page, 'Add a printer').waitFor();
  await openSettings(page, 'backups');
  await button(page, 'Remove sample data').click();
  await button(dialogOf(page, 'Remove sample data'), 'Remove sample data').click();
  await page.getByRole('region', { name: 'Sample data' }).waitFor({ state: 'detached' });
  await goTo(page, 'Printers');
  await printerOf(page, 'Demo-MK4S-1').waitFor({ state: 'detached' });
});
