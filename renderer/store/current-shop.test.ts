import { beforeEach, describe, expect, it } from 'vitest';
import { createStore } from 'zustand';
import { NO_SHOP } from '#shared/contract/health.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { openDialog, queueNotice, setNotice, useUiStore } from './ui-store.ts';
import { reportCompleted, useUndoStore } from './undo/undo-store.ts';
import type { Replica } from './replica/replica-store.ts';
import { trackCurrentShop } from './current-shop.ts';

const health = (clusterId: string) => ({ ...NO_SHOP, details: { ...NO_SHOP.details, clusterId } });

/** Creates a window that tracks its shop. */
function setup(initialShop: string | null) {
  const replica = createStore<Replica>()(() => ({
    tables: new ShopTables(),
    index: null,
    live: false,
    connection: 'connected',
    health: initialShop === null ? null : health(initialShop),
  }));
  const known = trackCurrentShop(replica);
  return { known, join: (shop: string) => replica.setState({ health: health(shop) }) };
}
function populateStores() {
  openDialog({ form: 'spool.edit', id: 'S-1' });
  setNotice('page', { text: 'one', unconfirmed: null });
  queueNotice('page', { text: 'other', unconfirmed: null });
  reportCompleted({ id: '12', subject: { action: 'spool.edit', count: 2 }, undo: ['12'] });
}
const snapshot = () => {
  const { dialog, notices, waiting } = useUiStore.getState();
  const { toast, undoable } = useUndoStore.getState();
  return [dialog?.form ?? null, Object.keys(notices), Object.keys(waiting), toast ? 1 : 0, undoable.length];
};
const EMPTY = [null, [], [], 0, 0];
const POPULATED = ['spool.edit', ['page'], ['page'], 1, 1];

beforeEach(() => {
  useUiStore.setState({ dialog: null, draft: null, draftId: null, shop: null, notices: {}, waiting: {} });
  useUndoStore.setState({ toast: null, undoable: [] });
});

describe('trackCurrentShop', () => {
  it('clears dialogs, notices and the undo stack when the shop changes', () => {
    const { join } = setup('shop-a');
    populateStores();
    join('shop-a');
    expect(snapshot()).toEqual(POPULATED);
    join('shop-b');
    expect(snapshot()).toEqual(EMPTY);
  });

  it('clears them when the workstation leaves the shop', () => {
    const { join } = setup('shop-a');
    populateStores();
    join('');
    expect(snapshot()).toEqual(EMPTY);
  });

  it('remembers the shop of the open dialog across a reload', async () => {
    useUiStore.setState({ shop: 'shop-a' });
    populateStores();
    const same = setup(null);
    expect(snapshot()).toEqual(POPULATED);
    same.join('shop-a');
    await same.known;
    expect(snapshot()).toEqual(POPULATED);
    setup('shop-b');
    expect(snapshot()).toEqual(EMPTY);
  });
});
