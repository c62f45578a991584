/** That the keyboard's hand refuses what somebody without a mouse could not use: a test that only passes shows nothing. */
import { chromium } from 'playwright-core';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findBrowser, launchOptions } from '../../../build/browser.ts';
import { reach } from './reach.ts';
import { chooseOption, typeInto } from './typing.ts';

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await chromium.launch(launchOptions(await findBrowser()));
  page = await browser.newPage();
});
afterAll(() => browser.close());

/** Shows that, and gives what is to be reached in it. */
async function shown(html: string): Promise<Locator> {
  await page.setContent(html);
  // A page of before is not what the focus was lost in.
  await page.evaluate(() => Reflect.deleteProperty(window, 'focusWasAt'));
  return page.locator('#it');
}
/** A busy machine takes a while to find even what is there. */
const PATIENCE_MS = 500;
const refused = (it: Locator, why: RegExp) => expect(reach(it, PATIENCE_MS)).rejects.toThrow(why);
const hasFocus = (it: Locator) => it.evaluate((element) => element === document.activeElement);

describe('what is reached', () => {
  it('is before and behind, through whatever stands between', async () => {
    const it = await shown(
      '<button>A</button><details><summary>More</summary><button>Hidden</button></details>' +
        '<input type=radio name=r><input type=radio name=r checked><button disabled>B</button><button id=it>C</button>',
    );
    await reach(it);
    expect(await hasFocus(it)).toBe(true);
    await reach(page.getByText('A'));
    expect(await hasFocus(page.getByText('A'))).toBe(true);
  });

  it('is the control of a label, and another of a group of radio buttons by arrows', async () => {
    await shown(
      '<label><input type=radio name=r checked>One</label><label><input type=radio name=r>Two</label>',
    );
    await reach(page.getByText('Two'));
    expect(await page.getByLabel('Two').isChecked()).toBe(true);
  });

  it('is an item of a menu, with no key more than it takes, however late the menu moves the focus', async () => {
    const it = await shown(
      '<div role=menu onkeydown="const had = event.target; window.keys = (window.keys ?? 0) + 1; ' +
        'setTimeout(() => had.nextElementSibling.focus(), 100)">' +
        '<button role=menuitem>A</button><button role=menuitem>B</button><button role=menuitem id=it>C</button>' +
        '<button role=menuitem>D</button><button role=menuitem>E</button></div>',
    );
    await page.getByText('A').evaluate((first) => {
      first.focus();
    });
    await reach(it);
    expect(await page.evaluate(() => Reflect.get(window, 'keys') as unknown)).toBe(2);
  });

  it('is typed into, and chosen from', async () => {
    const field = await shown(
      '<input id=it value=old><input type=date><input type=datetime-local><select><option>a<option disabled>b<option>c</select>',
    );
    await typeInto(field, 'new', await reach(field));
    expect(await field.inputValue()).toBe('new');
    for (const [type, value] of [
      ['date', '2026-03-01'],
      ['datetime-local', '2026-12-31T00:05'],
    ] as const) {
      const date = page.locator(`[type=${type}]`);
      await typeInto(date, value, await reach(date));
      expect(await date.inputValue()).toBe(value);
    }
    await reach(page.locator('select'));
    await chooseOption(page.locator('select'), 'c');
    expect(await page.locator('select').inputValue()).toBe('c');
  });
});

describe('what is refused', () => {
  it.each([
    ['is no control', '<p id=it>Text</p>', /nothing that keys operate/],
    ['only a mouse can press', '<div role=button id=it tabindex=-1>Go</div>', /nothing that keys operate/],
    [
      'Tab passes over',
      '<button id=it tabindex=-1>Go</button><a href="#">Else</a>',
      /button "Go": it is no stop of Tab/,
    ],
    ['is disabled', '<button id=it disabled>Go</button>', /it is disabled/],
    [
      'shows no focus',
      '<style>button { outline: none }</style><button id=it>Go</button>',
      /no visible focus ring/,
    ],
    [
      'lies under something else',
      '<button id=it>Go</button><div style="position: fixed; inset: 0; background: white"></div>',
      /not in sight/,
    ],
    [
      'takes more keys than anybody would press',
      `${'<button>No</button>'.repeat(151)}<button id=it>Go</button>`,
      /keys do not lead there/,
    ],
    [
      'is kept from the focus',
      '<button>A</button><button onfocus="this.previousElementSibling.focus()">B</button><button id=it>Go</button>',
      /keys do not lead there/,
    ],
  ])('%s', async (_what, html, why) => {
    await refused(await shown(html), why);
  });

  it('the focus was lost with what had it', async () => {
    const it = await shown('<button onclick="this.remove()">Vanish</button><button id=it>Go</button>');
    await reach(page.getByText('Vanish'));
    await page.keyboard.press('Enter');
    await refused(it, /the focus was lost after button "Vanish"/);
  });
});
