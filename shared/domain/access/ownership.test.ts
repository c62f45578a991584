import { beforeEach, describe, expect, it } from 'vitest';
import { suggestions } from '../parts/suggestions.ts';
import { file, fileId, model, plate } from '../testing/files.ts';
import { order, product } from '../testing/orders.ts';
import { OPERATOR, PEOPLE, SUBMITTER as SAM, user } from '../testing/people.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';
import type { Principal } from './permissions.ts';

const KIM = { kind: 'user', id: 'U-0005' } as const;
const TAG = fileId('tag');

let shop: ShopFixture;
beforeEach(() => {
  shop = new ShopFixture().do(...PEOPLE, user('Kim', 'submitter'), printer('P'));
});

/** Uploads the contents called `contents` under `name`, and queues them as job `name`. */
const send = (sender: Principal, contents: string, name: string, id = name) =>
  shop.as(sender).do({ ...file(contents), name }, { type: 'job.create', id, fileId: fileId(contents) });
const partsNow = () => [...shop.parts.values()].map(({ name, submittedBy }) => `${name} ${submittedBy}`);

describe('the same contents from several people', () => {
  beforeEach(() => {
    send(SAM, 'tag', 'sam.gcode');
    send(KIM, 'tag', 'kim.gcode');
    send(OPERATOR, 'tag', 'shop.gcode');
  });

  it('are one file, and a part with its own name for each', () => {
    send(KIM, 'tag', 'kim.gcode', 'again');
    expect([...shop.files.keys()]).toEqual([TAG]);
    expect(partsNow()).toEqual(['sam U-0003', 'kim U-0005', 'shop null']);
    expect(shop.liveJobs().map((job) => `${job.name} ${job.file} ${job.part}`)).toEqual([
      'sam sam.gcode PT-0001',
      'kim kim.gcode PT-0002',
      'shop shop.gcode PT-0003',
      'kim kim.gcode PT-0002',
    ]);
  });

  it('are counted, replaced and renamed separately', () => {
    const others = () => [shop.job('sam.gcode'), shop.job('shop.gcode')];
    const before = others();
    shop
      .as(KIM)
      .do(
        file('fixed'),
        { type: 'part.setPlate', id: 'PT-0002', fileId: TAG, quantity: 50 },
        { type: 'part.setPlate', id: 'PT-0002', fileId: fileId('fixed'), replaces: { fileId: TAG } },
        { type: 'part.edit', id: 'PT-0002', name: 'Mine' },
      );
    expect(shop.job('kim.gcode')).toMatchObject({ name: 'Mine', fileId: fileId('fixed') });
    expect(others()).toEqual(before);
  });

  it("stay in each person's order when their part changes", () => {
    shop
      .as(KIM)
      .do(order('O', [{ fileId: TAG, quantity: 1 }]), { type: 'part.edit', id: 'PT-0002', name: 'Mine' });
    expect(shop.orders.get('O')?.items).toMatchObject([{ part: 'PT-0002', name: 'Mine' }]);
  });

  it('can be deleted for one of them, and go with the last', () => {
    const remove = (...parts: string[]) => shop.refusal({ type: 'file.delete', id: TAG, parts });
    expect(remove('PT-0001')).toMatchObject({ code: 'fileInUse', params: { job: 'sam.gcode' } });
    shop.do({ type: 'job.cancel', id: 'sam.gcode' });
    expect(remove('PT-0001')).toBe('accepted');
    expect([partsNow(), shop.files.size]).toEqual([['kim U-0005', 'shop null'], 1]);
    shop.do({ type: 'job.cancel', id: 'kim.gcode' }, { type: 'job.cancel', id: 'shop.gcode' });
    expect([remove('PT-0002', 'PT-0003'), shop.files.size]).toEqual(['accepted', 0]);
  });

  it('are one plate once an operator has merged their parts', () => {
    shop.do({ type: 'part.merge', id: 'PT-0003', parts: ['PT-0001'] });
    expect(shop.parts.get('PT-0003')?.plates).toHaveLength(1);
    expect(shop.as(SAM).refusal({ type: 'part.edit', id: 'PT-0001', name: 'Mine' })).toMatchObject({
      code: 'notYours',
    });
  });
});

it("gives each person's job the figures of a scan", () => {
  for (const [sender, id] of [
    [SAM, 'A'],
    [KIM, 'B'],
  ] as const)
    shop
      .as(sender)
      .do(file('tag', { plates: [plate({ scan: undefined })] }), { type: 'job.create', id, fileId: TAG });
  shop.as().do({ type: 'file.scan', id: TAG, plates: [plate({ estimateSeconds: 60, objectCount: 4 })] });
  const scanned = { estimateSeconds: 60, partsPerPlate: 4 };
  expect([shop.job('A'), shop.job('B')]).toMatchObject([scanned, scanned]);
});

describe('a file with the name of an earlier one', () => {
  it.each([
    ['Kim', 'Sam', KIM, SAM, 0],
    ['Kim', 'the shop', KIM, OPERATOR, 0],
    ['the shop', 'Kim', OPERATOR, KIM, 0],
    ['Kim', 'Kim', KIM, KIM, 1],
    ['the shop', 'the shop', OPERATOR, OPERATOR, 1],
  ] as const)('from %s, after one from %s', (_later, _earlier, later, earlier, offers) => {
    send(earlier, 'one', 'nametag.gcode', 'A');
    send(later, 'two', 'nametag.gcode', 'B');
    expect(suggestions(shop)).toHaveLength(offers);
  });

  it("is the shop's new version, although a submitter's model with that name has been sliced since", () => {
    send(OPERATOR, 'one', 'nametag.gcode', 'A');
    shop
      .as(SAM)
      .do(model('nametag.stl'), file('own'), { type: 'part.setPlate', id: 'PT-0002', fileId: fileId('own') });
    expect(suggestions(send(OPERATOR, 'two', 'nametag.gcode', 'B'))).toMatchObject([
      [{ part: { id: 'PT-0001' } }],
    ]);
  });

  it("is offered to a submitter's model only if they or the shop have sliced it", () => {
    shop.as(SAM).do(model('nametag.stl'));
    expect(suggestions(send(KIM, 'one', 'nametag.gcode', 'A'))).toEqual([]);
    expect(suggestions(send(OPERATOR, 'two', 'nametag.gcode', 'B'))).toMatchObject([
      [{ part: { submittedBy: SAM.id }, others: [{ submittedBy: null }] }],
    ]);
  });
});

describe('a submitter', () => {
  it("cannot replace the shop's plate, even with the same file and before anyone has ordered it", () => {
    shop.as(OPERATOR).do(file('bracket')).as(SAM).do(file('bracket'), file('toy'));
    const replace = { fileId: fileId('toy'), replaces: { fileId: fileId('bracket') } };
    expect(shop.refusal({ type: 'part.setPlate', id: 'PT-0001', ...replace })).toMatchObject({
      code: 'notYours',
    });
    shop.do({ type: 'part.setPlate', id: 'PT-0002', ...replace });
    shop.as(OPERATOR).do(order('O', [{ fileId: fileId('bracket'), quantity: 50 }]));
    expect(shop.liveJobs()).toMatchObject([{ part: 'PT-0001', fileId: fileId('bracket') }]);
  });

  it.each(['woocommerce:78', 'taken'])('cannot give an order the external id %s', (externalId) => {
    shop
      .as(OPERATOR)
      .do(file('lid'), order('O', [{ part: 'PT-0001', quantity: 1 }], { externalId: 'taken' }));
    shop.as(SAM).do(file('toy'));
    expect(shop.refusal(order('P', [{ part: 'PT-0002', quantity: 1 }], { externalId }))).toEqual({
      code: 'forbidden',
      params: { permission: 'jobs.manage' },
    });
  });

  it.each(['LID', 'UNKNOWN'])('cannot order the product %s', (sku) => {
    shop.as(OPERATOR).do(file('lid'), product());
    expect(shop.as(SAM).refusal(order('O', [{ sku, quantity: 1 }]))).toMatchObject({ code: 'notYours' });
  });
});
