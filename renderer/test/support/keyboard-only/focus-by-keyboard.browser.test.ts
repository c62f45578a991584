/** Checks that keyboard-only mode really fails on controls that need a mouse. */
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { launchTestBrowser } from '#build/tools/test/browser.ts';
import { focusByKeyboard } from './focus-by-keyboard.ts';
import { chooseOption, typeInto } from './typing.ts';

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await launchTestBrowser();
  page = await browser.newPage();
});
afterAll(() => browser.close());

/** Renders the HTML and returns the target element. */
async function render(html: string): Promise<Locator> {
  await page.setContent(html);
  // Forget the focus recorded for the previous page.
  await page.evaluate(() => Reflect.deleteProperty(window, 'focusWasAt'));
  return page.locator('#it');
}
/** On a busy machine, even finding an existing element takes a while. */
const TIMEOUT_MS = 500;
const expectUnreachable = (it: Locator, reason: RegExp) =>
  expect(focusByKeyboard(it, TIMEOUT_MS)).rejects.toThrow(reason);
const hasFocus = (it: Locator) => it.evaluate((element) => element === document.activeElement);

describe('reachable controls', () => {
  it('tabs forwards and backwards past other elements', async () => {
    const it = await render(
      '<button>A</button><details><summary>More</summary><button>Hidden</button></details>' +
        '<input type=radio name=r><input type=radio name=r checked><button disabled>B</button><button id=it>C</button>',
    );
    await focusByKeyboard(it);
    expect(await hasFocus(it)).toBe(true);
    await focusByKeyboard(page.getByText('A'));
    expect(await hasFocus(page.getByText('A'))).toBe(true);
  });

  it('resolves labels and moves through radio groups with the arrow keys', async () => {
    await render(
      '<label><input type=radio name=r checked>One</label><label><input type=radio name=r>Two</label>',
    );
    await focusByKeyboard(page.getByText('Two'));
    expect(await page.getByLabel('Two').isChecked()).toBe(true);
  });

  it('reaches a menu item without extra presses, even if the focus moves late', async () => {
    const it = await render(
      '<div role=menu onkeydown="const had = event.target; window.keys = (window.keys ?? 0) + 1; ' +
        'setTimeout(() => had.nextElementSibling.focus(), 100)">' +
        '<button role=menuitem>A</button><button role=menuitem>B</button><button role=menuitem id=it>C</button>' +
        '<button role=menuitem>D</button><button role=menuitem>E</button></div>',
    );
    await page.getByText('A').evaluate((first) => {
      first.focus();
    });
    await focusByKeyboard(it);
    expect(await page.evaluate(() => Reflect.get(window, 'keys') as unknown)).toBe(2);
  });

  it('types into fields and selects options', async () => {
    const field = await render(
      '<input id=it value=old><input type=date><input type=datetime-local><select><option>a<option disabled>b<option>c</select>',
    );
    await typeInto(field, 'new', await focusByKeyboard(field));
    expect(await field.inputValue()).toBe('new');
    for (const [type, value] of [
      ['date', '2026-03-01'],
      ['datetime-local', '2026-12-31T00:05'],
    ] as const) {
      const date = page.locator(`[type=${type}]`);
      await typeInto(date, value, await focusByKeyboard(date));
      expect(await date.inputValue()).toBe(value);
    }
    await focusByKeyboard(page.locator('select'));
    await chooseOption(page.locator('select'), 'c');
    expect(await page.locator('select').inputValue()).toBe('c');
  });
});

describe('unreachable controls', () => {
  it.each([
    ['is not a control', '<p id=it>Text</p>', /not keyboard-operable/],
    ['only a mouse can press', '<div role=button id=it tabindex=-1>Go</div>', /not keyboard-operable/],
    [
      'Tab passes over',
      '<button id=it tabindex=-1>Go</button><a href="#">Else</a>',
      /button "Go": it is not a tab stop/,
    ],
    ['is disabled', '<button id=it disabled>Go</button>', /it is disabled/],
    [
      'shows no focus',
      '<style>button { outline: none }</style><button id=it>Go</button>',
      /no visible focus ring/,
    ],
    [
      'is covered',
      '<button id=it>Go</button><div style="position: fixed; inset: 0; background: white"></div>',
      /obscured or off screen/,
    ],
    [
      'needs too many key presses',
      `${'<button>No</button>'.repeat(151)}<button id=it>Go</button>`,
      /key presses did not reach it/,
    ],
    [
      'is behind a focus trap',
      '<button>A</button><button onfocus="this.previousElementSibling.focus()">B</button><button id=it>Go</button>',
      /key presses did not reach it/,
    ],
  ])('rejects an element that %s', async (_what, html, reason) => {
    await expectUnreachable(await render(html), reason);
  });

  it('rejects if the focused element was removed', async () => {
    const it = await render('<button onclick="this.remove()">Vanish</button><button id=it>Go</button>');
    await focusByKeyboard(page.getByText('Vanish'));
    await page.keyboard.press('Enter');
    await expectUnreachable(it, /the focus was lost after button "Vanish"/);
  });
});
