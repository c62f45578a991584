/** Orders in every state, with their form, page and packing slip. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import type { SampleFiles } from '../library-shop.ts';
import { press, type Scene } from './scene.ts';

/** Follows the library's records. */
export function sampleOrders({ bracket, clips, box, sign }: SampleFiles): CommandInput[] {
  const type = 'order.create';
  const inDays = (days: number) => Date.now() + days * DAY_MS;
  const kit = (id: string, customer: string): CommandInput => ({
    type,
    id,
    customer,
    lines: [{ sku: 'BOX-01', quantity: 2 }],
  });
  return [
    { type: 'settings.edit', hourlyRateCents: 40, powerWatts: 110, electricityCentsPerMwh: 28_500 },
    ...['F-0002', 'F-0011', 'F-0006', 'F-0010'].map((id): CommandInput => ({
      type: 'filament.edit',
      id,
      netMg: 1_000_000,
      priceCents: 2_490,
    })),
    {
      type: 'product.create',
      sku: 'BOX-01',
      name: 'Parts box with lid',
      priceCents: 1_490,
      parts: [1, 2].map((plateIndex) => ({ fileId: box, plateIndex, quantity: 1 })),
    },
    ...['PT-0007', 'PT-0008'].map((id): CommandInput => ({ type: 'part.count', id, stock: 5 })),
    kit('O-0001', 'City Museum'),
    {
      type: 'order.ship',
      id: 'O-0001',
      lines: [{ line: 1, units: 1 }],
      postageCents: 495,
      trackingNumber: '00340434161094015902',
    },
    { type: 'order.deliver', id: 'O-0001' },
    { type: 'order.return', id: 'O-0001', items: [{ item: 1, parts: 1 }], refundCents: 500 },
    kit('O-0002', 'Lindner Cycles'),
    {
      type,
      id: 'O-0003',
      customer: 'St Brendan’s Secondary School, Department of Design and Technology',
      externalId: 'PO-2027-00418',
      dueAt: inDays(5),
      note: 'They collect it on Friday.',
      lines: [
        {
          fileId: bracket,
          quantity: 12,
          priceCents: 350,
          name: 'Reinforced corner bracket for the shelves of the design workshop',
        },
        { fileId: clips, quantity: 50, priceCents: 40, colour: 'Black' },
        { sku: 'BOX-01', quantity: 3 },
      ],
    },
    { type: 'job.start', id: 'J-0008', printer: 'MK4S-2', spool: 'S-0002', anyway: true, cleared: true },
    {
      type,
      customer: 'Hofmann Switchgear',
      dueAt: inDays(-1),
      lines: [{ fileId: bracket, quantity: 4, priceCents: 400 }],
    },
    {
      type,
      customer: 'Web shop',
      externalId: '#1042',
      lines: [{ sku: 'VASE-XL', quantity: 1, values: [{ option: 'Format', value: 'XL' }] }],
    },
    { type, id: 'O-0006', customer: 'Northbank Phones', lines: [{ fileId: sign, quantity: 2 }] },
    { type: 'order.cancel', id: 'O-0006' },
    // The second shares the first one's plate.
    ...['Okafor Robotics', 'Weather & Sons'].map((customer): CommandInput => ({
      type,
      customer,
      lines: [{ fileId: clips, quantity: 2, colour: 'Teal' }],
    })),
    { type: 'printer.create', id: 'MK4S-9', maker: 'Prusa', model: 'MK4S' },
    {
      type: 'spool.create',
      id: 'S-0099',
      filament: { product: { maker: 'eSun', material: 'PLA', colour: 'Teal', hex: '#008080' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    },
    { type: 'job.start', id: 'J-0014', printer: 'MK4S-9', spool: 'S-0099', anyway: true },
  ];
}

const onPage = { stage: 'orders', screen: 'orders/O-0003' } as const;
const onShipped = { stage: 'orders', screen: 'orders/O-0001' } as const;

export const ORDERS: readonly Scene[] = [
  {
    name: 'orders',
    stage: 'orders',
    screen: 'orders',
    act: ({ see }) => see('.orders .column-finish .job-tone'),
  },
  { name: 'orders-page', ...onPage, fullPage: true },
  { name: 'orders-shipped', ...onShipped, fullPage: true },
  {
    name: 'orders-cancel-shared',
    stage: 'orders',
    screen: 'orders/O-0007',
    act: ({ menu }) => menu('O-0007', 'Cancel order…'),
  },
  {
    name: 'orders-terms',
    ...onShipped,
    async act({ page, press }) {
      await press('Edit');
      await page.locator('details:has([name=shippingCents]) > summary').click();
    },
  },
  { name: 'orders-shared', stage: 'orders', screen: 'orders/O-0008' },
  {
    name: 'orders-shared-job',
    stage: 'orders',
    screen: 'jobs/J-0015',
    act: ({ see }) => see('.job-waits a'),
  },
  { name: 'orders-today', stage: 'orders', screen: 'today', act: ({ see }) => see('.today-row') },
  { name: 'orders-profit', stage: 'orders', screen: 'reports', act: ({ see }) => see('.report-profit') },
  {
    name: 'orders-profit-costs',
    stage: 'orders',
    screen: 'reports',
    act: ({ page }) => page.locator('.report-profit').getByRole('checkbox').check(),
  },
  { name: 'orders-empty', stage: 'library', screen: 'orders' },
];

export const ORDER_FORMS = {
  'orders.answer': {
    name: 'orders-answer',
    stage: 'orders',
    screen: 'today',
    async act({ page, press, field }) {
      await press('Answer');
      await field('Product').click();
      await page.getByRole('option', { name: 'BOX-01' }).click();
      await page.locator('.picker-popover').waitFor({ state: 'detached' });
      await field('What it does').selectOption('parts');
    },
  },
  'orders.settings': {
    name: 'orders-settings',
    stage: 'orders',
    screen: 'settings/general',
    act: press('Order settings'),
  },
  'shop.details': {
    name: 'orders-shop-details',
    stage: 'orders',
    screen: 'settings/general',
    act: press('Shop details'),
  },
  'order.create': {
    name: 'orders-new',
    stage: 'orders',
    screen: 'orders',
    async act({ page, press, field, see }) {
      await press('New order');
      await field('Customer').fill('lindner cycles.');
      for (const name of ['BOX-01', 'cable-clips', 'spacer']) {
        await field('Items').click();
        await page.getByRole('option', { name }).click();
        await page.locator('.picker-popover').waitFor({ state: 'detached' });
      }
      await field('Material').fill('PLA');
      await see('.delivery-estimate dl');
    },
  },
  'order.edit': { name: 'orders-edit', ...onPage, act: press('Edit') },
  'order.cancel': {
    name: 'orders-cancel',
    ...onPage,
    act: ({ menu }) => menu('PO-2027-00418', 'Cancel order…'),
  },
  'order.quote': {
    name: 'orders-quote',
    stage: 'orders',
    screen: 'orders',
    async act({ page, press, field, see }) {
      await press('New order');
      await field('Customer').fill('Lindner Cycles');
      for (const name of ['BOX-01', 'cable-clips']) {
        await field('Items').click();
        await page.getByRole('option', { name }).click();
        await page.locator('.picker-popover').waitFor({ state: 'detached' });
      }
      await press('Save as quote');
      await see('.quote-preview ~ footer .primary:enabled');
    },
  },
  'order.reject': {
    name: 'orders-reject',
    stage: 'orders',
    screen: 'orders/O-0002',
    act: ({ menu }) => menu('O-0002', 'Reject parts…'),
  },
  'order.ship': { name: 'orders-ship', ...onPage, act: press('Ship in part…') },
  'order.postage': { name: 'orders-postage', ...onShipped, act: press('Edit postage…') },
  'order.return': {
    name: 'orders-return',
    ...onShipped,
    async act({ page, press }) {
      await press('Record a return…');
      await page.locator('[name=item0]').fill('1');
      await page.locator('[value=refund]').check();
    },
  },
  'order.refund': {
    name: 'orders-refund',
    ...onPage,
    act: ({ menu }) => menu('PO-2027-00418', 'Record a refund…'),
  },
  'orders.pack': {
    name: 'orders-pack',
    stage: 'orders',
    screen: 'orders',
    act: ({ page }) => page.locator('.screen-head button:has(.lucide-package-open)').click(),
  },
  'order.slip': { name: 'orders-slip', ...onPage, act: press('Packing slip') },
} as const satisfies Readonly<Record<string, Scene>>;
