import { beforeEach, describe, expect, it } from 'vitest';
import { formatBlockers } from '../../contract/blocker-messages.ts';
import { OFFLINE_REPORT } from '../../contract/printer-status.ts';
import { planAgenda } from '../../dispatch/simulation.ts';
import { ENGLISH } from '../../i18n/translator.ts';
import type { Plate } from '../files/schema.ts';
import { ShopFacts, jobPlateFor } from '../preflight/facts.ts';
import { drain } from '../steps.ts';
import { fileJob } from '../testing/connected.ts';
import { automaticShop, dispatch } from '../testing/dispatch.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { partOfFiles } from '../testing/parts.ts';
import { printer, type ShopFixture } from '../testing/shop-fixture.ts';

const ID = fileId('loop');
const pla = (weightMg: number) => [{ tool: 0, material: 'PLA', colourHex: null, weightMg, lengthMm: null }];
const requiredVolume = { widthMm: null, depthMm: null, heightMm: 9.8 };
const { scan: _scan, partCount: _partCount, ...SUMMARY } = plate({ filaments: pla(2_000), requiredVolume });
const LOOPED = plate({
  filaments: pla(10_000),
  estimateSeconds: 18_000,
  objectCount: 5,
  scan: { heightMm: 35, repeats: 5 },
});
const scan = (scanned: Plate = LOOPED) => ({ type: 'file.scan' as const, id: ID, plates: [scanned] });

let shop: ShopFixture;
const queue = (fields: object = {}) => shop.do(fileJob('J', { fileId: ID, ...fields }));
const start = (anyway = false) => shop.try({ type: 'job.start', id: 'J', printer: 'P1', anyway }).ok;
function waitOfJob() {
  const statuses = new Map([['P1', { ...OFFLINE_REPORT, state: 'idle', stale: false } as const]]);
  return drain(planAgenda({ shop, statuses, now: shop.now })).jobs.get('J');
}

beforeEach(() => {
  shop = automaticShop('P1').do(file('loop', { plates: [SUMMARY] }));
});

describe('a scan', () => {
  it('replaces the figures of a job and its reservation, once', () => {
    const { reservedMg } = shop.spool('S1');
    queue({ copies: 2, spool: 'S1' }).do(scan(), scan(plate()));
    expect(shop.files.get(ID)?.plates).toEqual([LOOPED]);
    expect(shop.job('J')).toMatchObject({
      weightMg: 10_000,
      estimateSeconds: 18_000,
      partsPerPlate: 5,
      copies: 2,
    });
    expect(shop.spool('S1').reservedMg - reservedMg).toBe(20_000);
  });

  it('leaves what a person has typed', () => {
    const typed = { weightMg: 7_000, estimateSeconds: 60, partsPerPlate: 3 };
    queue(typed).do(scan());
    expect(shop.job('J')).toMatchObject(typed);
  });

  it('lets an order print fewer plates', () => {
    shop.do(
      { type: 'order.create', id: 'O', customer: 'Ada', lines: [{ fileId: ID, quantity: 10 }] },
      scan(),
    );
    expect(shop.liveJobs().find(({ order }) => order === 'O')).toMatchObject({
      parts: 10,
      copies: 2,
    });
  });

  it("updates the quantity of another plate of a job's part, but not the job", () => {
    shop.do(file('other', { printerModel: 'XL' }), partOfFiles('loop', 'other', 'loop'));
    queue({ fileId: fileId('other') }).do(scan());
    expect(shop.job('J').partsPerPlate).toBe(1);
    expect(jobPlateFor(shop, shop.job('J'), shop.printer('P1'))).toMatchObject({
      partsPerPlate: 5,
      estimateSeconds: 18_000,
    });
  });

  it('leaves a finished print as it was', () => {
    shop.do(printer('Manual'));
    queue({ parts: 6 }).do({ type: 'job.start', id: 'J', printer: 'Manual', spool: 'S2', anyway: true });
    shop.do({ type: 'job.finish', id: 'J' }, scan());
    expect(shop.job('J')).toMatchObject({ goodParts: 1, copies: 2 });
  });

  it("updates a print that was started by hand, which gets no ejection from the summary's height", () => {
    shop.do({
      type: 'printer.edit',
      id: 'P1',
      selfClearing: true,
      clears: 'plate',
      ejectSnippet: 'G1 Z{max_layer_z + 5}',
    });
    queue();
    expect(start()).toBe(true);
    shop.do(scan());
    expect(shop.prints.get(shop.printer('P1').print)).toMatchObject({
      parts: 5,
      materials: [{ weightMg: 10_000, plannedMg: 10_000 }],
      attempt: { ejection: { obstacle: 'heightUnknown', addedText: '' } },
    });
    expect(shop.spool('S1').printingMg).toBe(10_000);
  });
});

it('starts no plate whose hotends are unread, even by hand, and then keeps what its scan had found', () => {
  shop = automaticShop('P1').do(file('loop', { plates: [{ ...LOOPED, hotendsUnread: true }] }));
  queue();
  expect([start(true), shop.try(dispatch(shop, 'J')).ok]).toEqual([false, false]);
  const place = { side: 'right', hotend: { group: 1, flow: 'High Flow' } } as const;
  const read = { ...SUMMARY, filaments: pla(2_000).map((filament) => ({ ...filament, ...place })) };
  // Every computer that has the file reads it.
  shop.do(scan(read), scan(read));
  expect(shop.files.get(ID)?.plates).toEqual([{ ...LOOPED, filaments: [{ ...pla(10_000)[0], ...place }] }]);
  expect(start()).toBe(true);
});

describe('an automatic start', () => {
  it('waits for the scan, even one that tells nothing', () => {
    queue();
    expect([waitOfJob(), shop.try(dispatch(shop, 'J')).ok]).toEqual([{ code: 'unscanned' }, false]);
    shop.do(scan({ ...SUMMARY, scan: { heightMm: null, repeats: 1 } }));
    expect(shop.try(dispatch(shop, 'J')).ok).toBe(true);
  });

  it('waits until a person accepts a file that may be cut', () => {
    queue().do(scan({ ...LOOPED, mayBeCut: true }));
    const { blockers } = new ShopFacts(shop).compatibility(shop.job('J'), shop.printer('P1'));
    expect(formatBlockers(ENGLISH, blockers)).toMatch(/may be incomplete .*accept it/);
    expect(shop.try(dispatch(shop, 'J')).ok).toBe(false);
    shop.do({ type: 'file.edit', id: ID, acceptedAsWhole: true });
    expect(shop.try(dispatch(shop, 'J')).ok).toBe(true);
  });
});

it('lets a person start a file that may be cut, after a warning', () => {
  queue().do(scan({ ...LOOPED, mayBeCut: true }));
  expect([start(), start(true)]).toEqual([false, true]);
});

it('adds only the objects to an earlier release’s scan', () => {
  const objects = [{ x: [1, 9], y: [1, 9], heightMm: 35 } as const];
  const old = automaticShop('P1').do(file('loop', { plates: [LOOPED] }));
  old.do(scan(plate({ scan: { heightMm: 1, repeats: 1, objects } })));
  expect(old.files.get(ID)?.plates).toEqual([{ ...LOOPED, scan: { ...LOOPED.scan, objects } }]);
});
