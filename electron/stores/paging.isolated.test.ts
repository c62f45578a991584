import { expect, it } from 'vitest';
import { formatStoreProblem } from '#shared/contract/stores.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { createStoreShop } from './testing/service.ts';
import { serveHttps } from './testing/woo-store.ts';

/** Tests the connection to a WooCommerce store that always has another page. */
async function testEndless(idOf: (position: number) => number, leaveAfterPages = Infinity) {
  const caller = new AbortController();
  let pages = 0;
  const { url, cert } = await serveHttps((_request, response) => {
    if (++pages === leaveAfterPages) caller.abort();
    const orders = Array.from({ length: 100 }, (_, n) => ({
      id: idOf(pages * 100 + n),
      status: 'processing',
      date_modified_gmt: new Date(1e12 + (pages * 100 + n) * 1_000).toISOString().slice(0, 19),
      date_created_gmt: null,
      date_paid_gmt: null,
      billing: {},
      refunds: [],
      line_items: [],
    }));
    response.end(JSON.stringify(orders));
  });
  const action = { action: 'test', connection: { kind: 'woocommerce', url, key: 'k', secret: 's' } };
  const result = await createStoreShop(cert).send(action, caller.signal);
  return { pages, message: result.ok && result.problem && formatStoreProblem(ENGLISH, result.problem) };
}

it('stops at the limit, and names it', async () => {
  const { pages, message } = await testEndless((position) => position);
  expect(pages).toBe(101);
  expect(message).toContain('more than 10,000 orders');
});

it('stops if the pages bring nothing new', async () => {
  const { pages, message } = await testEndless((position) => 1 + (position % 100));
  expect(pages).toBe(102);
  expect(message).toContain('answered with an error');
});

it('stops once the caller has left', async () => {
  expect((await testEndless((position) => position, 3)).pages).toBe(3);
});
