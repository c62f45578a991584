import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatKeyFile, type KeyContents, KeyFileError, parseKeyFile, readKeyFile } from './key-file.ts';
import { deriveInvitationId } from './secrets.ts';

const secret = randomBytes(16);
const contents: KeyContents = {
  shop: 'Workshop <b>',
  clusterId: 'c'.repeat(32),
  authority: randomBytes(32).toString('base64url'),
  secret: secret.toString('base64url'),
  until: '2027-01-31T12:00:00.000Z',
};
const text = formatKeyFile(contents);

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-key-'));
});
afterAll(() => rm(directory, { recursive: true }));

function faultOf(content: string): string {
  try {
    parseKeyFile(content, 'shop.key');
    return 'ok';
  } catch (error) {
    if (!(error instanceof KeyFileError)) throw error;
    expect(error.message).toMatch(/^[^\n]*shop\.key.*\.$/);
    return error.fault;
  }
}

describe('key file', () => {
  it('round-trips through disk', async () => {
    const path = join(directory, 'shop.key');
    await writeFile(path, text);
    expect(await readKeyFile(path)).toEqual({ ...contents, id: deriveInvitationId(secret) });
  });

  it('tolerates a BOM, CRLF and reformatting', () => {
    expect(parseKeyFile(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'shop.key')).toMatchObject(contents);
    expect(parseKeyFile(JSON.stringify(JSON.parse(text)), 'shop.key')).toMatchObject(contents);
  });

  it('is damaged if truncated or if any character of a value changes', async () => {
    for (let end = 0; end < text.trimEnd().length; end++) expect(faultOf(text.slice(0, end))).toBe('damaged');
    await fc.assert(
      fc.property(
        fc.constantFrom('shop', 'clusterId', 'authority', 'secret', 'until', 'id', 'check'),
        fc.nat(),
        (key, position) => {
          const value = JSON.parse(text) as Record<string, string>;
          const old = value[key]!;
          const at = position % old.length;
          value[key] = old.slice(0, at) + (old[at] === '3' ? '4' : '3') + old.slice(at + 1);
          expect(faultOf(JSON.stringify(value))).toBe('damaged');
        },
      ),
    );
  });

  it('is damaged if a field is missing, has the wrong type or is unknown', () => {
    for (const key of ['shop', 'clusterId', 'authority', 'secret', 'until', 'id', 'check']) {
      expect(faultOf(JSON.stringify({ ...JSON.parse(text), [key]: undefined }))).toBe('damaged');
      expect(faultOf(JSON.stringify({ ...JSON.parse(text), [key]: 7 }))).toBe('damaged');
    }
    expect(faultOf(JSON.stringify({ ...JSON.parse(text), more: 1 }))).toBe('damaged');
  });

  it('reports a newer format', () => {
    expect(faultOf(JSON.stringify({ ...JSON.parse(text), format: 2, more: 1 }))).toBe('newer');
  });

  it('is distinguished from other JSON', () => {
    for (const other of ['{}', '[]', 'null', '7', '{"kind":"other","format":1}'])
      expect(faultOf(other)).toBe('notAKey');
  });

  it('reports why it cannot be read', async () => {
    const large = join(directory, 'large.key');
    await writeFile(large, ' '.repeat(100_000));
    const folder = join(directory, 'folder.key');
    await mkdir(folder);
    await expect(readKeyFile(join(directory, 'none.key'))).rejects.toMatchObject({ fault: 'missing' });
    await expect(readKeyFile(folder)).rejects.toMatchObject({
      fault: 'unreadable',
      message: expect.stringMatching(/it is a folder/) as string,
    });
    await expect(readKeyFile(large)).rejects.toMatchObject({ fault: 'notAKey' });
  });
});
