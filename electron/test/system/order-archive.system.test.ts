/** A shop with 10,000 delivered orders: what a window loads, and what the API still finds. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { withoutHistory } from '#shared/contract/full-export.ts';
import { type CommandInput, MAX_BATCH } from '#shared/domain/commands.ts';
import { drain } from '#shared/domain/steps.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { searchOrders } from '../../api/clients/search.ts';
import { createSubscription } from '../../api/clients/subscription.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { exportShop } from '#shared/transfer/export.ts';
import { writeOrders } from '#shared/transfer/orders/export.ts';
import { call, serveSolo, type TestServer, write } from '../support/http.ts';

const ORDERS = 10_000;
/** The latest are printed, so that the live tables also hold their full share of jobs and prints. */
const PRINTED = 150;

let served: TestServer;
const run = async (command: object) =>
  expect(await served.solo.execute(command as CommandInput)).toMatchObject({ ok: true });
const get = async (path: string) => (await call(served, 'GET', `/api/v2${path}`)).body;

const create = (n: number) => ({
  type: 'order.create',
  id: `O-${n}`,
  customer: `Customer ${n}`,
  externalId: `shopify:#${n}`,
  lines: ['lid', 'box'].map((name) => ({ fileId: fileId(name), quantity: 1, priceCents: 500 })),
});
const deliver = (n: number) => ({ type: 'order.deliver', id: `O-${n}` });

beforeAll(async () => {
  served = await serveSolo();
  const stocked = Array.from({ length: ORDERS - PRINTED }, (_, n) => n);
  for (const command of [
    printer('P1'),
    spool('S1', { totalMg: 4e7, remainingMg: 4e7, anyway: true }),
    file('lid'),
    file('box'),
  ])
    await run(command);
  for (const id of ['PT-0001', 'PT-0002']) await run({ type: 'part.count', id, stock: stocked.length });
  for (const step of [create, deliver])
    for (let from = 0; from < stocked.length; from += MAX_BATCH)
      await run({ type: 'batch', commands: stocked.slice(from, from + MAX_BATCH).map((n) => step(n)) });
  for (let n = stocked.length; n < ORDERS; n += 1) {
    await run(create(n));
    for (const id of [...served.solo.shop.index.openJobs()]) {
      await run({ type: 'job.start', id, printer: 'P1', spool: 'S1', cleared: true });
      await run({ type: 'job.finish', id });
    }
    await run({ type: 'printer.clear', id: 'P1' });
    await run(deliver(n));
  }
});
afterAll(() => served.http.close());

it("a window's first load is at most 1 MB", async ({ annotate }) => {
  let bytes = 0;
  await new Promise<void>((resolve) => {
    const send = (message: object) => {
      bytes += Buffer.byteLength(JSON.stringify(message));
      if (JSON.stringify(message).includes('"done":true')) resolve();
    };
    const subscription = createSubscription({ send, unsent: () => 0, drained: async () => {} }, testLogger());
    subscription.restart(served.solo);
  });
  await annotate(`${bytes} bytes`);
  expect(bytes).toBeLessThanOrEqual(1_000_000);
});

it('the API reads an archived order, and finds it by its external id on the first page', async () => {
  expect(await get('/orders/O-0')).toMatchObject({ state: 'delivered', price: { cents: 1_000 } });
  expect(await get('/orders?externalId=shopify:%230')).toMatchObject({ items: [{ id: 'O-0' }], next: null });
  expect(await get('/orders?state=open')).toMatchObject({ items: [], next: null });
  const query = { text: 'shopify:#1', state: null, before: null, limit: 5 };
  expect((await searchOrders(served.solo, query)).records[0]?.id).toBe('O-1');
});

it('lists and exports have each order once, even one that was edited or is live again', async () => {
  const { body } = await write(served, 'PATCH', '/orders/O-1', { note: 'Late' });
  expect(body).toMatchObject({ entity: { note: 'Late' } });
  await write(served, 'PATCH', '/orders/O-2', { note: 'Wrong' });
  await run({ type: 'activity.undo', id: String(served.solo.shop.archive.activity.length) });
  expect(served.solo.shop.orders.has('O-2')).toBe(true);
  const listed: string[] = [];
  for (let query: string | null = ''; query !== null;) {
    const page = (await get(`/orders?limit=500${query}`)) as { items: { id: string }[]; next: string | null };
    listed.push(...page.items.map(({ id }) => id));
    query = page.next && `&cursor=${page.next}`;
  }
  expect([listed.length, new Set(listed).size]).toEqual([ORDERS, ORDERS]);
  expect([...writeOrders(served.solo.shop)].join('').match(/^shopify:/gm)).toHaveLength(ORDERS * 2);
  const exported = [...exportShop(served.solo.shop)].join('');
  expect((JSON.parse(exported) as { orders: unknown[] }).orders).toHaveLength(ORDERS);
  expect(drain(withoutHistory(exported))).toContain('"shopify:#9000"');
});
