/** Whether work goes on with format 13's sales. The ids of its orders say what became of them. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { byLoss } from '#shared/domain/state/keys.ts';
import { ledgerViolations } from '#shared/domain/testing/ledger-invariants.ts';
import { type Fields, readFixture } from './fixtures.ts';
import { type OpenFixture, openFixture } from './open-fixture.ts';

const fixture = readFixture(13, 'backup');

let shop: OpenFixture;

beforeAll(async () => {
  shop = await openFixture(fixture);
  return shop.close;
});

afterEach(() => {
  expect(ledgerViolations(shop.workstation.shop)).toEqual([]);
});

const run = async (command: CommandInput) =>
  expect(await shop.workstation.execute(command), command.type).toMatchObject({ ok: true });

function undoOf(action: string, order: string): CommandInput {
  const activity = fixture.stored?.records['archive.activity']?.findLast(
    (logged) => logged['action'] === action && (logged['changes'] as Fields[]).some(({ id }) => id === order),
  );
  return { type: 'activity.undo', id: String(activity?.['id']) };
}

it("finds an order's failed print in the archive", () => {
  expect([...shop.workstation.shop.archive.prints.find(byLoss('hooks-archived'))]).toEqual(['P-0202']);
});

it('asks to check the orders that were reopened or cancelled after their delivery', async () => {
  const checks = async () => (await shop.api.list('/attention')).filter(({ kind }) => kind === 'checkOrder');
  const cancelled = { subject: { id: 'pots-cancelled-after-delivery' }, cancelled: true };
  const reopened = { subject: { id: 'pots-reopened' }, cancelled: false, shipped: 8, returned: 1 };
  expect(await checks()).toMatchObject([reopened, cancelled]);
  await run({ type: 'order.edit', id: cancelled.subject.id, needsCheck: false });
  expect(await checks()).toMatchObject([reopened]);
});

it('undoes a delivery, and ships the same lots again', async () => {
  const lotsOf = () => shop.workstation.shop.orders.get('tag-delivered')?.shipments[0]?.items;
  const before = lotsOf();
  await run(undoOf('order.deliver', 'tag-delivered'));
  expect(await shop.api.get('/orders/tag-delivered')).toMatchObject({ state: 'ready', deliveredAt: null });
  await run({ type: 'order.deliver', id: 'tag-delivered' });
  expect(lotsOf()).toEqual(before);
});

it.each([
  ['order.reject', 'pots-reopened'],
  ['order.cancel', 'pots-cancelled-after-delivery'],
])('does not undo %s of %s, whose customer has its parts', async (action, order) => {
  expect(await shop.workstation.execute(undoOf(action, order))).toMatchObject({
    refusal: { code: 'notUndoable' },
  });
});

it('undoes an order that was never delivered', async () => {
  await run(undoOf('order.create', 'pegs-ready'));
  expect(await shop.api.get('/orders/pegs-ready')).toMatchObject({ state: 'cancelled' });
});

it("ships a reopened order's replacement, and sells nothing again", async () => {
  await run({ type: 'part.count', id: 'pot', colour: 'Mint', stock: 9 });
  await run({ type: 'order.deliver', id: 'pots-reopened' });
  expect(await shop.api.get('/orders/pots-reopened')).toMatchObject({
    state: 'delivered',
    shipments: [{ lines: [{ units: 8 }] }, { lines: [], items: [{ parts: [{ quantity: 1 }] }] }],
  });
});
