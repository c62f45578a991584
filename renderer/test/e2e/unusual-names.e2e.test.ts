/** Layout with maximum-length, right-to-left and emoji names on every screen. */
import type { Page } from 'playwright-core';
import { afterEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { findOverflow, findBidiErrors } from '../support/layout.ts';
import { noticeOf, switchLanguage } from '../support/pages.ts';
import type { UiLanguage } from '../support/pages.ts';

/** Generates a name of at most `limit` characters. */
type NameGenerator = (kind: string, limit: number) => string;

const HEBREW: Readonly<Record<string, string>> = {
  shop: 'דפוס',
  workstation1: 'תחנהראשונה',
  workstation2: 'תחנהשנייה',
  workstation3: 'תחנהשלישית',
  P1: 'מדפסת',
  P2: 'מכונה',
  maker: 'Prusa',
  model: 'דגם',
  group: 'קבוצה',
  note: 'הערה',
  tag: 'תגית',
  F1: 'חומר',
  F2: 'פלסטיק',
  S1: 'סליל',
  S2: 'גליל',
  S3: 'גלגל',
  colour: 'אדום',
  place: 'מדף',
  lot: 'אצווה',
  J1: 'עבודה',
  J2: 'משימה',
  J3: 'הזמנה',
  J4: 'מטלה',
  file: 'קובץ',
  customer: 'לקוח',
  operator: 'עדה',
};
/** Single words, so each name runs opposite to the text around it. */
const rightToLeft: NameGenerator = (kind) =>
  HEBREW[kind] ?? `עוד${HEBREW[kind.replace(/\d/g, '')] ?? 'משהו'}`;

/** Maximum length, with markup characters and no break opportunities. */
const endless: NameGenerator = (kind, limit) => `${kind}<b>&${'W'.repeat(limit)}`.slice(0, limit);
const emoji: NameGenerator = (kind, limit) =>
  `${kind}${'👩‍👩‍👧‍👦'.repeat(limit)}`.slice(0, limit - (limit % 11)).replace(/[\u200d\ud800-\udbff]+$/u, '');

/** Two printers, three spools, jobs in every state. */
function records(name: NameGenerator): readonly CommandInput[] {
  const id = (which: string) => name(which, 64);
  const printer = (which: string): CommandInput => ({
    type: 'printer.create',
    id: id(which),
    maker: name('maker', 80),
    model: name('model', 80),
    note: name('note', 500),
    group: name('group', 40),
    tags: [name('tag', 40)],
    plate: name('plate', 40),
    slots: 2,
  });
  const filament = (which: string, colour: string): CommandInput => ({
    type: 'filament.create',
    id: id(which),
    maker: name('maker', 80),
    material: 'PLA',
    colour: name(colour, 80),
    hex: '#c1121f',
    article: name('article', 80),
    note: name('note', 500),
    reorderBelowMg: 90_000_000,
    emptyReelMg: 180_000,
  });
  const spool = (which: string, of: string): CommandInput => ({
    type: 'spool.create',
    id: id(which),
    filament: { id: id(of) },
    totalMg: 1_000_000,
    remainingMg: 900_000,
    location: name('place', 80),
    lot: name('lot', 80),
    note: name('note', 500),
  });
  const job = (which: string, spoolId: string | null): CommandInput => ({
    type: 'job.create',
    id: id(which),
    file: name('file', 1_024),
    weightMg: 12_500,
    customer: name('customer', 80),
    note: name('note', 500),
    tags: [name('tag', 40)],
    estimateSeconds: 7_200,
    copies: 2,
    dueAt: Date.parse('2020-01-01'),
    material: 'PLA',
    ...(spoolId === null ? { colour: name('colour', 80) } : { printer: id('P1'), spool: id(spoolId) }),
  });
  return [
    printer('P1'),
    printer('P2'),
    filament('F1', 'colour'),
    filament('F2', 'colour2'),
    spool('S1', 'F1'),
    spool('S2', 'F2'),
    spool('S3', 'F1'),
    { type: 'spool.move', id: id('S3'), printer: id('P2'), slot: 1 },
    job('J1', 'S1'),
    job('J2', 'S2'),
    job('J3', null),
    job('J4', null),
    { type: 'job.start', id: id('J1') },
    { type: 'job.start', id: id('J4'), printer: id('P2'), spool: id('S3'), anyway: true },
    { type: 'job.fail', id: id('J4'), usedMg: 1_000, retry: false },
    { type: 'job.hold', id: id('J3'), held: true },
  ];
}

type StorageValues = Readonly<Record<string, string>>;
/** Routes to visit after Printers. */
const SCREENS = [
  '#/today',
  '#/wall',
  '#/filament',
  '#/jobs',
  '#/settings/computers',
  '#/activity',
  '#/settings/general',
];
/** Screens with an alternative view, and the storage values that select it. */
const VIEWS = ['#/filament', '#/jobs/timeline'] as const;
const VIEW_STORAGE: StorageValues = { 'printraft.filament.view': 'spools' };

/** Loads a route with local storage reset to the language plus `storage`. */
async function visit(page: Page, address: string, storage: StorageValues): Promise<void> {
  await page.evaluate(
    ([hash, entries]) => {
      for (const key of Object.keys(localStorage))
        if (key !== 'printraft.language') localStorage.removeItem(key);
      for (const [key, value] of Object.entries(entries)) localStorage.setItem(key, value);
      location.hash = hash;
    },
    [address, storage] as const,
  );
  await page.reload();
  await expandAll(page);
}

/** Navigates without reloading. */
async function navigate(page: Page, address: string): Promise<void> {
  const before = await page.getByRole('heading', { level: 1 }).elementHandle();
  await page.evaluate((hash) => (location.hash = hash), address);
  await before.waitForElementState('hidden');
  await expandAll(page);
}

/** Waits for the screen's content and expands all collapsed sections. */
async function expandAll(page: Page): Promise<void> {
  await page.locator('main :is(article, tr, li, section, dl):visible').first().waitFor();
  await page.evaluate(() => document.querySelectorAll('details').forEach((details) => (details.open = true)));
}

const NAMINGS = { rightToLeft, endless, emoji };

describe.each(Object.entries(NAMINGS))('names: %s', (kind, name) => {
  const layoutIssues = async (page: Page) => [
    ...(await page.evaluate(findOverflow)),
    ...(kind === 'rightToLeft' ? await page.evaluate(findBidiErrors) : []),
  ];
  const operators = JSON.stringify({ picked: name('operator', 80), known: [name('operator', 80)] });

  const fixture = setupE2e(records(name), {
    names: { shop: name('shop', 60), workstation: (n) => name(`workstation${n}`, 60) },
    workstations: 3,
  });
  let page: Page;
  const open = async (width: number, language: UiLanguage = 'en') => {
    page = await fixture().ui.open(1);
    await page.setViewportSize({ width, height: 900 });
    if (language !== 'en') await switchLanguage(page, language);
  };
  afterEach(() => switchLanguage(page, 'en'));

  it.each([
    ['wide', 1280, 'en'],
    ['wide, in German', 1280, 'de'],
    ['narrow', 360, 'en'],
    ['narrow, in German', 360, 'de'],
  ] as const)('fit on every screen: %s', async (_how, width, language) => {
    await open(width, language);
    const found: Record<string, readonly string[]> = {};
    const printer = `#/printers/${encodeURIComponent(name('P1', 64))}`;
    const job = `#/jobs/${encodeURIComponent(name('J1', 64))}`;
    for (const [how, storage, first, ...others] of [
      ['default view', {}, '#/printers', ...SCREENS, job, printer],
      ['alternative view', VIEW_STORAGE, ...VIEWS],
    ] as const) {
      await visit(page, first, { 'printraft.operators': operators, ...storage });
      found[`${first} ${how}`] = await layoutIssues(page);
      for (const address of others) {
        await navigate(page, address);
        found[`${address} ${how}`] = await layoutIssues(page);
      }
    }
    expect(Object.entries(found).filter(([, issues]) => issues.length > 0)).toEqual([]);
    // Markup is rendered as text.
    expect(await page.locator('main b:text("W")').count()).toBe(0);
  });

  // Emoji add no coverage here.
  it.skipIf(kind === 'emoji').each([1280, 360])('fit in dialogs and menus at %i px', async (width) => {
    await open(width);
    const found: Record<string, readonly string[]> = {};
    const checkAndClose = async (detail: string) => {
      found[detail] = await layoutIssues(page);
      await page.keyboard.press('Escape');
    };
    await visit(page, '#/printers', { 'printraft.operators': operators });
    const menus = page.locator('article button[aria-haspopup=menu]');
    const count = await menus.count();
    expect(count).toBeGreaterThan(0);
    for (let n = 0; n < count; n += 1) {
      await menus.nth(n).click();
      await page.getByRole('menu').waitFor();
      await checkAndClose(`menu ${n}`);
    }
    for (const [address, label] of [
      ['#/printers', 'Failed…'],
      [`#/printers/${encodeURIComponent(name('P1', 64))}`, 'Cancel job'],
      [`#/printers/${encodeURIComponent(name('P2', 64))}`, 'Load slot 2'],
      ['#/jobs', 'New job'],
      ['#/filament', 'Weigh'],
      ['#/filament', 'Add spool'],
    ] as const) {
      await visit(page, address, { 'printraft.operators': operators });
      await page.getByRole('button', { name: label, exact: true }).first().click();
      await page.getByRole('dialog').waitFor();
      await checkAndClose(`${address} ${label}`);
    }
    await visit(page, '#/printers', { 'printraft.operators': operators });
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.type(name('P1', 64).slice(0, 4));
    await checkAndClose('palette');
    expect(Object.entries(found).filter(([, issues]) => issues.length > 0)).toEqual([]);
  });

  it('fit in toasts and the outage banner', async () => {
    await open(360);
    await visit(page, '#/printers', { 'printraft.operators': operators });
    await page
      .getByRole('button', { name: /^Plate is clear/ })
      .first()
      .click();
    await page.locator('.toast').waitFor();
    const done = await layoutIssues(page);
    await Promise.all([2, 3].map((number) => fixture().shop.kill(number)));
    await noticeOf(page).waitFor({ timeout: 2 * UI_TIMEOUT_MS });
    const notice = await layoutIssues(page);
    await switchLanguage(page, 'de');
    await visit(page, '#/settings/computers', {});
    expect({ done, notice, shop: await layoutIssues(page) }).toEqual({ done: [], notice: [], shop: [] });
  });
});
