/** Finding and connecting printers. The search is stubbed, so that scenes do not depend on the network. */
import type { PageDriver } from '../page-driver.ts';
import { stubRequests } from './intercept.ts';
import { menu, type Scene, unfold } from './scene.ts';
import { cameraPicture } from '#electron/printers/simulator/camera.ts';
import { SimulatedPrinter } from '#electron/printers/simulator/printer.ts';

const discover = {
  printers: [
    { kind: 'bambu', url: 'mqtts://192.168.1.52', name: 'P1S-Nord', serial: '01P00A412345678' },
    { kind: 'moonraker', url: 'http://192.168.1.60:7125', name: 'Voron Trident', serial: null },
    { kind: 'octoprint', url: 'http://192.168.1.71', name: '', serial: null },
    {
      kind: 'elegoo-sdcp',
      url: 'ws://192.168.1.83',
      name: 'Centauri Carbon by the loading door',
      serial: null,
    },
  ],
} as const;

export const withFoundPrinters = stubRequests({ discover });

const RELAYS = [
  { channel: '1', on: true, watts: 11 },
  { channel: '2', on: false, watts: 0 },
];

async function runTest({ press, see }: PageDriver): Promise<void> {
  await press('Test connection');
  await see('.connection-result');
}

export const CONNECT_FORMS = {
  'printers.create': {
    name: 'dialog-add-printers',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    async act({ page, press, see }) {
      await press('Add printer');
      await page.locator('.found-head button').click();
      await see('.found-table li');
    },
  },
  'printer.connect': {
    name: 'dialog-connect',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    act: menu('MK4S-1', 'Connect'),
  },
  'printer.disconnect': {
    name: 'dialog-disconnect',
    stage: 'connected',
    screen: 'printers',
    async act(driver) {
      await driver.menu('MK4S-6', 'Edit connection');
      await driver.press('Disconnect');
    },
  },
  'printer.plug': {
    name: 'dialog-plug',
    stage: 'connected',
    screen: 'printers',
    before: stubRequests({ plug: { ok: true, relays: RELAYS } }),
    async act(driver) {
      await driver.menu('MK4S-6', 'Smart plug');
      await driver.page.locator('[name=url]').fill('192.168.1.50');
      await driver.page.locator('.field-check input').check();
      await driver.press('Test connection');
      await driver.see('[role=status] .connection-result');
    },
  },
  'printer.importHistory': {
    name: 'dialog-import-history',
    stage: 'connected',
    screen: 'printers',
    act: menu('MK4S-6', 'Import earlier prints'),
  },
  'printer.record': {
    name: 'dialog-record',
    stage: 'connected',
    screen: 'printers',
    before: stubRequests({ record: { ok: true, recording: { state: 'recording', remainingSeconds: 134 } } }),
    act: menu('MK4S-6', 'Record this printer'),
  },
} satisfies Record<string, Scene>;

export const CONNECT: readonly Scene[] = [
  { name: 'plug-off', stage: 'power', screen: 'printers/MK4S-1', act: ({ see }) => see('.power-row') },
  {
    name: 'plug-replaced',
    stage: 'power',
    screen: 'today',
    async act({ press, see }) {
      await press('Check plug');
      await see('.connection-fields .check');
    },
  },
  {
    name: 'camera-stale',
    stage: 'connected',
    screen: 'printers/MK4S-1',
    before(page) {
      const base64 = Buffer.from(cameraPicture(new SimulatedPrinter({}, 0), '#ff6f1e')).toString('base64');
      const frame = { id: 'old', ageMs: 60_000, type: 'image/jpeg', base64 } as const;
      return stubRequests({ camera: { frame, problem: null } })(page);
    },
    async act({ page, see }) {
      await page.locator('.camera[data-place=page]').scrollIntoViewIfNeeded();
      await see('.camera-label');
    },
  },
  {
    name: 'dialog-connect-new',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    async act(driver) {
      await driver.press('Add printer');
      await driver.dialog().getByText('P1S-Nord').click();
      await driver.field('Access code').fill('12345678');
    },
  },
  {
    name: 'dialog-connect-limits',
    stage: 'connected',
    screen: 'printers',
    before: withFoundPrinters,
    async act(driver) {
      await driver.menu('MK4S-6', 'Edit connection');
      await driver.page.locator('select[name=kind]').selectOption('flashforge');
    },
  },
  {
    name: 'dialog-connect-experimental',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    async act(driver) {
      await driver.press('Add printer');
      await driver.dialog().getByText('Centauri Carbon by the loading door').click();
    },
  },
  {
    name: 'dialog-connect-options',
    stage: 'busy',
    screen: 'printers',
    before: withFoundPrinters,
    async act(driver) {
      await driver.menu('MK4S-1', 'Connect');
      await driver.dialog().getByText('P1S-Nord').click();
      await unfold('Start options')(driver);
    },
  },
  {
    name: 'dialog-connect-replaced',
    stage: 'connected',
    screen: 'printers',
    before: stubRequests({ testConnection: { ok: false, problem: { code: 'identityChanged', detail: '' } } }),
    async act(driver) {
      await driver.menu('MK4S-6', 'Edit connection');
      await unfold('Advanced connection settings')(driver);
      await runTest(driver);
    },
  },
];
