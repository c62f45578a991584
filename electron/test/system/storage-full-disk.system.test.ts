/** Simulates a full disk with a file size limit, which also fails writes partway through. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { appendEach, emptyDirectory, entries, withStorage } from '../../cluster/storage/storage.fixture.ts';
import { isPosix } from '#shared/testing/platform.ts';

const FILLER = fileURLToPath(new URL('../../cluster/storage/testing/fill-disk.ts', import.meta.url));

it.runIf(isPosix)(
  'reports a full disk, also when the write is repeated, and loses no acknowledged entry',
  async () => {
    const directory = await emptyDirectory();
    // Limit files to 64 blocks of 512 bytes, less than a segment. SIGXFSZ would kill the process.
    const limited = `trap '' XFSZ; ulimit -f 64; exec "$0" "$1" "$2"`;
    const child = spawn('sh', ['-c', limited, process.execPath, FILLER, directory], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exited = once(child, 'exit');
    const output = (await text(child.stdout)).trimEnd().split('\n');
    // The lock is held until the process exits.
    await exited;
    const [acknowledged, firstError, secondError] = output;
    expect(Number(acknowledged)).toBeGreaterThan(3);
    expect(firstError).toBe(`LogFullError: The disk that holds the data folder ${directory} is full.`);
    expect(secondError).toBe(firstError);

    const last = Number(acknowledged);
    const opened = await withStorage(directory, (storage) =>
      appendEach(storage, entries(last + 1, last + 1, 2)),
    );
    expect(opened.damaged).toBe(false);
    expect(opened.entries.map(({ index }) => index)).toEqual(Array.from({ length: last }, (_, at) => at + 1));
    expect((await withStorage(directory)).entries).toHaveLength(last + 1);
  },
);
