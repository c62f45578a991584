import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { pressInMenu, tabTo, untilFocused } from '../support/keyboard.ts';
import { dialogOf, fieldOf, waitForDetached, goTo, printerOf, expectText } from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' }]);

/** Luminance of the background and the text, from 0 to 255. */
async function lightness(page: Page): Promise<{ page: number; text: number }> {
  return page.evaluate(() => {
    const style = getComputedStyle(document.body);
    const [background, foreground] = [style.backgroundColor, style.color].map((colour) => {
      const context = document.createElement('canvas').getContext('2d');
      if (!context) throw new Error('no canvas');
      context.fillStyle = colour;
      context.fillRect(0, 0, 1, 1);
      const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data;
      return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
    });
    return { page: background ?? -1, text: foreground ?? -1 };
  });
}

async function isLight(page: Page): Promise<boolean> {
  const { page: background, text } = await lightness(page);
  expect(Math.abs(background - text)).toBeGreaterThan(120);
  return background > text;
}

async function choose(page: Page, theme: string): Promise<void> {
  await goTo(page, 'Settings');
  await page.getByRole('radiogroup', { name: 'Theme' }).getByRole('radio', { name: theme }).check();
}

describe('theme', () => {
  it('follows the system by default', async () => {
    const page = await fixture().ui.open(1, { colorScheme: 'light' });
    expect(await isLight(page)).toBe(true);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await isLight(page)).toBe(false);
  });

  it('keeps an explicit choice across system changes and reloads', async () => {
    const page = await fixture().ui.open(1, { colorScheme: 'light' });
    await choose(page, 'Dark');
    expect(await isLight(page)).toBe(false);
    await page.reload();
    await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
    expect(await isLight(page)).toBe(false);
    await choose(page, 'Light');
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await isLight(page)).toBe(true);
    await choose(page, 'System default');
    expect(await isLight(page)).toBe(false);
  });

  it('renders every screen without errors in both themes', async () => {
    for (const colorScheme of ['light', 'dark'] as const) {
      const page = await fixture().ui.open(1, { colorScheme });
      for (const screen of ['Filament', 'Jobs', 'Library', 'Activity', 'Computers', 'Printers'] as const) {
        await goTo(page, screen);
        expect(await isLight(page)).toBe(colorScheme === 'light');
      }
    }
  });
});

describe('keyboard navigation', () => {
  it('adds a printer and restores the focus', async () => {
    const page = await fixture().ui.open(1);
    await tabTo(page, 'Add printer');
    await page.keyboard.press('Enter');
    const dialog = dialogOf(page, 'Add printer');
    await dialog.waitFor();
    for (const text of ['Another', 'Prusa', 'MINI+']) {
      await page.keyboard.type(text);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
    for (const text of ['Minnie', 'MINI-1', 'By the door']) {
      await page.keyboard.press('Tab');
      await page.keyboard.type(text);
    }
    expect(await fieldOf(dialog, 'ID').inputValue()).toBe('MINI-1');
    await page.keyboard.press('Enter');
    await waitForDetached(dialog);
    await expectText(printerOf(page, 'Minnie'), /Prusa MINI\+/, /By the door/);
    await untilFocused(page, 'Add printer');
  });

  it('opens a form from a menu and closes it with Esc', async () => {
    const page = await fixture().ui.open(1);
    await tabTo(page, 'More actions for MK4S-1');
    await page.keyboard.press('Enter');
    await untilFocused(page, 'New job');
    await pressInMenu(page, 'ArrowDown');
    await page.keyboard.press('Enter');
    const dialog = dialogOf(page, 'Edit printer MK4S-1');
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    await waitForDetached(dialog);
    await untilFocused(page, 'More actions for MK4S-1');
  });
});
