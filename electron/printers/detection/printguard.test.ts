import { getEventListeners } from 'node:events';
import { expect, it } from 'vitest';
import type { DetectorProblem } from '#shared/domain/detector/schema.ts';
import { scorePicture } from './printguard.ts';
import { type Answer, BUSY, GARBAGE, redirectTo } from './testing/printguard-server.ts';
import { startPrintGuard } from './testing/printguard.ts';

const JPEG = Buffer.from([0xff, 0xd8, 0xff, 0xd9]);
const { signal } = new AbortController();

it('sends the picture with the token, and leaves no listener behind', async () => {
  const server = await startPrintGuard('pg_token');
  server.answer = 0.93;
  expect(await scorePicture(server, JPEG, signal)).toBe(0.93);
  expect(server.requests).toEqual([{ authorization: 'Bearer pg_token', picture: JPEG }]);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

it('needs no token for a server that has issued none', async () => {
  const server = await startPrintGuard();
  expect(await scorePicture(server, JPEG, signal)).toBe(0.02);
  expect(server.requests[0]?.authorization).toBeUndefined();
});

it.each(['', 'pg_revoked'])('says that the token "%s" is refused', async (token) => {
  const { url } = await startPrintGuard('pg_token');
  await expect(scorePicture({ url, token }, JPEG, signal)).rejects.toMatchObject({ problem: 'unauthorized' });
});

it('hears the refusal of a token while a large picture is still being sent', async () => {
  const { url } = await startPrintGuard('pg_token');
  const scoring = scorePicture({ url, token: 'pg_revoked' }, Buffer.concat([JPEG], 8_000_000), signal);
  await expect(scoring).rejects.toMatchObject({ problem: 'unauthorized' });
});

it('blames a picture that the detector cannot read', async () => {
  const scoring = scorePicture(await startPrintGuard(), Buffer.from('text'), signal);
  await expect(scoring).rejects.toMatchObject({ problem: 'badPicture' });
});

const ok = (body: unknown): Answer => ({ status: 200, body: JSON.stringify(body) });

it.each<[string, Answer, DetectorProblem]>([
  ['a dropped connection', 'dead', 'unreachable'],
  ['a proxy without its server', { status: 503, body: 'Service Unavailable' }, 'unreachable'],
  ['a full queue', BUSY, 'busy'],
  [
    'a name that it does not know',
    { status: 403, body: 'add PRINTGUARD_ORIGINS=http://x.example' },
    'unknownHost',
  ],
  ['a web page', GARBAGE, 'badResponse'],
  ["another program's refusal", { status: 400, body: 'Bad Request' }, 'badResponse'],
  ['a score above 1', 93, 'badResponse'],
  ['a negative score', -0.1, 'badResponse'],
  ['a score as text', ok({ defect_score: '0.9' }), 'badResponse'],
  ['a score with an error', { status: 500, body: '{"defect_score":0.9}' }, 'badResponse'],
  ['a huge answer', ok({ defect_score: 0.9, more: 'x'.repeat(20_000) }), 'badResponse'],
])('gives no score for %s', async (_, answer, problem) => {
  const server = await startPrintGuard();
  server.answer = answer;
  await expect(scorePicture(server, JPEG, signal)).rejects.toMatchObject({ problem });
});

it('follows no redirect', async () => {
  const server = await startPrintGuard();
  const elsewhere = await startPrintGuard();
  server.answer = redirectTo(`${elsewhere.url}/api/v1/classify`);
  await expect(scorePicture(server, JPEG, signal)).rejects.toMatchObject({ problem: 'redirected' });
  expect(elsewhere.requests).toEqual([]);
});

it('gives up on a detector that does not answer', async () => {
  const server = await startPrintGuard();
  server.answer = 'silent';
  const scoring = scorePicture({ ...server, timeoutMs: 20 }, JPEG, signal);
  await expect(scoring).rejects.toMatchObject({ problem: 'timeout' });
});

it('stops waiting when the caller aborts', async () => {
  const server = await startPrintGuard();
  const caller = new AbortController();
  server.answer = () => {
    caller.abort();
    return 'silent';
  };
  await expect(scorePicture(server, JPEG, caller.signal)).rejects.toMatchObject({ problem: 'unreachable' });
});
