import { describe, expect, it } from 'vitest';
import type { MenuItemConstructorOptions } from 'electron';
import { PAGE_ACTIONS } from '#shared/contract/actions.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { buildAppMenu } from './menu.ts';
import type { MenuContext } from './menu.ts';
import { type Allows, allowsFor } from '#shared/contract/requirements.ts';
import { anIdentity } from '#shared/contract/testing/identity.ts';

const platforms = ['win32', 'linux', 'darwin'] as const;
const GERMAN = createTranslator({ language: 'de', locale: 'de' });

function buildMenu(
  platform: NodeJS.Platform,
  translator = ENGLISH,
  context: MenuContext = 'shop',
  allows: Allows = () => true,
) {
  const dispatched: string[] = [];
  const menu = buildAppMenu({
    platform,
    translator,
    context,
    allows,
    dispatch: (id) => dispatched.push(id),
    openLogs: () => dispatched.push('logs'),
  });
  const items = menu.flatMap((item): readonly MenuItemConstructorOptions[] => [
    item,
    ...(Array.isArray(item.submenu) ? item.submenu : []),
  ]);
  return { menu, items, done: dispatched, roles: items.map(({ role }) => role) };
}

describe('buildAppMenu', () => {
  it.each(platforms)('includes the standard edit and view roles on %s', (platform) => {
    expect(buildMenu(platform).roles).toEqual(
      expect.arrayContaining([
        'undo',
        'redo',
        'cut',
        'copy',
        'paste',
        'selectAll',
        'reload',
        'resetZoom',
        'zoomIn',
        'zoomOut',
        'togglefullscreen',
      ]),
    );
  });

  it.each(['win32', 'linux'] as const)('includes Close and Quit on %s', (platform) => {
    expect(buildMenu(platform).roles).toEqual(expect.arrayContaining(['close', 'quit']));
  });

  it('puts Quit in the app menu on macOS', () => {
    const { menu, roles } = buildMenu('darwin');
    expect(menu[0]?.role).toBe('appMenu');
    expect(menu[0]?.submenu).toContainEqual(expect.objectContaining({ role: 'quit' }));
    expect(roles.filter((role) => role === 'quit')).toHaveLength(1);
  });

  it.each(platforms)('lists and dispatches every menu action exactly once on %s', (platform) => {
    const { items, done: dispatched } = buildMenu(platform);
    const menuActions = PAGE_ACTIONS.filter(({ menu }) => menu !== undefined).map(({ id }) => id);
    const all = [...menuActions, 'logs'].sort();
    expect(items.flatMap(({ id }) => id ?? []).sort()).toEqual(all);
    for (const { id, click } of items) if (id !== undefined) (click as () => void)();
    expect([...dispatched].sort()).toEqual(all);
  });

  it('leaves shortcut handling to the page', () => {
    for (const { id, accelerator, registerAccelerator } of buildMenu('linux').items)
      if (id !== undefined && accelerator !== undefined)
        expect([id, registerAccelerator]).toEqual([id, false]);
  });

  it.each([
    ['unjoined', ['about', 'themeDark', 'themeLight', 'themeSystem']],
    ['nowhere', []],
  ] as const)('disables unavailable actions: %s', (context, available) => {
    const { items } = buildMenu('linux', ENGLISH, context);
    const offered = items.flatMap(({ id, enabled }) => (id === undefined || enabled === false ? [] : [id]));
    // The log folder is always available.
    expect(offered.sort()).toEqual([...available, 'logs'].sort());
    expect(buildMenu('linux').items.filter(({ enabled }) => enabled === false)).toEqual([]);
  });

  it.each(platforms)('labels every item instead of using the English defaults on %s', (platform) => {
    const { items } = buildMenu(platform);
    expect(items.filter(({ type, label }) => type !== 'separator' && label === undefined)).toEqual([]);
    // Electron fills in default items for a role menu without a submenu.
    expect(items.filter(({ role, submenu }) => /menu$/i.test(role ?? '') && !submenu)).toEqual([]);
  });

  it.each([
    ['linux', ['&Datei', 'Neuer Auftrag …', 'Kopieren']],
    ['darwin', ['Über PrintRaft', 'Andere ausblenden', 'PrintRaft &beenden', 'Fenster', 'Im Dock ablegen']],
  ] as const)('translates labels on %s', (platform, german) => {
    const labels = (translator: typeof ENGLISH) =>
      buildMenu(platform, translator).items.flatMap(({ label }) => label ?? []);
    expect(labels(GERMAN)).toEqual(expect.arrayContaining([...german]));
    expect(labels(GERMAN)).toHaveLength(labels(ENGLISH).length);
  });
});

it("enables only what the window's user may do", () => {
  const enabled = (allows: Allows) =>
    buildMenu('linux', ENGLISH, 'shop', allows)
      .items.filter((item) => item.enabled)
      .map(({ id, role }) => id ?? role);
  expect(enabled(allowsFor(null))).toEqual(['themeSystem', 'themeLight', 'themeDark', 'about']);
  const submitter = enabled(allowsFor(anIdentity('submitter')));
  expect(submitter).toContain('newJob');
  for (const id of ['addPrinter', 'exportEverything', 'logs', 'toggleDevTools'])
    expect(submitter).not.toContain(id);
});
