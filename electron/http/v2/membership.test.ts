/** `/api/v2/membership` on loopback. */
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { Managed } from '../../../shared/contract/membership.ts';
import { MembershipAnswer } from '../../../shared/contract/membership-rest.ts';
import { Problem } from '../../../shared/contract/problem.ts';
import { forge, serveSolo, type Served } from '../../testing/http.ts';
import { pretendLobby, pretendShop } from '../../testing/pretend-membership.ts';
import { Unavailable, UnknownOutcome } from '../../workstation-interface.ts';

const PATH = '/api/v2/membership';
const request = { id: 'r-1', name: 'CNC-PC', host: '192.168.1.7', digits: '042917' };

let served: Served;
beforeEach(async () => {
  served = await serveSolo();
  onTestFinished(() => served.http.close());
});

async function ask(method: string, body?: unknown) {
  const answer = await fetch(served.url + PATH, {
    method,
    ...(body === undefined
      ? {}
      : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  const { status, headers } = answer;
  return {
    status,
    json: (await answer.json()) as unknown,
    type: headers.get('content-type'),
    cache: headers.get('cache-control'),
  };
}

async function expectProblem(
  asked: ReturnType<typeof ask>,
  status: number,
  detail: RegExp,
  code?: string,
): Promise<void> {
  const { status: told, json, type, cache } = await asked;
  expect(type).toBe('application/problem+json; charset=utf-8');
  expect(cache).toBe('no-store');
  expect(told).toBe(status);
  const problem = Problem.parse(json);
  expect(problem).toMatchObject({ status, detail: expect.stringMatching(detail) as string });
  expect(problem.code).toBe(code);
}

describe("GET", () => {
  it("returns only the membership fields of the health report", async () => {
    pretendShop(served.solo, { requests: [request] });
    const { status, json, cache } = await ask('GET');
    expect([status, cache]).toEqual([200, 'no-store']);
    expect(Object.keys(json as object).sort()).toEqual([
      'lobby',
      'members',
      'membership',
      'mode',
      'shop',
      'waitingFor',
    ]);
    expect(MembershipAnswer.parse(json)).toMatchObject({
      shop: 'Sample shop',
      members: [{ name: 'Front desk' }],
      membership: { requests: [request] },
      lobby: null,
    });
  });

  it("returns the onboarding state if there is no shop", async () => {
    pretendLobby(served.solo, { name: 'Laser-PC' });
    const answer = MembershipAnswer.parse((await ask('GET')).json);
    expect(answer).toMatchObject({ mode: 'noShop', membership: null, lobby: { name: 'Laser-PC' } });
  });
});

describe("POST", () => {
  it("runs the validated action and returns its result", async () => {
    pretendShop(served.solo, { requests: [request] });
    expect(await ask('POST', { action: 'approve', id: ' r-1 ' })).toMatchObject({
      status: 200,
      json: { ok: true, invitation: null },
      cache: 'no-store',
    });
    expect(served.solo.managed).toEqual([{ action: 'approve', id: 'r-1' }]);
    expect(served.solo.health().membership?.requests).toEqual([]);
  });

  it("returns an invitation with caching disabled", async () => {
    pretendShop(served.solo);
    const invite = { action: 'invite', label: 'Hall', kind: 'invitation', uses: 3, hours: 24 };
    const { json, cache } = await ask('POST', invite);
    expect(cache).toBe('no-store');
    expect(Managed.parse(json)).toMatchObject({ ok: true, invitation: { id: 'i-1' } });
  });

  it("returns a refusal as problem details with its code and message", async () => {
    pretendShop(served.solo);
    await expectProblem(
      ask('POST', { action: 'decline', id: 'r-9' }),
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
  ])("returns 400 without running the action for %s", async (_what, body, detail) => {
    await expectProblem(ask('POST', body), 400, detail);
    expect(served.solo.managed).toEqual([]);
  });

  it("returns 503 if unavailable and 504 if the outcome is unknown", async () => {
    served.solo.answerManage(() => Promise.reject(new Unavailable('Read-only.')));
    await expectProblem(ask('POST', { action: 'leave' }), 503, /^Read-only\.$/);
    served.solo.answerManage(() => Promise.reject(new UnknownOutcome('The leader went away.')));
    await expectProblem(ask('POST', { action: 'leave' }), 504, /went away/);
  });

  it("rejects cross-origin requests and unsupported methods", async () => {
    const headers = {
      host: `127.0.0.1:${served.port}`,
      origin: 'http://evil.example',
      'content-type': 'application/json',
    };
    const { status } = await forge(served, 'POST', PATH, headers, '{"action":"leave"}');
    expect(status).toBe(403);
    await expectProblem(ask('DELETE'), 405, /Allowed methods: GET, HEAD, POST/);
    expect(served.solo.managed).toEqual([]);
  });
});
