/** The thread that plans. It takes changes silently, and answers each question. An error ends it. */
import { parentPort } from 'node:worker_threads';
import type { Change } from '#shared/domain/model.ts';
import { type Question, ShopCopy } from './shop-copy.ts';

export type Message = Readonly<{ changes: readonly Change[] }> | Readonly<{ id: number; question: Question }>;
export type Reply = Readonly<{ id: number; answer: unknown }>;

const copy = new ShopCopy();

parentPort?.on('message', (message: Message) => {
  if ('changes' in message) copy.update(message.changes);
  else
    void copy
      .answer(message.question)
      .then((answer) => parentPort?.postMessage({ id: message.id, answer } satisfies Reply));
});
