/** Calls a release's frozen reader, in a thread of its own. */
import { hash } from 'node:crypto';
import { on } from 'node:events';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { errorDetail, KnownErrorDetail, SystemError } from '#shared/contract/system-errors.ts';
import { StateError } from '../../cluster/replica/errors.ts';
import { readBytes } from '../../platform/files.ts';
import { readerFile, type Release } from './releases.ts';
import type { Records, StoredState } from './types.ts';
import { WORKER_SCRIPT } from './worker-script.ts';
import type { Call, Failure, Reply } from './worker.ts';

const BATCH_CHARACTERS = 1024 * 1024;
const BATCH_RECORDS = 10_000;

/** The functions of `Reader`. Each rejects with StateError if the records are invalid, and otherwise with SystemError. */
export const frozenReader = (release: Release) => ({
  readFolder: (directory: string) => call<StoredState>(release, 'readFolder', [directory]),
  readBackup: (records: Records, options: Readonly<{ withoutSecrets: boolean }>) =>
    call<readonly string[]>(release, 'readBackup', [options], records),
});

async function call<T>(release: Release, name: string, args: unknown[], records?: Records): Promise<T> {
  const path = fileURLToPath(readerFile(release));
  const compressed = await readBytes(path).catch(() => null);
  if (compressed === null || hash('sha256', compressed) !== release.sha256)
    throw new SystemError(errorDetail('readerDamaged', { path }));
  const workerData: Call = { compressed, name, args, takesRecords: records !== undefined };
  const worker = new Worker(WORKER_SCRIPT, { eval: true, execArgv: [], workerData });
  const batches = inBatches(records ?? []);
  try {
    for await (const [reply] of on(worker, 'message', { close: ['exit'] }) as AsyncIterable<[Reply]>) {
      if (reply.kind === 'done') return reply.result as T;
      if (reply.kind === 'failed') throw toError(reply.failure);
      worker.postMessage((await batches.next()).value ?? []);
    }
    throw new Error("Reading the earlier version's data stopped without an answer.");
  } finally {
    await Promise.all([batches.return(), worker.on('error', () => undefined).terminate()]);
  }
}

/** A backup is read only as fast as it is checked, so that a damaged one cannot fill the memory. */
async function* inBatches(records: Records): AsyncGenerator<string[], void> {
  let batch: string[] = [];
  let characters = 0;
  for await (const record of records) {
    characters += record.length;
    if (batch.push(record) < BATCH_RECORDS && characters < BATCH_CHARACTERS) continue;
    yield batch;
    batch = [];
    characters = 0;
  }
  yield batch;
}

function toError({ name, message, detail }: Failure): Error {
  if (name === 'StateError') return new StateError(message);
  return new SystemError(KnownErrorDetail.safeParse(detail).data ?? message);
}
