import { readdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { order } from '#shared/domain/testing/orders.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { captureBackup, type BackupSource } from '../../node/backup/capture.ts';
import { TestShop } from './testing/test-shop.ts';

async function setUp() {
  const shop = new TestShop();
  const a = await shop.start('a');
  const b = await shop.start('b');
  const attachment = await a.library.attach('notes.txt', Readable.from([Buffer.from('M4 holes')]));
  shop.do(order('O', [{ sku: 'X', quantity: 1 }], { attachments: [attachment] }));
  return { shop, a, b, id: attachment.id };
}

it('copies an attachment to a peer at once, and to one that joins later', async () => {
  const { shop, id } = await setUp();
  expect(shop.attachedFiles.get(id)?.holders).toEqual(['a', 'b']);
  const c = await shop.start('c');
  await c.replicator.reconcile();
  expect(shop.attachedFiles.get(id)?.holders).toEqual(['a', 'b', 'c']);
  expect(await text((await c.library.openAttachment('O', id)).stream)).toBe('M4 holes');
});

it('opens it only through its order', async () => {
  const { shop, a, id } = await setUp();
  shop.do(order('P', [{ sku: 'X', quantity: 1 }]));
  await expect(a.library.openAttachment('P', id)).rejects.toMatchObject({ code: 'attachmentNotFound' });
  await expect(a.library.openContent(id)).rejects.toMatchObject({ code: 'fileNotFound' });
});

it('puts it into a backup', async () => {
  const { shop, b, id } = await setUp();
  const state = { shop, bootstrap: { shop: 'North' }, freeze: () => ({ records: [] }) };
  const source = { state: () => state, barrier: () => Promise.resolve(), library: b.library };
  const stored = new Map<string, string>();
  await captureBackup(source as unknown as BackupSource, {
    createdAt: 0,
    storeBlob: async ({ name }, read) => Boolean(stored.set(name, await text(read()))),
  });
  expect([...stored]).toEqual([[id, 'M4 holes']]);
});

it('deletes each copy once its record has gone', async () => {
  const { shop, a, b, id } = await setUp();
  await b.replicator.reconcile();
  expect(await readdir(b.directory)).toContain(id);
  shop.do({ type: 'order.cancel', id: 'O' }).advance(DAY_MS);
  shop.do({ type: 'settings.deleteOrderFiles', before: shop.now });
  for (const { replicator, directory } of [a, b]) {
    await replicator.reconcile();
    expect(await readdir(directory)).not.toContain(id);
  }
});
