import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { LockedError, StorageError } from '../../cluster/storage/errors.ts';
import { lockDirectory } from '../../cluster/storage/lock.ts';
import { lockPipe } from '../../cluster/storage/pipe-lock.ts';
import { bootId, startTime } from '../../cluster/storage/process-identity.ts';
import { emptyDirectory } from '../../cluster/storage/storage.fixture.ts';
import { isPosix } from '#shared/testing/platform.ts';

const HOLDER = fileURLToPath(new URL('../../cluster/storage/testing/lock-holder.ts', import.meta.url));

/** Spawns processes that race for the lock and report the result. */
function spawnContenders(directory: string, count: number) {
  return Array.from({ length: count }, () => {
    const child = spawn(process.execPath, [HOLDER, directory], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const next = async (): Promise<string> => String((await lines.next()).value);
    return { child, next };
  });
}

describe('lockDirectory', () => {
  it('is exclusive until released', async () => {
    const directory = join(await emptyDirectory(), 'new');
    const lock = await lockDirectory(directory);
    await expect(lockDirectory(directory)).rejects.toThrow(LockedError);
    await expect(lockDirectory(directory)).rejects.toThrow(`is in use by process ${process.pid}.`);
    await lock.release();
    const again = await lockDirectory(directory);
    await expect(lockDirectory(directory)).rejects.toThrow(LockedError);
    await again.release();
  });

  it('has exactly one winner among racing processes, including when the holder died', async () => {
    const directory = await emptyDirectory();
    for (let round = 0; round < 2; round += 1) {
      const contenders = spawnContenders(directory, 4);
      await Promise.all(contenders.map(({ next }) => next()));
      for (const { child } of contenders) child.stdin.write('go\n');
      const answers = await Promise.all(contenders.map(({ next }) => next()));
      const winners = contenders.filter((_, index) => answers[index] === 'locked');
      expect(winners).toHaveLength(1);
      const message = `The data folder ${directory} is in use by process ${winners[0]!.child.pid}.`;
      expect(answers.filter((answer) => answer === message)).toHaveLength(3);
      const exited = contenders.map(({ child }) => once(child, 'exit'));
      for (const { child } of contenders) child.kill('SIGKILL');
      await Promise.all(exited);
    }
    const lock = await lockDirectory(directory);
    await lock.release();
    // Old lock files are removed. Windows uses a pipe instead.
    expect((await readdir(directory)).filter((name) => name.startsWith('lock'))).toHaveLength(
      isPosix ? 1 : 0,
    );
  });

  it.runIf(isPosix).each([
    [
      'from an earlier boot',
      async () => ({ pid: process.pid, boot: 'another', start: await startTime(process.pid) }),
    ],
    ['whose pid was reused', async () => ({ pid: process.pid, boot: await bootId(), start: '1' })],
    ['of a dead process', async () => ({ pid: 2 ** 22 + 1, boot: await bootId(), start: '1' })],
    ['truncated by a power failure', () => Promise.resolve('')],
  ])('takes over a stale lock %s', async (_name, staleContents) => {
    const directory = await emptyDirectory();
    await writeFile(join(directory, 'lock-7'), JSON.stringify(await staleContents()));
    const lock = await lockDirectory(directory);
    expect(JSON.parse(await readFile(join(directory, 'lock-8'), 'utf8'))).toMatchObject({ pid: process.pid });
    await lock.release();
  });

  it('throws StorageError if the directory is unusable', async () => {
    const directory = await emptyDirectory();
    await writeFile(join(directory, 'file'), '');
    await expect(lockDirectory(join(directory, 'file', 'data'))).rejects.toThrow(StorageError);
  });
});

describe('lockPipe', () => {
  it('is exclusive until released and names its holder', async () => {
    const directory = await emptyDirectory();
    // A Unix socket behaves like a named pipe while its holder is alive.
    const name = process.platform === 'win32' ? `\\\\.\\pipe\\${process.pid}` : join(directory, 'pipe');
    const lock = await lockPipe('D', name);
    await expect(lockPipe('D', name)).rejects.toThrow(
      `The data folder D is in use by process ${process.pid}.`,
    );
    await lock.release();
    await (await lockPipe('D', name)).release();
  });
});
