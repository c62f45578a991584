/** The thread that runs one function of a frozen reader. */
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { brotliDecompressSync } from 'node:zlib';

export type Call = Readonly<{
  compressed: Uint8Array;
  name: string;
  args: readonly unknown[];
  /** Whether records precede `args`. The thread asks for them in batches, until it gets an empty one. */
  takesRecords: boolean;
}>;

/** An error loses its class and its own fields between threads. */
export type Failure = Readonly<{ name: string; message: string; detail?: unknown }>;

export type Reply =
  | Readonly<{ kind: 'more' }>
  | Readonly<{ kind: 'done'; result: unknown }>
  | Readonly<{ kind: 'failed'; failure: Failure }>;

const parent = parentPort as MessagePort;
const send = (reply: Reply) => parent.postMessage(reply);

async function* receiveRecords(): AsyncGenerator<string> {
  for (;;) {
    send({ kind: 'more' });
    const [batch] = (await once(parent, 'message')) as [readonly string[]];
    if (batch.length === 0) return;
    yield* batch;
  }
}

async function run({ compressed, name, args, takesRecords }: Call): Promise<unknown> {
  const exports = {} as { reader: Record<string, (...args: unknown[]) => unknown> };
  const source = brotliDecompressSync(compressed).toString();
  const load = compileFunction(source, ['exports', 'require'], { filename: 'frozen-reader.cjs' });
  load.call(undefined, exports, createRequire(process.execPath));
  return await exports.reader[name]?.(...(takesRecords ? [receiveRecords()] : []), ...args);
}

run(workerData as Call).then(
  (result) => send({ kind: 'done', result }),
  (cause: unknown) => {
    const { name, message, detail } = cause as Failure;
    send({ kind: 'failed', failure: { name, message, detail } });
  },
);
