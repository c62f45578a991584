import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '#shared/domain/testing/connected.ts';
import { automaticShop } from '#shared/domain/testing/dispatch.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { watchNotifications } from './notifications/watcher.ts';
import { aHealth, FakeWorkstation, members } from './testing/fake-workstation.ts';
import { syncTray } from './tray/watcher.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** P1 is starting a print, and P2 is idle. */
function startingShop() {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'), {
    type: 'job.start',
    id: 'J',
    printer: 'P1',
  });
  return shop.do(reportsOf(shop, 'P1').advance('starting'));
}

function setup({ isLocked = false, shop = startingShop() } = {}) {
  const workstation = Object.assign(new FakeWorkstation(), { shop });
  const seen = { tray: '', notices: [] as string[] };
  syncTray(ENGLISH, workstation, { show: (view) => (seen.tray = JSON.stringify(view)) }, () => !isLocked);
  watchNotifications(workstation, {
    notify: ({ title, body }) => seen.notices.push(`${title}: ${body}`),
    isFocused: () => false,
    translator: () => ENGLISH,
    isEnabled: () => true,
  });
  const report = (fields: Partial<PrinterReport>, forMs = 5_000) => {
    const rest = {
      owner: null,
      updatedAt: 0,
      stale: false,
      uploadProgress: null,
      camera: false,
      simulated: false,
      cameraObstacle: null,
      webUrl: null,
      controls: ['pause', 'resume', 'cancel'],
    };
    for (const printer of ['P1', 'P2'])
      workstation.statuses.set(printer, { ...OFFLINE_REPORT, ...rest, ...fields, printer });
    vi.advanceTimersByTime(forMs);
  };
  return { shop, workstation, seen, report };
}

it('notifies once of several printers, and lists them in the tray until they recover', () => {
  const { seen, report } = setup();
  report({ state: 'paused' }, 60_000);
  expect(seen.notices).toEqual(['2 things need you: P1: Paused · P2: Paused']);
  expect(seen.tray).toContain('P2: Paused');
  report({ state: 'printing' });
  expect(seen.tray).not.toMatch(/Paused/);
});

it('reports an unreachable printer only in mid-print, and not at once', () => {
  const { seen, report } = setup();
  report({ problem: { code: 'unreachable', detail: '' } });
  expect(seen.notices).toEqual([]);
  vi.advanceTimersByTime(60_000);
  expect(seen.notices).toEqual([expect.stringMatching(/^P1: Connection lost/)]);
});

it('reports an unreachable workstation after 20 s', () => {
  const { workstation, seen } = setup();
  workstation.setHealth(aHealth({ mode: 'degraded', members: members('Laser-PC') }));
  vi.advanceTimersByTime(20_000);
  expect(seen.notices).toEqual([]);
  vi.advanceTimersByTime(2_000);
  expect(seen.notices).toEqual([expect.stringMatching(/^Laser-PC: Computer offline/)]);
});

it('reports an unknown outcome and a failure, but not in the tray of a locked window', () => {
  const { shop, seen, report } = setup({ isLocked: true });
  shop.do(reportsOf(shop, 'P1').advance('unknown'));
  report({ state: 'idle' });
  shop.do(reportsOf(shop, 'P1').end('failed'));
  report({ state: 'idle' });
  expect(seen.notices.join()).toMatch(/Did it finish\?.*Print failed/);
  expect(seen.tray).not.toContain('P1');
});

it('reports a failure that a read-only shop cannot record, and not again once it is recorded', () => {
  const { shop, workstation, seen, report } = setup();
  const failures = () => seen.notices.filter((notice) => notice.startsWith('P1: Print failed'));
  shop.do(reportsOf(shop, 'P1').advance('printing'));
  report({ state: 'idle', outcome: 'failed' });
  expect(seen.notices).toEqual([]);
  workstation.setHealth(aHealth({ mode: 'readOnly' }));
  vi.advanceTimersByTime(5_000);
  expect(failures()).toHaveLength(1);
  workstation.setHealth(aHealth());
  vi.advanceTimersByTime(5_000);
  shop.do(reportsOf(shop, 'P1').end('failed'));
  vi.advanceTimersByTime(5_000);
  expect(failures()).toHaveLength(1);
});

it('reports a pause after a print did not start, and the failure only once', () => {
  const { shop, seen, report } = setup();
  shop.do(reportsOf(shop, 'P1').release());
  for (const state of ['idle', 'paused', 'printing'] as const) report({ state });
  expect(seen.notices).toEqual([
    expect.stringContaining('Did not start'),
    expect.stringContaining('P1: Paused'),
  ]);
});

it('notifies once of a printer that flaps', () => {
  const { seen, report } = setup();
  for (let n = 0; n < 20; n++) report({ state: n % 2 === 0 ? 'paused' : 'printing' });
  expect(seen.notices).toHaveLength(1);
});

it('counts a waiting plate in the tray, without an alarm', () => {
  const { shop, seen, report } = setup();
  shop.do(reportsOf(shop, 'P1').end('done'));
  report({ state: 'idle' });
  expect(JSON.parse(seen.tray)).toMatchObject({ icon: 'healthy', tooltip: 'Print shop: 1 plate to clear' });
  expect(seen.notices).toEqual([]);
});

it('notifies once of a self-clearing printer that stops, however its reason comes and goes', async () => {
  const shop = automaticShop('P1').do(fileJob('J', { printer: 'P1' }), {
    type: 'printer.edit',
    id: 'P1',
    selfClearing: true,
    clears: 'plate',
  });
  vi.setSystemTime(shop.now);
  const { seen, report } = setup({ shop });
  for (const emptyTools of [[0], [], [0], [], [0]]) {
    report({ state: 'idle', emptyTools }, 0);
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(seen.notices).toEqual([expect.stringMatching(/^P1: No filament: .*filament/)]);
});
