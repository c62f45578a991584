/** How soon the desktop app writes a draft to disk. */
import { expect, it } from 'vitest';
import { setupApp } from '../support/app-fixture.ts';
import { isInLocalStorageOnDisk } from '../support/local-storage-on-disk.ts';
import { dialogOf, fieldOf, goTo, openByButton } from '../support/pages.ts';

const fixture = setupApp([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }]);

it('keeps input typed just before the app is killed', async () => {
  const { shop, ui } = fixture();
  const page = await ui.open();
  await goTo(page, 'Jobs');
  const file = fieldOf(await openByButton(page.getByRole('main'), 'New job', 'New job'), 'File');
  const isPersisted = (text: string) => isInLocalStorageOnDisk(shop.directory(1), text);
  await file.pressSequentially('half-');
  await expect.poll(() => isPersisted('half-')).toBe(true);
  await file.pressSequentially('typed.gcode');
  // Chromium would take five seconds to flush on its own.
  await expect.poll(() => isPersisted('half-typed.gcode'), { timeout: 3_000 }).toBe(true);
  await shop.restart(1, 'SIGKILL');
  const restored = fieldOf(dialogOf(await ui.page(), 'New job'), 'File');
  await expect.poll(() => restored.inputValue()).toBe('half-typed.gcode');
});
