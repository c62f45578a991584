import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { ENGLISH } from '../../shared/words/words.ts';
import { actAt } from './acting.ts';
import type { Outcome } from './commander.ts';
import { clearMessage, setNotice, useDesk } from './desk.ts';
import { dismissNotice } from './notices.ts';

const finish: CommandInput = { type: 'job.finish', id: 'J-1' };
const start: CommandInput = { type: 'job.start', id: 'J-1' };
const UNKNOWN: Outcome = { kind: 'unknown' };
const ACCEPTED: Outcome = { kind: 'accepted', id: 'J-1' };

/** Runs commands with scripted outcomes and tracks which keys are persisted as unconfirmed. */
function acting() {
  const kept = new Set<string>();
  let outcome: Outcome = UNKNOWN;
  const unanswered = {
    put: (key: string) => void kept.add(key),
    remove: (key: string) => void kept.delete(key),
  };
  const act = (command: CommandInput, scope: string, key: string, becomes: Outcome) => {
    outcome = becomes;
    const commander = { send: () => Promise.resolve(outcome) };
    return actAt({ commander, words: ENGLISH, unanswered }, command, scope, key);
  };
  return { act, unanswered, kept: () => [...kept] };
}
const said = (scope: string) => useDesk.getState().notices[scope];
const message = (text: string) => ({ text, doubt: null });
const doubtOf = (key: string) => ({ text: `doubt ${key}`, doubt: { key, command: finish } });

beforeEach(() => useDesk.setState({ shop: null, notices: {}, waiting: {} }));

describe("a command with an unknown outcome", () => {
  it("is discarded when the user runs another command on the record", async () => {
    const { act, kept } = acting();
    await act(start, 'job:J-1', 'one', UNKNOWN);
    expect(kept()).toEqual(['one']);
    await act(finish, 'job:J-1', 'other', ACCEPTED);
    expect(kept()).toEqual([]);
    expect(said('job:J-1')).toBeUndefined();
  });

  it("stays unconfirmed until a retry with its key is answered", async () => {
    const { act, kept } = acting();
    await act(start, 'job:J-1', 'one', UNKNOWN);
    await act(start, 'job:J-1', 'one', UNKNOWN);
    expect(kept()).toEqual(['one']);
    expect(said('job:J-1')?.doubt?.key).toBe('one');
    await act(start, 'job:J-1', 'one', ACCEPTED);
    expect(kept()).toEqual([]);
    expect(said('job:J-1')).toBeUndefined();
  });

  it("survives other commands at page scope", async () => {
    const { act, kept } = acting();
    await act(start, 'page', 'one', UNKNOWN);
    await act(finish, 'page', 'other', { kind: 'unavailable' });
    expect(said('page')?.doubt).toBeNull();
    setNotice('page', null);
    expect(said('page')?.doubt?.key).toBe('one');
    expect(kept()).toEqual(['one']);
  });

  it("is discarded when its notice is dismissed", () => {
    const { unanswered, kept } = acting();
    unanswered.put('one');
    setNotice('page', doubtOf('one'));
    dismissNotice('page', null, unanswered);
    expect(said('page')).toBeUndefined();
    expect(kept()).toEqual([]);
  });
});

describe("an outcome that arrives after switching shops", () => {
  it("is not shown", async () => {
    const { act } = acting();
    const under = act(start, 'page', 'one', UNKNOWN);
    useDesk.setState({ shop: 'shop-b', notices: {}, waiting: {} });
    await under;
    expect(said('page')).toBeUndefined();
  });
});

describe("a plain notice", () => {
  it("hides an unconfirmed notice only until dismissed", () => {
    setNotice('page', doubtOf('one'));
    setNotice('page', message('Nothing to undo.'));
    expect(said('page')?.text).toBe('Nothing to undo.');
    setNotice('page', null);
    expect(said('page')?.text).toBe('doubt one');
  });

  it("replaces another plain notice", () => {
    setNotice('page', message('one'));
    setNotice('page', message('other'));
    setNotice('page', null);
    expect(said('page')).toBeUndefined();
  });

  it("is removed by clearMessage, unlike an unconfirmed notice", () => {
    setNotice('page', message('Not saved.'));
    clearMessage('page');
    expect(said('page')).toBeUndefined();
    setNotice('page', doubtOf('one'));
    clearMessage('page');
    expect(said('page')?.text).toBe('doubt one');
  });
});
