/** Browser sessions. They are local to this workstation, so signing in needs no majority. */
import { join } from 'node:path';
import { z } from 'zod';
import { Principal, principalId } from '#shared/domain/access/permissions.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { readTextFile, SECRET_MODE, writeAtomically } from '../../platform/files.ts';

/** A session works only on the listener that started it. */
const Listener = z.enum(['loopback', 'lan']);
export type Listener = z.infer<typeof Listener>;

const StoredSession = z.object({
  /** The digest of the cookie. */
  id: z.string(),
  principal: Principal,
  listener: Listener,
  /** Digests of password or token hashes. The session is valid while the principal's current one is among them. */
  credentials: z.array(z.string()),
  expiresAt: z.number(),
});
export type StoredSession = Readonly<z.infer<typeof StoredSession>>;

const SessionFile = z.object({ version: z.literal(1), sessions: z.array(StoredSession) });

/** Beyond this, a principal's oldest session ends. */
const MAX_PER_PRINCIPAL = 100;

export class SessionStore {
  readonly #sessions: Map<string, StoredSession>;
  readonly #write: (sessions: readonly StoredSession[]) => Promise<void>;
  #saved = Promise.resolve();
  #isSaveQueued = false;

  /** @param write must not reject */
  constructor(
    sessions: readonly StoredSession[],
    write: (sessions: readonly StoredSession[]) => Promise<void>,
  ) {
    this.#sessions = new Map(sessions.map((session) => [session.id, session]));
    this.#write = write;
  }

  get(id: string, now: number): StoredSession | undefined {
    const session = this.#sessions.get(id);
    return session !== undefined && now < session.expiresAt ? session : undefined;
  }

  /** Adds or replaces a session. Like `delete`, it applies at once and is saved in the background. */
  put(session: StoredSession, now: number): void {
    this.#sessions.set(session.id, session);
    const all = [...this.#sessions.values()];
    const expired = all.filter(({ expiresAt }) => expiresAt <= now);
    const own = all.filter(({ principal }) => principalId(principal) === principalId(session.principal));
    for (const { id } of [...expired, ...own.slice(0, -MAX_PER_PRINCIPAL)]) this.#sessions.delete(id);
    this.#save();
  }

  delete(id: string): void {
    if (this.#sessions.delete(id)) this.#save();
  }

  /** Resolves once every change so far has been written. */
  flush(): Promise<void> {
    return this.#saved;
  }

  #save(): void {
    if (this.#isSaveQueued) return;
    this.#isSaveQueued = true;
    this.#saved = this.#saved.then(() => {
      this.#isSaveQueued = false;
      return this.#write([...this.#sessions.values()]);
    });
  }
}

/** Opens `sessions.json`. Failures to read or write it are only logged, since people can sign in again. */
export async function openSessionStore(directory: string, log: Logger): Promise<SessionStore> {
  const path = join(directory, 'sessions.json');
  const stored = await readTextFile(path)
    .then((text) => (text === null ? [] : SessionFile.parse(JSON.parse(text)).sessions))
    .catch(() => {
      log.warn(`Could not read ${path}. Browsers must sign in again.`);
      return [];
    });
  return new SessionStore(stored, (sessions) =>
    writeAtomically(path, JSON.stringify({ version: 1, sessions }), SECRET_MODE).catch((cause: unknown) =>
      log.error({ err: cause }, 'Could not save the browser sessions.'),
    ),
  );
}
