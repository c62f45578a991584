import { parentPort } from 'node:worker_threads';

/** Answers the requests of `runWorker` in its thread. A rejection ends the thread, and reaches the parent as an error. */
export function serveRequests<Request>(answer: (request: Request) => unknown): void {
  const reply = async (request: Request) => parentPort?.postMessage(await answer(request));
  parentPort?.on('message', (request: Request) => void reply(request));
}
