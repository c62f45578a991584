import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import type { Push } from '#shared/contract/protocol.ts';
import type { Change } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { RequestFailure } from '../../net/transport.ts';
import { aHealth, aPrinter } from '../../test/support/records.ts';
import { fakeTransport } from '../../test/support/fake-transport.ts';
import type { Replica } from './replica-store.ts';
import { startSession } from './session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const put = (id: string): Change => ({ table: 'printers', id, entity: aPrinter({ id }) });
const state = (index: number, ...rows: Change[]): Push => ({
  push: 'state',
  body: { index, first: true, done: true, rows },
});
const changes = (from: number, ...changed: Change[]): Push => ({
  push: 'changes',
  body: { from, to: from + 1, changes: changed },
});
const reset: Push = { push: 'reset', body: { reason: 'snapshot' } };

function open() {
  const transport = fakeTransport();
  const store = createStore<Replica>(() => ({
    tables: new Tables(),
    index: null,
    live: false,
    connection: 'connecting',
    health: null,
  }));
  const actions: string[] = [];
  const session = startSession(transport, store, {
    connected: () => undefined,
    navigate: () => undefined,
    runAction: (id) => actions.push(id),
  });
  const printerIds = () => [...store.getState().tables.printers.keys()];
  return { transport, store, session, printerIds, actions };
}

/** Creates a live session with one printer at index 1. */
function liveSession() {
  const page = open();
  page.transport.emitConnected();
  page.transport.emitPush(state(1, put('a')));
  return page;
}

describe('startSession', () => {
  it('forwards desktop actions without interrupting the stream', () => {
    const { transport, actions, store } = liveSession();
    transport.emitPush({ push: 'action', body: { id: 'newJob' } });
    expect(actions).toEqual(['newJob']);
    expect(store.getState()).toMatchObject({ live: true, index: 1 });
  });

  it('subscribes once connected', () => {
    const { transport, store, printerIds } = open();
    expect(transport.subscriptions()).toBe(0);
    transport.emitConnected();
    expect(transport.subscriptions()).toBe(1);
    expect(store.getState()).toMatchObject({ connection: 'connected', live: false, index: null });
    transport.emitPush(state(1, put('a')));
    expect(store.getState()).toMatchObject({ live: true, index: 1 });
    expect(printerIds()).toEqual(['a']);
  });

  it('applies the first change immediately and batches a burst', async () => {
    const { transport, store, printerIds } = liveSession();
    let renders = 0;
    store.subscribe((next, before) => {
      if (next.tables !== before.tables) renders += 1;
    });
    for (let from = 1; from <= 40; from += 1) {
      transport.emitPush(changes(from, put(`p${from}`)));
      await vi.advanceTimersByTimeAsync(5);
    }
    await vi.advanceTimersByTimeAsync(100);
    expect(printerIds()).toHaveLength(41);
    expect(store.getState().index).toBe(41);
    // 200 ms at one render per 50 ms.
    expect(renders).toBeLessThanOrEqual(6);
    transport.emitPush(changes(41, put('last')));
    expect(printerIds()).toContain('last');
  });

  it('advances the index for entries that change no record', async () => {
    const { transport, store } = liveSession();
    transport.emitPush(changes(1));
    transport.emitPush(changes(2));
    await vi.advanceTimersByTimeAsync(100);
    expect(store.getState().index).toBe(3);
  });

  it('stores health updates and retains them after a disconnect', () => {
    const { transport, store } = liveSession();
    transport.emitPush({ push: 'health', body: aHealth({ mayFail: 1 }) });
    transport.emitDisconnected();
    expect(store.getState().health).toMatchObject({ mayFail: 1 });
  });
});

describe('on a gap', () => {
  it('resubscribes and keeps the old state until the new one is complete', () => {
    const { transport, store, printerIds } = liveSession();
    transport.emitPush(changes(5, put('too early')));
    expect(transport.subscriptions()).toBe(2);
    expect(store.getState()).toMatchObject({ live: false, index: 1 });
    expect(printerIds()).toEqual(['a']);
    transport.emitPush(state(6, put('b')));
    expect(store.getState()).toMatchObject({ live: true, index: 6 });
    expect(printerIds()).toEqual(['b']);
  });

  it('keeps the changes received before the gap', () => {
    const { transport, printerIds } = liveSession();
    transport.emitPush(changes(1, put('b')));
    transport.emitPush(changes(2, put('c')));
    transport.emitPush(reset);
    expect(printerIds()).toEqual(['a', 'b', 'c']);
  });

  it('never applies old changes to a newer state', async () => {
    const { transport, printerIds } = liveSession();
    transport.emitPush(changes(1, put('b')));
    transport.emitPush(changes(2, { table: 'printers', id: 'a', entity: null }));
    transport.emitPush(state(9, put('new')));
    await vi.advanceTimersByTimeAsync(200);
    expect(printerIds()).toEqual(['new']);
  });
});

describe('on connection loss', () => {
  it('keeps the state, reports the loss and resubscribes on reconnect', () => {
    const { transport, store, printerIds } = liveSession();
    transport.emitPush(changes(1, put('b')));
    transport.emitDisconnected();
    expect(store.getState()).toMatchObject({ connection: 'lost', live: false });
    expect(printerIds()).toEqual(['a', 'b']);
    transport.emitConnected();
    expect(store.getState()).toMatchObject({ connection: 'connected', live: false });
    expect(transport.subscriptions()).toBe(2);
  });

  it('stays outdated while reconnecting', () => {
    const { transport, store } = liveSession();
    transport.emitDisconnected('outdated');
    transport.emitDisconnected('lost');
    expect(store.getState().connection).toBe('outdated');
    transport.emitConnected();
    expect(store.getState().connection).toBe('connected');
  });

  it('ignores a failed subscription', async () => {
    const { transport } = open();
    transport.emitConnected();
    transport.requests[0]!.reject(new RequestFailure('unavailable', 'lost'));
    await vi.advanceTimersByTimeAsync(0);
    expect(transport.subscriptions()).toBe(1);
  });
});

describe('settled', () => {
  it('flushes received changes', async () => {
    const { transport, session, printerIds } = liveSession();
    transport.emitPush(changes(1, put('b')));
    transport.emitPush(changes(2, put('c')));
    await session.settled();
    expect(printerIds()).toEqual(['a', 'b', 'c']);
  });

  it('waits for a new subscription to finish loading', async () => {
    const { transport, session } = liveSession();
    transport.emitPush(reset);
    let settled = false;
    void session.settled().then(() => (settled = true));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(settled).toBe(false);
    transport.emitPush(state(7));
    await vi.advanceTimersByTimeAsync(0);
    expect(settled).toBe(true);
  });

  it('does not wait while disconnected', async () => {
    const { transport, session } = liveSession();
    transport.emitPush(reset);
    const settled = session.settled();
    transport.emitDisconnected();
    await settled;
    await session.settled();
  });
});

it('ignores pushes after stop', async () => {
  const { transport, session, printerIds } = liveSession();
  session.stop();
  transport.emitPush(changes(1, put('b')));
  await vi.advanceTimersByTimeAsync(1_000);
  expect(printerIds()).toEqual(['a']);
});
