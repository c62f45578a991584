import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { BOX, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { part, plateFile } from '#shared/domain/testing/parts.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { withoutIsolates } from '#shared/i18n/bidi.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatBatch, summariseBatch } from '../../lib/activity-batches.ts';
import { formatAction } from './format-activity.ts';
import { canUndo, shouldOfferUndo } from './selectors.ts';

it('describes orders, products and parts by name, and offers to undo what can be undone', () => {
  const shop = new OrderShop();
  const describe = (command: CommandInput) => {
    const { activity: log } = shop.do(command).archive;
    const activity = log.at(log.length - 1)!;
    const isUndoable = canUndo(activity, new Set()) && shouldOfferUndo(activity, shop);
    return [withoutIsolates(formatAction(ENGLISH, activity)), isUndoable];
  };
  const lines = [
    { id: 1, quantity: 2 },
    { fileId: BOX, quantity: 1 },
  ];
  const commands: CommandInput[] = [
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 3 },
    order('O', [{ sku: 'LID', quantity: 1 }]),
    { type: 'order.edit', id: 'O', lines },
  ];
  expect(commands.map(describe)).toEqual([
    ['added product “Lid”', true],
    ['counted part “lid”: free stock set to 3 × PLA Black', true],
    ['added an order for Ada', true],
    ['edited the order for Ada: items changed from 1 × Lid to 2 × Lid + 1 × box', true],
  ]);
  shop.do({ type: 'job.cancel', id: 'J-0001' });
  expect(describe({ type: 'order.requeue', id: 'O' })).toEqual([
    'queued the missing parts of the order for Ada',
    false,
  ]);
});

it('says how many set-aside parts each count did not find', () => {
  const shop = new OrderShop().do(
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 5 },
    order('O', [{ sku: 'LID', quantity: 5 }]),
  );
  const count = (stock: number) => {
    const { activity: log } = shop.do({
      type: 'part.count',
      id: 'PT-0001',
      stock,
      includesAllocated: true,
    }).archive;
    return withoutIsolates(formatAction(ENGLISH, log.at(log.length - 1)!));
  };
  expect([2, 1].map(count)).toEqual([
    'counted part “lid”: 3 that were set aside are missing',
    'counted part “lid”: 1 that was set aside is missing',
  ]);
});

it('describes shipments, returns and refunds', () => {
  const shop = new OrderShop().do(
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 3 },
    order('O', [{ sku: 'LID', quantity: 3 }]),
  );
  const { activity: log } = shop.archive;
  const describe = (command: CommandInput) => {
    shop.do(command);
    return withoutIsolates(formatAction(ENGLISH, log.at(log.length - 1)!, (id) => log.get(id)));
  };
  const commands: CommandInput[] = [
    { type: 'order.ship', id: 'O', lines: [{ line: 1, units: 1 }] },
    { type: 'order.setPostage', id: 'O', postageCents: 400 },
    { type: 'order.deliver', id: 'O', handedOver: true },
    { type: 'order.return', id: 'O', items: [{ item: 0, parts: 1 }] },
    { type: 'order.refund', id: 'O', cents: 100 },
    { type: 'order.edit', id: 'O', shippingCents: 300, refundedCents: 200 },
  ];
  expect(commands.map(describe)).toEqual([
    'shipped parts of the order for Ada',
    'entered postage or a tracking number on the order for Ada',
    'handed over parts of the order for Ada',
    'took back parts of the order for Ada',
    'recorded a refund on the order for Ada',
    'edited the order for Ada: shipping charged changed from 0.00 to 3.00, refunded changed from 1.00 to 2.00',
  ]);
});

it('names the part that a command was about, not one that gave up its plates', () => {
  const shop = new ShopFixture().do(
    ...part('clip', { quantity: 4 }),
    plateFile('a', { quantity: 6 }),
    plateFile('b'),
  );
  const commands: CommandInput[] = [
    { type: 'part.setPlate', id: 'clip', fileId: fileId('a') },
    { type: 'part.create', id: 'hook', name: 'Hook', plates: [{ fileId: fileId('b') }] },
    { type: 'part.merge', id: 'hook', parts: ['clip'] },
  ];
  const phrases = commands.map((command) => {
    const { activity: log } = shop.do(command).archive;
    return withoutIsolates(formatAction(ENGLISH, log.at(log.length - 1)!));
  });
  expect(phrases).toEqual(['added a plate to “clip”', 'added part “Hook”', 'merged parts into “Hook”']);
});

it('says what happened to the plates of a part, also in a batch', () => {
  const shop = new ShopFixture().do(
    ...part('clip', { quantity: 4 }),
    ...part('newer', { quantity: 4 }),
    plateFile('a'),
    plateFile('b'),
  );
  const plateOf = (id: string) => ({ fileId: shop.parts.get(id)!.plates[0]!.fileId });
  const old = plateOf('clip');
  const revision = plateOf('newer');
  const describe = (...commands: CommandInput[]) => {
    const { activity: log } = shop.do(...commands).archive;
    const activities = commands.map((_, n) => log.at(log.length - 1 - n)!);
    return commands.length > 1
      ? formatBatch(ENGLISH, summariseBatch(activities))
      : formatAction(ENGLISH, activities[0]!);
  };
  const setPlate = { type: 'part.setPlate', id: 'clip' } as const;
  expect(
    [
      describe(
        { type: 'part.merge', id: 'clip', parts: ['newer'] },
        { ...setPlate, ...revision, replaces: old },
      ),
      describe({ ...setPlate, ...old, replaces: revision }),
      describe({ ...setPlate, fileId: fileId('a') }, { ...setPlate, fileId: fileId('b') }),
      describe({ ...setPlate, ...old, quantity: 6 }),
      describe({ ...setPlate, ...old, weightMg: 5_000 }),
    ].map(withoutIsolates),
  ).toEqual([
    'replaced a plate of “clip”',
    'replaced a plate of “clip”',
    'added 2 plates to “clip”',
    'set the parts per plate of “clip” to 6',
    'changed the plates of “clip”',
  ]);
});
