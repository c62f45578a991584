import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { askByUdp } from './udp.ts';

it('gives up on a silent printer, also if garbage is collected meanwhile', { timeout: 20_000 }, async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const lifetime = new AbortController();
  onTestFinished(() => lifetime.abort());
  const question = { hostname: '127.0.0.1', port: 9, query: '', read: () => true, waitMs: 400 };
  const answer = askByUdp(question, { loopbackOnly: true, signal: lifetime.signal });
  await sleep(100);
  collectGarbage();
  expect(await answer).toBeNull();
});
