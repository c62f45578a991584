/** The Windows lock: a named pipe, which the system releases when its holder exits. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { createHash } from 'node:crypto';
import { realpath } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { LockedError } from './errors.ts';
import { errorCode } from '../../platform/fs-errors.ts';

/** The pipe name for a directory. Windows paths are case-insensitive. */
export async function pipeName(directory: string): Promise<string> {
  const path = (await realpath(directory)).toLowerCase();
  return `\\\\.\\pipe\\printraft-${createHash('sha256').update(path).digest('hex').slice(0, 32)}`;
}

/**
 * Locks `directory` by listening on pipe `name`. Clients that connect receive the holder's pid.
 * @throws LockedError
 */
export async function lockPipe(directory: string, name: string): Promise<{ release(): Promise<void> }> {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.end(String(process.pid));
  });
  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(name, resolve);
    });
  } catch (error) {
    if (errorCode(error) !== 'EADDRINUSE') throw error;
    throw new LockedError(errorDetail('folderLocked', { directory, pid: await readHolderPid(name) }), {
      cause: error,
    });
  }
  // The lock must not keep the process alive.
  server.unref();
  return { release: () => new Promise((resolve) => server.close(() => resolve())) };
}

function readHolderPid(name: string): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(name);
    socket.setEncoding('utf8').setTimeout(1000, () => socket.destroy());
    socket.on('data', (data) => (text = (text + String(data)).slice(0, 20)));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => resolve(/^\d+$/.test(text) ? text : 'unknown'));
  });
}
