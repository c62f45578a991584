import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { runCommand } from './run-command.ts';
import type { Outcome } from './command-client.ts';
import { clearMessage, setNotice, useUiStore } from '../ui-store.ts';
import { dismissNotice } from './dismiss-notice.ts';

const finish: CommandInput = { type: 'job.finish', id: 'J-1' };
const start: CommandInput = { type: 'job.start', id: 'J-1' };
const UNKNOWN: Outcome = { kind: 'unknown' };
const ACCEPTED: Outcome = { kind: 'accepted', id: 'J-1' };

/** Runs commands with scripted outcomes and tracks which keys are persisted as unconfirmed. */
function setup() {
  const storedKeys = new Set<string>();
  let outcome: Outcome = UNKNOWN;
  const unconfirmedStorage = {
    put: (key: string) => void storedKeys.add(key),
    remove: (key: string) => void storedKeys.delete(key),
  };
  const act = (command: CommandInput, scope: string, key: string, result: Outcome) => {
    outcome = result;
    const commandClient = { send: () => Promise.resolve(outcome) };
    return runCommand({ commandClient, translator: ENGLISH, unconfirmedStorage }, command, scope, key);
  };
  return { act, unanswered: unconfirmedStorage, storedKeys: () => [...storedKeys] };
}
const noticeAt = (scope: string) => useUiStore.getState().notices[scope];
const message = (text: string) => ({ text, unconfirmed: null });
const unconfirmedNotice = (key: string) => ({
  text: `unconfirmed ${key}`,
  unconfirmed: { key, command: finish },
});

beforeEach(() => useUiStore.setState({ shop: null, notices: {}, waiting: {} }));

describe('a command with an unknown outcome', () => {
  it('is discarded when the user runs another command on the record', async () => {
    const { act, storedKeys } = setup();
    await act(start, 'job:J-1', 'one', UNKNOWN);
    expect(storedKeys()).toEqual(['one']);
    await act(finish, 'job:J-1', 'other', ACCEPTED);
    expect(storedKeys()).toEqual([]);
    expect(noticeAt('job:J-1')).toBeUndefined();
  });

  it('stays unconfirmed until a retry with its key is answered', async () => {
    const { act, storedKeys } = setup();
    await act(start, 'job:J-1', 'one', UNKNOWN);
    await act(start, 'job:J-1', 'one', UNKNOWN);
    expect(storedKeys()).toEqual(['one']);
    expect(noticeAt('job:J-1')?.unconfirmed?.key).toBe('one');
    await act(start, 'job:J-1', 'one', ACCEPTED);
    expect(storedKeys()).toEqual([]);
    expect(noticeAt('job:J-1')).toBeUndefined();
  });

  it('survives other commands at page scope', async () => {
    const { act, storedKeys } = setup();
    await act(start, 'page', 'one', UNKNOWN);
    await act(finish, 'page', 'other', { kind: 'unavailable' });
    expect(noticeAt('page')?.unconfirmed).toBeNull();
    setNotice('page', null);
    expect(noticeAt('page')?.unconfirmed?.key).toBe('one');
    expect(storedKeys()).toEqual(['one']);
  });

  it('is discarded when its notice is dismissed', () => {
    const { unanswered: unconfirmedStorage, storedKeys } = setup();
    unconfirmedStorage.put('one');
    setNotice('page', unconfirmedNotice('one'));
    dismissNotice('page', null, unconfirmedStorage);
    expect(noticeAt('page')).toBeUndefined();
    expect(storedKeys()).toEqual([]);
  });
});

describe('an outcome that arrives after switching shops', () => {
  it('is not shown', async () => {
    const { act } = setup();
    const inFlight = act(start, 'page', 'one', UNKNOWN);
    useUiStore.setState({ shop: 'shop-b', notices: {}, waiting: {} });
    await inFlight;
    expect(noticeAt('page')).toBeUndefined();
  });
});

describe('a plain notice', () => {
  it('hides an unconfirmed notice only until dismissed', () => {
    setNotice('page', unconfirmedNotice('one'));
    setNotice('page', message('Nothing to undo.'));
    expect(noticeAt('page')?.text).toBe('Nothing to undo.');
    setNotice('page', null);
    expect(noticeAt('page')?.text).toBe('unconfirmed one');
  });

  it('replaces another plain notice', () => {
    setNotice('page', message('one'));
    setNotice('page', message('other'));
    setNotice('page', null);
    expect(noticeAt('page')).toBeUndefined();
  });

  it('is removed by clearMessage, unlike an unconfirmed notice', () => {
    setNotice('page', message('Not saved.'));
    clearMessage('page');
    expect(noticeAt('page')).toBeUndefined();
    setNotice('page', unconfirmedNotice('one'));
    clearMessage('page');
    expect(noticeAt('page')?.text).toBe('unconfirmed one');
  });
});
