import type { Locator } from 'playwright-core';

/** Chooses a picker's option by its value, which is also a search term. */
export async function pick(field: Locator, value: string): Promise<void> {
  const page = field.page();
  const highlighted = page.locator(`.picker [aria-selected=true][data-value="=${value}"]`);
  if (await field.evaluate((element) => element.tagName === 'INPUT')) {
    await field.fill(value);
    return highlighted.waitFor();
  }
  await field.click();
  await page.locator('.picker-popover input:focus').waitFor();
  await (value === '' ? page.keyboard.press('Home') : page.keyboard.insertText(value));
  await highlighted.waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.picker-popover').waitFor({ state: 'detached' });
  await field.and(page.locator(':focus')).waitFor();
}
