/** Checks the tray icon, tooltip and menu over D-Bus. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runApp } from '../support/app-process.ts';
import type { RunningApp } from '../support/app-process.ts';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { createShop } from '../support/shop-processes.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { closeWindow, INSPECT_FLAG, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { startSessionBus } from '../../desktop/testing/session-bus.ts';
import type { SessionBus } from '../../desktop/testing/session-bus.ts';
import { openPanel } from '../../desktop/testing/status-notifier.ts';
import type { Panel, PanelItem, TraySnapshot } from '../../desktop/testing/status-notifier.ts';

/** The desktop app. Workstations 2 and 3 are headless. */
const APP = 1;

let bus: SessionBus;
let panel: Panel;
/** Icon pixels by shop state. */
const pixels = new Map<string, string>();
const recordIcon = (state: string, { icon }: TraySnapshot) => pixels.set(state, icon.argb.toString('base64'));

beforeAll(async () => {
  bus = await startSessionBus();
  panel = await openPanel(await bus.connect());
});
afterAll(() => bus.stop());

const waitForVisibility = (app: RunningApp, visible: boolean) =>
  until(visible ? 'the window' : 'no window', async () => (await isWindowVisible(app)) === visible);

/** Starts an app in the given directory. By default, it creates a shop of its own. */
async function startSoloApp(
  data: string,
  env: Record<string, string>,
  shopArgs = ['--create', 'A'],
): Promise<RunningApp> {
  const [http, peerPort] = await freePorts(2);
  const listenArgs = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const app = runApp({
    args: [INSPECT_FLAG, '--data', data, ...shopArgs, ...listenArgs],
    env,
  });
  await app.ready();
  return app;
}

describe('tray icon in a shop of three', () => {
  let shop: ShopProcesses;
  let item: PanelItem;

  beforeAll(async () => {
    const address = { DBUS_SESSION_BUS_ADDRESS: bus.address };
    shop = await createShop({ apps: (number) => number === APP, env: () => address });
    await shop.start(APP);
    item = await panel.item();
  });
  afterAll(() => shop.stopAll());

  it('names the workstations that it waits for until there is a quorum', async () => {
    const snapshot = await item.waitFor('reading only', ({ tooltip }) => tooltip.includes('Read-only'));
    expect(snapshot.tooltip).toContain('waiting for Workstation 2 or Workstation 3');
  });

  it('shows the healthy state with all three running', async () => {
    await shop.startAll();
    const snapshot = await item.waitFor('all well', ({ tooltip }) => /any one|healthy/i.test(tooltip));
    recordIcon('healthy', snapshot);
    expect(snapshot.menu).toEqual([
      expect.any(String),
      '-',
      'No jobs in progress or queued',
      '-',
      'Show PrintRaft',
      'New job…',
      'Wall display',
      'Quit',
    ]);
  });

  it('names the missing workstation and warns about quitting when one is down', async () => {
    await shop.kill(3);
    const snapshot = await item.waitFor('degraded', ({ menu }) =>
      menu.some((label) => label.includes('turn on Workstation 3')),
    );
    recordIcon('degraded', snapshot);
    expect(snapshot.menu).toContain('Quit (the shop will become read-only)');
  });

  it('shows the read-only state when two are down', async () => {
    await shop.kill(2);
    const snapshot = await item.waitFor('reading only', ({ tooltip }) => tooltip.includes('Read-only'));
    recordIcon('readOnly', snapshot);
    expect(snapshot.menu.join('\n')).toContain('turn on Workstation 2 or Workstation 3');
  });

  it('restores the healthy icon when they return', async () => {
    await shop.startAll();
    await item.waitFor('healthy', ({ icon }) => icon.argb.toString('base64') === pixels.get('healthy'));
  });
});

// A member shows this icon only for the first two seconds, which can be over before its window is open.
it('shows the starting icon on a computer without a shop', async () => {
  const before = panel.registrations();
  const app = await startSoloApp(await createTempDir(), { DBUS_SESSION_BUS_ADDRESS: bus.address }, []);
  await until('its icon', () => panel.registrations() > before);
  const item = await panel.item();
  recordIcon(
    'starting',
    await item.waitFor('no shop', ({ tooltip }) => tooltip.includes('not part of a shop')),
  );
  await app.kill('SIGTERM');
});

describe('tray menu', () => {
  it('restores the closed window and quits the app', async () => {
    const data = await createTempDir();
    const before = panel.registrations();
    const app = await startSoloApp(data, { DBUS_SESSION_BUS_ADDRESS: bus.address });
    await until('its icon', () => Promise.resolve(panel.registrations() > before));
    const item = await panel.item();
    recordIcon(
      'standalone',
      await item.waitFor('standalone', ({ tooltip }) => tooltip.includes('runs on one computer')),
    );

    await waitForVisibility(app, true);
    await closeWindow(app);
    await waitForVisibility(app, false);
    await item.clickMenuItem('Show PrintRaft');
    await waitForVisibility(app, true);

    await item.clickMenuItem('Quit');
    expect(await app.ended).toEqual({ code: 0, signal: null });
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });
});

it('uses a different icon for each state', () => {
  expect([...pixels.keys()].sort()).toEqual(['degraded', 'healthy', 'readOnly', 'standalone', 'starting']);
  expect(new Set(pixels.values()).size).toBe(5);
});

describe('without a tray host', () => {
  it('still runs, and a second launch shows the window', async () => {
    const data = await createTempDir();
    // The suite's default bus has no tray host.
    const app = await startSoloApp(data, {});
    await waitForVisibility(app, true);
    await closeWindow(app);
    await waitForVisibility(app, false);

    const second = runApp({ args: ['--data', data] });
    expect(await second.ended).toEqual({ code: 0, signal: null });
    expect(second.stderr).toContain('PrintRaft is already running; showing its window.');
    await waitForVisibility(app, true);
    expect(await app.kill('SIGTERM')).toEqual({ code: 0, signal: null });
  });
});
