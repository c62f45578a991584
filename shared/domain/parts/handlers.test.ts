import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { reviewOf } from '../jobs/approval.ts';
import { CONNECTED_SETUP, reportsOf } from '../testing/connected.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { order, product } from '../testing/orders.ts';
import { partOfFiles, plateFile } from '../testing/parts.ts';
import { OPERATOR, PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { checkDeletable } from './delete-file.ts';
import { countOf } from './stock.ts';

const CLIP = fileId('clip');
const HOOK = fileId('hook');
const XL = fileId('xl');
const FIXED = fileId('fixed');

let shop: ShopFixture;
beforeEach(() => {
  shop = new ShopFixture().do(
    ...CONNECTED_SETUP,
    printer('Manual'),
    printer('XL', { model: 'XL' }),
    spool('S', { totalMg: 5_000_000, remainingMg: 5_000_000, priceCents: 10_000 }),
    plateFile('clip', { quantity: 2 }),
    plateFile('hook', { quantity: 3, grams: 60 }),
    plateFile('xl', { model: 'XL', quantity: 6, grams: 280 }),
    plateFile('fixed', { quantity: 4, grams: 150, seconds: 60 }),
    file('guess', { plates: [plate({ objectCount: null })] }),
    partOfFiles('Clip', 'clip'),
    partOfFiles('Hook', 'hook'),
    partOfFiles('Big', 'xl'),
  );
});

const job = (id: string, fields: object): CommandInput => ({ type: 'job.create', id, ...fields });
const start = (id: string, on = 'Manual'): CommandInput => ({
  type: 'job.start',
  id,
  printer: on,
  spool: on === 'P1' ? 'S1' : 'S',
  cleared: true,
  anyway: true,
});
const finish = (id: string): CommandInput => ({ type: 'job.finish', id });
const clear = (): CommandInput => ({ type: 'printer.clear', id: 'Manual' });
const merge = (id: string, ...parts: string[]): CommandInput => ({ type: 'part.merge', id, parts });
const setPlate = (id: string, plateId: string, fields: object = {}): CommandInput => ({
  type: 'part.setPlate',
  id,
  fileId: plateId,
  ...fields,
});
const REVISE = setPlate('Clip', FIXED, { replaces: { fileId: CLIP } });
const RENAME: CommandInput = { type: 'part.edit', id: 'Clip', name: 'Clamp' };
const remove = (id: string): CommandInput => ({ type: 'file.delete', id });
const lastActivity = () => String(shop.archive.activity.length);
const undo = (id = lastActivity()) => shop.do({ type: 'activity.undo', id });
const part = (id: string) => shop.parts.get(id)!;
const openJobs = () => shop.liveJobs().filter(({ completedAt }) => completedAt === null);

/** Gives a part a job of each kind, a running print, an order, a product with a minimum, and stock in another colour. */
function use(id: string, plateId: string, on: string): void {
  shop.do(
    job(`${id} by part`, { part: id, parts: 12, spool: 'S' }),
    job(`${id} by plate`, { fileId: plateId, copies: 2 }),
    start(`${id} by plate`, on),
    order(`${id} order`, [{ part: id, quantity: 6 }]),
    product({ id: `${id} product`, sku: id, minimumStock: 6, parts: [{ part: id, quantity: 1 }] }),
    { type: 'part.count', id, stock: 5, colour: 'Pink' },
  );
}

/** Who makes what. A minimum stock may be printed by a new job, so jobs are not told apart by id. */
const records = () => ({
  parts: [...shop.parts.values()].flatMap(({ id, name, plates, stock, lots, mergedInto }) =>
    mergedInto === null ? { id, name, plates, stock, lots } : [],
  ),
  jobs: openJobs()
    .map((open) =>
      [open.part, open.name, open.file, open.order, open.stockKey, open.copies, open.weightMg].join(),
    )
    .sort(),
  orders: [...shop.orders.values()].map(({ items, lines }) =>
    [...items, ...lines].map((item) => [item.part, item.name]),
  ),
  products: [...shop.products.values()].map(({ parts }) => parts.map((entry) => entry.part)),
  reservedMg: shop.spool('S').reservedMg,
});

describe('undo and redo', () => {
  it.each([
    ['a merge', merge('Clip', 'Big')],
    ['a new part of two', partOfFiles('Both', 'clip', 'xl')],
    ['a new name', RENAME],
    ['a quantity', setPlate('Clip', CLIP, { quantity: 5 })],
    ["another part's only plate", setPlate('Clip', XL)],
    ['a revision', REVISE],
  ])('return all work to its part after %s', (_, command) => {
    use('Clip', CLIP, 'Manual');
    use('Big', XL, 'XL');
    const before = records();
    shop.do(command);
    const after = records();
    expect(after).not.toEqual(before);
    for (const expected of [before, after, before, after]) {
      undo();
      expect(records()).toEqual(expected);
    }
  });

  it('take back any edited field', () => {
    shop.do({ type: 'part.edit', id: 'Clip', distinct: false });
    undo();
    expect(part('Clip').distinct).toBe(true);
  });

  it('move the lots of a merged part, and bring them back', () => {
    shop.do(order('O', [{ part: 'Hook', quantity: 2 }]), start('J-0001'), finish('J-0001'), clear());
    const before = records();
    shop.do(merge('Clip', 'Hook'));
    expect([part('Clip').lots, countOf(part('Clip').stock)]).toEqual([[{ print: 'P-0001', quantity: 3 }], 1]);
    undo();
    expect(records()).toEqual(before);
  });

  it("return a job that had taken the other part's plate for its printer", () => {
    shop.do(job('J', { part: 'Clip', printer: 'XL', parts: 12 }), merge('Big', 'Clip'));
    expect(shop.job('J')).toMatchObject({ fileId: XL, copies: 2 });
    expect(undo().job('J')).toMatchObject({ part: 'Clip', fileId: CLIP, copies: 6 });
  });

  it('give a job that is reopened the revision that has come since', () => {
    shop.do(job('J', { part: 'Clip', spool: 'S' }), { type: 'job.cancel', id: 'J' });
    const cancelled = lastActivity();
    shop.do(REVISE);
    expect([undo(cancelled).job('J').fileId, shop.spool('S').reservedMg]).toEqual([FIXED, 150_000]);
  });

  it('follow several changes in one batch', () => {
    use('Clip', CLIP, 'Manual');
    const before = records();
    const first = shop.archive.activity.length + 1;
    shop.do({
      type: 'batch',
      commands: [merge('Clip', 'Big'), REVISE, RENAME, partOfFiles('Apart', 'xl')],
    } as CommandInput);
    expect(new Set(openJobs().map(({ name, file }) => `${name} ${file}`))).toEqual(new Set(['Clamp fixed']));
    for (const id of [3, 2, 1, 0]) undo(String(first + id));
    expect(records()).toEqual(before);
  });
});

describe('a split', () => {
  it('takes along the revisions of a plate and the work that named it, and leaves the rest', () => {
    shop.do(
      merge('Clip', 'Big'),
      job('Named', { fileId: CLIP }),
      job('Other', { part: 'Clip', parts: 6 }),
      REVISE,
    );
    shop.do(partOfFiles('Apart', 'fixed'));
    expect(part('Apart').plates.map((entry) => entry.fileId)).toEqual([CLIP, FIXED]);
    expect(openJobs()).toMatchObject([
      { part: 'Apart', fileId: FIXED },
      { part: 'Clip', fileId: XL, copies: 1 },
    ]);
  });

  it('calls off the upload of a plate that is no longer the part', () => {
    shop.do(merge('Big', 'Hook'), order('O', [{ part: 'Big', quantity: 3 }]), start('J-0001', 'P1'));
    shop.do(partOfFiles('Apart', 'hook'));
    expect([shop.printer('P1').print, shop.job('J-0001').status]).toEqual([null, 'Queued']);
  });
});

describe('a revision', () => {
  it('calls off the upload of the old plate', () => {
    shop.do(job('J', { part: 'Clip' }), start('J', 'P1'));
    const starting = reportsOf(shop, 'P1').advance('starting');
    expect(shop.do(REVISE).try(starting).ok).toBe(false);
    expect(shop.do(start('J', 'P1')).print(shop.printer('P1').print!).fileId).toBe(FIXED);
  });

  it('lets a print of the old plate finish with its own figures', () => {
    shop.do(job('J', { part: 'Clip', parts: 10, spool: 'S' }), start('J'), REVISE, finish('J'));
    expect(shop.print('P-0001')).toMatchObject({
      fileId: CLIP,
      parts: 2,
      usedMg: 100_000,
      estimateSeconds: 3_600,
    });
    expect([shop.job('J').copies, shop.spool('S').reservedMg]).toEqual([3, 300_000]);
  });

  it('keeps a material that was chosen instead of the plate’s', () => {
    shop.do(order('O', [{ part: 'Clip', quantity: 1, material: 'PETG', colour: 'Red' }]), REVISE);
    expect(shop.job('J-0001')).toMatchObject({ fileId: FIXED, material: 'PETG', colour: 'Red' });
  });

  it('must be in the same material', () => {
    shop.do(plateFile('petg', { material: 'PETG' }));
    expect(shop.refusal({ ...REVISE, fileId: fileId('petg') } as CommandInput)).toMatchObject({
      code: 'otherMaterial',
    });
  });

  it('replaces the latest one, and can be taken back', () => {
    const current = () => part('Clip').plates.flatMap((entry) => (entry.replacedBy ? [] : entry.fileId));
    shop.do(
      REVISE,
      setPlate('Clip', HOOK, { replaces: { fileId: CLIP } }),
      setPlate('Clip', CLIP, { quantity: 9 }),
    );
    expect(current()).toEqual([HOOK]);
    shop.do(setPlate('Clip', CLIP, { replaces: { fileId: HOOK } }));
    expect(current()).toEqual([CLIP]);
  });
});

it('counts a running print by the answer to a guess, and leaves a finished one', () => {
  const GUESS = fileId('guess');
  shop.do(order('O', [{ fileId: GUESS, quantity: 9 }]), start('J-0001'), finish('J-0001'), start('J-0001'));
  shop.do(setPlate(shop.job('J-0001').part!, GUESS, { quantity: 8 }));
  expect(shop.job('J-0001').copies).toBe(2);
  shop.do(finish('J-0001'), clear());
  expect([shop.print('P-0001').parts, shop.print('P-0002').parts, shop.orders.get('O')?.state]).toEqual([
    1,
    8,
    'ready',
  ]);
});

describe('deleting a file', () => {
  it.each([
    ['a job', job('J', { fileId: CLIP, parts: 6 }), 'fileInUse'],
    ['an order', order('O', [{ fileId: CLIP, quantity: 6 }]), 'fileInUse'],
    ['a product', product({ parts: [{ fileId: CLIP, quantity: 1 }] }), 'fileNeeded'],
  ])('that %s needs is refused only if no other plate can do it', (_, command, code) => {
    expect(shop.do(command).refusal(remove(CLIP))).toMatchObject({ code });
    shop.do(merge('Clip', 'Big'));
    const clip = shop.files.get(CLIP)!;
    expect([checkDeletable(shop, clip, shop), checkDeletable(shop, clip, shop, [XL])?.code]).toEqual([
      null,
      code,
    ]);
    shop.do(remove(CLIP));
    for (const open of openJobs()) expect(open).toMatchObject({ fileId: XL, copies: 1, weightMg: 280_000 });
    expect(shop.refusal(remove(XL))).toMatchObject({ code });
  });

  it.each([
    ['the other plate is not for the assigned printer', [job('J', { part: 'Clip', printer: 'Manual' })]],
    [
      'the shop has no printer for the other plate',
      [job('J', { part: 'Clip' }), { type: 'printer.retire', id: 'XL' } as const],
    ],
    ['the other plate is not in the chosen material', [job('J', { part: 'Clip', material: 'PETG' })]],
    ['it is on a connected printer', [job('J', { part: 'Clip' }), start('J', 'P1')]],
  ])('is refused if %s', (_, commands) => {
    expect(shop.do(merge('Clip', 'Big'), ...commands).refusal(remove(CLIP))).toMatchObject({
      code: 'fileInUse',
    });
  });

  it('does not bring back a faulty revision while the part has another plate', () => {
    shop.do(merge('Clip', 'Big'), job('J', { fileId: CLIP }), REVISE, remove(FIXED));
    expect(shop.job('J').fileId).toBe(XL);
  });

  it('and adding it again gives it a part, in which its jobs can be repeated', () => {
    shop.do(job('J', { fileId: CLIP }), start('J'), finish('J'), remove(CLIP));
    expect(shop.parts.has('Clip')).toBe(false);
    shop.do(plateFile('clip', { quantity: 2 }), { type: 'job.repeat', job: 'J', id: 'K' });
    expect(shop.job('K')).toMatchObject({ fileId: CLIP, name: 'clip' });
  });
});

describe('a submitter', () => {
  const GUESS = fileId('guess');
  const ROUTES: readonly CommandInput[] = [
    RENAME,
    REVISE,
    partOfFiles('Mine', 'clip'),
    merge('Clip', 'Hook'),
    merge('Hook', 'Clip'),
    setPlate('Clip', CLIP, { quantity: 500 }),
    setPlate('Clip', HOOK),
    setPlate('Hook', CLIP),
    job('Mine', { fileId: GUESS, partsPerPlate: 500 }),
  ];
  beforeEach(() => void sentBy(SUBMITTER, shop.do(...PEOPLE, setPlate('Clip', GUESS))));

  it.each([
    ["someone else's job", job('J', { part: 'Clip' })],
    ["someone else's order", order('O', [{ part: 'Clip', quantity: 1 }])],
    ['a product', product({ parts: [{ part: 'Clip', quantity: 1 }] })],
    ['the stock', { type: 'part.count', id: 'Clip', stock: 1 } as const],
  ])('cannot change their own part once %s uses it', (_, command) => {
    shop.as(OPERATOR).do(command).as(SUBMITTER);
    const before = part('Clip');
    for (const route of ROUTES) {
      expect(shop.try(route).ok).toBe(false);
      expect(shop.try({ type: 'batch', commands: [route] } as CommandInput).ok).toBe(false);
    }
    shop.do({ ...plateFile('clip'), id: fileId('same name') });
    expect(part('Clip')).toBe(before);
  });

  it.each(ROUTES.map((route) => [route.type, route]))(
    'can use %s on a part that only their own job uses',
    (_, route) => {
      expect(
        shop
          .as(SUBMITTER)
          .do(job('J', { part: 'Clip' }))
          .refusal(route),
      ).toBe('accepted');
    },
  );

  describe('in a shop that requires approval', () => {
    beforeEach(() => {
      shop.do({ type: 'settings.edit', approvalRequired: true });
      shop.as(SUBMITTER).do(job('J', { part: 'Clip' }));
      shop.as(OPERATOR).do({ type: 'job.edit', id: 'J', spool: 'S' }).as(SUBMITTER);
    });

    it.each([
      [REVISE, 'pending'],
      [merge('Clip', 'Big'), 'pending'],
      [merge('Big', 'Clip'), 'pending'],
      [setPlate('Clip', CLIP, { quantity: 9 }), 'pending'],
      [RENAME, 'approved'],
    ])('after %j has a job that is %s', (command, approval) => {
      shop.as(OPERATOR).do({ type: 'job.approve', id: 'J' }).as(SUBMITTER).do(command);
      expect([shop.job('J').approval, shop.spool('S').reservedMg > 0]).toEqual([
        approval,
        approval === 'approved',
      ]);
    });

    it.each([REVISE, merge('Clip', 'Big'), setPlate('Clip', FIXED, { replaces: { fileId: GUESS } })])(
      'cannot slip %j past the approver',
      (command) => {
        const approve = (): CommandInput => ({
          type: 'job.approve',
          id: 'J',
          reviewed: reviewOf(shop.job('J'), part('Clip')),
        });
        const stale = approve();
        expect(shop.do(command).as(OPERATOR).refusal(stale)).toMatchObject({ code: 'changedSince' });
        expect(shop.refusal(approve())).toBe('accepted');
      },
    );
  });
});
