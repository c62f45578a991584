/** Keeps a `ShopCopy` in a thread of its own, so that planning never delays Raft. */
import { on } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Change } from '#shared/domain/model.ts';
import type { Question } from './shop-copy.ts';
import type { Message, Reply } from './worker.ts';

const TIMEOUT_MS = 60_000;
/** Past this, only the thread ends. */
const resourceLimits = { maxOldGenerationSizeMb: 1_024 };

export type PlanningThread = Readonly<{
  update: (changes: readonly Change[]) => void;
  /** Takes one `agenda` and one other question at a time. Once it has rejected, the thread is of no more use. */
  answer: (question: Question) => Promise<unknown>;
  stop: () => void;
}>;

export async function startThread(): Promise<PlanningThread> {
  // The script is large, and a workstation that nobody reads never needs it.
  const { WORKER_SCRIPT } = await import('./worker-script.ts');
  const worker = new Worker(WORKER_SCRIPT, { eval: true, execArgv: [], resourceLimits });
  const ended = new AbortController();
  worker.on('error', (error) => ended.abort(error)).on('exit', () => ended.abort());
  const post = (message: Message) => worker.postMessage(message);
  let questions = 0;
  return {
    update: (changes) => post({ changes }),
    async answer(question) {
      const id = ++questions;
      post({ id, question });
      const timer = setTimeout(() => ended.abort(new Error('Planning takes too long.')), TIMEOUT_MS).unref();
      try {
        for await (const [reply] of on(worker, 'message', { signal: ended.signal }) as AsyncIterable<[Reply]>)
          if (reply.id === id) return reply.answer;
        throw new Error('The planning thread has ended.');
      } finally {
        clearTimeout(timer);
        worker.unref();
      }
    },
    stop: () => void worker.terminate(),
  };
}
