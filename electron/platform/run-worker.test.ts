import { expect, it } from 'vitest';
import { runWorker, WorkerLimitError } from './run-worker.ts';

const SCRIPT = `
  const { parentPort, threadId } = require('node:worker_threads');
  parentPort.on('message', (request) => {
    if (request === 'throw') throw new Error('damaged');
    while (request === 'hang');
    parentPort.postMessage(threadId);
  });`;
const run = (request = '', timeoutMs = 60_000) =>
  runWorker(SCRIPT, request, timeoutMs, new AbortController().signal);

it('uses one thread for requests in a row, and another for one at the same time', async () => {
  const first = await run();
  expect(await run()).toBe(first);
  expect(new Set(await Promise.all([run(), run()])).size).toBe(2);
});

it('starts a new thread after one has failed or hung', async () => {
  const first = await run();
  await expect(run('throw')).rejects.toThrow('damaged');
  await expect(run('hang', 50)).rejects.toThrow(WorkerLimitError);
  expect(await run()).not.toBe(first);
});
