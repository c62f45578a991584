/** UI steps for joining a shop, on both the joiner and the member. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { button, dialogOf, fill, goTo, expectText, submit } from './pages.ts';

/** Waits until the page shows a shop instead of onboarding. */
export const waitUntilJoined = (page: Page) =>
  page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();

/** Adds the first printer without being prompted for an operator. */
export async function addFirstPrinter(page: Page): Promise<void> {
  await goTo(page, 'Printers');
  // The empty state has the same button.
  await button(page, 'Add printer').first().click();
  const dialog = dialogOf(page, 'Add printer');
  await dialog.waitFor();
  await fill(dialog, { Manufacturer: 'Prusa', Model: 'MINI' });
  await submit(dialog, 'Add printer');
  await expectText(page.getByRole('main'), 'MINI');
}

/** Creates an invitation, checks that it appears as text, link and QR code, and returns the text. */
export async function invite(member: Page, label = ''): Promise<string> {
  await goTo(member, 'Computers');
  await button(member, 'Add a computer').click();
  if (label !== '') await member.getByLabel('Label').fill(label);
  await button(member, 'Create invitation').click();
  const text = await member.getByLabel('Invitation', { exact: true }).innerText();
  const link = await member.getByLabel('Link', { exact: true }).innerText();
  expect(link).toBe(`printraft://join/${text}`);
  await member.getByRole('img', { name: 'Invitation QR code' }).waitFor();
  await button(member.locator('footer'), 'Close').click();
  return text;
}

export const invitationField = (joiner: Page) => joiner.getByLabel('Invitation', { exact: true });

/** Shows the ways to join, unless an earlier attempt has left them open. */
export async function openJoinOptions(joiner: Page): Promise<void> {
  const open = button(joiner, 'Join one');
  await open.or(invitationField(joiner)).waitFor();
  if (await open.isVisible()) await open.click();
}

export async function joinWith(joiner: Page, invitation: string): Promise<void> {
  await openJoinOptions(joiner);
  await invitationField(joiner).fill(invitation);
  await button(joiner, 'Use invitation').click();
}

/** The joiner's progress region. */
export const joinProgress = (joiner: Page) => joiner.getByRole('region', { name: 'Joining' });

/** The join request from CNC-PC, as shown on a member. */
export const joinRequest = (member: Page) => member.getByRole('region', { name: 'CNC-PC wants to join' });
