import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { fileId, model } from '../testing/files.ts';
import { centsByKind } from '../testing/ledger.ts';
import { plateFile } from '../testing/parts.ts';
import { fillWith, tagOrder, TagShop } from '../testing/personalised.ts';

const EMMA = fileId('Emma');
const REPLACE: CommandInput = {
  type: 'order.return',
  id: 'O',
  items: [{ item: 0, parts: 1 }],
  replace: true,
};

/** The tables that have the order's part, and those that have the file. */
const placesOf = (shop: TagShop, order = 'O', file = EMMA) => [
  ...(['parts', 'archivedParts'] as const).filter((table) => shop[table].has(shop.partOf(order))),
  ...(['files', 'archivedFiles'] as const).filter((table) => shop[table].has(file)),
];
const LIVE = ['parts', 'files'];
const ARCHIVED = ['archivedParts', 'archivedFiles'];

const sold = () => new TagShop().sell('O', 'Emma');

describe('a personalised part and its file', () => {
  it('are archived once both their order and their job are, in either order', () => {
    const first = sold().archiveOrders();
    const second = sold().archiveJobs();
    expect([placesOf(first), placesOf(second)]).toEqual([LIVE, LIVE]);
    expect([placesOf(first.archiveJobs()), placesOf(second.archiveOrders())]).toEqual([ARCHIVED, ARCHIVED]);
  });

  it('leave the cost, the profit and the job as they were', () => {
    const shop = new TagShop()
      .do(tagOrder('O', 'Emma', 2), ...fillWith('O', 'Emma'))
      .printPlates('J-0001', 2);
    shop.do(
      { type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 1 }] },
      { type: 'order.deliver', id: 'O' },
    );
    const read = () => [shop.order('O'), shop.job('J-0001'), centsByKind(shop)];
    const before = read();
    // The second tag was scrapped, which only the part records.
    expect(shop.parts.get(shop.partOf('O'))?.adjustments).toHaveLength(1);
    expect(shop.order('O').cost.cents).toBe(400);
    expect(placesOf(shop.archiveAll())).toEqual(ARCHIVED);
    expect(read()).toEqual(before);
    expect(ledgerViolations(shop)).toEqual([]);
  });

  it('come back for a replacement, and leave again when that is undone', () => {
    const shop = sold().archiveAll().do(REPLACE);
    expect([shop.order('O').state, placesOf(shop)]).toEqual(['open', LIVE]);
    shop.undo().archiveAll();
    expect([shop.order('O').state, placesOf(shop)]).toEqual(['delivered', ARCHIVED]);
  });

  it('are printed again for a replacement', () => {
    const shop = sold().archiveAll().do(REPLACE);
    expect(shop.openJobs()).toMatchObject([{ order: 'O', fileId: EMMA }]);
    expect([shop.deliver('O').order('O').state, ledgerViolations(shop)]).toEqual(['delivered', []]);
  });

  it('come back when a cancellation is undone', () => {
    const shop = new TagShop().do(tagOrder('O', 'Emma'), ...fillWith('O', 'Emma'), {
      type: 'order.cancel',
      id: 'O',
    });
    const cancellation = shop.lastActivity();
    expect(placesOf(shop.archiveAll())).toEqual(ARCHIVED);
    expect(placesOf(shop.undo(cancellation))).toEqual(LIVE);
    expect(shop.openJobs()).toMatchObject([{ order: 'O', fileId: EMMA }]);
  });

  it('come back when their job is printed again', () => {
    const shop = sold().archiveAll().do({ type: 'job.repeat', job: 'J-0001' });
    expect([placesOf(shop), shop.openJobs()[0]?.fileId]).toEqual([LIVE, EMMA]);
  });

  it('follow a corrected print without coming back', () => {
    const shop = sold()
      .archiveAll()
      .do({ type: 'print.correct', id: 'P-0001', usage: [{ tool: 0, usedMg: 50_000 }] });
    expect([shop.order('O').cost.cents, placesOf(shop), ledgerViolations(shop)]).toEqual([100, ARCHIVED, []]);
  });

  it('take their slicing along', () => {
    const shop = new TagShop().do(tagOrder('O', 'Emma'), model('Emma.stl'));
    shop.do(
      { type: 'order.fill', id: 'O', line: 1, fileId: fileId('Emma.stl') },
      { type: 'order.cancel', id: 'O' },
    );
    shop.commit([
      {
        table: 'slicings',
        id: shop.partOf('O'),
        entity: { id: shop.partOf('O'), requests: [], attempts: [], mix: null },
      },
    ]);
    expect([placesOf(shop.archiveOrders(), 'O', fileId('Emma.stl')), shop.slicings.size]).toEqual([
      ARCHIVED,
      0,
    ]);
  });
});

describe('the file of an archived part', () => {
  it('goes on recording its holders', () => {
    const shop = sold()
      .archiveAll()
      .do({ type: 'file.addHolder', holder: 'new', ids: [EMMA] });
    expect(placesOf(shop)).toEqual(ARCHIVED);
    expect(shop.archivedFiles.get(EMMA)?.holders).toContain('new');
  });

  it('is live while a later order has the same contents', () => {
    const shop = sold().archiveAll().sell('P', 'Emma');
    expect([placesOf(shop), placesOf(shop, 'P')]).toEqual([['archivedParts', 'files'], LIVE]);
    expect(placesOf(shop.archiveAll(), 'P')).toEqual(ARCHIVED);
  });

  it('is live once it is added to the library', () => {
    expect(placesOf(sold().archiveAll().do(plateFile('Emma')))).toEqual(['archivedParts', 'files']);
  });

  it('can be deleted', () => {
    const shop = sold().archiveAll().do({ type: 'file.delete', id: EMMA });
    expect([placesOf(shop), shop.archivedParts.get(shop.partOf('O'))?.plates]).toEqual([
      ['archivedParts'],
      [],
    ]);
  });
});
