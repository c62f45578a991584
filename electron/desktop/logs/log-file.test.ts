import { readFileSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createLogFile } from './log-file.ts';
import { isPosix } from '#shared/testing/platform.ts';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'printraft-logs-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const record = (message: string) => ({ time: '2026-11-28T22:25:24.123Z', level: 'info', message }) as const;
const logs = () => join(folder, 'logs');
const read = (name: string) => readFile(join(logs(), name), 'utf8');

it('appends one timestamped line per record, across restarts', async () => {
  for (const message of ['It began.', 'It went on,\n  and on.']) {
    const log = createLogFile(logs());
    log.write(record(message));
    await log.written();
  }
  expect(await read('printraft.log')).toBe(
    '2026-11-28T22:25:24.123Z INFO It began.\n2026-11-28T22:25:24.123Z INFO It went on, · and on.\n',
  );
});

it('rotates within the size and file limits, keeping the newest lines', async () => {
  const log = createLogFile(logs(), { fileBytes: 1_000, files: 3 });
  for (let n = 0; n < 200; n += 1) log.write(record(`Line ${n}`));
  await log.written();
  const names = await readdir(logs());
  expect(names.sort()).toEqual(['printraft.log', 'printraft.log.1', 'printraft.log.2']);
  // A file is rotated after the line that fills it.
  for (const name of names) expect((await stat(join(logs(), name))).size).toBeLessThanOrEqual(1_040);
  expect((await log.tail(3)).map((line) => line.split(' ').at(-1))).toEqual(['197', '198', '199']);
  expect(await log.tail(30)).toHaveLength(30);
});

it('redacts secrets and restricts the file to its owner', async () => {
  const log = createLogFile(logs());
  const invitation = `PR1-${Array.from({ length: 12 }, () => '0K3ZQ').join('-')}`;
  log.write(record(`Refused: ${invitation}.`));
  await log.written();
  expect(await read('printraft.log')).toBe('2026-11-28T22:25:24.123Z INFO Refused: [invitation].\n');
  if (isPosix) expect((await stat(join(logs(), 'printraft.log'))).mode & 0o077).toBe(0);
});

it('drops lines while the file is unwritable, then recovers', async () => {
  await writeFile(logs(), 'in the way');
  const log = createLogFile(logs());
  log.write(record('Lost.'));
  await log.written();
  expect(await log.tail(5)).toEqual([]);
  await rm(logs());
  log.write(record('Kept.'));
  await log.written();
  expect(await read('printraft.log')).toMatch(/ Kept\.\n$/);
});

it('flushes queued lines synchronously and only once', async () => {
  const log = createLogFile(logs());
  log.write(record('The last.'));
  log.flush();
  expect(readFileSync(join(logs(), 'printraft.log'), 'utf8')).toMatch(/ The last\.\n$/);
  await log.written();
  expect(await log.tail(5)).toHaveLength(1);
});

it('keeps the newest lines when the queue overflows', async () => {
  const log = createLogFile(logs());
  for (let n = 1; n <= 1_500; n += 1) log.write(record(`Line ${n}`));
  log.flush();
  await log.written();
  const lines = await log.tail(2_000);
  expect([lines.length, lines.at(-1)?.split(' ').at(-1)]).toEqual([1_000, '1500']);
});
