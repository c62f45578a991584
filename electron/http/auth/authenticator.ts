/** Establishes whom a credential belongs to. What they may do is decided in `electron/api/authorize.ts`. */
import { setTimeout as delay } from 'node:timers/promises';
import type { AuthFailure, BrowserSignIn, SignInLink } from '#shared/contract/access.ts';
import { findUser, OWNER, type Principal, principalId, scopeOf } from '#shared/domain/access/permissions.ts';
import { type Integration, isIntegration } from '#shared/domain/access/schema.ts';
import type { TableName } from '#shared/domain/model.ts';
import { lowerCase } from '#shared/domain/letter-case.ts';
import { DAY_MS, MINUTE_MS } from '#shared/lib/time.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { AttemptLimiter } from './attempts.ts';
import { digest, PasswordHasher, randomSecret, type ScryptCost } from './hashing.ts';
import type { Listener, SessionStore } from './session-store.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';

/** Failed attempts are counted per channel, so nobody on the network can lock a person out of the app window. */
export type Channel = Listener | 'window';

/** An authenticated client. */
export type Caller = Readonly<{
  principal: Principal;
  channel: Channel;
  /** False once the credential has been revoked or changed, or the session has ended. */
  isValid: () => boolean;
  /** See `authorize`. */
  confirmAdmin?: () => Promise<void>;
  /** Keeps this client signed in when it changes its own password or PIN to `hash`. */
  keepSignedIn?: (hash: string) => void;
}>;

export const ownerCaller = (channel: Channel): Caller => ({ principal: OWNER, channel, isValid: () => true });

export type NewSession = Readonly<{ ok: true; principal: Principal; cookie: string; lifetimeMs: number }>;

export type AuthenticatorOptions = Readonly<{
  /** The workstation without access checks, because the hashes are in a private table. */
  workstation: Workstation;
  ownerToken: string;
  sessions: SessionStore;
  /** The clock, in ms. Replaced in tests. */
  now?: () => number;
  cost?: ScryptCost;
}>;

export const SESSION_MS = 30 * DAY_MS;
/** A paired tablet stays signed in for as long as browsers allow (RFC 6265bis §5.5). */
const PAIRED_SESSION_MS = 400 * DAY_MS;
export const LINK_MS = 15 * MINUTE_MS;
/** The longest that authentication waits for the leader or the disk. */
const MAX_WAIT_MS = 1_000;

const ACCESS_TABLES: ReadonlySet<TableName> = new Set([
  'users',
  'tokens',
  'credentials',
  'settings',
] as const);

export const HELD: AuthFailure = { ok: false, error: 'accessHeld' };

export class AccessHeld extends Error {
  override readonly name = 'AccessHeld';
}

/** A credential that was verified. `hash` is what the shop stores for it. */
type Verified = Readonly<{ ok: true; principal: Principal; hash: string }>;

export class Authenticator {
  readonly workstation: Workstation;
  readonly #ownerHash: string;
  readonly #sessions: SessionStore;
  readonly #now: () => number;
  readonly #attempts: AttemptLimiter;
  /** Anonymous clients have their own queue, so that a flood of them delays nobody else. */
  readonly #hashers: Readonly<Record<'anonymous' | 'trusted', PasswordHasher>>;
  /** When each unused sign-in link expires, by the digest of its code. */
  readonly #links = new Map<string, number>();
  readonly #listeners = new Set<() => void>();
  readonly #unwatch: () => void;
  #barrier: Promise<void> = Promise.resolve();
  #nextBarrier: Promise<void> | null = null;

  constructor({ workstation, ownerToken, sessions, now = Date.now, cost }: AuthenticatorOptions) {
    this.workstation = workstation;
    this.#ownerHash = digest(ownerToken);
    this.#sessions = sessions;
    this.#now = now;
    this.#attempts = new AttemptLimiter(now);
    this.#hashers = { anonymous: new PasswordHasher(cost), trusted: new PasswordHasher(cost) };
    this.#unwatch = workstation.watch({
      changes: ({ changes }) => {
        if (changes.some(({ table }) => ACCESS_TABLES.has(table))) this.#notify();
      },
      reset: () => this.#notify(),
    });
  }

  /**
   * Tokens cannot be guessed, so they are not rate-limited and nobody can lock them out. Rejects with AccessHeld for one
   * that waits for a review.
   * @param integration the API being called. Without it, an integration's token is invalid.
   */
  async fromToken(token: string, listener: Listener, integration?: Integration): Promise<Caller | null> {
    const verified = await this.#verifyToken(token, listener, integration);
    if (!verified.ok) return null;
    const { principal, hash } = verified;
    if (this.#isHeld(principal)) throw new AccessHeld();
    const isValid = () => this.#hashOf(principal) === hash && !this.#isHeld(principal);
    return { principal, channel: listener, isValid };
  }

  async fromCookie(cookie: string, listener: Listener): Promise<Caller | null> {
    const id = digest(cookie);
    const find = () => this.#sessions.get(id, this.#now());
    const session = find();
    if (session?.listener !== listener) return null;
    const { principal } = session;
    if (principal.kind !== 'owner') await this.#catchUp();
    const current = () => digest(this.#hashOf(principal) ?? '');
    const isValid = () => find()?.credentials.includes(current()) === true && !this.#isHeld(principal);
    const keepSignedIn = (hash: string) => {
      if (isValid()) this.#sessions.put({ ...session, credentials: [current(), digest(hash)] }, this.#now());
    };
    return isValid() ? { principal, channel: listener, isValid, keepSignedIn } : null;
  }

  /** Starts a browser session. Rejects with Unavailable if too many passwords are being checked. */
  async signIn(request: BrowserSignIn, listener: Listener): Promise<NewSession | AuthFailure> {
    const verified = await this.#verify(request, listener);
    if (!verified.ok) return verified;
    const { principal, hash } = verified;
    if (this.#isHeld(principal)) return HELD;
    const cookie = randomSecret();
    const lifetimeMs = principal.kind === 'token' ? PAIRED_SESSION_MS : SESSION_MS;
    const now = this.#now();
    this.#sessions.put(
      { id: digest(cookie), principal, listener, credentials: [digest(hash)], expiresAt: now + lifetimeMs },
      now,
    );
    await waitBriefly(this.#sessions.flush());
    return { ok: true, principal, cookie, lifetimeMs };
  }

  async signOut(cookie: string): Promise<void> {
    this.#sessions.delete(digest(cookie));
    this.#notify();
    await waitBriefly(this.#sessions.flush());
  }

  /** Returns a link that works once. Never log it. */
  createSignInLink(origin: string): SignInLink {
    const now = this.#now();
    for (const [id, expiresAt] of this.#links) if (expiresAt <= now) this.#links.delete(id);
    const code = randomSecret();
    const expiresAt = now + LINK_MS;
    this.#links.set(digest(code), expiresAt);
    return { url: `${origin}/#code=${code}`, expiresAt };
  }

  /** Checks the password or PIN of a person who has already been identified. Resolves with null if it is right. */
  checkSecret(
    id: string,
    method: 'password' | 'pin',
    secret: string,
    channel: Channel,
  ): Promise<AuthFailure | null> {
    const hash = this.workstation.shop.credentials.get(id)?.[`${method}Hash`] ?? null;
    // Counting by hash lifts the delay when an admin resets a forgotten password or PIN.
    return this.#attempts.attempt(
      `${channel} hash ${hash ?? ''}`,
      method === 'pin' ? 'wrongPin' : 'wrongPassword',
      () => this.#hashers.trusted.verify(secret, hash),
    );
  }

  /** Hashes a new password or PIN. */
  hashSecret(secret: string): Promise<string> {
    return this.#hashers.trusted.hash(secret);
  }

  /** Calls `listener` whenever a caller's validity, name or role may have changed. Returns an unsubscribe function. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  close(): Promise<void> {
    this.#unwatch();
    return this.#sessions.flush();
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }

  /** After a restore, even an admin may be someone who had been removed. */
  #isHeld({ kind }: Principal): boolean {
    return kind !== 'owner' && settingsOf(this.workstation.shop).accessHeld;
  }

  /** Hashes are salted or random, so unlike ids they never recur, even in another shop. */
  #hashOf(principal: Principal): string | null {
    if (principal.kind === 'owner') return this.#ownerHash;
    const credential = this.workstation.shop.credentials.get(principalId(principal));
    return credential?.tokenHash ?? credential?.passwordHash ?? null;
  }

  async #verify(request: BrowserSignIn, listener: Listener): Promise<Verified | AuthFailure> {
    if (request.method === 'token') return this.#verifyToken(request.token, listener);
    if (request.method === 'password')
      return this.#verifyPassword(request.name.trim(), request.password, listener);
    const id = digest(request.code);
    if (listener !== 'loopback' || (this.#links.get(id) ?? 0) <= this.#now())
      return { ok: false, error: 'invalidLink' };
    this.#links.delete(id);
    return { ok: true, principal: OWNER, hash: this.#ownerHash };
  }

  async #verifyToken(
    token: string,
    listener: Listener,
    integration?: Integration,
  ): Promise<Verified | AuthFailure> {
    const hash = digest(token);
    if (listener === 'loopback' && hash === this.#ownerHash) return { ok: true, principal: OWNER, hash };
    await this.#catchUp();
    const { shop } = this.workstation;
    for (const { id, tokenHash } of shop.credentials.values()) {
      if (tokenHash !== hash) continue;
      const principal = { kind: 'token', id } as const;
      const scope = scopeOf(shop, principal);
      if (scope !== null && (!isIntegration(scope) || scope === integration))
        return { ok: true, principal, hash };
    }
    return { ok: false, error: 'invalidToken' };
  }

  /** An unknown name takes the same path as a wrong password. */
  async #verifyPassword(name: string, password: string, listener: Listener): Promise<Verified | AuthFailure> {
    await this.#catchUp();
    const principal: Principal = { kind: 'user', id: findUser(this.workstation.shop, name)?.id ?? '' };
    const hash = this.#hashOf(principal) ?? '';
    const account = hash === '' ? `name ${lowerCase(name)}` : `hash ${hash}`;
    const failure = await this.#attempts.attempt(`${listener} ${account}`, 'wrongSignIn', () =>
      this.#hashers.anonymous.verify(password, hash),
    );
    return failure ?? { ok: true, principal, hash };
  }

  /**
   * Waits for changes made on other workstations, so that a new token works and a revoked one fails at once. Without
   * a majority, the local state decides. Concurrent requests share a barrier, because anyone can cause one.
   */
  #catchUp(): Promise<void> {
    if (this.#nextBarrier === null) {
      this.#barrier = this.#barrier
        .then(async () => {
          this.#nextBarrier = null;
          if (this.workstation.health().mode !== 'readOnly') await this.workstation.barrier();
        })
        .catch(() => undefined);
      this.#nextBarrier = waitBriefly(this.#barrier);
    }
    return this.#nextBarrier;
  }
}

const waitBriefly = (work: Promise<void>): Promise<void> =>
  Promise.race([work, delay(MAX_WAIT_MS, undefined, { ref: false })]);
