import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Identity } from '#shared/contract/access.ts';
import { createAccessClient } from './access-client.ts';
import { acceptSession, useAuth } from './auth-store.ts';

const OWNER: Identity = { kind: 'owner', id: null, name: '', role: 'admin', permissions: [] };
const ADA: Identity = { ...OWNER, kind: 'user', id: 'U-1', name: 'Ada' };

const reload = vi.fn<() => void>();
const push = (identity: Identity | null) => acceptSession({ identity, noAuth: false, people: [] });

/** Sends a sign-in whose answer the test gives. */
function signIn() {
  const answer = Promise.withResolvers<Response>();
  vi.stubGlobal('fetch', () => answer.promise);
  const client = createAccessClient({ request: () => Promise.reject(new Error('not sent this way')) }, false);
  return { answer, result: client.signIn({ method: 'password', name: 'Ada', password: 'a long password' }) };
}

beforeEach(() => {
  vi.useFakeTimers();
  reload.mockClear();
  vi.stubGlobal('location', { reload });
  useAuth.setState(useAuth.getInitialState());
  push(OWNER);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('clears the page at once, but reloads only with the new cookie, if the old session ends first', async () => {
  const { answer, result } = signIn();
  push(null);
  await vi.runAllTimersAsync();
  expect(useAuth.getState().ended).toBe(true);
  expect(reload).not.toHaveBeenCalled();

  answer.resolve(Response.json({ identity: ADA, hasPeople: true, noAuth: false }));
  expect(await result).toMatchObject({ ok: true });
  expect(reload).toHaveBeenCalledOnce();
});

it('reloads if the old session has ended and the sign-in gets no answer', async () => {
  const { answer, result } = signIn();
  push(null);
  answer.reject(new TypeError('Failed to fetch'));
  expect(await result).toMatchObject({ ok: false });
  expect(reload).toHaveBeenCalledOnce();
});
