/** Import and export requests over a client connection. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { ImportPreview } from '#shared/contract/import-export.ts';
import { MAX_FILE_BYTES, MAX_CHUNKED_LENGTH, MAX_MESSAGE_LENGTH } from '#shared/contract/limits.ts';
import { splitIntoChunks } from '#shared/contract/chunking.ts';
import { PROTOCOL_VERSION, type RequestName, type Results } from '#shared/contract/protocol.ts';
import { failedFilePlan } from '#shared/transfer/import-file.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createSolo } from '../../test/support/solo.ts';
import type { Solo } from '../../test/support/solo.ts';
import type { Saver } from './files.ts';
import { toApiSummary } from './import-plan.ts';
import { createTextConnection } from './text-connection.ts';
import { ownerSession } from '../../http/auth/testing/sessions.ts';

type TestReply<R> = Readonly<{ result: R; error?: Readonly<{ code: string; message: string }> }>;

/** Opens the client side of a connection. */
function open(solo: Solo, save?: Saver, log = testLogger()) {
  const output: string[] = [];
  const client = createTextConnection(
    ownerSession(solo),
    'build',
    {
      send: (text) => output.push(text),
      unsent: () => 0,
      drained: () => Promise.resolve(),
      ...(save && { save }),
    },
    log,
  );
  client.receive(JSON.stringify({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }));
  let id = 0;
  const call = async <R extends RequestName>(request: R, params: unknown): Promise<TestReply<Results[R]>> => {
    const pending = ++id;
    for (const part of splitIntoChunks(JSON.stringify({ id: pending, request, params })))
      client.receive(part);
    for (;;) {
      const reply = output.find((text) => text.startsWith(`{"id":${pending},`));
      if (reply !== undefined) return JSON.parse(reply) as TestReply<Results[R]>;
      await new Promise(setImmediate);
    }
  };
  return { viewer: client, output, ask: call };
}

let solo: Solo;
let client: ReturnType<typeof open>;
beforeEach(() => {
  solo = createSolo();
  client = open(solo);
});

const base64 = (text: string | Uint8Array) => Buffer.from(text).toString('base64');
const plan = async (file: string | Uint8Array, kind: string | null = null): Promise<ImportPreview> =>
  (await client.ask('plan', { kind, file: base64(file) })).result;

const PRINTERS = 'ID,Maker,Model\nP1,Prusa,MK4S\nP2,Voron,2.4\n';

describe('an import preview', () => {
  it('detects the kind of file and returns commands without applying them', async () => {
    const planned = await plan(PRINTERS);
    expect(planned).toMatchObject({
      kind: 'printers',
      sure: true,
      counts: { creates: 2, changes: 0, same: 0, errors: 0 },
      creates: [
        { line: 2, id: 'P1' },
        { line: 3, id: 'P2' },
      ],
    });
    expect(solo.shop.printers.size).toBe(0);
    const command = { type: 'batch', commands: planned.commands };
    const reply = (await client.ask('execute', { key: 'import-1', command, operator: 'Ada' })).result;
    expect(reply.ok).toBe(true);
    expect([...solo.shop.printers.keys()]).toEqual(['P1', 'P2']);
    // A retry, as after a lost connection, is not applied twice.
    await client.ask('execute', { key: 'import-1', command, operator: 'Ada' });
    expect(solo.shop.archive.activity.length).toBe(2);
    expect(await plan(PRINTERS)).toMatchObject({ counts: { creates: 0, same: 2 }, commands: [] });
  });

  it('uses an explicitly given kind', async () => {
    const planned = await plan('ID,Note\nP1,x\n', 'printers');
    expect(planned).toMatchObject({ kind: 'printers', sure: true, commands: [] });
    expect(planned.errors[0]).toMatchObject({ line: 2 });
  });

  type ExpectedError = Readonly<{ line?: number; column?: string; message?: RegExp }>;
  it.each<[string, string | Uint8Array, ExpectedError]>([
    ['with a wrong cell', 'ID,Maker,Model,Slots\nP1,Prusa,MK4S,many\n', { line: 2, column: 'Slots' }],
    ['that is not valid CSV', 'ID,Maker\n"P1,Prusa\n', { line: 2, column: '1' }],
    ['that is empty', '', { message: /^The file is empty\.$/ }],
    ['with unknown columns', 'x,y\n1,2\n', { message: /No known columns/ }],
    ['with binary content', Uint8Array.of(1, 0, 2), { message: /not a text file/ }],
    ['that is half a workbook', Uint8Array.of(0x50, 0x4b, 3, 4), { message: /workbook is damaged/ }],
  ])(
    'of a file %s reports the error and its position, and returns no commands',
    async (_label, file, error) => {
      const planned = await plan(file);
      const { message, ...position } = error;
      expect(planned.errors[0]).toMatchObject(position);
      expect(planned.errors[0]?.message).toMatch(message ?? /./);
      expect(planned.commands).toEqual([]);
    },
  );

  it('returns error codes that the UI can translate', async () => {
    const [cell] = (await plan('ID,Maker,Model,Slots\nP1,Prusa,MK4S,many\n')).errors;
    expect(cell?.reason).toEqual({ code: 'notNumber', params: { cell: 'many' } });
    const [whole] = (await plan('')).errors;
    expect(whole?.reason).toEqual({ code: 'empty', params: {} });
    // API clients get only the English message.
    const output = toApiSummary({ ...failedFilePlan([cell!]), warnings: [whole!] });
    for (const note of [...output.errors, ...output.warnings]) expect(note).not.toHaveProperty('reason');
  });

  it('rejects a file that exceeds one batch', async () => {
    const rows = Array.from({ length: 1_001 }, (_, n) => `P${n},Prusa,MK4S`).join('\n');
    const planned = await plan(`ID,Maker,Model\n${rows}\n`);
    expect(planned.commands).toEqual([]);
    expect(planned.errors[0]?.message).toMatch(/parts of 1000 rows/);
  });

  it('accepts a maximum-size file and rejects a larger one', async () => {
    const note = 'x'.repeat(MAX_FILE_BYTES - PRINTERS.length - 1);
    expect(await plan(`${PRINTERS}"${note}`)).toMatchObject({ kind: 'printers', commands: [] });
    const more = await client.ask('plan', { kind: null, file: base64('x'.repeat(MAX_FILE_BYTES + 3)) });
    expect(more.error).toMatchObject({ code: 'badRequest' });
  });
});

describe('request validation', () => {
  const last = () => client.output.at(-1) ?? '';

  it('rejects an oversized multipart message and keeps the connection usable', async () => {
    for (let n = 0; n <= MAX_CHUNKED_LENGTH / MAX_MESSAGE_LENGTH; n += 1)
      client.viewer.receive(`+${'x'.repeat(MAX_MESSAGE_LENGTH - 1)}`);
    client.viewer.receive('.');
    expect(last()).toContain('too long');
    const rows = Array.from({ length: 900 }, (_, n) => `P${n},Prusa,${'x'.repeat(80)}\n`).join('');
    expect(rows.length).toBeGreaterThan(MAX_MESSAGE_LENGTH);
    expect(await plan(`ID,Maker,Model\n${rows}`)).toMatchObject({
      kind: 'printers',
      counts: { creates: 900 },
    });
  });

  it('does not leak preview slots when too many requests are pending', async () => {
    const pages = Array.from({ length: 100 }, () =>
      client.ask('page', { archive: 'jobs', before: null, limit: 1 }),
    );
    const files = [1, 2].map(() => client.ask('plan', { kind: null, file: base64(PRINTERS) }));
    expect((await Promise.all(files)).map(({ error }) => error?.code)).toEqual([
      'unavailable',
      'unavailable',
    ]);
    await Promise.all(pages);
    expect(await plan(PRINTERS)).toMatchObject({ kind: 'printers' });
  });

  it('limits concurrent previews and abandons them on close', async () => {
    const pending = [1, 2, 3].map(() => client.ask('plan', { kind: null, file: base64(PRINTERS) }));
    const replies = await Promise.all(pending);
    expect(replies.map(({ error }) => error?.code)).toEqual([undefined, undefined, 'unavailable']);
    expect(await plan(PRINTERS)).toMatchObject({ kind: 'printers' });

    const logged: string[] = [];
    const closed = open(solo, undefined, testLogger(logged));
    const before = closed.output.length;
    void closed.ask('plan', { kind: null, file: base64(PRINTERS) });
    closed.viewer.close();
    for (let n = 0; n < 5; n += 1) await new Promise(setImmediate);
    expect([closed.output.length, logged]).toEqual([before, []]);
  });

  it('accepts long messages only for files and batches', async () => {
    const action = { action: 'create', shop: 'x'.repeat(MAX_MESSAGE_LENGTH) };
    for (const part of splitIntoChunks(JSON.stringify({ id: 9, request: 'manage', params: { action } })))
      client.viewer.receive(part);
    expect(last()).toContain('too long');
    const note = 'x'.repeat(500);
    const commands = Array.from({ length: 1_000 }, (_, n) => ({
      type: 'printer.create',
      id: `P${n}`,
      maker: 'm'.repeat(80),
      model: 'x'.repeat(80),
      note,
    }));
    const large = await client.ask('execute', { key: 'too-large', command: { type: 'batch', commands } });
    expect(large.error).toMatchObject({ code: 'badRequest' });
    expect(solo.shop.printers.size).toBe(0);
  });

  it('rejects save requests from a client without a save dialog', async () => {
    expect((await client.ask('save', { kind: 'printers' })).error).toMatchObject({ code: 'badRequest' });
  });
});

describe('saving an export', () => {
  it.each([
    ['printers', 'printers.csv', /^\uFEFFID,Name,Maker,Model/],
    ['everything', 'printraft.json', /^\{"format":"printraft-export"/],
  ])('saves %s from the desktop app', async (kind, name, content) => {
    const saved: string[] = [];
    client = open(solo, (file) => {
      saved.push(file.name, [...(file.parts as Iterable<string>)].join(''));
      return Promise.resolve({ outcome: 'saved', name: file.name });
    });
    const reply = (await client.ask('save', { kind })).result;
    expect(reply).toEqual({ outcome: 'saved', name });
    expect(saved[0]).toBe(name);
    expect(saved[1]).toMatch(content);
  });

  it('escapes formulas in client-supplied rows', async () => {
    let text = '';
    client = open(solo, (file) => {
      text = [...(file.parts as Iterable<string>)].join('');
      return Promise.resolve({ outcome: 'dismissed' });
    });
    const rows = [
      ['number', 'detail'],
      ['1', "=cmd|' /C calc'!A0"],
    ];
    await client.ask('save', { kind: 'activity', rows });
    expect(text).toBe("\uFEFFnumber,detail\r\n1,'=cmd|' /C calc'!A0\r\n");
  });
});
