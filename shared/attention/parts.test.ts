import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../domain/commands.ts';
import { waitingCopies } from '../domain/jobs/schema.ts';
import { platesOf } from '../domain/parts/plates.ts';
import { file, fileId, model, plate, slicerReport } from '../domain/testing/files.ts';
import { order, product } from '../domain/testing/orders.ts';
import { CLIP, CLIP_PART, ModelShop } from '../domain/testing/slicing.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { orderOutlook } from '../dispatch/order-outlook.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { partItems } from './parts.ts';
import { suggestionItems } from './same-part.ts';

const MODELS = ['MK4S', 'MINIIS', 'COREONE', 'XL5', 'K1C', 'P1S'];
const sliced = (name: string, model = 'MK4S') => `${name}_0.2mm_PLA_${model}_2h5m`;
const add = (name: string, model = 'MK4S', spec = {}) => plateFile(sliced(name, model), { model, ...spec });
const idOf = (name: string, model?: string) => fileId(sliced(name, model));
const queue = (id: string, name: string, fields = {}): CommandInput => ({
  type: 'job.create',
  id,
  fileId: idOf(name),
  ...fields,
});
const project = (name: string, model: string) =>
  file(sliced(name, model), { printerModel: model, plates: [plate(), plate({ index: 2 })] });
const guessed = (name: string, model = 'MK4S') =>
  file(sliced(name, model), { printerModel: model, plates: [plate({ objectCount: null })] });

/** Answers the only question. */
function answer(shop: ShopFixture, reply: 'yes' | 'no'): ShopFixture {
  const items = suggestionItems(shop);
  expect(items).toHaveLength(1);
  shop.do({ type: 'batch', commands: items[0]?.[reply] ?? [] });
  expect(suggestionItems(shop)).toEqual([]);
  return shop;
}

/** Each part's name and number of current plates. */
const library = (shop: ShopFixture) =>
  [...shop.parts.values()]
    .filter(({ plates }) => plates.length > 0)
    .map((part) => `${part.name}: ${platesOf(shop, part).length}`);

const waiting = (shop: ShopFixture) =>
  shop
    .liveJobs()
    .filter((job) => job.completedAt === null && waitingCopies(job) > 0)
    .map((job) => `${waitingCopies(job)} × ${job.file.split('_')[0]}`);

describe('plates for other printers', () => {
  it('makes one part of six files with one answer, and none without', () => {
    const shop = new ShopFixture().do(...MODELS.map((model) => add('clip', model)));
    expect(library(shop)).toHaveLength(6);
    expect(partItems(shop)).toEqual([]);
    expect(library(answer(shop, 'yes'))).toEqual(['clip: 6']);
  });

  it('finds a renamed part by its files and by its new name', () => {
    const shop = new ShopFixture().do(
      add('clip'),
      { type: 'part.edit', id: 'PT-0001', name: 'Cable holder' },
      add('clip', 'K1C'),
      add('cable_holder', 'P1S'),
    );
    expect(library(answer(shop, 'yes'))).toEqual(['Cable holder: 3']);
  });

  it("keeps a project's plates apart, and asks once for all of them", () => {
    const shop = new ShopFixture().do(project('box', 'MK4S'));
    expect(suggestionItems(shop)).toEqual([]);
    shop.do(...MODELS.slice(1).map((model) => project('box', model)));
    expect(library(answer(shop, 'yes'))).toEqual(['box #1: 6', 'box #2: 6']);
  });

  it.each([
    ['another quantity', add('clip v2', 'MK4S', { quantity: 8 })],
    ['another material', add('clip v2', 'MK4S', { material: 'PETG' })],
    ['another nozzle', file('clip v2', { nozzleUm: 600 })],
  ])('takes %s for another plate, not a revision', (_, second) => {
    expect(library(answer(new ShopFixture().do(add('clip'), second), 'yes'))).toEqual(['clip: 2']);
  });

  it('does not ask about other names, or again after a no or a split', () => {
    const shop = new ShopFixture().do(add('clip'), add('clip 2'), add('clips'), add('clip', 'K1C'));
    expect(library(answer(shop, 'no'))).toHaveLength(4);
    shop.do(
      { type: 'part.merge', id: 'PT-0001', parts: ['PT-0004'] },
      { type: 'part.create', name: 'clip', plates: [{ fileId: idOf('clip', 'K1C') }] },
    );
    expect(suggestionItems(shop)).toEqual([]);
  });

  it('is on Today while copies wait that could use the other printer', () => {
    const shop = new ShopFixture().do(add('clip'), queue('J', 'clip'), add('clip', 'K1C'));
    expect(partItems(shop)).toMatchObject([{ kind: 'samePart', severity: 'notice', models: ['K1C'] }]);
  });
});

describe('revisions', () => {
  const corrected = (fields = {}) =>
    new ShopFixture()
      .do(printer('P1'), spool('S1'), add('clip'), queue('old', 'clip', { copies: 5 }))
      .advance(1_000)
      .do(add('clip v2'), queue('new', 'clip v2', fields));

  it('replaces the waiting copies, and prints no more than were asked for', () => {
    const shop = corrected();
    expect(partItems(shop).map((item) => formatItem(ENGLISH, item))).toEqual([
      {
        title: 'A new version?',
        detail: '5 copies of the old version are waiting.',
        file: sliced('clip v2'),
      },
    ]);
    expect(waiting(answer(shop, 'yes'))).toEqual(['5 × clip v2']);
    expect(library(shop)).toEqual(['clip: 1']);
  });

  it('keeps both on request', () => {
    expect(waiting(answer(corrected(), 'no'))).toEqual(['5 × clip', '1 × clip v2']);
  });

  it('counts a correction that has already started as one of the copies', () => {
    const shop = corrected().do({ type: 'job.start', id: 'new', printer: 'P1', spool: 'S1', anyway: true });
    expect(waiting(answer(shop, 'yes'))).toEqual(['4 × clip v2']);
    expect(shop.job('new').running).toBe(1);
  });

  it.each([
    [{ copies: 3 }, '3 × clip v2'],
    [{ customer: 'Ada' }, '1 × clip v2'],
  ])('keeps a new job with %j, which somebody asked for', (fields, kept) => {
    expect(waiting(answer(corrected(fields), 'yes'))).toEqual(['5 × clip v2', kept]);
  });

  it('goes to the last of several corrections', () => {
    const shop = corrected().advance(1_000).do(add('clip v3'), queue('newer', 'clip v3'));
    expect(waiting(answer(shop, 'yes'))).toEqual(['5 × clip v3']);
  });

  it("replaces an order's copies", () => {
    const shop = new ShopFixture().do(
      add('clip'),
      order('O', [{ fileId: idOf('clip'), quantity: 3 }]),
      add('clip fixed'),
      queue('new', 'clip fixed'),
    );
    expect(waiting(answer(shop, 'yes'))).toEqual(['3 × clip fixed']);
  });

  it('leaves Today and the new job alone if no old copy waits', () => {
    const shop = corrected().do({ type: 'job.cancel', id: 'old' });
    expect(partItems(shop)).toEqual([]);
    expect(waiting(answer(shop, 'yes'))).toEqual(['1 × clip v2']);
  });

  it('is undone as a whole', () => {
    const shop = corrected();
    const result = shop.try({ type: 'batch', commands: suggestionItems(shop)[0]?.yes ?? [] });
    const [before = 0, last = 0] = (result.ok && result.activityRange) || [];
    for (let id = last; id > before; id--) shop.do({ type: 'activity.undo', id: String(id) });
    expect(waiting(shop)).toEqual(['5 × clip', '1 × clip v2']);
    expect(partItems(shop)).toHaveLength(1);
  });
});

describe('guessed quantities', () => {
  const nuts = { fileId: idOf('nut'), quantity: 8 };
  const set = (model: string, quantity: number): CommandInput => ({
    type: 'part.setPlate',
    id: 'PT-0001',
    fileId: idOf('nut', model),
    quantity,
  });

  it('asks nothing about a plain job', () => {
    expect(partItems(new ShopFixture().do(guessed('nut'), queue('J', 'nut')))).toEqual([]);
  });

  it('asks once for two orders, whose work goes on meanwhile', () => {
    const shop = new ShopFixture().do(guessed('nut'), order('A', [nuts]), order('B', [nuts]));
    expect(partItems(shop)).toMatchObject([{ id: 'quantity/PT-0001', severity: 'task' }]);
    expect(waiting(shop)).toEqual(['8 × nut', '8 × nut']);
    shop.do(set('MK4S', 4));
    expect(partItems(shop)).toEqual([]);
    expect(waiting(shop)).toEqual(['2 × nut', '2 × nut']);
  });

  it("goes through a product's plates in one row, and accepts 1 as an answer", () => {
    const shop = new ShopFixture().do(guessed('nut'), guessed('nut', 'K1C'), product({ parts: [nuts] }));
    answer(shop, 'yes');
    expect(partItems(shop)).toMatchObject([{ source: { id: idOf('nut') } }]);
    expect(partItems(shop.do(set('MK4S', 1)))).toMatchObject([{ source: { id: idOf('nut', 'K1C') } }]);
    expect(partItems(shop.do(set('K1C', 6)))).toEqual([]);
  });
});

describe('a model that an order waits for', () => {
  const ordered = () => new ModelShop().do(order('O', [{ fileId: CLIP, quantity: 5, material: 'PLA' }]));
  const rows = (shop: ModelShop) =>
    partItems(shop).map((item) => {
      const { title, detail } = formatItem(ENGLISH, item);
      return [item.severity, item.action, title, detail];
    });

  it('is on Today with the reason for each wait, until it has a job', () => {
    const shop = ordered();
    expect(rows(shop)).toEqual([
      ['task', 'openPart', 'To slice', 'Slice it by hand, or add a profile for PLA in Settings. · Ada'],
    ]);
    expect(rows(shop.addProfile('review'))).toEqual([['notice', 'openPart', 'To slice', 'Slicing… · Ada']]);
    shop.do(slicerReport(null));
    expect(rows(shop)).toEqual([
      ['task', 'openPart', 'To slice', expect.stringMatching(/has PrusaSlicer.+by hand/)],
    ]);
    shop.sliceAll();
    expect(rows(shop)).toEqual([
      ['task', 'review', 'Check the slice', 'Sliced. It prints once you approve it. · Ada'],
    ]);
    expect(rows(shop.do({ type: 'part.approve', id: CLIP_PART }))).toEqual([]);
  });

  it('says elsewhere too that its slice waits for approval', () => {
    const shop = ordered().addProfile('review');
    const obstacle = () =>
      [...shop.orders.values()].map((stored) => orderOutlook(shop, stored, { jobs: new Map(), now: 0 }))[0]
        ?.obstacle;
    expect(obstacle()).toEqual({ code: 'toSlice', names: ['clip'] });
    shop.sliceAll();
    expect(obstacle()).toEqual({ code: 'toReview', names: ['clip'] });
  });

  it('is not on Today for a quote', () => {
    const shop = new ModelShop().addProfile('review').do({ type: 'part.slice', id: CLIP_PART, quantity: 1 });
    shop.sliceAll();
    expect(rows(shop)).toEqual([]);
  });

  it('is offered the file that comes back, whose own job gives way to the order’s', () => {
    const sliced = plateFile('clip_0.4n_0.2mm_PLA_MK4S_48m.gcode');
    const shop = ordered().do(sliced, { type: 'job.create', fileId: sliced.id });
    expect(partItems(shop)).toMatchObject([
      { kind: 'samePart', severity: 'task', subject: { id: CLIP_PART } },
    ]);
    shop.do({ type: 'batch', commands: suggestionItems(shop)[0]?.yes ?? [] });
    expect(shop.openJobs()).toMatchObject([{ order: 'O', parts: 5 }]);
  });

  it('is not taken for another customer’s model of the same name', () => {
    const other = order('B', [{ fileId: fileId('clip (1).stl'), quantity: 1 }], { customer: 'Bo' });
    expect(suggestionItems(ordered().do(model('clip (1).stl'), other))).toEqual([]);
  });
});

describe('a project with named plates', () => {
  const caddy = (name: string, ...names: (string | undefined)[]) =>
    file(name, { plates: names.map((own, n) => plate({ index: n + 1, ...(own && { name: own }) })) });

  it.each([
    ['caddy.gcode.3mf', ['Tray', 'Cover'], ['caddy Tray', 'caddy Cover']],
    ['caddy.gcode.3mf', ['Clip', 'Clip', undefined], ['caddy Clip #1', 'caddy Clip #2', 'caddy #3']],
    ['caddy.gcode.3mf', ['Cover'], ['caddy Cover']],
    ['caddy_cover.gcode.3mf', ['Cover'], ['caddy cover']],
  ])('names the parts of %s after %j', (name, names, expected) => {
    const { parts } = new ShopFixture().do(caddy(name, ...names));
    expect([...parts.values()].map((part) => part.name)).toEqual(expected);
  });

  it.each([[['Tray', 'Cover']], [[undefined, undefined]]])('is one question as a revision of %j', (names) => {
    const shop = new ShopFixture().do(
      caddy('caddy.gcode.3mf', ...names),
      caddy('caddy v2.gcode.3mf', 'Tray', 'Cover'),
    );
    expect(library(answer(shop, 'yes'))).toHaveLength(2);
  });
});

it('asks how many a plate makes once its doubtful count matters', () => {
  const shop = new ShopFixture().do(
    file('clips', { plates: [plate({ objectCount: 13, partCount: 1, countInDoubt: true })] }),
  );
  expect(partItems(shop)).toEqual([]);
  shop.do({ type: 'order.create', customer: 'Ada', lines: [{ fileId: fileId('clips'), quantity: 24 }] });
  expect(partItems(shop)).toMatchObject([{ kind: 'quantity' }]);
});

it('says that a profile has failed its test before anything is ordered, and only once afterwards', () => {
  const profile = file('studio', { slicer: 'BambuStudio', slicerVersion: '02.08.01.55', format: '3mf' });
  const problem = { code: 'otherGcode', detail: 'machine_start_gcode' } as const;
  const shop = new ModelShop().do(
    slicerReport('2.8', 'BambuStudio'),
    profile,
    { type: 'file.edit', id: profile.id, profile: 'review' },
    { type: 'slicer.test', id: 'node-1', profile: profile.id, build: '2.8', version: '2.8', problem },
  );
  expect(partItems(shop)).toMatchObject([{ kind: 'failedProfile', profile: { name: 'studio' }, problem }]);
  shop.do(order('O', [{ part: CLIP_PART, quantity: 1 }]));
  expect(partItems(shop)).toMatchObject([{ kind: 'toSlice', state: { problem, isTest: true } }]);
});
