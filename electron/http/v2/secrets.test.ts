import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { MAX_SECRET_LENGTH } from '#shared/domain/secrets/schema.ts';
import { authorize, Forbidden } from '../../api/authorize.ts';
import { digest } from '../auth/hashing.ts';
import { call, serveSolo, type TestServer } from '../../test/support/http.ts';

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
  for (const scope of ['admin', 'operator'] as const)
    served.solo.report({ type: 'token.create', name: scope, scope, tokenHash: digest(scope) });
});

const send = (method: string, path: string, body?: unknown, token = 'admin') =>
  call(served, method, `/api/v2${path}`, body, { authorization: `Bearer ${token}` });

it('sets, lists and deletes secrets, and records who did', async () => {
  for (const name of ['webhook', 'printer:MK4-1'])
    expect(await send('PUT', `/secrets/${name}`, { value: 'x' })).toMatchObject({ status: 204, body: '' });
  expect((await send('GET', '/secrets')).body).toHaveProperty('items', [
    { name: 'printer:MK4-1' },
    { name: 'webhook' },
  ]);
  expect([404, 405]).toContain((await send('GET', '/secrets/webhook')).status);
  expect(served.solo.shop.archive.activity.get('3')).toMatchObject({
    action: 'secret.set',
    note: 'webhook',
    operator: 'admin',
    changes: [],
  });
  expect((await send('DELETE', '/secrets/webhook')).status).toBe(204);
  expect((await send('DELETE', '/secrets/webhook')).status).toBe(404);
  // An empty name in a script must not delete everything.
  await send('DELETE', '/secrets/');
  expect(served.solo.shop.secrets.size).toBe(1);
  await send('DELETE', '/secrets');
  expect(served.solo.shop.secrets.size).toBe(0);
});

it('rejects bad names and values', async () => {
  for (const name of ['a%20b', '-a', 'a'.repeat(65)])
    expect((await send('PUT', `/secrets/${name}`, { value: 'x' })).status).toBe(400);
  for (const value of ['', 1, undefined, 'x'.repeat(MAX_SECRET_LENGTH + 1)])
    expect((await send('PUT', '/secrets/a', { value })).status).toBe(400);
});

it('is for admins only', async () => {
  for (const [method, path] of [
    ['GET', ''],
    ['PUT', '/a'],
    ['DELETE', '/a'],
    ['DELETE', ''],
  ] as const)
    expect(await send(method, `/secrets${path}`, undefined, 'operator')).toMatchObject({
      status: 403,
      body: { params: { permission: 'secrets.manage' } },
    });
  const operator = authorize(served.solo, { kind: 'token', id: 'T-0002' });
  await expect(operator.request('setSecret', { name: 'a', value: 'x' })).rejects.toThrow(Forbidden);
  expect(() => operator.secretNames()).toThrow(Forbidden);
});
