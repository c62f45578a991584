import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ClusterFileError, readClusterFile } from './cluster-file.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-cluster-'));
});
afterEach(() => rm(directory, { recursive: true }));

const member = (id: string) => ({
  id,
  name: `Workstation ${id}`,
  key: `key-of-${id}-0123456789`,
  peerAddress: { host: '127.0.0.1', port: 7100 },
  http: { host: '127.0.0.1', port: 5100 },
});
const members = [member('a'), member('b')];
const valid = { format: 4, v: 1, clusterId: 'f00df00df00d', shop: 'Demo', members, authority: 'MIIB' };

async function read(content: unknown) {
  const path = join(directory, 'cluster.json');
  await writeFile(path, typeof content === 'string' ? content : JSON.stringify(content));
  return readClusterFile(path);
}

it('reads a valid file', async () => {
  expect(await read(valid)).toEqual(valid);
});

it.each([
  ['not JSON', '{', /is not valid JSON\.$/],
  [
    'of a newer format',
    { ...valid, format: 5 },
    /is from a newer version of PrintRaft\. Update this computer\.$/,
  ],
  ['of an earlier format', { ...valid, format: 2 }, /is from an earlier version .* create a new shop/],
  ['without members', { ...valid, members: [] }, /does not describe a shop at members: .*\.$/],
  [
    'with a duplicate id',
    { ...valid, members: [member('a'), member('a')] },
    / at members: IDs must be unique\.$/,
  ],
  ['with an overlong id', { ...valid, members: [member('😀'.repeat(33))] }, / at members\.0\.id: /],
  ['with a control character in an id', { ...valid, members: [member('a\n')] }, / at members\.0\.id: /],
  [
    'with port 0',
    { ...valid, members: [{ ...member('a'), http: { host: 'h', port: 0 } }] },
    / at members\.0/,
  ],
  ['with an unknown field', { ...valid, leader: 'a' }, /does not describe a shop: .*leader/],
  ['with a short cluster id', { ...valid, clusterId: 'x' }, / at clusterId: /],
])('rejects a file that is invalid (%s) and names it', async (_label, content, pattern) => {
  const failure = await read(content).catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(ClusterFileError);
  expect((failure as ClusterFileError).message).toMatch(pattern);
  expect((failure as ClusterFileError).message).toContain(join(directory, 'cluster.json'));
});

it('rejects a missing file or a directory', async () => {
  await expect(readClusterFile(join(directory, 'none.json'))).rejects.toThrow(/there is no such file\.$/);
  await expect(readClusterFile(directory)).rejects.toThrow(ClusterFileError);
});
