/** An ordered model in a shop that has a profile. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { uploadFile } from '#electron/cli/demo/demo-api.ts';
import { BOOKEND_OBJ } from '#electron/cli/demo/sample-model.ts';
import { ownerHeaders, seedAsOwner } from '#electron/test/support/owner.ts';
import { uploadSample } from '#renderer/test/support/connected-printers.ts';
import { dropFiles } from '#renderer/test/support/drop-files.ts';
import { press, type Scene } from './scene.ts';
import { MIXED } from './mixed.ts';

/** Its order has the id `bookend`. */
export async function addModel(url: string): Promise<void> {
  const target = { url, headers: ownerHeaders(url) };
  const fileId = await uploadFile(target, 'bookend.obj', 'Office', Buffer.from(BOOKEND_OBJ));
  await seedAsOwner(url, [
    { type: 'file.edit', id: await uploadSample(url, 'cable-clips.gcode'), profile: 'review' },
    { type: 'order.create', id: 'bookend', customer: 'City Library', lines: [{ fileId, quantity: 6 }] },
  ]);
}

/** The order `tags` has a line that waits for a file, and one whose text does not fit its template. */
export async function addPersonalised(url: string): Promise<void> {
  const source =
    'name = "Alex"; // 12\nlength = 70; // [40:150]\nlinear_extrude(2) resize([length, 0]) text(name);';
  const sizes = [
    { value: 'Small', argument: '50' },
    { value: 'Large', argument: '90' },
  ];
  const fileId = await uploadSample(url, 'card-holder.gcode');
  const named = (value: string) => ({ option: 'Personalisation', value });
  await seedAsOwner(url, [
    { type: 'part.addTemplate', id: 'tag', name: 'Name tag', source },
    {
      type: 'product.create',
      id: 'tag',
      sku: 'TAG',
      name: 'Name tag',
      parts: [{ part: 'tag', quantity: 1 }],
      options: [
        { name: 'Name', kind: 'text', parameter: 'name' },
        { name: 'Size', kind: 'parts', parameter: 'length', values: sizes },
      ],
    },
    { type: 'product.create', sku: 'DESK', name: 'Desk sign', parts: [{ fileId, quantity: 1 }] },
    {
      type: 'order.create',
      id: 'tags',
      customer: 'Riverside School',
      lines: [
        { sku: 'DESK', quantity: 1, values: [named('Emma')] },
        {
          sku: 'TAG',
          quantity: 2,
          values: [named('Emma from next door'), { option: 'Size', value: 'Large' }],
        },
      ],
    },
  ]);
}

const stage = 'models';

export const MODELS: readonly Scene[] = [
  ...MIXED,
  { name: 'models-today', stage, screen: 'today', act: ({ see }) => see('.today-row') },
  { name: 'models-order', stage, screen: 'orders/bookend', act: press('Edit') },
  { name: 'personalised-order', stage, screen: 'orders/tags', act: ({ see }) => see('.line-files') },
  {
    name: 'personalised-product',
    stage,
    screen: 'products',
    async act({ page, dialog }) {
      await reloadWith(page, { form: 'product.edit', id: 'tag' });
      await dialog().getByRole('checkbox').first().waitFor();
      await dialog().locator('.product-option').last().scrollIntoViewIfNeeded();
    },
  },
  { name: 'personalised-template', stage, screen: 'files/tag', act: ({ see }) => see('.template-trial') },
  { name: 'models-settings', stage, screen: 'settings/slicing' },
  {
    name: 'models-page',
    stage,
    screen: 'orders/bookend',
    async act({ page, see }) {
      await page.locator('.order-items a').first().click();
      await see('.model-panel');
    },
  },
];

async function reloadWith(page: Page, dialog: object): Promise<void> {
  await page.evaluate(
    (ui) => sessionStorage.setItem('printraft.ui', ui),
    JSON.stringify({ state: { dialog }, version: 1 }),
  );
  await page.reload();
}

export const MODEL_FORMS = {
  'file.mix': {
    name: 'mixed-choose',
    stage,
    screen: 'today',
    async act({ page, dialog }) {
      await reloadWith(page, {
        form: 'file.mix',
        id: await uploadSample(new URL(page.url()).origin, 'card-holder.gcode'),
      });
      await dialog().getByRole('checkbox').first().check();
    },
  },
  'part.approve': {
    name: 'models-check',
    stage,
    screen: 'today',
    // Today offers the dialog only in a shop with a slicer, so it is opened as after a reload.
    async act({ page, dialog }) {
      const href = await page.getByRole('link', { name: 'bookend' }).getAttribute('href');
      await reloadWith(page, { form: 'part.approve', id: href?.split('/').at(-1) });
      await dialog().waitFor();
    },
  },
  'part.scale': {
    name: 'models-scale',
    stage,
    screen: 'orders/bookend',
    async act({ page, dialog }) {
      await page.locator('.order-items a').first().click();
      await page.locator('.scale-field input').fill('200');
      await page.keyboard.press('Enter');
      await dialog().waitFor();
    },
  },
  'part.revise': {
    name: 'models-version',
    stage,
    screen: 'orders/bookend',
    async act({ page, dialog, see }) {
      await page.locator('.order-items a').first().click();
      await see('.model-panel');
      const folder = await mkdtemp(join(tmpdir(), 'printraft-'));
      await writeFile(join(folder, 'corrected.obj'), `${BOOKEND_OBJ}\n# corrected\n`);
      await dropFiles(page, join(folder, 'corrected.obj'));
      await dialog().waitFor();
      await rm(folder, { recursive: true });
    },
  },
  'order.decline': {
    name: 'models-decline',
    stage,
    screen: 'today',
    async act({ page, dialog }) {
      await reloadWith(page, { form: 'order.decline', id: 'bookend' });
      await dialog().waitFor();
    },
  },
} as const satisfies Readonly<Record<string, Scene>>;
