/**
 * A disk that is slow to sync: `node --import ./slow-sync.mjs …` with PRINTRAFT_SYNC_MS=<ms>. Each fsync and fdatasync
 * that does not hold the event loop takes that much longer, one after the other, as on one disk.
 * With PRINTRAFT_SYNC_PIPE=<path> they hang while a named pipe is there, and hold a thread of the
 * pool as a disk does that does not answer (`hanging-disk.ts`).
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as pause } from 'node:timers/promises';

const ms = Number(process.env.PRINTRAFT_SYNC_MS ?? 0);
const pipe = process.env.PRINTRAFT_SYNC_PIPE;
if (ms > 0 || pipe !== undefined) await slowDown();

async function slowDown() {
  let turn = Promise.resolve();
  // Mostly there is no pipe.
  const wait = () => (pipe === undefined ? pause(ms) : fs.promises.readFile(pipe).catch(() => undefined));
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
