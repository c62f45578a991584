/** Taking orders over `/api/v2`. Their rules are tested in the domain. */
import { expect, it } from 'vitest';
import { exportShop } from '#shared/transfer/export.ts';
import { call, write } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';

const served = await shareServer();

const post = (fields: object) =>
  write(served, 'POST', '/orders', {
    customer: 'Ada',
    lines: [{ sku: 'BOX', quantity: 2 }],
    ...fields,
  });
const list = async (query: string) => (await call(served, 'GET', `/api/v2/orders?${query}`)).body;

it('makes one order of simultaneous requests with one external id', async () => {
  const responses = await Promise.all([1, 2, 3].map(() => post({ externalId: '#1' })));
  expect(responses).toMatchObject(Array(3).fill({ status: 201, body: { id: 'O-0001' } }));
  await post({ customer: 'Grace' });
  expect(await list('externalId=%231')).toMatchObject({ items: [{ id: 'O-0001', state: 'open' }] });
  expect(await list('customer=grace&state=open')).toMatchObject({ items: [{ id: 'O-0002' }] });
});

it('reads a due date as text, in the time zone of the shop', async () => {
  await served.solo.execute({ type: 'settings.edit', timeZone: 'Europe/Prague' });
  const at = Date.UTC(2031, 4, 1, 22);
  for (const [given, dueAt] of [
    [at, at],
    ['2031-05-01T22:00:00.000Z', at],
    ['2031-05-01T18:00:00-04:00', at],
    ['2031-05-01', at - 1],
  ])
    expect((await post({ dueAt: given })).body).toMatchObject({ entity: { dueAt } });
  expect(await post({ dueAt: 'Friday' })).toMatchObject({
    status: 400,
    body: { errors: [{ path: 'dueAt' }] },
  });
});

it('stores nothing of a request with an address, a bad line or an unknown file', async () => {
  const statuses = [];
  for (const fields of [
    { address: '1 Elm Street' },
    { lines: [{ sku: 'BOX', quantity: 1, shipTo: '1 Elm Street' }] },
    { lines: [{ quantity: 1 }] },
    { lines: [{ sku: 'BOX', quantity: 0 }] },
    { lines: [] },
    { lines: [{ fileId: 'gone', quantity: 1 }] },
  ])
    statuses.push((await post(fields)).status);
  expect(statuses).toEqual([400, 400, 400, 400, 400, 404]);
  expect([...exportShop(served.solo.shop)].join('')).not.toMatch(/Ada|Elm/);
});
