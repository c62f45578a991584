import { beforeEach, describe, expect, it } from 'vitest';
import { createStore } from 'zustand';
import { NO_SHOP } from '../../shared/contract/health.ts';
import { ShopTables } from '../../shared/domain/tables.ts';
import { openDialog, queueNotice, setNotice, useDesk } from './desk.ts';
import { tellDone, useDeeds } from './done.ts';
import type { Replica } from './replica.ts';
import { followShop } from './shop-here.ts';

const health = (clusterId: string) => ({ ...NO_SHOP, details: { ...NO_SHOP.details, clusterId } });

/** Creates a window that tracks its shop. */
function window(begin: string | null) {
  const replica = createStore<Replica>()(() => ({
    tables: new ShopTables(),
    index: null,
    live: false,
    connection: 'connected',
    health: begin === null ? null : health(begin),
  }));
  const known = followShop(replica);
  return { known, join: (shop: string) => replica.setState({ health: health(shop) }) };
}
function doThings() {
  openDialog({ form: 'spool.edit', id: 'S-1' });
  setNotice('page', { text: 'one', doubt: null });
  queueNotice('page', { text: 'other', doubt: null });
  tellDone({ id: '12', did: { action: 'spool.edit', count: 2 }, undo: ['12'] });
}
const left = () => {
  const { dialog, notices, waiting } = useDesk.getState();
  const { told, undoable } = useDeeds.getState();
  return [dialog?.form ?? null, Object.keys(notices), Object.keys(waiting), told.length, undoable.length];
};
const NOTHING = [null, [], [], 0, 0];
const ALL = ['spool.edit', ['page'], ['page'], 1, 1];

beforeEach(() => {
  useDesk.setState({ dialog: null, draft: null, draftId: null, shop: null, notices: {}, waiting: {} });
  useDeeds.setState({ told: [], undoable: [] });
});

describe("trackCurrentShop", () => {
  it("clears dialogs, notices and the undo stack when the shop changes", () => {
    const { join } = window('shop-a');
    doThings();
    join('shop-a');
    expect(left()).toEqual(ALL);
    join('shop-b');
    expect(left()).toEqual(NOTHING);
  });

  it("clears them when the workstation leaves the shop", () => {
    const { join } = window('shop-a');
    doThings();
    join('');
    expect(left()).toEqual(NOTHING);
  });

  it("remembers the shop of the open dialog across a reload", async () => {
    useDesk.setState({ shop: 'shop-a' });
    doThings();
    const same = window(null);
    expect(left()).toEqual(ALL);
    same.join('shop-a');
    await same.known;
    expect(left()).toEqual(ALL);
    window('shop-b');
    expect(left()).toEqual(NOTHING);
  });
});
