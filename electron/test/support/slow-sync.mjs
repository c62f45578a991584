/**
 * Simulates a slow disk: `node --import ./slow-sync.mjs …`. With PRINTRAFT_SYNC_MS=<ms>, asynchronous fsync
 * and fdatasync calls are serialised and each is delayed by that long. With PRINTRAFT_SYNC_PIPE=<path>, they
 * block a thread pool thread while that named pipe exists, like a stalled disk (`stallable-disk.ts`).
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as pause } from 'node:timers/promises';

const ms = Number(process.env.PRINTRAFT_SYNC_MS ?? 0);
const pipe = process.env.PRINTRAFT_SYNC_PIPE;
if (ms > 0 || pipe !== undefined) await slowDown();

async function slowDown() {
  let turn = Promise.resolve();
  // Node.js lists a blocked `open` among its active resources, like an fsync. The pipe usually does not exist.
  const block = () =>
    fs.promises.open(pipe).then(
      (handle) => handle.close(),
      () => undefined,
    );
  const wait = () => (pipe === undefined ? pause(ms) : block());
  const delayed = () => (turn = turn.then(wait));

  for (const name of ['fsync', 'fdatasync']) {
    const original = fs[name];
    fs[name] = (fd, callback) => void delayed().then(() => original(fd, callback));
  }
  const probe = await fs.promises.open(process.execPath, 'r');
  const prototype = Object.getPrototypeOf(probe);
  await probe.close();
  for (const name of ['sync', 'datasync']) {
    const original = prototype[name];
    prototype[name] = async function () {
      await delayed();
      await original.call(this);
    };
  }
  syncBuiltinESMExports();
}
