import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { ShopFileError, createSingleNodeShop, readShopFile, writeShopFile } from './shop-file.ts';
import { saveIdentity } from '../../cluster/service/bootstrap.ts';
import { fingerprintOf } from '../../cluster/membership/identity/fingerprint.ts';
import { createKeyStore } from '../../cluster/membership/identity/key-store.ts';
import { publicKeyOf } from '../../cluster/membership/identity/keys.ts';
import { verifyPeer } from '../../cluster/membership/identity/trust.ts';
import { initialRoster } from '../../cluster/replica/state-machine/initial-roster.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-create-'));
});
afterEach(() => rm(directory, { recursive: true }));

const address = (port: number) => ({ host: '127.0.0.1', port });
const shop = () =>
  createSingleNodeShop('Northside', { name: 'Office', http: address(5100), peerAddress: address(7100) });

describe('readShopFile', () => {
  it('returns null for an empty or missing directory', async () => {
    expect(await readShopFile(directory)).toBeNull();
    expect(await readShopFile(join(directory, 'not-there'))).toBeNull();
  });

  it('returns what was written, leaving no temporary files', async () => {
    const { membership } = await shop();
    await writeShopFile(directory, membership);
    await writeShopFile(directory, { ...membership, started: true });
    expect(await readShopFile(directory)).toEqual({ format: FORMAT, ...membership, started: true });
    expect(await readdir(directory)).toEqual(['shop.json']);
  });

  it.each([
    ['half a file', `{"format":${FORMAT},"node":"n-1"`, /is damaged: it is not JSON\.$/],
    ['nothing', '', /is damaged: it is not JSON\.$/],
    ['no object', '7', /is damaged: /],
    ['a missing part', `{"format":${FORMAT},"node":"n-1","started":true}`, /is damaged at bootstrap: /],
    ['an empty id', `{"format":${FORMAT},"node":"","started":true,"bootstrap":{}}`, /is damaged at node: /],
    [
      'a newer format',
      `{"format":${FORMAT + 1},"whatever":true}`,
      /was written by a newer version of PrintRaft: please update this computer\.$/,
    ],
    [
      'an earlier format',
      '{"format":11,"whatever":true}',
      /is from an earlier version of PrintRaft that was never released/,
    ],
  ])('rejects a file that contains %s with a one-line error that names it', async (_label, text, pattern) => {
    await writeFile(join(directory, 'shop.json'), text);
    const failure = await readShopFile(directory).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(ShopFileError);
    const { message } = failure as ShopFileError;
    expect(message).toMatch(pattern);
    expect(message).toContain(join(directory, 'shop.json'));
    expect(message).not.toContain('\n');
  });
});

it('createSingleNodeShop creates a unique shop with this workstation as its only member', async () => {
  const { membership: founder, bootstrapped } = await shop();
  const { membership: other } = await shop();
  const key = fingerprintOf(Buffer.from(publicKeyOf(bootstrapped.identities[0]!.key), 'base64'));
  expect(founder.bootstrap.members).toEqual([
    { id: founder.node, name: 'Office', http: address(5100), peerAddress: address(7100), key },
  ]);
  expect(founder.bootstrap).toMatchObject({ shop: 'Northside', epoch: 0 });
  expect(founder.started).toBe(false);
  expect(other.node).not.toBe(founder.node);
  expect(other.bootstrap.clusterId).not.toBe(founder.bootstrap.clusterId);
});

it('the creator certificate verifies against the first log entry', async () => {
  const { membership, bootstrapped } = await shop();
  const { bootstrap } = membership;
  const [identity] = bootstrapped.identities;
  await saveIdentity(directory, identity!, bootstrapped.authority);
  const stored = await createKeyStore(directory).readNode();
  const verdict = verifyPeer(
    initialRoster(bootstrap),
    bootstrap,
    Buffer.from(stored!.leaf, 'base64'),
    [],
    null,
  );
  expect(verdict).toEqual({ ok: true, node: membership.node });
  expect(await createKeyStore(directory).readAuthorities()).toEqual([
    {
      generation: 0,
      privateKey: bootstrapped.authority.privateKey,
    },
  ]);
});
