import { expect, it, onTestFinished } from 'vitest';
import { authorize, Forbidden } from '../../api/authorize.ts';
import { digest } from '../auth/hashing.ts';
import { startReceiver } from '../../notifications/testing/receiver.ts';
import { call, serveSolo } from '../../test/support/http.ts';

it('lets only admins manage channels, and never returns a destination', async () => {
  const served = await serveSolo(null, undefined, false);
  onTestFinished(() => served.http.close());
  for (const scope of ['admin', 'operator'] as const)
    served.solo.report({ type: 'token.create', name: scope, scope, tokenHash: digest(scope) });
  const send = async (status: number, method: string, path: string, body?: unknown, token = 'admin') => {
    const response = await call(served, method, `/api/v2/channels${path}`, body, {
      authorization: `Bearer ${token}`,
    });
    expect(response.status, JSON.stringify([body, response.body])).toBe(status);
    expect(JSON.stringify(response.body)).not.toContain('canary');
    return response.body;
  };
  const settings = { name: 'Chat', events: ['print.failed'] };
  const destination = { kind: 'slack', url: `${(await startReceiver(404)).url}/canary` };
  for (const bad of [
    { url: 'canary' },
    { url: 'file:///canary' },
    { kind: 'webhook', secret: 'canary' },
    { kind: 'ntfy', url: 'https://canary' },
    { kind: 'telegram', secret: '1:canary/../x', chatId: '1' },
    { kind: 'telegram', secret: '1:canary' },
    { kind: 'email', from: 'a@b', to: 'c@d' },
    { kind: 'email', url: 'smtp://canary', from: 'a@b', to: 'c@d, canary' },
    { kind: 'email', url: 'smtp://canary', from: 'a@b\r\nBcc: e@f', to: 'c@d' },
    { kind: 'mqtt' },
    { kind: 'mqtt', url: 'mqtt://' },
    { kind: 'mqtt', url: 'mqtt://broker', secret: 'canary' },
  ])
    await send(400, 'PUT', '/a', { ...settings, destination: { ...destination, ...bad } });
  await send(400, 'PUT', '/a', { ...settings, destination, topicPrefix: 'a/#' });
  await send(404, 'PUT', '/a', settings);
  await send(204, 'PUT', '/a', { ...settings, destination });
  await send(204, 'PUT', '/a', { ...settings, name: 'Team' });
  expect(await send(200, 'GET', '')).toMatchObject({ items: [{ id: 'a', name: 'Team', backlog: 0 }] });
  expect(await send(200, 'POST', '/a/test')).toMatchObject({ ok: false, problem: { code: 'notFound' } });
  await send(403, 'GET', '', undefined, 'operator');
  const operator = authorize(served.solo, { kind: 'token', id: 'T-0002' });
  await expect(operator.request('channels', { action: 'test', id: 'a' })).rejects.toThrow(Forbidden);
  await send(204, 'DELETE', '/a');
  await send(404, 'POST', '/a/test');
});
