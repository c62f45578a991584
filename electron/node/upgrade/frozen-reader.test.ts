import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { StateError } from '../../cluster/replica/errors.ts';
import { fixturePaths, unzip } from '../../test/released/fixtures.ts';
import { frozenReader } from './frozen-reader.ts';
import { readerFile, releaseOfBackup, RELEASES } from './releases.ts';

const OPTIONS = { withoutSecrets: false };

describe.each(RELEASES)('the reader of format $format', (release) => {
  it('has not been edited', async () => {
    expect(hash('sha256', await readFile(readerFile(release)))).toBe(release.sha256);
  });

  it('refuses a backup whose records do not match their digest', async () => {
    const text = new TextDecoder().decode(
      unzip(fixturePaths(release.format, 'backup').path)['records.jsonl'],
    );
    const lines = text.trimEnd().split('\n');
    await expect(frozenReader(release).readBackup(lines.slice(0, -1), OPTIONS)).rejects.toThrow(StateError);
  });
});

it('stops reading a backup at its first bad record', async () => {
  function* endless() {
    for (;;) yield '';
  }
  await expect(frozenReader(RELEASES[0]!).readBackup(endless(), OPTIONS)).rejects.toThrow(StateError);
});

it('does not run a reader that has the wrong checksum', async () => {
  const reader = frozenReader({ ...RELEASES[0]!, sha256: '0' });
  await expect(reader.readBackup([], OPTIONS)).rejects.toThrow(
    'is missing or damaged: install PrintRaft again',
  );
});

it('knows the backups of the first two releases by their own numbers', () => {
  const formats = [5, 6, 8, 10, 12, FORMAT].map((format) => releaseOfBackup(format)?.format);
  expect(formats).toEqual([undefined, 8, undefined, 12, undefined, undefined]);
});
