/** Signs a browser in and out. The session is a cookie that scripts cannot read. */
import { z } from 'zod';
import {
  type AuthFailure,
  type BrowserSignIn,
  isAuthErrorCode,
  Session,
  SESSION_PATH,
} from '#shared/contract/access.ts';
import type { Channel, OpenChannel } from './channel.ts';

/** Null if the workstation gave no usable answer. */
export type SessionReply = Readonly<{ ok: true; session: Session }> | AuthFailure | null;

const RECHECK_MS = 3_000;

const Problem = z.object({ code: z.string() });

async function request(init: RequestInit): Promise<SessionReply> {
  try {
    const response = await fetch(SESSION_PATH, { ...init, cache: 'no-store' });
    const body: unknown = await response.json();
    if (response.ok) return { ok: true, session: Session.parse(body) };
    const { code } = Problem.parse(body);
    const retryAfterSeconds = Number(response.headers.get('retry-after'));
    return isAuthErrorCode(code) ? { ok: false, error: code, retryAfterSeconds } : null;
  } catch {
    return null;
  }
}

export const browserSession = {
  get: () => request({}),
  signIn: (credential: BrowserSignIn) =>
    request({
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(credential),
    }),
  signOut: () => request({ method: 'DELETE' }),
} as const;

/** Returns the credential in a sign-in or pairing link, or in its fragment alone. */
export function parseSignInLink(link: string): BrowserSignIn | null {
  const [, name, value] = /#(code|token)=([^&\s]*)/.exec(link) ?? [];
  if (value === undefined) return null;
  return name === 'code' ? { method: 'link', code: value } : { method: 'token', token: value };
}

/**
 * Checks the session before each connection, because a refused WebSocket looks just like an unreachable one.
 * While signed out, it keeps checking: another tab may sign in, or a restarted workstation may still be catching up.
 * @param onSignedOut called after each check that finds no session
 */
export function whenSignedIn(
  open: OpenChannel,
  getSession: () => Promise<SessionReply>,
  onSignedOut: (session: Session) => void,
): OpenChannel {
  return (listener) => {
    let channel: Channel | null = null;
    let closed = false;
    const check = async (wasSignedOut: boolean) => {
      const reply = await getSession();
      if (closed) return;
      const session = reply?.ok === true ? reply.session : null;
      if (session?.identity === null) onSignedOut(session);
      const isSignedOut = session === null ? wasSignedOut : session.identity === null;
      if (isSignedOut) setTimeout(() => void check(true), RECHECK_MS);
      else channel = open(listener);
    };
    void check(false);
    return {
      send: (text) => channel?.send(text),
      close() {
        closed = true;
        channel?.close();
      },
    };
  };
}
