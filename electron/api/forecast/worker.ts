/** The thread that plans. It takes changes silently, and answers each question. An error ends it. */
import { parentPort } from 'node:worker_threads';
import type { Change } from '#shared/domain/model.ts';
import { drain } from '#shared/domain/steps.ts';
import { type Question, ShopCopy } from './shop-copy.ts';

export type Message = Readonly<{ changes: readonly Change[] }> | Question;

const copy = new ShopCopy();

parentPort?.on('message', (message: Message) => {
  if ('changes' in message) copy.update(message.changes);
  else parentPort?.postMessage(drain(copy.answer(message)));
});
