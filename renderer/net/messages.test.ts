import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { aHealth } from '../test/support/records.ts';
import { parseFrame, parseMessage } from './messages.ts';

const row = { table: 'printers', id: 'MK4S-1', entity: { id: 'MK4S-1', maker: 'Prusa' } };

describe('push messages', () => {
  it('parses valid pushes unchanged', () => {
    const state = { push: 'state', body: { index: 4, first: true, done: false, rows: [row] } };
    const changes = {
      push: 'changes',
      body: { from: 4, to: 6, changes: [row, { table: 'jobs', id: 'J-1', entity: null }] },
    };
    const reset = { push: 'reset', body: { reason: 'behind' } };
    const health = { push: 'health', body: aHealth() };
    const action = { push: 'action', body: { id: 'newJob' } };
    for (const push of [state, changes, reset, health, action]) {
      expect(parseFrame(JSON.stringify(push))).toEqual({ kind: 'push', push });
    }
  });

  it('rejects unknown and main-process actions', () => {
    for (const id of ['quit', 'constructor', 7, null])
      expect(parseMessage({ push: 'action', body: { id } })).toBeNull();
  });

  it('drops rows of unknown tables', () => {
    const body = { from: 1, to: 2, changes: [{ table: 'cameras', id: 'C-1', entity: {} }, row] };
    const read = parseMessage({ push: 'changes', body });
    expect(read).toEqual({ kind: 'push', push: { push: 'changes', body: { ...body, changes: [row] } } });
  });

  it('does not mistake Object.prototype keys for tables', () => {
    const changes = [
      { table: '__proto__', id: 'x', entity: {} },
      { table: 'constructor', id: 'x', entity: {} },
    ];
    const read = parseMessage({ push: 'changes', body: { from: 1, to: 2, changes } });
    expect(read).toMatchObject({ push: { body: { changes: [] } } });
  });
});

describe('replies', () => {
  it('parses any result, or an error with a code', () => {
    expect(parseMessage({ id: 3, result: { ok: true, id: 'P-1' } })).toEqual({
      kind: 'result',
      id: 3,
      result: { ok: true, id: 'P-1' },
    });
    const error = { code: 'unavailable', message: 'no majority' };
    expect(parseMessage({ id: 3, error })).toEqual({ kind: 'error', id: 3, error });
  });
});

describe('invalid input', () => {
  it('returns null', () => {
    for (const text of ['', '{', 'null', '[]', '7', '{"push":"dance","body":{}}', '{"id":"1"}']) {
      expect(parseFrame(text)).toBeNull();
    }
    for (const frame of [null, undefined, new ArrayBuffer(4), { id: 1 }])
      expect(parseFrame(frame)).toBeNull();
    expect(parseMessage({ id: 1, error: { code: 'strange', message: '' } })).toBeNull();
  });

  it('never throws', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json(), fc.anything()), (frame) => {
        parseFrame(frame);
        parseMessage(frame);
      }),
    );
  });
});
