import { beforeEach, describe, expect, it, vi } from 'vitest';
import { ShopFixture, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { MAX_UNDO } from '#shared/domain/undo/undo.ts';
import type { CommandClient } from '../commands/command-client.ts';
import { removeUndoable, resetUndoStore, undoKey } from './undo-store.ts';
import { undoActivities } from './undo-activities.ts';

/** A window whose commands reach the shop asynchronously. */
function connect(shop: ShopFixture) {
  const send = vi.fn<CommandClient['send']>(async (command) => {
    await Promise.resolve();
    const answer = shop.try(command);
    return answer.ok ? { kind: 'accepted', ...answer } : { kind: 'refused', ...answer };
  });
  const onSettled = vi.fn(removeUndoable);
  return {
    send,
    onSettled,
    undo: (ids: readonly string[]) => undoActivities({ send }, ids, undoKey, onSettled),
  };
}

const newestFirst = (length: number) => Array.from({ length }, (_, n) => String(length - n));
const withPrinters = (ids: readonly string[]) => new ShopFixture().do(...ids.map((id) => printer(`P${id}`)));

describe('undoing several activities', () => {
  beforeEach(resetUndoStore);

  it('keeps an edit that is committed while the undo is in flight', async () => {
    const shop = new ShopFixture().do(spool('S1'), spool('S2'));
    shop.do({ type: 'batch', commands: ['S1', 'S2'].map((id) => ({ type: 'spool.edit', id, note: 'dry' })) });
    const { undo, onSettled } = connect(shop);
    const inFlight = undo(['4', '3']);
    shop.do({ type: 'spool.edit', id: 'S2', note: 'wet' });
    expect(await inFlight).toMatchObject({
      undone: ['3'],
      refused: [{ code: 'changedSince', params: { id: 'S2' } }],
    });
    expect([shop.spool('S1').note, shop.spool('S2').note]).toEqual(['', 'wet']);
    expect(onSettled.mock.calls.flat().sort()).toEqual(['3', '4']);
  });

  it('splits a long list into several commands', async () => {
    const ids = newestFirst(MAX_UNDO + 1);
    const { undo, send } = connect(withPrinters(ids));
    expect(await undo(ids)).toEqual({ undone: ids, refused: [], unknown: [], stopped: null });
    expect(send).toHaveBeenCalledTimes(2);
  });

  it('resends the activities that exceeded the record limit of one command', async () => {
    const ids = newestFirst(7);
    const filament = { product: { material: 'PLA', colour: 'Red' } };
    const create = { type: 'spool.create', filament, totalMg: 1, remainingMg: 1, count: 200 } as const;
    const { undo, send } = connect(new ShopFixture().do(...ids.map(() => create)));
    expect(await undo(ids)).toMatchObject({ undone: ids });
    expect(send).toHaveBeenLastCalledWith({ type: 'activity.undo', id: ['2', '1'] }, expect.any(String));
  });

  it('stops when the shop is unavailable and leaves the activities undoable', async () => {
    const { undo, send, onSettled } = connect(new ShopFixture());
    send.mockResolvedValue({ kind: 'unavailable' });
    expect(await undo(newestFirst(MAX_UNDO + 1))).toMatchObject({
      undone: [],
      stopped: { kind: 'unavailable' },
    });
    expect(send).toHaveBeenCalledOnce();
    expect(onSettled).not.toHaveBeenCalled();
  });

  it('reuses the idempotency key until the outcome is known', async () => {
    const ids = newestFirst(2);
    const { undo, send } = connect(withPrinters(ids));
    send.mockResolvedValueOnce({ kind: 'unknown' });
    expect(await undo(ids)).toMatchObject({ undone: [], unknown: ids });
    expect(await undo(ids)).toMatchObject({ undone: ids, unknown: [] });
    await undo(ids);
    const [lost, retried, later] = send.mock.calls.map(([, key]) => key);
    expect(retried).toBe(lost);
    expect(later).not.toBe(lost);
  });
});
