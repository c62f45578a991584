/** An ordered model in a shop that has a profile. */
import type { Page } from 'playwright-core';
import { uploadFile } from '#electron/cli/demo/demo-api.ts';
import { BOOKEND_OBJ } from '#electron/cli/demo/sample-model.ts';
import { ownerHeaders, seedAsOwner } from '#electron/test/support/owner.ts';
import { uploadSample } from '#renderer/test/support/connected-printers.ts';
import { press, type Scene } from './scene.ts';

/** Its order has the id `bookend`. */
export async function addModel(url: string): Promise<void> {
  const target = { url, headers: ownerHeaders(url) };
  const fileId = await uploadFile(target, 'bookend.obj', 'Office', Buffer.from(BOOKEND_OBJ));
  await seedAsOwner(url, [
    { type: 'file.edit', id: await uploadSample(url, 'cable-clips.gcode'), profile: 'review' },
    { type: 'order.create', id: 'bookend', customer: 'City Library', lines: [{ fileId, quantity: 6 }] },
  ]);
}

const stage = 'models';

export const MODELS: readonly Scene[] = [
  { name: 'models-today', stage, screen: 'today', act: ({ see }) => see('.today-row') },
  { name: 'models-order', stage, screen: 'orders/bookend', act: press('Edit') },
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
