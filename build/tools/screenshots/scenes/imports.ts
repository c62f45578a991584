/** File import scenes. */
import { exportShop } from '#shared/transfer/export.ts';
import { shopifyCsv } from '#shared/transfer/testing/order-files.ts';
import { shopOf } from '#shared/transfer/testing/shops.ts';
import type { PageDriver } from '../page-driver.ts';
import { acceptCommands } from './intercept.ts';
import type { Scene } from './scene.ts';

const uploadFile = async ({ press, item, field }: PageDriver, name: string, content: string) => {
  await press('Import and export');
  await item('Import…').click();
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(content) };
  await field('File').setInputFiles(file);
};
const PRINTERS = [
  'ID,Maker,Model,Note,Nozzles (mm),Colour of the case',
  'MK4S-1,Prusa,MK4S,By the window,0.4,orange',
  'MK4S-2,Prusa,MK4S,,0.4; 0.6,orange',
  ...Array.from({ length: 12 }, (_, n) => `A1-${n + 1},Bambu Lab,A1 mini,,0.4,white`),
];

/** Exports a shop with `count` spools and a job that needs more filament than its spool has left. */
function buildExport(count: number): string {
  const full = { filament: { id: 'Teal' }, totalMg: 1_000_000, remainingMg: 1_000_000 };
  const shop = shopOf([
    { type: 'filament.create', id: 'Teal', material: 'ASA', colour: 'Teal' },
    ...Array.from({ length: count }, (_, n) => ({ type: 'spool.create' as const, id: `T-${n}`, ...full })),
    { type: 'job.create', id: 'Vase', printer: null, spool: 'T-0', file: 'vase.gcode', weightMg: 400_000 },
    { type: 'spool.weigh', id: 'T-0', remainingMg: 390_000 },
  ]);
  return [...exportShop(shop)].join('');
}

export const IMPORTS: readonly Scene[] = [
  {
    name: 'import-looked',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'printers of the new hall.csv', PRINTERS.join('\n'));
      await driver.see('.plan-rows');
    },
  },
  {
    name: 'import-orders',
    stage: 'orders',
    screen: 'orders',
    async act(driver) {
      const csv = shopifyCsv(
        { 'Lineitem sku': 'BOX-01', 'Lineitem quantity': '2' },
        {
          'Lineitem sku': '',
          'Lineitem name': 'Articulated dragon with folding wings - Large / Silk rainbow',
        },
        { Name: '#1002', 'Lineitem sku': 'BOX-01', 'Billing Name': 'Grace Hopper' },
        { Name: '#1003', 'Financial Status': 'refunded' },
      );
      await uploadFile(driver, 'orders_export.csv', csv);
      await driver.page.locator('.plan-rows').getByRole('checkbox').last().uncheck();
      await driver.see('.plan-mark[data-new=false]');
    },
  },
  {
    name: 'import-wrong',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      const rows = [...PRINTERS, 'X1,,X1C,,wide,black', 'MK4S-1,Prusa,MK4S,,0.4,', ',Bambu Lab,,,0.4,'];
      await uploadFile(driver, 'printers.csv', rows.join('\n'));
      await driver.see('.plan-summary[data-invalid=true]');
    },
  },
  {
    name: 'import-mapping',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'stock.csv', 'Material,Color,Used (g),Opened,Bin\nPLA,Teal,120,4/3/26,B2\n');
      await driver.page.locator('.plan-columns summary').click();
    },
  },
  {
    name: 'import-guess',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'notes.csv', 'ID,Note\nS-0001,Nearly empty\n');
      await driver.see('.plan-kind .hint');
    },
  },
  {
    name: 'import-rubbish',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'photo.png', '\u0089PNG\0\0');
      await driver.see('.plan-summary[data-invalid=true]');
    },
  },
  {
    name: 'import-everything-in-parts',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'printraft.json', buildExport(1_100));
      await driver.see('.plan-rows');
    },
  },
  {
    name: 'import-everything-but-one',
    stage: 'busy',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'printraft.json', buildExport(3));
      await driver.page.getByRole('button', { name: driver.translate('Import the rest') }).waitFor();
    },
  },
  {
    name: 'import-read-only',
    stage: 'readOnly',
    screen: 'printers',
    async act(driver) {
      await uploadFile(driver, 'printers.csv', PRINTERS.join('\n'));
      await driver.press('Import all');
      await driver.see('.form-message p');
    },
  },
  {
    name: 'import-done',
    stage: 'busy',
    screen: 'printers',
    before: acceptCommands,
    async act(driver) {
      await uploadFile(driver, 'printers.csv', PRINTERS.join('\n'));
      await driver.press('Import all');
      await driver.see('.import-done');
    },
  },
];
