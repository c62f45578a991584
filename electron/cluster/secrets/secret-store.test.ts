import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SHOP_KEY_MISSING, shopKeyId } from '#shared/domain/secrets/handlers.ts';
import { MAX_SECRET_LENGTH } from '#shared/domain/secrets/schema.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { decrypt, encrypt } from '../../platform/aes-gcm.ts';
import type { Keychain } from '../../platform/keychain.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { createSolo } from '../../test/support/solo.ts';
import { ChannelNetwork } from '../transport/testing/channels.ts';
import { KeyFiles, sealSecret } from './key-files.ts';
import { type SecretPorts, SecretStore } from './secret-store.ts';

/** Stores with their own key files, which share one state machine. */
async function createShop() {
  const root = await createTempDir();
  const solo = createSolo();
  const network = new ChannelNetwork();
  const logged: string[] = [];
  const log = testLogger(logged);
  const start = (
    name: string,
    { keychain, ...ports }: Partial<SecretPorts & { keychain: Keychain }> = {},
  ) => {
    const store = new SecretStore({
      keys: new KeyFiles(join(root, name), keychain, log),
      secrets: () => solo.shop.secrets,
      submit: (command) => solo.execute(command),
      barrier: () => solo.barrier(),
      channel: network.open(name),
      log,
      peerTimeoutMs: 60_000,
      ...ports,
    });
    onTestFinished(() => store.stop());
    return store;
  };
  const keyId = () => shopKeyId(solo.shop.secrets.values())!;
  return {
    root,
    solo,
    network,
    logged,
    start,
    keyId,
    keyFile: (name: string) => join(root, name, `${keyId()}.json`),
  };
}

function createKeychain(): Keychain {
  const key = randomBytes(32);
  return {
    encrypt: (text) => Promise.resolve(Buffer.from(encrypt(key, Buffer.from(text), ''))),
    decrypt: (bytes) => Promise.resolve().then(() => decrypt(key, bytes.toString(), '').toString()),
  };
}

describe('secrets', () => {
  it('that a conversion sealed with a key of its own work at once, and move to the shop key', async () => {
    const { root, start, solo, keyId } = await createShop();
    await start('a').set('mk4', 'printer key');
    const key = randomBytes(32);
    await new KeyFiles(join(root, 'b'), undefined, testLogger()).add(key);
    const stray = sealSecret(key, 'camera', 'password=1');
    const secrets = () =>
      new Map([...solo.shop.secrets, ['camera', solo.shop.secrets.get('camera') ?? stray]]);
    const b = start('b', { secrets });
    expect(await b.read('camera')).toBe('password=1');

    b.start();

    await expect.poll(() => solo.shop.secrets.get('camera')?.keyId).toBe(keyId());
    expect(await b.read('camera')).toBe('password=1');
  });

  it('can be read after a restart, even while the shop is read-only', async () => {
    const { start, solo } = await createShop();
    const longest = '€'.repeat(MAX_SECRET_LENGTH);
    await start('a').set('mk4', longest);
    solo.setMode('readOnly');
    const a = start('a');
    await expect(a.set('mk4', 'new')).rejects.toThrow(Unavailable);
    expect([await a.read('mk4'), await a.read('other')]).toEqual([longest, null]);
  });

  it('get a new nonce each time, and cannot be moved to another name', async () => {
    const { start, solo } = await createShop();
    const a = start('a');
    await a.set('mk4', 'one');
    const first = solo.shop.secrets.get('mk4')!;
    await a.set('mk4', 'one');
    expect(solo.shop.secrets.get('mk4')).not.toEqual(first);
    solo.report({ ...first, type: 'secret.set', id: 'webhook' });
    await expect(a.read('webhook')).rejects.toThrow(/authenticate/);
  });
});

describe('the shop key', () => {
  it('is the same for workstations that race to create it', async () => {
    const { start, solo, root } = await createShop();
    const a = start('a');
    const b = start('b');
    await Promise.all([a.set('x', '1'), a.set('y', '2'), b.set('z', '3')]);
    expect(await readdir(join(root, 'a'))).toHaveLength(2);
    expect(new Set(Array.from(solo.shop.secrets.values(), ({ keyId }) => keyId)).size).toBe(1);
    expect(await Promise.all([b.read('x'), b.read('y'), a.read('z')])).toEqual(['1', '2', '3']);
  });

  it("is on a peer's disk before a secret is acknowledged", async () => {
    const { start, network } = await createShop();
    start('b');
    await start('a').set('mk4', 'one');
    network.online.clear();
    expect(await start('b').read('mk4')).toBe('one');
  });

  it('is not used if the peers cannot store it', async () => {
    const { start, solo, root } = await createShop();
    await writeFile(join(root, 'b'), 'not a directory');
    start('b');
    await expect(start('a').set('mk4', 'one')).rejects.toThrow(Unavailable);
    expect(solo.shop.secrets.size).toBe(0);
  });

  it('is fetched again if its file is damaged, without logging the contents', async () => {
    const { start, keyFile, logged } = await createShop();
    start('b');
    await start('a').set('mk4', 'one');
    const intact = await readFile(keyFile('a'), 'utf8');
    await writeFile(keyFile('a'), 'CANARY');
    expect(await start('a').read('mk4')).toBe('one');
    expect(await readFile(keyFile('a'), 'utf8')).toBe(intact);
    expect(logged.join()).toContain('damaged');
    expect(logged.join()).not.toContain('CANARY');
  });

  it('is replaced after every copy is lost, but only once the secrets are deleted', async () => {
    const { start, solo, keyFile } = await createShop();
    await start('a').set('mk4', 'one');
    await rm(keyFile('a'));
    const a = start('a');
    const b = start('b');
    await expect(a.read('mk4')).rejects.toThrow(Unavailable);
    expect(await a.set('mk4', 'two')).toEqual(SHOP_KEY_MISSING);
    solo.report({ type: 'secret.deleteAll' });
    await a.set('mk4', 'two');
    expect(await b.read('mk4')).toBe('two');
  });

  it('is not reused after all secrets are deleted', async () => {
    const { start, solo, keyId } = await createShop();
    const a = start('a');
    await a.set('mk4', 'one');
    const first = keyId();
    solo.report({ type: 'secret.deleteAll' });
    await a.set('mk4', 'two');
    expect(keyId()).not.toBe(first);
  });

  it('is not taken from a peer that sends another key, or a short one', async () => {
    const { start, network, root } = await createShop();
    const a = start('a');
    await a.set('mk4', 'one');
    network.intercept = (frame) => (frame.type === 'reply' ? { ...frame, body: randomBytes(32) } : frame);
    await expect(start('b').read('mk4')).rejects.toThrow(Unavailable);
    network.intercept = (frame) => (frame.type === 'request' ? { ...frame, body: randomBytes(16) } : frame);
    await expect(a.set('mk4', 'two')).rejects.toThrow(Unavailable);
    expect(await readdir(root)).toEqual(['a']);
  });
});

describe('the key file', () => {
  it('is private without a keychain, and is encrypted once there is one', async () => {
    const { start, keyFile } = await createShop();
    const keychain = createKeychain();
    await start('a', { keychain: { ...keychain, encrypt: () => Promise.resolve(null) } }).set('mk4', 'one');
    if (process.platform !== 'win32') expect((await stat(keyFile('a'))).mode & 0o777).toBe(0o600);
    const { key } = JSON.parse(await readFile(keyFile('a'), 'utf8')) as { key: string };
    expect(await start('a', { keychain }).read('mk4')).toBe('one');
    expect(await readFile(keyFile('a'), 'utf8')).not.toContain(key);
  });

  it('survives a start without the keychain that protects it', async () => {
    const { start } = await createShop();
    const keychain = createKeychain();
    await start('a', { keychain }).set('mk4', 'one');
    expect(await start('a').set('mk4', 'two')).toEqual(SHOP_KEY_MISSING);
    await expect(start('a', { keychain: createKeychain() }).read('mk4')).rejects.toThrow(Unavailable);
    expect(await start('a', { keychain }).read('mk4')).toBe('one');
  });
});
