import { parentPort } from 'node:worker_threads';

/** Answers the requests of `runWorker` in its thread. A rejection ends the thread, and reaches the parent as an error. */
export function serveRequests(answer: (request: never) => unknown): void {
  const reply = async (request: never) => parentPort?.postMessage(await answer(request));
  parentPort?.on('message', (request: unknown) => void reply(request as never));
}
