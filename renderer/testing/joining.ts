/** Getting into a shop by what people click: those who want in, and those who let them. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { button, dialogOf, fill, goTo, says, submit } from './pages.ts';

/** Waits until the page shows a shop instead of the ways into one. */
export const isMember = (page: Page) => page.getByRole('heading', { level: 1, name: 'Printers' }).waitFor();

/** Somebody adds the first printer in that window, and nobody asks who they are. */
export async function addFirstPrinter(page: Page): Promise<void> {
  // The empty list offers it as well.
  await button(page, 'Add printer').first().click();
  const dialog = dialogOf(page, 'Add printer');
  await dialog.waitFor();
  await fill(dialog, { Manufacturer: 'Prusa', Model: 'MINI' });
  await submit(dialog, 'Add printer');
  await says(page.getByRole('main'), 'MINI');
}

/** Makes an invitation at a workstation of the shop, which offers it in three ways. Resolves with its text. */
export async function invite(member: Page, label = ''): Promise<string> {
  await goTo(member, 'Shop');
  await button(member, 'Add a workstation').click();
  if (label !== '') await member.getByLabel('Label').fill(label);
  await button(member, 'Create invitation').click();
  const text = await member.getByLabel('Invitation', { exact: true }).innerText();
  const link = await member.getByLabel('Link', { exact: true }).innerText();
  expect(link).toBe(`printraft://join/${text}`);
  await member.getByRole('img', { name: 'Invitation QR code' }).waitFor();
  await button(member, 'Done').click();
  return text;
}

/** What a newcomer was sent. */
export const invitationField = (newcomer: Page) => newcomer.getByLabel('Invitation', { exact: true });

export async function joinWith(newcomer: Page, invitation: string): Promise<void> {
  await invitationField(newcomer).fill(invitation);
  await button(newcomer, 'Use invitation').click();
}

/** What a newcomer is told of its attempt. */
export const attemptOf = (newcomer: Page) => newcomer.getByRole('region', { name: 'Joining' });

/** What a workstation of the shop is asked when the newcomer called CNC-PC comes to it. */
export const requestAt = (member: Page) => member.getByRole('region', { name: 'CNC-PC wants to join' });
