/** The files of old personalised orders. Their rules are tested in the domain. */
import { randomUUID } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { model } from '#shared/domain/testing/files.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { fileToSave } from '../../api/clients/files.ts';
import { call, serveSolo } from '../../test/support/http.ts';

it('reads and exports an archived part and its file, reports its size, and deletes it', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  const send = (method: 'GET' | 'POST', path: string, body?: object) =>
    call(served, method, `/api/v2/${path}`, body, { 'idempotency-key': randomUUID() });
  const report = async (before: string) => (await send('GET', `reports/order-files?before=${before}`)).body;
  const tag = model('Emma.stl');
  served.solo.report(tag);
  await served.solo.execute(order('O', [{ sku: 'NONE', quantity: 1 }]));
  await served.solo.execute({ type: 'order.fill', id: 'O', line: 1, fileId: tag.id, material: 'PLA' });
  await served.solo.execute({ type: 'order.cancel', id: 'O' });

  const others = Array.from({ length: RECENT_ORDERS }, (_, n) => `x${n}`).flatMap((id) => [
    order(id, [{ sku: 'NONE', quantity: 1 }]),
    { type: 'order.cancel', id },
  ]);
  await served.solo.execute({ type: 'batch', commands: others } as CommandInput);

  expect([served.solo.shop.archivedParts.size, served.solo.shop.archivedFiles.size]).toEqual([1, 1]);
  expect((await send('GET', `files/${tag.id}`)).body).toMatchObject({ name: 'O-1.stl', part: 'PT-0002' });
  expect((await send('GET', 'parts/PT-0002')).body).toMatchObject({ model: { fileId: tag.id } });
  expect((await send('GET', 'export')).body).toMatchObject({
    parts: [{ id: 'PT-0002' }],
    files: [{ id: tag.id }],
  });
  expect(fileToSave(served.solo, { kind: 'file', id: tag.id }).name).toBe('O-1.stl');
  expect(await report('2000-01-01T00:00:00Z')).toEqual({ parts: 0, orders: 0, files: 0, sizeBytes: 0 });
  expect(await report('2100-01-01T00:00:00Z')).toEqual({
    parts: 1,
    orders: 0,
    files: 1,
    sizeBytes: tag.sizeBytes,
  });
  expect((await send('GET', 'reports/order-files?before=soon')).status).toBe(400);
  expect((await send('POST', 'settings/deleteOrderFiles', {})).status).toBe(400);
  expect((await send('POST', 'settings/deleteOrderFiles', { before: Date.UTC(2100, 0) })).status).toBe(200);
  expect((await send('GET', `files/${tag.id}`)).status).toBe(404);
});
