import { expect, it, onTestFinished, vi } from 'vitest';
import { anIdentity } from '#shared/contract/testing/identity.ts';
import { parseSignInLink, type SessionReply, whenSignedIn } from './browser-session.ts';

it.each([
  ['#code=abc', { method: 'link', code: 'abc' }],
  [' https://192.168.1.5:5443/#token=a-b_c\n', { method: 'token', token: 'a-b_c' }],
  ['#/printers/token=1', null],
])('finds the credential in %j', (link, credential) => expect(parseSignInLink(link)).toEqual(credential));

it('waits while signed out, and connects once there is a session', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const session = { identity: null, hasPeople: true, noAuth: false };
  let reply: SessionReply = { ok: true, session };
  const open = vi.fn(() => ({ send: vi.fn(), close: vi.fn() }));
  const onSignedOut = vi.fn();
  whenSignedIn(
    open,
    () => Promise.resolve(reply),
    onSignedOut,
  )({ opened: vi.fn(), text: vi.fn(), closed: vi.fn() });
  reply = null;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onSignedOut.mock.calls).toEqual([[session]]);
  expect(open).not.toHaveBeenCalled();

  reply = { ok: true, session: { ...session, identity: anIdentity('viewer') } };
  await vi.advanceTimersByTimeAsync(10_000);
  expect(open).toHaveBeenCalledOnce();
});
