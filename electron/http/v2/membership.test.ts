/** `/api/v2/membership` on loopback. */
import { describe, expect, it } from 'vitest';
import { MembershipResult } from '#shared/contract/membership.ts';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { Problem } from '#shared/contract/problem.ts';
import { rawRequest } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { fakeUnjoined, fakeMembership } from '../../test/support/fake-membership.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';

const PATH = '/api/v2/membership';
const request = { id: 'r-1', name: 'CNC-PC', host: '192.168.1.7', digits: '042917' };

const served = await shareServer();

async function send(method: string, body?: unknown) {
  const response = await fetch(served.url + PATH, {
    method,
    ...(body === undefined
      ? {}
      : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  const { status, headers } = response;
  return {
    status,
    json: (await response.json()) as unknown,
    type: headers.get('content-type'),
    cache: headers.get('cache-control'),
  };
}

async function expectProblem(
  pending: ReturnType<typeof send>,
  status: number,
  detail: RegExp,
  code?: string,
): Promise<void> {
  const { status: actualStatus, json, type, cache } = await pending;
  expect(type).toBe('application/problem+json; charset=utf-8');
  expect(cache).toBe('no-store');
  expect(actualStatus).toBe(status);
  const problem = Problem.parse(json);
  expect(problem).toMatchObject({ status, detail: expect.stringMatching(detail) as string });
  expect(problem.code).toEqual(code ?? expect.any(String));
}

describe('GET', () => {
  it('returns only the membership fields of the health report', async () => {
    fakeMembership(served.solo, { requests: [request] });
    const { status, json, cache } = await send('GET');
    expect([status, cache]).toEqual([200, 'no-store']);
    expect(Object.keys(json as object).sort()).toEqual([
      'members',
      'membership',
      'mode',
      'onlyCopy',
      'shop',
      'system',
      'unjoined',
      'waitingFor',
      'warnings',
    ]);
    expect(MembershipResponse.parse(json)).toMatchObject({
      shop: 'Sample shop',
      members: [{ name: 'Front desk' }],
      membership: { requests: [request] },
      unjoined: null,
    });
  });

  it('returns the onboarding state if there is no shop', async () => {
    fakeUnjoined(served.solo, { name: 'Laser-PC' });
    const response = MembershipResponse.parse((await send('GET')).json);
    expect(response).toMatchObject({ mode: 'noShop', membership: null, unjoined: { name: 'Laser-PC' } });
  });
});

describe('POST', () => {
  it('runs the validated action and returns its result', async () => {
    fakeMembership(served.solo, { requests: [request] });
    expect(await send('POST', { action: 'approve', id: ' r-1 ' })).toMatchObject({
      status: 200,
      json: { ok: true, invitation: null },
      cache: 'no-store',
    });
    expect(served.solo.managed).toEqual([{ action: 'approve', id: 'r-1' }]);
    expect(served.solo.health().membership?.requests).toEqual([]);
  });

  it('returns an invitation with caching disabled', async () => {
    fakeMembership(served.solo);
    const invite = { action: 'invite', label: 'Hall', kind: 'invitation', uses: 3, hours: 24 };
    const { json, cache } = await send('POST', invite);
    expect(cache).toBe('no-store');
    expect(MembershipResult.parse(json)).toMatchObject({ ok: true, invitation: { id: 'i-1' } });
  });

  it('returns a refusal as problem details with its code and message', async () => {
    fakeMembership(served.solo);
    await expectProblem(
      send('POST', { action: 'decline', id: 'r-9' }),
      409,
      /^That join request is no longer active\.$/,
      'noRequest',
    );
  });

  it.each([
    ['nothing', undefined, /./],
    ['a non-object body', [], /^Body/],
    ['an unknown action', { action: 'format' }, /^Body: action/],
    ['no id', { action: 'remove' }, /id: is missing/],
    ['a name of 10,000 characters', { action: 'rename', id: 'a', name: 'x'.repeat(10_000) }, /at most 80/],
    ['a name with a bidi override', { action: 'rename', id: 'a', name: 'a\u202eb' }, /control/],
    [
      'a multi-line invitation label',
      { action: 'invite', label: 'a\nb', kind: 'invitation', uses: 1, hours: 1 },
      /label: must not contain control/,
    ],
    [
      'an invalid port',
      { action: 'joinAt', name: 'a', address: { host: 'h', port: 70_000 } },
      /address\.port/,
    ],
  ])('returns 400 without running the action for %s', async (_label, body, detail) => {
    await expectProblem(send('POST', body), 400, detail);
    expect(served.solo.managed).toEqual([]);
  });

  it('returns 503 if unavailable and 504 if the outcome is unknown', async () => {
    served.solo.onManage(() => Promise.reject(new Unavailable('Read-only.')));
    await expectProblem(send('POST', { action: 'leave' }), 503, /^Read-only\.$/);
    served.solo.onManage(() => Promise.reject(new UnknownOutcome('The leader went away.')));
    await expectProblem(send('POST', { action: 'leave' }), 504, /went away/);
  });

  it('rejects cross-origin requests and unsupported methods', async () => {
    const headers = {
      host: `127.0.0.1:${served.port}`,
      origin: 'http://evil.example',
      'content-type': 'application/json',
    };
    const { status } = await rawRequest(served, 'POST', PATH, headers, '{"action":"leave"}');
    expect(status).toBe(403);
    await expectProblem(send('DELETE'), 405, /Allowed methods: GET, HEAD, POST/);
    expect(served.solo.managed).toEqual([]);
  });
});
