import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import type { BrowserSignIn } from '#shared/contract/access.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { createSolo } from '../../test/support/solo.ts';
import { FREE_ATTEMPTS } from './attempts.ts';
import { AccessHeld, type Authenticator, LINK_MS, SESSION_MS } from './authenticator.ts';
import { digest, MAX_QUEUED_HASHES, PasswordHasher } from './hashing.ts';
import { loadOwnerToken } from './owner-token.ts';
import { openSessionStore } from './session-store.ts';
import {
  addPerson,
  addToken,
  asOwner,
  CHEAP,
  OWNER_TOKEN,
  PASSWORD,
  PIN,
  testAuthenticator,
} from './testing/sessions.ts';

const ADA = { method: 'password', name: 'Ada', password: PASSWORD } as const;

async function setUp() {
  const solo = createSolo();
  const clock = { now: 1 };
  const auth = testAuthenticator(solo, { now: () => clock.now });
  const id = await addPerson(auth, 'Ada', 'admin');
  const attempt = (name: string, password: string) =>
    auth.signIn({ method: 'password', name, password }, 'lan');
  return { solo, clock, auth, id, attempt };
}

async function signIn(auth: Authenticator, request: BrowserSignIn = ADA): Promise<string> {
  const session = await auth.signIn(request, 'loopback');
  if (!session.ok) throw new Error(session.error);
  return session.cookie;
}

describe('passwords', () => {
  it('verifies the test vector of RFC 7914 §12', async () => {
    const key = Buffer.from('fdbabe1c9d3472007856e7190d01e9fe7c6ad7cbc8237830e77376634b373162', 'hex');
    const hash = `scrypt$1024$8$16$${Buffer.from('NaCl').toString('base64url')}$${key.toString('base64url')}`;
    expect(await new PasswordHasher().verify('password', hash)).toBe(true);
    expect(await new PasswordHasher().verify('Password', hash)).toBe(false);
  });

  it('salts hashes and ignores how accents are encoded', async () => {
    const hasher = new PasswordHasher(CHEAP);
    const hash = await hasher.hash('gr\u00fcn');
    expect(await hasher.hash('gr\u00fcn')).not.toBe(hash);
    expect(await hasher.verify('gru\u0308n', hash)).toBe(true);
  });

  it('ignores the case of a name, and does not accept a PIN', async () => {
    const { attempt } = await setUp();
    expect(await attempt(' ADA ', PASSWORD)).toMatchObject({ ok: true });
    expect(await attempt('Ada', PIN)).toEqual({ ok: false, error: 'wrongSignIn' });
  });

  it.each(['Ada', 'Nobody'])(
    'delays guesses for %s, even parallel ones, for longer each time',
    async (name) => {
      const { attempt, clock } = await setUp();
      const results = await Promise.all(Array.from({ length: 20 }, () => attempt(name, 'guess')));
      expect(results.filter((result) => !result.ok && result.error === 'wrongSignIn')).toHaveLength(
        FREE_ATTEMPTS,
      );
      expect(await attempt(name.toUpperCase(), PASSWORD)).toMatchObject({ retryAfterSeconds: 30 });
      clock.now += 30_000;
      expect(await attempt(name, 'guess')).toEqual({ ok: false, error: 'wrongSignIn' });
      expect(await attempt(name, PASSWORD)).toMatchObject({
        error: 'tooManyAttempts',
        retryAfterSeconds: 60,
      });
    },
  );

  it('keeps a delay to one channel, and lifts it on a reset', async () => {
    const { attempt, auth, id } = await setUp();
    for (let n = 0; n < FREE_ATTEMPTS; n += 1) await attempt('Ada', 'guess');
    expect(await auth.checkSecret(id, 'password', PASSWORD, 'window')).toBeNull();
    await asOwner(auth, { type: 'setPassword', id, password: 'a new password' });
    expect(await attempt('Ada', 'a new password')).toMatchObject({ ok: true });
  });

  it('sheds a flood without affecting the app window', async () => {
    const { attempt, auth, id } = await setUp();
    const flood = Array.from({ length: MAX_QUEUED_HASHES }, (_, n) => attempt(`Name ${n}`, 'guess'));
    await expect(attempt('One more', 'guess')).rejects.toThrow(Unavailable);
    expect(await auth.checkSecret(id, 'pin', PIN, 'window')).toBeNull();
    await Promise.all(flood);
  });
});

describe('tokens', () => {
  it('sees a creation and a revocation that this workstation has not applied yet', async () => {
    const { solo, auth } = await setUp();
    const barrier = vi.spyOn(solo, 'barrier').mockImplementationOnce(async () => {
      await solo.execute({ type: 'token.create', name: 'CI', scope: 'viewer', tokenHash: digest('new') });
    });
    expect(await auth.fromToken('new', 'lan')).toMatchObject({ principal: { id: 'T-0001' } });
    barrier.mockImplementationOnce(async () => {
      await solo.execute({ type: 'token.revoke', id: 'T-0001' });
    });
    expect(await auth.fromToken('new', 'lan')).toBeNull();
  });

  it('does not accept the stored hash as a token', async () => {
    const { auth } = await setUp();
    expect(await auth.fromToken(digest((await addToken(auth, 'admin')).token), 'lan')).toBeNull();
  });

  it("keeps the owner's token private and stable, and replaces an empty file", async () => {
    const directory = await createTempDir();
    const path = join(directory, 'api-token');
    await writeFile(path, '');
    const token = await loadOwnerToken(directory);
    expect(token).toMatch(/^prt_[\w-]{43}$/);
    if (process.platform !== 'win32') expect((await stat(path)).mode & 0o777).toBe(0o600);
    expect(await loadOwnerToken(directory)).toBe(token);
  });
});

describe('sessions', () => {
  const link = (auth: Authenticator) =>
    ({ method: 'link', code: auth.createSignInLink('').url.slice('/#code='.length) }) as const;

  it('accepts a link once, until it expires', async () => {
    const { auth, clock } = await setUp();
    const used = link(auth);
    const late = link(auth);
    await signIn(auth, used);
    await expect(signIn(auth, used)).rejects.toThrow('invalidLink');
    clock.now += LINK_MS;
    await expect(signIn(auth, late)).rejects.toThrow('invalidLink');
  });

  it('never lets the owner in over the LAN', async () => {
    const { auth } = await setUp();
    expect(await auth.fromToken(OWNER_TOKEN, 'lan')).toBeNull();
    expect(await auth.signIn(link(auth), 'lan')).toMatchObject({ ok: false });
    expect(await auth.fromCookie(await signIn(auth, link(auth)), 'lan')).toBeNull();
  });

  it('expires', async () => {
    const { auth, clock } = await setUp();
    const cookie = await signIn(auth);
    clock.now += SESSION_MS - 1;
    expect(await auth.fromCookie(cookie, 'loopback')).not.toBeNull();
    clock.now += 1;
    expect(await auth.fromCookie(cookie, 'loopback')).toBeNull();
  });

  it("survives a restart, but not a sign-out, a new owner's token or another shop", async () => {
    const { solo } = await setUp();
    const directory = await createTempDir();
    await writeFile(join(directory, 'sessions.json'), '{damaged');
    const start = async (workstation = solo, ownerToken = OWNER_TOKEN) =>
      testAuthenticator(workstation, {
        ownerToken,
        sessions: await openSessionStore(directory, testLogger()),
      });
    const first = await start();
    const cookies = [await signIn(first), await signIn(first, link(first)), await signIn(first)] as const;
    await first.signOut(cookies[2]);
    await first.close();
    expect(await readFile(join(directory, 'sessions.json'), 'utf8')).not.toContain(cookies[0]);

    const accepted = (auth: Authenticator) =>
      Promise.all(cookies.map(async (cookie) => (await auth.fromCookie(cookie, 'loopback')) !== null));
    expect(await accepted(await start())).toEqual([true, true, false]);
    expect(await accepted(await start(solo, 'another'))).toEqual([true, false, false]);
    expect(await accepted(await start((await setUp()).solo))).toEqual([false, true, false]);
  });
});

it("holds an earlier session and a slicer's key after a restore, but not the owner", async () => {
  const { solo, auth } = await setUp();
  const cookie = await signIn(auth);
  const { token } = await addToken(auth, 'slicer');
  await solo.execute({ type: 'settings.edit', accessHeld: true });
  expect(await auth.fromCookie(cookie, 'loopback')).toBeNull();
  await expect(auth.fromToken(token, 'lan', 'slicer')).rejects.toThrow(AccessHeld);
  expect((await auth.fromToken(OWNER_TOKEN, 'loopback'))?.isValid()).toBe(true);
});
