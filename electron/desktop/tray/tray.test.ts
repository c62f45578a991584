import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Menu, MenuItemConstructorOptions, NativeImage } from 'electron';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { aHealth, FakeWorkstation, jobChange, members } from '../testing/fake-workstation.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { syncTray } from './watcher.ts';
import { trayView } from './model.ts';
import type { PanelCallbacks } from './panel.ts';
import { openTray, type TrayAdapter } from './tray.ts';

/** Opens a tray on a fake Electron adapter that records its calls. */
function setup(platform: NodeJS.Platform = 'win32', { broken = false } = {}) {
  const calls: string[] = [];
  let menu: MenuItemConstructorOptions[] = [];
  let click: (() => void) | null = null;
  const adapter: TrayAdapter = {
    loadImage: (file) => file.replaceAll('\\', '/') as unknown as NativeImage,
    buildMenu: (items) => items as unknown as Menu,
    createTray: (image) => {
      if (broken) throw new Error('no tray here');
      calls.push(`create ${image as unknown as string}`);
      return {
        setImage: (file) => calls.push(`image ${file as unknown as string}`),
        setToolTip: (tooltip) => calls.push(`tooltip ${tooltip}`),
        setContextMenu: (items) => {
          menu = items as unknown as MenuItemConstructorOptions[];
          calls.push('menu');
        },
        on: ((_event: string, listener: () => void) => {
          click = listener;
        }) as ReturnType<TrayAdapter['createTray']>['on'],
        destroy: () => calls.push('destroy'),
      };
    },
  };
  const dispatched: string[] = [];
  const logged: string[] = [];
  let panel: PanelCallbacks | null = null;
  const tray = openTray({
    adapter,
    translator: ENGLISH,
    platform,
    icons: '/icons',
    dispatch: {
      show: () => dispatched.push('show'),
      newJob: () => dispatched.push('newJob'),
      wall: () => dispatched.push('wall'),
      quit: () => dispatched.push('quit'),
    },
    log: testLogger(logged),
    ...(platform === 'linux' && {
      panel: (events: PanelCallbacks) => {
        panel = events;
        return () => calls.push('stop waiting');
      },
    }),
  });
  return {
    tray,
    done: dispatched,
    said: logged,
    panel: () => panel!,
    menu: () => menu,
    click: () => click,
    /** Returns and clears the recorded calls. */
    calls: () => calls.splice(0),
  };
}

const press = (menu: MenuItemConstructorOptions[], label: string) =>
  (menu.find((item) => item.label === label)!.click as () => void)();
const healthy = trayView(ENGLISH, aHealth(), { printing: 0, waiting: 0 });

describe('openTray', () => {
  it('starts with the starting view', () => {
    expect(setup().calls()).toEqual([
      'create /icons/tray-starting.png',
      'tooltip PrintRaft is starting.',
      'menu',
    ]);
  });

  it('updates only the parts that changed', () => {
    const { tray, calls } = setup();
    calls();
    tray.show(healthy);
    expect(calls()).toEqual(['image /icons/tray-healthy.png', `tooltip ${healthy.tooltip}`, 'menu']);
    tray.show(trayView(ENGLISH, aHealth(), { printing: 0, waiting: 0 }));
    expect(calls()).toEqual([]);
    tray.show(trayView(ENGLISH, aHealth(), { printing: 1, waiting: 0 }));
    expect(calls()).toEqual(['menu']);
  });

  it('dispatches menu actions and clicks', () => {
    const { tray, menu, click, done: dispatched } = setup();
    press(menu(), 'Show PrintRaft');
    tray.show(healthy);
    press(menu(), 'New job…');
    press(menu(), 'Wall display');
    press(menu(), 'Quit');
    click()!();
    expect(dispatched).toEqual(['show', 'newJob', 'wall', 'quit', 'show']);
  });

  it('uses template icons and no click handler on macOS', () => {
    const { tray, calls, click } = setup('darwin');
    expect(calls()[0]).toBe('create /icons/tray-startingTemplate.png');
    tray.show(healthy);
    expect(calls()[0]).toBe('image /icons/tray-healthyTemplate.png');
    expect(click()).toBeNull();
  });

  it('destroys the icon on close', () => {
    const { tray, calls } = setup();
    tray.show(healthy);
    calls();
    tray.close();
    tray.show(trayView(ENGLISH, aHealth({ mode: 'standalone' }), { printing: 0, waiting: 0 }));
    expect(calls()).toEqual(['destroy']);
  });

  it('logs instead of throwing if the icon cannot be created', () => {
    const { tray, said: logged } = setup('win32', { broken: true });
    tray.show(healthy);
    tray.close();
    expect(logged).toEqual(['Could not create the tray icon. Error: no tray here']);
  });
});

describe('openTray on Linux', () => {
  it('waits for a panel, then shows the latest view', () => {
    const { tray, calls, panel } = setup('linux');
    tray.show(healthy);
    expect(calls()).toEqual([]);
    panel().onReady();
    expect(calls()).toEqual(['create /icons/tray-healthy.png', `tooltip ${healthy.tooltip}`, 'menu']);
  });

  it('recreates the icon for a late panel', () => {
    const { tray, calls, panel } = setup('linux');
    panel().onReady();
    tray.show(healthy);
    calls();
    panel().onLateReady();
    expect(calls()).toEqual([
      'destroy',
      'create /icons/tray-healthy.png',
      `tooltip ${healthy.tooltip}`,
      'menu',
    ]);
    tray.close();
    expect(calls()).toEqual(['stop waiting', 'destroy']);
  });
});

describe('syncTray', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('shows the current state and throttles health and job updates', () => {
    const workstation = new FakeWorkstation();
    const shown: ReturnType<typeof trayView>[] = [];
    const stop = syncTray(ENGLISH, workstation, { show: (view) => shown.push(view) }, () => true);
    expect(shown).toEqual([healthy]);

    for (let n = 0; n < 50; n++) workstation.commit(jobChange(`J-${n}`, 'Queued'));
    const degraded = aHealth({ mode: 'degraded', members: members('Laser-PC') });
    workstation.setHealth(degraded);
    expect(shown).toHaveLength(1);
    vi.runOnlyPendingTimers();
    expect(shown.slice(1)).toEqual([trayView(ENGLISH, degraded, { printing: 0, waiting: 50 })]);

    workstation.setHealth(aHealth());
    stop();
    vi.runOnlyPendingTimers();
    expect(shown).toHaveLength(2);
    expect(workstation.listenerCount).toBe(0);
  });
});
