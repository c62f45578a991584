import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { BOX, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { fileId } from '#shared/domain/testing/files.ts';
import { part, plateFile } from '#shared/domain/testing/parts.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { withoutIsolates } from '#shared/i18n/bidi.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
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
    ['counted part “lid”: in stock none → 3 × PLA Black', true],
    ['added an order for Ada', true],
    ['edited the order for Ada: lines 1 × Lid → 2 × Lid + 1 × box', true],
  ]);
  shop.do({ type: 'job.cancel', id: 'J-0001' });
  expect(describe({ type: 'order.requeue', id: 'O' })).toEqual([
    'queued the missing parts of the order for Ada',
    false,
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
  expect(phrases).toEqual([
    'changed the plates of “clip”: parts per plate 4 → 4 / 6',
    'added part “Hook”',
    'merged parts into “Hook”',
  ]);
});
