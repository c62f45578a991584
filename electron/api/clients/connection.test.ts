import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../../test/support/solo.ts';
import type { Solo } from '../../test/support/solo.ts';
import { Envelope, PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import type { Page, Push, Reply } from '#shared/contract/protocol.ts';
import type { Change } from '#shared/domain/model.ts';
import { TABLES } from '#shared/domain/model.ts';
import { MAX_UNSENT_BYTES, WAIT_AT_BYTES } from './subscription.ts';
import { exclusiveTurn } from './turn-queue.ts';
import { createClientConnection, NO_ID } from './connection.ts';
import { ownerSession } from '../../http/auth/testing/sessions.ts';

type Message = Push | Reply;

/** Opens a connection that records its messages and lets the test set the backlog. */
function open(solo: Solo) {
  const messages: Message[] = [];
  let unsent = 0;
  let listeners: (() => void)[] = [];
  const draining: (() => void)[] = [];
  const client = createClientConnection(
    ownerSession(solo),
    'build-1',
    {
      send: (message) => {
        messages.push(message);
        for (const listener of listeners.splice(0)) listener();
      },
      unsent: () => unsent,
      drained: () => new Promise((resolve) => draining.push(resolve)),
    },
    testLogger(),
  );
  const pushes = () => messages.filter((message): message is Push => 'push' in message);
  return {
    viewer: client,
    messages,
    pushes,
    replies: () => messages.filter((message): message is Reply => 'id' in message),
    setUnsent: (bytes: number) => {
      unsent = bytes;
      if (bytes === 0) for (const resolve of draining.splice(0)) resolve();
    },
    /** Waits for the first matching message. */
    until: async (test: (message: Message) => boolean): Promise<Message> => {
      for (;;) {
        const found = messages.find(test);
        if (found) return found;
        await new Promise<void>((resolve) => (listeners = [...listeners, resolve]));
      }
    },
    hello: () => client.receive({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }),
    subscribe: (id = 1) => client.receive({ id, request: 'subscribe', params: {} }),
  };
}

const isPush =
  (name: Push['push']) =>
  (message: Message): boolean =>
    'push' in message && message.push === name;
const isDone = (message: Message) => 'push' in message && message.push === 'state' && message.body.done;

const addPrinter = (solo: Solo, id: string) =>
  solo.execute({ type: 'printer.create', id, maker: 'm', model: 'x', note: '' });

/** Rebuilds the renderer's state from pushes. Throws if the stream has a gap. */
function mirror(pushes: readonly Push[]): { index: number; tables: Record<string, Map<string, unknown>> } {
  const tables = Object.fromEntries(TABLES.map((table) => [table, new Map<string, unknown>()]));
  let index = -1;
  const put = (changes: readonly Change[]) => {
    for (const { table, id, entity } of changes) {
      if (entity) tables[table]!.set(id, entity);
      else tables[table]!.delete(id);
    }
  };
  for (const { push, body } of pushes) {
    if (push === 'state') {
      if (body.first) for (const table of Object.values(tables)) table.clear();
      put(body.rows);
      index = body.index;
    } else if (push === 'changes') {
      if (body.from !== index) throw new Error(`gap: ${body.from} after ${index}`);
      put(body.changes);
      index = body.to;
    }
  }
  return { index, tables };
}

const stateOf = (solo: Solo) =>
  Object.fromEntries(TABLES.map((table) => [table, new Map<string, unknown>(solo.shop[table])]));

describe('ClientConnection', () => {
  it('requires a hello with the right protocol first', () => {
    const { viewer: client, messages, hello, subscribe } = open(createSolo());
    subscribe(7);
    client.receive({ id: 8, request: 'hello', params: { protocol: PROTOCOL_VERSION + 1 } });
    subscribe(9);
    hello();
    expect(messages).toMatchObject([
      { id: 7, error: { code: 'badRequest' } },
      { id: 8, result: { protocol: PROTOCOL_VERSION, build: 'build-1' } },
      { id: 9, error: { code: 'badRequest' } },
      { id: 0, result: { protocol: PROTOCOL_VERSION, build: 'build-1' } },
    ]);
  });

  it('sends the state in slices during writes, then every change', async () => {
    const solo = createSolo();
    for (let n = 0; n < 1700; n += 1) await addPrinter(solo, `P${n}`);
    const { hello, subscribe, until, pushes } = open(solo);
    hello();
    subscribe();
    for (let n = 0; n < 30; n += 1) {
      await addPrinter(solo, `during${n}`);
      await solo.execute({ type: 'printer.retire', id: `P${n * 50}` });
      await new Promise((resolve) => setImmediate(resolve));
    }
    await until(isDone);
    await addPrinter(solo, 'after');
    await until((message) => isPush('changes')(message) && mirror(pushes()).index === solo.appliedIndex);

    const states = pushes().filter((message) => message.push === 'state');
    expect(states.length).toBeGreaterThanOrEqual(4);
    expect(states.map(({ body }) => body.first)).toEqual(states.map((_, nth) => nth === 0));
    expect(states.map(({ body }) => body.done)).toEqual(states.map((_, nth) => nth === states.length - 1));
    expect(new Set(states.map(({ body }) => body.index)).size).toBe(1);
    expect(mirror(pushes())).toEqual({ index: solo.appliedIndex, tables: stateOf(solo) });
  });

  it('sends an empty state, and health initially and on change', async () => {
    const solo = createSolo();
    const { hello, subscribe, until, pushes } = open(solo);
    hello();
    subscribe();
    await until(isDone);
    solo.setMode('readOnly');
    const modes = pushes().flatMap((message) => (message.push === 'health' ? [message.body.mode] : []));
    expect(modes).toEqual(['standalone', 'readOnly']);
    expect(mirror(pushes()).tables.printers!.size).toBe(0);
  });

  it('resets a lagging client once and sends nothing until it resubscribes', async () => {
    const solo = createSolo();
    const { hello, subscribe, until, pushes, setUnsent, messages } = open(solo);
    hello();
    subscribe();
    await until(isDone);
    setUnsent(MAX_UNSENT_BYTES + 1);
    await addPrinter(solo, 'P1');
    await addPrinter(solo, 'P2');
    solo.setMode('readOnly');
    solo.setMode('standalone');
    expect(pushes().at(-1)).toEqual({ push: 'reset', body: { reason: 'behind' } });
    expect(pushes().filter(({ push }) => push === 'reset')).toHaveLength(1);
    expect(solo.watchers).toBe(0);

    setUnsent(0);
    const before = messages.length;
    subscribe(2);
    await until((message) => messages.indexOf(message) >= before && isDone(message));
    expect(mirror(pushes().slice(-1)).tables).toEqual(stateOf(solo));
  });

  it('sends a slow client only the latest printer statuses, without a reset', async () => {
    const solo = createSolo();
    for (const id of ['a', 'b']) solo.printers.set(id, {});
    const client = open(solo);
    client.hello();
    client.subscribe();
    expect(await client.until(isPush('printers'))).toMatchObject({
      body: { statuses: [{ printer: 'a' }, { printer: 'b' }] },
    });
    client.messages.length = 0;
    client.setUnsent(MAX_UNSENT_BYTES + 1);
    for (const layer of [1, 2]) solo.printers.set('a', { layer });
    solo.printers.set('b', null);
    client.setUnsent(0);
    await client.until(isPush('printers'));
    expect(client.messages).toMatchObject([{ body: { statuses: [{ layer: 2 }], removed: ['b'] } }]);
  });

  it('pauses the initial state for a slow client', async () => {
    const solo = createSolo();
    for (let n = 0; n < 1200; n += 1) await addPrinter(solo, `P${n}`);
    const { hello, subscribe, until, pushes, setUnsent } = open(solo);
    setUnsent(MAX_UNSENT_BYTES * 0.75);
    hello();
    subscribe();
    await until(isPush('state'));
    for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    expect(pushes().filter(({ push }) => push === 'state')).toHaveLength(1);
    setUnsent(0);
    await until(isDone);
    expect(mirror(pushes()).tables).toEqual(stateOf(solo));
  });

  it('keeps slices within the backlog limit even with long records', async () => {
    const solo = createSolo();
    const name = '漢'.repeat(80);
    const note = '漢'.repeat(500);
    for (let n = 0; n < 600; n += 1) {
      await solo.execute({ type: 'printer.create', id: `P${n}`, maker: name, model: name, note });
    }
    const { hello, subscribe, until, pushes } = open(solo);
    hello();
    subscribe();
    await until(isDone);
    const longest = Math.max(...pushes().map((push) => Buffer.byteLength(JSON.stringify(push))));
    expect(WAIT_AT_BYTES + longest).toBeLessThan(MAX_UNSENT_BYTES);
    expect(mirror(pushes()).tables).toEqual(stateOf(solo));
  });

  it('resets the client when a snapshot replaces the state', async () => {
    const solo = createSolo();
    const { hello, subscribe, until } = open(solo);
    hello();
    subscribe();
    await until(isDone);
    solo.replaceState();
    expect(await until(isPush('reset'))).toEqual({ push: 'reset', body: { reason: 'snapshot' } });
    expect(solo.watchers).toBe(0);
  });

  it('keeps one stream across repeated subscriptions', async () => {
    const solo = createSolo();
    const { hello, subscribe, until, pushes, viewer: client } = open(solo);
    hello();
    for (let n = 0; n < 500; n += 1) subscribe(n);
    await until(isDone);
    expect(solo.watchers).toBe(1);
    expect(pushes().filter(({ push }) => push === 'state')).toHaveLength(1);
    client.close();
    expect(solo.watchers).toBe(0);
  });

  it('does not let repeated subscriptions delay other clients', async () => {
    const { hello, subscribe } = open(createSolo());
    hello();
    for (let n = 0; n < 500; n += 1) subscribe(n);
    let turns = 0;
    const counting = (async () => {
      for (; turns < 10; turns += 1) await nextTurn();
    })();
    await exclusiveTurn();
    expect(turns).toBeLessThan(5);
    await counting;
  });

  it('copies the state once for a client that resubscribes without reading', async () => {
    const solo = createSolo();
    await addPrinter(solo, 'P');
    const { hello, subscribe, until, pushes, messages, setUnsent } = open(solo);
    setUnsent(MAX_UNSENT_BYTES * 0.75);
    hello();
    for (let n = 0; n < 20; n += 1) {
      subscribe(n);
      await exclusiveTurn();
    }
    expect(pushes().filter(isPush('state'))).toHaveLength(1);
    messages.length = 0;
    setUnsent(0);
    await until(isDone);
    expect(mirror(pushes()).tables).toEqual(stateOf(solo));
  });

  it('returns command results, refusals and errors', async () => {
    const solo = createSolo();
    const { hello, viewer: client, until } = open(solo);
    hello();
    const command = { type: 'printer.create', id: 'P1', maker: 'm', model: 'x' };
    const execute = (id: number, key: string, input: unknown = command) => {
      client.receive({ id, request: 'execute', params: { key, command: input } });
      return until((message) => 'id' in message && message.id === id);
    };
    expect(await execute(1, 'key-00001')).toEqual({
      id: 1,
      result: { ok: true, id: 'P1', activityRange: [0, 1] },
    });
    expect(await execute(2, 'key-00001')).toEqual({
      id: 2,
      result: { ok: true, id: 'P1', activityRange: [0, 1] },
    });
    expect(await execute(3, 'key-00003')).toMatchObject({
      result: { ok: false, refusal: { code: 'duplicateId' } },
    });
    expect(await execute(4, 'key-00001', { ...command, id: 'P2' })).toMatchObject({
      error: { code: 'badRequest' },
    });
    expect(await execute(5, 'key-00005', { ...command, maker: 5 })).toMatchObject({
      error: { code: 'badRequest', message: 'command.maker: must be text' },
    });
    expect(await execute(6, 'short')).toMatchObject({ error: { code: 'badRequest' } });
    solo.setMode('readOnly');
    expect(await execute(7, 'key-00007')).toMatchObject({ error: { code: 'unavailable' } });
  });

  it('reports the first of very many validation issues', () => {
    const { hello, viewer: client, replies } = open(createSolo());
    hello();
    const cancel = { type: 'job.cancel', id: 'J', used: Array<object>(200).fill({}) };
    const command = { type: 'batch', commands: Array<object>(400).fill(cancel) };
    client.receive({ id: 1, request: 'execute', params: { key: 'key-00001', command } });
    expect(replies().at(-1)).toMatchObject({ id: 1, error: { code: 'badRequest' } });
    expect(JSON.stringify(replies().at(-1))).toContain('command.commands.0.used.0.print: must be text');
  });

  it('returns an internal error if parsing a request throws', () => {
    const { hello, viewer: client, replies } = open(createSolo());
    hello();
    const params = {
      get key(): string {
        throw new RangeError('Maximum call stack size exceeded');
      },
    };
    client.receive({ id: 1, request: 'execute', params });
    expect(replies().at(-1)).toMatchObject({ id: 1, error: { code: 'internal' } });
  });

  it('allows at most 100 pending requests', () => {
    const solo = { ...createSolo(), execute: () => new Promise<never>(() => undefined) };
    const { hello, viewer: client, replies } = open(solo);
    hello();
    for (let id = 1; id <= 105; id += 1) {
      const params = { key: `key-${id}-00`, command: { type: 'printer.retire', id: 'P1' } };
      client.receive({ id, request: 'execute', params });
    }
    expect(replies().slice(1)).toMatchObject(
      [101, 102, 103, 104, 105].map((id) => ({ id, error: { code: 'unavailable' } })),
    );
  });

  it.each([null, 3, 'x', [], {}, { id: -1, request: 'hello' }, { id: 1.5, request: 'hello', params: {} }])(
    'rejects the malformed message %j',
    (message) => {
      const { viewer: client, messages } = open(createSolo());
      client.receive(message);
      expect(messages).toMatchObject([{ id: NO_ID, error: { code: 'badRequest' } }]);
    },
  );

  it('rejects an unknown request with its id', () => {
    const { viewer: client, messages } = open(createSolo());
    client.receive({ id: 4, request: 'destroy', params: {} });
    expect(messages).toMatchObject([
      {
        id: 4,
        error: {
          code: 'badRequest',
          message: `request: must be one of ${Envelope.shape.request.options.join(', ')}`,
        },
      },
    ]);
  });

  it('rejects desktop requests from outside the desktop app', () => {
    const { hello, viewer: client, replies } = open(createSolo());
    hello();
    client.receive({ id: 2, request: 'desktop', params: { type: 'openLogs' } });
    expect(replies().at(-1)).toMatchObject({ id: 2, error: { code: 'badRequest' } });
  });

  it('forwards valid membership actions and rejects invalid ones', async () => {
    const actions: unknown[] = [];
    const managed = { ok: false, code: 'lastMember', message: 'It is the only one.' } as const;
    const manage = (action: unknown) => {
      actions.push(action);
      return Promise.resolve(managed);
    };
    const solo = createSolo();
    solo.onManage(manage);
    const { hello, viewer: client, messages } = open(solo);
    hello();
    client.receive({ id: 2, request: 'manage', params: { action: { action: 'leave' } } });
    client.receive({ id: 3, request: 'manage', params: { action: { action: 'rename', id: 'a', name: '' } } });
    await expect.poll(() => messages.filter((message) => 'id' in message && message.id > 1)).toHaveLength(2);
    expect(messages).toContainEqual({ id: 2, result: managed });
    expect(messages).toContainEqual({
      id: 3,
      error: expect.objectContaining({ code: 'badRequest' }) as unknown,
    });
    expect(actions).toEqual([{ action: 'leave' }]);
  });

  it('records the operator and pages through activities, newest first', async () => {
    const solo = createSolo();
    for (let n = 0; n < 90; n += 1) await addPrinter(solo, `P${n}`);
    const { hello, viewer: client, until } = open(solo);
    hello();
    const command = { type: 'printer.edit', id: 'P1', note: 'x' };
    client.receive({ id: 1, request: 'execute', params: { key: 'key-00001', command, operator: ' Ada ' } });
    await until((message) => 'id' in message && message.id === 1);
    const page = async (id: number, before: number | null, archive = 'activity') => {
      client.receive({ id, request: 'page', params: { archive, before, limit: 50 } });
      const reply = await until((message) => 'id' in message && message.id === id);
      return (reply as unknown as Readonly<{ result: { records: { id: string }[]; next: number | null } }>)
        .result;
    };
    const newest = await page(2, null);
    expect(newest).toMatchObject({ next: 41, length: 91 });
    expect(newest.records[0]).toMatchObject({ id: '91', operator: 'Ada', action: 'printer.edit' });
    const older = await page(3, newest.next);
    expect(older.next).toBeNull();
    const ids = [...newest.records, ...older.records].map(({ id }) => Number(id));
    expect(ids).toEqual(Array.from({ length: 91 }, (_, n) => 91 - n));
    expect(await page(4, 5_000)).toEqual(newest);
    expect(await page(5, null, 'jobs')).toEqual({ records: [], next: null, length: 0 });
    client.receive({ id: 6, request: 'page', params: { archive: 'jobs', before: null, limit: 201 } });
    expect(await until((message) => 'id' in message && message.id === 6)).toMatchObject({
      error: { code: 'badRequest' },
    });
  });

  it('shortens pages of large records to stay within the backlog limit', async () => {
    const solo = createSolo();
    const spools = { filament: { product: { material: 'PLA', colour: 'Red' } }, totalMg: 1, remainingMg: 1 };
    for (let n = 0; n < 20; n += 1)
      await solo.execute({ type: 'spool.create', ...spools, count: 100, note: 'n'.repeat(500) });
    const { hello, viewer: client, until } = open(solo);
    hello();
    const ids: number[] = [];
    for (let id = 1, before: number | null = 20; before !== null; id += 1) {
      client.receive({ id, request: 'page', params: { archive: 'activity', before, limit: 20 } });
      const reply = await until((message) => 'id' in message && message.id === id);
      expect(JSON.stringify(reply).length).toBeLessThan(MAX_UNSENT_BYTES);
      const { records, next } = (reply as Readonly<{ result: Page }>).result;
      ids.push(...records.map((record) => Number(record.id)));
      before = next;
    }
    expect(ids).toEqual(Array.from({ length: 20 }, (_, n) => 20 - n));
  });

  it('reads one record linearizably or locally', async () => {
    const solo = createSolo();
    const { viewer: client, replies, until, hello } = open(solo);
    hello();
    await addPrinter(solo, 'P-1');
    const read = async (id: number, params: object) => {
      client.receive({ id, request: 'read', params });
      await until((message) => 'id' in message && message.id === id);
      return replies().find((reply) => reply.id === id);
    };
    const record = solo.shop.printers.get('P-1');
    expect(await read(1, { table: 'printers', id: 'P-1' })).toEqual({ id: 1, result: { index: 1, record } });
    expect(await read(2, { table: 'printers', id: 'P-2' })).toMatchObject({ result: { record: null } });
    solo.setMode('readOnly');
    expect(await read(3, { table: 'printers', id: 'P-1' })).toMatchObject({ error: { code: 'unavailable' } });
    const local = { table: 'printers', id: 'P-1', consistency: 'local' };
    expect(await read(4, local)).toEqual({ id: 4, result: { index: 1, record } });
    expect(await read(5, { table: 'keys', id: 'P-1' })).toMatchObject({ error: { code: 'badRequest' } });
  });

  it('searches archived jobs', async () => {
    const solo = createSolo();
    const { hello, viewer: client, until } = open(solo);
    hello();
    const search = async (id: number, text: string) => {
      const params = { text, status: null, from: null, to: null, before: null, limit: 50 };
      client.receive({ id, request: 'search', params });
      return until((message) => 'id' in message && message.id === id);
    };
    expect(await search(1, 'bracket')).toEqual({ id: 1, result: { records: [], next: null, length: 0 } });
    expect(await search(2, 'x'.repeat(1_025))).toMatchObject({ error: { code: 'badRequest' } });
  });

  it('sends nothing after close', async () => {
    const solo = createSolo();
    const { hello, subscribe, viewer: client, messages } = open(solo);
    hello();
    subscribe();
    const params = { key: 'key-00001', command: { type: 'printer.retire', id: 'P1' } };
    client.receive({ id: 2, request: 'execute', params });
    client.close();
    const count = messages.length;
    for (let turn = 0; turn < 5; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    await addPrinter(solo, 'P1');
    expect(messages).toHaveLength(count);
    expect(solo.watchers).toBe(0);
  });
});
