import { chmod, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createAuthority, issueLeaf } from './authority.ts';
import { createKeyStore, IdentityError, NewerIdentityError, startBoot } from './key-store.ts';
import { createKeyPair } from './keys.ts';
import { icaclsArguments, windowsUser } from './permissions.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-identity-'));
});
afterEach(() => rm(directory, { recursive: true }));

const path = (name: string) => join(directory, 'identity', name);
const modeOf = async (file: string) => (await stat(file)).mode & 0o777;
const failureOf = (work: Promise<unknown>) => work.then(String, (cause: unknown) => cause);

async function createIdentity(node = 'n-1') {
  const authority = await createAuthority({ clusterId: 'cluster-1', generation: 0 });
  const { privateKey, publicKey } = await createKeyPair();
  const leaf = await issueLeaf(authority, { clusterId: 'cluster-1', epoch: 0, node, publicKey });
  const boot = { counter: 0, nonce: 'first' };
  return { authority, own: { node, key: privateKey, leaf, chain: [authority.certificate], boot } };
}

describe('KeyStore', () => {
  it('starts empty and reads back what was written', async () => {
    const store = createKeyStore(directory);
    expect([await store.readNode(), await store.readAuthorities()]).toEqual([null, []]);
    const { own, authority } = await createIdentity();
    await store.writeNode(own);
    await store.writeAuthority(authority);
    const reopened = createKeyStore(directory);
    expect(await reopened.readNode()).toEqual(own);
    expect(await reopened.readAuthorities()).toEqual([{ generation: 0, privateKey: authority.privateKey }]);
    expect((await readdir(path(''))).sort()).toEqual(['authority.json', 'node.json']);
  });

  it('keeps the three newest CA keys', async () => {
    const { own, authority } = await createIdentity();
    const store = createKeyStore(directory);
    await store.writeNode(own);
    for (const generation of [0, 1, 2, 1, 3]) await store.writeAuthority({ ...authority, generation });
    expect((await store.readAuthorities()).map(({ generation }) => generation)).toEqual([1, 2, 3]);
    // A new identity in the same directory discards the previous one's CA keys.
    await store.writeNode((await createIdentity()).own);
    await store.writeAuthority({ ...authority, generation: 7 });
    expect(await store.readAuthorities()).toEqual([{ generation: 7, privateKey: authority.privateKey }]);
  });

  it('encrypts CA keys with the node key', async () => {
    const { own, authority } = await createIdentity();
    const store = createKeyStore(directory);
    await store.writeNode(own);
    await store.writeAuthority(authority);
    const text = await readFile(path('authority.json'), 'utf8');
    expect(text).not.toContain(authority.privateKey.slice(0, 40));
    const [stored] = (JSON.parse(text) as { keys: { wrapped: string }[] }).keys;
    const { wrapped } = stored!;
    const secret = Buffer.from(authority.privateKey, 'base64').subarray(-60);
    expect(Buffer.from(wrapped, 'base64').includes(secret.subarray(0, 16))).toBe(false);

    await store.writeNode((await createIdentity()).own);
    await expect(store.readAuthorities()).rejects.toThrow(
      `${path('authority.json')} does not belong to this computer, or is damaged.`,
    );
  });

  it('rejects a CA file with an added generation field', async () => {
    const { own, authority } = await createIdentity();
    const store = createKeyStore(directory);
    await store.writeNode(own);
    await store.writeAuthority(authority);
    const file = JSON.parse(await readFile(path('authority.json'), 'utf8')) as object;
    await writeFile(path('authority.json'), JSON.stringify({ ...file, generation: 1 }));
    expect(await failureOf(store.readAuthorities())).toBeInstanceOf(IdentityError);
  });

  it('does not write data that it could not read back', async () => {
    const { own, authority } = await createIdentity();
    const store = createKeyStore(directory);
    await expect(store.writeAuthority(authority)).rejects.toThrow('This computer has no identity yet.');
    await expect(store.writeNode({ ...own, node: '' })).rejects.toThrow();
    expect(await readdir(directory)).toEqual([]);
  });

  it.runIf(process.platform !== 'win32')(
    'restricts its files to the owner and repairs loosened permissions',
    async () => {
      const { own, authority } = await createIdentity();
      const store = createKeyStore(directory);
      // The mode of a temporary file left by a crash must not carry over.
      await store.writeNode(own);
      await writeFile(path('authority.json.tmp'), 'half', { mode: 0o666 });
      await chmod(path('authority.json.tmp'), 0o666);
      await store.writeAuthority(authority);
      const modes = async () =>
        Promise.all(['', 'node.json', 'authority.json'].map((name) => modeOf(path(name))));
      expect(await modes()).toEqual([0o700, 0o600, 0o600]);

      await chmod(path(''), 0o755);
      await chmod(path('node.json'), 0o644);
      await chmod(path('authority.json'), 0o666);
      await store.readAuthorities();
      expect(await modes()).toEqual([0o700, 0o600, 0o600]);
    },
  );
});

describe('startBoot', () => {
  it('persists a higher counter and a new nonce before returning', async () => {
    const store = createKeyStore(directory);
    const { own } = await createIdentity();
    await store.writeNode(own);
    const boots = [await startBoot(store), await startBoot(store), await startBoot(store)];
    expect(boots.map(({ boot }) => boot.counter)).toEqual([1, 2, 3]);
    expect(new Set(boots.map(({ boot }) => boot.nonce)).size).toBe(3);
    expect(await createKeyStore(directory).readNode()).toEqual({ ...own, boot: boots[2]!.boot });
  });

  it('rejects if the identity is missing or inaccessible', async () => {
    await expect(startBoot(createKeyStore(directory))).rejects.toThrow('This computer has no identity yet.');
    await writeFile(join(directory, 'identity'), 'a file');
    await expect(startBoot(createKeyStore(directory))).rejects.toBeInstanceOf(IdentityError);
    await rm(join(directory, 'identity'));
  });
});

it.each([
  ['a truncated file', '{"format":1,"node":"n-1"', /is damaged: it is not JSON\.$/, IdentityError],
  ['a non-object', '7', /is damaged\.$/, IdentityError],
  ['a missing field', '{"format":1,"node":"n-1"}', /is damaged at key\.$/, IdentityError],
  [
    'a newer format',
    '{"format":2}',
    /was written by a newer version of PrintRaft: please update this computer\.$/,
    NewerIdentityError,
  ],
])('rejects %s with a one-line error that names the file', async (_label, text, pattern, errorClass) => {
  const store = createKeyStore(directory);
  await store.writeNode((await createIdentity()).own);
  await writeFile(path('node.json'), text);
  const error = await failureOf(store.readNode());
  expect(error).toBeInstanceOf(errorClass);
  const { message } = error as IdentityError;
  expect(message).toMatch(pattern);
  expect(message).toContain(path('node.json'));
  expect(message).not.toContain('\n');
});

it('builds a Windows ACL that grants access to the current user only', () => {
  expect(icaclsArguments('C:\\Users\\Ann B\\PrintRaft\\identity', 'SHOP\\Ann B')).toEqual([
    'C:\\Users\\Ann B\\PrintRaft\\identity',
    '/inheritance:r',
    '/grant:r',
    'SHOP\\Ann B:(OI)(CI)F',
    '/Q',
  ]);
  expect(windowsUser({ USERDOMAIN: 'SHOP' }, 'ann')).toBe('SHOP\\ann');
  expect(windowsUser({}, 'ann')).toBe('ann');
});
