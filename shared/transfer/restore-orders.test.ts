import { expect, it } from 'vitest';
import { MAX_CLOSED_ORDERS, withoutHistory } from '../contract/full-export.ts';
import { spoolsOnOrder } from '../domain/buying/to-buy.ts';
import { type CommandInput, type InternalCommand, SingleSchema } from '../domain/commands.ts';
import type { Tables } from '../domain/state/tables.ts';
import { drain } from '../domain/steps.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { PEOPLE, SUBMITTER } from '../domain/testing/people.ts';
import { fillWith, tagOrder, TagShop } from '../domain/testing/personalised.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { CLIP_PART, ModelShop } from '../domain/testing/slicing.ts';
import { DAY_MS } from '../lib/time.ts';
import { exportShop } from './export.ts';
import { planFileSteps } from './import-file.ts';

const exported = (shop: Tables) => drain(withoutHistory([...exportShop(shop)].join('')));

function restore(text: string, into: ShopFixture) {
  const plan = drain(planFileSteps('everything', text, into));
  into.do(...plan.commands);
  return plan;
}

const LID_FILE = file('lid', { plates: [plate({ objectCount: 4 })] });

/** A shop with only what the commands add, some time after the exported one. */
function laterShop(...commands: (CommandInput | InternalCommand)[]): OrderShop {
  const empty = Object.setPrototypeOf(new ShopFixture(), OrderShop.prototype) as OrderShop;
  return empty.advance(DAY_MS).do(...commands);
}

const liveParts = (shop: Tables) => [...shop.parts.values()].filter(({ mergedInto }) => mergedInto === null);

function busyShop(): OrderShop {
  const shop = new OrderShop().do(product({ minimumStock: 2 }), {
    type: 'part.count',
    id: 'PT-0001',
    stock: 3,
  });
  shop.do(order('A', [{ sku: 'LID', quantity: 1 }], { externalId: '#1' }), {
    type: 'order.deliver',
    id: 'A',
  });
  shop.do(order('B', [{ fileId: BOX, quantity: 3 }]), order('C', [{ sku: 'NEW', quantity: 1 }]));
  return shop.printPlates('J-0002').do(order('D', [{ sku: 'LID', quantity: 1 }]));
}

it('restores orders, products and stock with their progress, once', () => {
  const shop = busyShop();
  const into = laterShop(
    file('box'),
    LID_FILE,
    printer('P1'),
    spool('S1', { totalMg: 10_000_000, priceCents: 20_000 }),
  );
  expect(restore(exported(shop), into).errors).toEqual([]);
  for (const id of ['A', 'B', 'C', 'D']) {
    const { state, externalId, good, wanted, missing, cost, expectedCost, price, unknownSkus } =
      shop.order(id);
    expect(into.order(id)).toMatchObject({
      state,
      externalId,
      good,
      wanted,
      missing,
      cost,
      expectedCost,
      price,
      unknownSkus,
    });
  }
  const { part = '' } = into.products.get('PD')?.parts[0] ?? {};
  expect(into.parts.get(part)).toEqual({ ...shop.parts.get('PT-0001'), id: part, adjustments: [] });
  expect(into.openJobs()).toMatchObject([
    { order: 'B', parts: 2 },
    { order: null, part, parts: 1 },
  ]);
  expect(restore(exported(shop), into).commands).toEqual([]);
  expect(into.printPlates('J-0002', 2).order('B').state).toBe('ready');
});

it('restores them before their files, which are needed only to print', () => {
  const into = new ShopFixture();
  expect(restore(exported(busyShop()), into).leftOut).toBeUndefined();
  const more = order('E', [{ sku: 'LID', quantity: 5 }]);
  expect([into.orders.size, into.refusal(more)]).toMatchObject([4, { code: 'partFileDeleted' }]);
  expect(into.do(LID_FILE, file('box')).refusal(more)).toBe('accepted');
  expect(into.parts.size).toBe(2);
  expect(into.job('J-0002')).toMatchObject({ order: 'B', part: 'PT-0002', fileId: BOX, parts: 2 });
});

const CLIP_FILES = ['old', 'new', 'mini'].map((name) =>
  file(name, { plates: [plate({ objectCount: null })] }),
);

/** A clip with a revision, a plate for another printer, stock in two colours, and work that names it in every way. */
const clipShop = () =>
  new ShopFixture().do(
    ...CLIP_FILES,
    order('early', [{ part: 'PT-0003', quantity: 1 }]),
    { type: 'order.cancel', id: 'early' },
    {
      type: 'part.create',
      id: 'clip',
      name: 'Clip',
      plates: [
        { fileId: fileId('old'), quantity: 4 },
        { fileId: fileId('mini'), quantity: 2 },
      ],
    },
    {
      type: 'part.setPlate',
      id: 'clip',
      fileId: fileId('new'),
      replaces: { fileId: fileId('old') },
      sameShape: true,
    },
    { type: 'part.count', id: 'clip', colour: 'Red', stock: 3 },
    { type: 'part.count', id: 'clip', colour: 'Blue', stock: 5 },
    product({ parts: [{ part: 'clip', quantity: 1 }], colours: ['Red', 'Blue'] }),
    order('A', [{ sku: 'LID', colour: 'Blue', quantity: 2 }]),
    { type: 'job.create', id: 'J', fileId: fileId('new'), parts: 8 },
  );

it.each([
  ['before', CLIP_FILES.toReversed(), []],
  ['after', [], CLIP_FILES],
  ['partly before', CLIP_FILES.slice(1), CLIP_FILES.slice(0, 1)],
])('keeps plates, revisions, quantities and colours, with the files added %s', (_, before, after) => {
  const shop = clipShop();
  const into = laterShop(...before);
  expect(restore(exported(shop), into)).not.toHaveProperty('leftOut');
  into.do(...after);
  expect(liveParts(into)).toEqual(liveParts(shop).map((part) => ({ ...part, adjustments: [] })));
  expect(into.order('A').items).toEqual(shop.orders.get('A')?.items);
  expect(into.order('early').items).toMatchObject([{ part: 'clip' }]);
  expect(into.job('J')).toMatchObject({ part: 'clip', fileId: fileId('new'), parts: 8, copies: 2 });
  expect(restore(exported(shop), into).commands).toEqual([]);
});

it('gives a job without an order its file when that arrives, and keeps its copies and filament', () => {
  const shop = new ShopFixture().do(LID_FILE, {
    type: 'job.create',
    id: 'J',
    fileId: LID,
    copies: 3,
    material: 'ASA',
    colour: 'Blue',
  });
  const into = laterShop(file('box'));
  restore(exported(shop), into);
  const { materials, estimateSeconds } = shop.job('J');
  expect(into.do(LID_FILE).job('J')).toMatchObject({ fileId: LID, copies: 3, materials, estimateSeconds });
});

it('does not give a waiting job a plate in another material that arrives first', () => {
  const [pla, petg] = ['PLA', 'PETG'].map((material) =>
    file(material, { plates: [plate({ filaments: [{ ...plate().filaments[0]!, material }] })] }),
  );
  const plates = ['PLA', 'PETG'].map((name) => ({ fileId: fileId(name), quantity: 1 }));
  const shop = new ShopFixture().do(
    pla!,
    petg!,
    { type: 'part.create', id: 'clip', name: 'Clip', plates },
    { type: 'job.create', id: 'J', fileId: fileId('PETG') },
  );
  const into = laterShop();
  restore(exported(shop), into);
  expect(into.do(pla!).job('J')).toMatchObject({ fileId: null, material: 'PETG' });
  expect(into.do(petg!).job('J')).toMatchObject({ fileId: fileId('PETG'), material: 'PETG' });
});

it('keeps what the importing shop has said about the plates, and its stock', () => {
  const plates = [{ fileId: fileId('new'), quantity: 6 }, { fileId: LID }];
  const into = laterShop(...CLIP_FILES, LID_FILE).do(
    { type: 'part.create', id: 'clip', name: 'Ours', plates },
    { type: 'part.count', id: 'clip', colour: 'Red', stock: 1 },
  );
  expect(restore(exported(clipShop()), into)).not.toHaveProperty('leftOut');
  expect(liveParts(into)).toMatchObject([
    { plates: [4, 2, 6, 4].map((quantity) => ({ quantity })), stock: [{ quantity: 4 }, { quantity: 3 }] },
  ]);
});

it('restores a delivered order whose part has been deleted, without giving it another', () => {
  const shop = new OrderShop().do(
    { type: 'part.count', id: 'PT-0002', stock: 1 },
    order('A', [{ fileId: BOX, quantity: 1 }]),
  );
  // Up to format 13, such a part went with its file.
  shop.do({ type: 'order.deliver', id: 'A' }).commit([{ table: 'parts', id: 'PT-0002', entity: null }]);
  const into = laterShop(...CLIP_FILES);
  restore(exported(shop), into);
  expect(into.order('A')).toMatchObject({ state: 'delivered', good: 1 });
  expect(into.parts.has(into.order('A').items[0]?.part)).toBe(false);
});

it('survives a file whose merges or revisions form a cycle', () => {
  const json = JSON.parse(exported(clipShop())) as {
    parts: { id: string; mergedInto: unknown; plates: object[] }[];
  };
  for (const part of json.parts) {
    part.mergedInto &&= part.id;
    part.plates = part.plates.map((entry) => ({
      ...entry,
      replacedBy: { fileId: fileId('old'), plateIndex: 1 },
    }));
  }
  const into = laterShop();
  restore(JSON.stringify(json), into);
  expect(liveParts(into)).toMatchObject([{ id: 'clip', plates: [] }]);
});

it('refuses commands with a repeated plate or a cycle of revisions', () => {
  const { commands } = drain(planFileSteps('everything', exported(clipShop()), laterShop()));
  const part = commands.find((command) => command.type === 'part.import');
  const plates = part?.plates ?? [];
  const isValid = (changed: unknown) => SingleSchema.safeParse({ ...part, plates: changed }).success;
  expect(isValid(plates)).toBe(true);
  expect(isValid([...plates, ...plates])).toBe(false);
  expect(isValid(plates.map((entry) => ({ ...entry, replacedBy: entry })))).toBe(false);
});

it('uploads every open order, and the latest thousand of the others with a warning', () => {
  const shop = new ShopFixture().do(order('open', [{ sku: 'X', quantity: 1 }]));
  for (let n = 0; n < 1_002; n += 1)
    shop.do(order(`O${n}`, [{ sku: 'X', quantity: 1 }]), { type: 'order.cancel', id: `O${n}` });
  const { orders } = JSON.parse(exported(shop)) as { orders: { id: string }[] };
  const latest = Array.from({ length: 1_000 }, (_, n) => `O${n + 2}`);
  expect(orders.map(({ id }) => id).sort()).toEqual([...latest, 'open'].sort());
  const codesFor = (source: Tables) =>
    drain(planFileSteps('everything', exported(source), new ShopFixture())).warnings.map(
      ({ reason }) => reason?.code,
    );
  expect(codesFor(shop)).toContain('oldOrders');
  expect(codesFor(busyShop())).not.toContain('oldOrders');
});

it('restores an order from a store, as the export of format 12 has it', () => {
  const shop = new OrderShop().do(product(), order('A', [{ sku: 'LID', quantity: 1 }]));
  const source = {
    store: 'S',
    ref: '7',
    number: '7',
    status: 'paid',
    modifiedAt: 1,
    paidAt: 1,
    customer: '',
  };
  const text = exported(shop).replace(
    '"source":null',
    `"source":${JSON.stringify({ ...source, lines: [], told: true })}`,
  );
  expect(text).toContain('"told":true');
  const into = laterShop(file('box'), LID_FILE);
  expect(restore(text, into).errors).toEqual([]);
  expect(into.order('A')).toMatchObject({ customer: 'Ada', wanted: 1 });
});

it("keeps a submitter's revision away from the shop's part with the same file, and gives no part to whoever has their id", () => {
  const shop = new OrderShop().do(...PEOPLE, product());
  const revise = {
    type: 'part.setPlate',
    id: 'PT-0003',
    fileId: fileId('toy'),
    replaces: { fileId: LID },
  } as const;
  shop.as(SUBMITTER).do(LID_FILE, file('toy'), revise, file('own'));
  const into = laterShop(...PEOPLE, LID_FILE, file('toy'));
  expect(restore(exported(shop), into).errors).toEqual([]);
  const { part } = into.products.get('PD')?.parts[0] ?? {};
  expect(into.parts.get(part)?.plates).toMatchObject([{ fileId: LID, replacedBy: null }]);
  expect(liveParts(into).map(({ submittedBy }) => submittedBy)).not.toContain(SUBMITTER.id);
});

it('restores bought parts, and takes none from stock a second time', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', name: 'Magnet', bought: { priceCents: 10, stock: 3 } },
    product({ boughtParts: [{ part: 'PT-0003', quantity: 4 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 3 },
    order('A', [{ sku: 'LID', quantity: 1 }]),
    { type: 'order.deliver', id: 'A' },
    { type: 'part.edit', id: 'PT-0003', bought: { priceCents: 99 } },
  );
  // Its id is taken here.
  const into = laterShop(file('box'), LID_FILE, file('other'));
  expect(restore(exported(shop), into).errors).toEqual([]);
  const magnet = liveParts(into).find(({ name }) => name === 'Magnet');
  expect(magnet?.bought).toMatchObject({ priceCents: 99, stock: -1 });
  expect(into.products.get('PD')?.boughtParts).toEqual([{ part: magnet?.id, quantity: 4 }]);
  expect(into.order('A').cost.cents).toBe(40);
});

it('restores the spools that have yet to arrive', () => {
  const shop = new OrderShop().do({ type: 'filament.markOrdered', id: 'F-0001', spools: 3 });
  const into = laterShop();
  restore(exported(shop.advance(1).do(spool('S2'))), into);
  expect(spoolsOnOrder(into, into.filaments.get('F-0001')!)).toBe(2);
});

it.each([true, false])('keeps an earlier version from printing (old parts good: %s)', (oldPartsGood) => {
  const fixed = file('fixed');
  const shop = new OrderShop().do(product(), fixed, {
    type: 'part.revise',
    id: 'PT-0001',
    plates: [{ fileId: fixed.id }],
    oldPartsGood,
  });
  const into = laterShop(LID_FILE);
  restore(exported(shop), into);
  into.do(fixed, order('A', [{ sku: 'LID', quantity: 1 }]), order('B', [{ fileId: LID, quantity: 1 }]));
  const parts = into.openJobs().map(({ part }) => into.parts.get(part)?.plates.map((entry) => entry.fileId));
  expect(parts).toEqual([[fixed.id], [fixed.id]]);
});

it('keeps a scale waiting for its corrected model, with the hold of its job', () => {
  const fixed = file('fixed');
  const shop = new ModelShop()
    .addProfile('automatic')
    .do(
      { type: 'part.slice', id: CLIP_PART, settings: { scalePercent: 200 } },
      order('A', [{ part: 'PT-0005', quantity: 1 }]),
    );
  shop.sliceAll();
  shop.do({ type: 'job.hold', id: 'J-0001', held: true }, fixed, {
    type: 'part.revise',
    id: CLIP_PART,
    plates: [{ fileId: fixed.id }],
    oldPartsGood: false,
  });
  const into = laterShop();
  expect(restore(exported(shop), into).errors).toEqual([]);
  const [item] = into.order('A').items;
  expect([item?.place?.held, into.parts.get(item?.part)?.model?.withdrawn]).toEqual([true, true]);
  expect(liveParts(into)).toHaveLength(liveParts(shop).length);
});

it('restores the usual packaging, after the parts that it names', () => {
  const packaging = [{ part: 'Mailer', quantity: 1 }];
  const shop = new ShopFixture().do(
    { type: 'part.create', id: 'Mailer', name: 'Mailer', bought: {} },
    { type: 'settings.edit', postageCents: 490, packaging },
  );
  const restored = laterShop();
  restore(exported(shop), restored);
  expect(restored.settings.get('shop')).toMatchObject({ postageCents: 490, packaging });
});

it('restores an archived order with its personalised part, and only once', () => {
  const from = new TagShop().sell('O', 'Emma').archiveAll();
  const text = exported(from);
  const shop = laterShop();
  expect(restore(text, shop).errors).toEqual([]);
  expect(shop.order('O')).toMatchObject({ state: 'delivered', items: [{ part: from.partOf('O') }] });
  expect(shop.archivedParts.get(from.partOf('O'))?.plates).toMatchObject([{ fileId: fileId('Emma') }]);
  expect(restore(text, shop).commands).toEqual([]);
});

it('leaves out the personalised parts of the orders that it leaves out, even after three years', () => {
  const from = new TagShop().sell('O', 'Emma').do(tagOrder('open', 'Ida'), ...fillWith('open', 'Ida'));
  const sold = from.orders.get('O');
  const part = from.parts.get(from.partOf('O'));
  if (!sold || !part) throw new Error('nothing was sold');
  const copy = (record: object, n: number) =>
    JSON.stringify({ ...record, createdAt: n })
      .replaceAll(part.id, `PT-old${n}`)
      .replaceAll('"O"', `"O${n}"`);
  const copies = (record: object, count: number) =>
    Array.from({ length: count }, (_, n) => `\n${copy(record, n)},`).join('');
  const text = [...exportShop(from)]
    .join('')
    .replace('"parts":[', `$&${copies(part, 54_750)}`)
    .replace('"orders":[', `$&${copies(sold, 2 * MAX_CLOSED_ORDERS)}`);
  const { parts, orders } = JSON.parse(drain(withoutHistory(text))) as Record<string, unknown[]>;
  // Besides those of the closed orders, there are the lid, the box and the open order's part.
  expect([orders?.length, parts?.length]).toEqual([MAX_CLOSED_ORDERS + 1, MAX_CLOSED_ORDERS + 3]);
});
