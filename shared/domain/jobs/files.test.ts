import { describe, expect, it } from 'vitest';
import type { PlateFilament } from '../files/schema.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { partOfFiles } from '../testing/parts.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { waitingJob } from '../testing/waiting-job.ts';
import { jobPlateFor } from '../preflight/facts.ts';

const G = 1_000;
const filament = (fields: Partial<PlateFilament>): PlateFilament => ({
  tool: 0,
  material: 'PLA',
  colourHex: null,
  weightMg: null,
  lengthMm: null,
  ...fields,
});
const stocked = () =>
  new ShopFixture().do(
    printer('MK4S', { nozzlesUm: [400] }),
    printer('Mini', { model: 'MINI+' }),
    spool('S'),
    file('clips', { plates: [plate({ objectCount: 12 })] }),
    file('mini', {
      printerModel: 'MINIIS',
      plates: [plate({ objectCount: 4, estimateSeconds: 900, filaments: [filament({ weightMg: 35 * G })] })],
    }),
    file('cura', { plates: [plate({ filaments: [filament({ material: null, lengthMm: 1_000 })] })] }),
    file('unknown', { plates: [plate({ filaments: [] })] }),
    file('project', { plates: [plate({ index: 2 }), plate({ index: 3, estimateSeconds: 60 })] }),
  );
const create = (name: string, fields: object = {}) =>
  ({ type: 'job.create', id: 'J', fileId: fileId(name), ...fields }) as const;
const CLIP = partOfFiles('clip', 'clips', 'mini');
const start = (on: string) => ({ type: 'job.start', id: 'J', printer: on, spool: 'S' }) as const;
const finish = { type: 'job.finish', id: 'J' } as const;
const undoLast = (shop: ShopFixture) =>
  ({ type: 'activity.undo', id: String(shop.archive.activity.length) }) as const;

describe('a job from a file', () => {
  it('needs nothing else', () => {
    expect(stocked().do(create('clips')).job('J')).toMatchObject({
      file: 'clips',
      plateIndex: 1,
      printerModel: 'MK4S',
      nozzleUm: 400,
      estimateSeconds: 3_600,
      partsPerPlate: 12,
      materials: [{ material: 'PLA', colour: '#000000', colourRequired: true, weightMg: 100 * G }],
    });
  });

  it('prefers the fields of the command', () => {
    const fields = { file: 'Order 7', nozzleUm: null, weightMg: 90 * G, colour: 'Black' };
    expect(stocked().do(create('clips', fields)).job('J')).toMatchObject({
      ...fields,
      materials: [{ colourRequired: true }],
    });
  });

  it('uses the first sliced plate unless another is chosen', () => {
    const shop = stocked();
    expect(shop.refusal(create('project', { plateIndex: 1 }))).toMatchObject({ params: { plates: [2, 3] } });
    expect(shop.do(create('project')).job('J').plateIndex).toBe(2);
    expect(shop.refusal({ type: 'job.edit', id: 'J', plateIndex: 3 })).toMatchObject({ code: 'otherPart' });
    expect(shop.do(create('project', { id: 'K', plateIndex: 3 })).job('K')).toMatchObject({
      file: 'project #3',
      estimateSeconds: 60,
    });
  });

  it.each([
    ['cura', {}, ['material']],
    ['unknown', {}, ['material', 'weightMg']],
    ['unknown', { material: 'PLA' }, ['weightMg']],
  ])('names what %s with %j lacks', (name, fields, missing) => {
    expect(stocked().refusal(create(name, fields))).toEqual({
      code: 'fileIncomplete',
      params: { file: name, missing },
    });
  });

  it.each([{ material: 'PLA' }, { spool: 'S' }])('turns a length into a weight given %j', (fields) => {
    expect(stocked().do(create('cura', fields)).job('J').weightMg).toBe(2_983);
  });

  it('follows another plate of its part but keeps its spool, and undo restores every override', () => {
    const shop = stocked().do(CLIP, create('clips', { spool: 'S', parts: 24, estimateSeconds: 900 }));
    const before = shop.job('J');
    shop.do({ type: 'job.edit', id: 'J', fileId: fileId('mini') });
    expect(shop.job('J')).toMatchObject({ spool: 'S', weightMg: 35 * G, copies: 6, printerModel: 'MINIIS' });
    expect(shop.do(undoLast(shop)).job('J')).toEqual(before);
  });

  it('is never open with a deleted file', () => {
    const shop = stocked().do(create('clips'), start('MK4S'), finish);
    const undoFinish = undoLast(shop);
    shop.do({ type: 'file.delete', id: fileId('clips') });
    expect(shop.refusal(undoFinish)).toMatchObject({ code: 'fileDeleted' });
    shop.do({ type: 'job.repeat', job: 'J', id: 'K' }, { type: 'job.reject', id: 'J', reason: 'Warped' });
    for (const id of ['J', 'K'])
      expect(shop.job(id)).toMatchObject({ status: 'Queued', fileId: null, weightMg: 100 * G });
  });
});

describe('a part with a plate for each printer model', () => {
  it('explains a wrong model until the printer accepts it', () => {
    const shop = stocked().do(create('clips', { printer: 'Mini' }));
    const reasons = [{ code: 'model', wants: ['MK4S'], has: 'MINI+' }];
    expect(shop.refusal(start('Mini'))).toMatchObject({ params: { reasons } });
    expect(waitingJob(shop, shop.job('J')).reasons).toEqual(reasons);
    shop.do({ type: 'printer.edit', id: 'Mini', slicerModels: ['MK4S'] }, start('Mini'));
  });

  it('explains a wrong nozzle on the right model until there is a file for it', () => {
    const shop = stocked().do(file('coarse', { nozzleUm: 600 }), create('coarse'));
    expect(waitingJob(shop, shop.job('J')).reasons).toMatchObject([{ code: 'nozzle', wantsUm: 600 }]);
    shop.do(partOfFiles('clip', 'coarse', 'clips'), start('MK4S'));
    expect(shop.print('P-0001').fileId).toBe(fileId('clips'));
  });

  it("prints the printer's file, with its weight, time and parts", () => {
    const shop = stocked().do(CLIP, create('clips', { parts: 24, spool: 'S' }), start('Mini'), finish);
    expect(shop.print('P-0001')).toMatchObject({ fileId: fileId('mini'), parts: 4, estimateSeconds: 900 });
    expect(shop.job('J')).toMatchObject({ goodParts: 4, copies: 3 });
    expect(shop.spool('S')).toMatchObject({ remainingMg: 965 * G, reservedMg: 200 * G });
  });

  it('drops the extra plate when a start on a smaller printer is undone', () => {
    const shop = stocked().do(CLIP, create('clips', { parts: 24 }));
    const before = shop.job('J');
    shop.do(start('Mini'));
    expect(shop.do(undoLast(shop)).job('J')).toEqual(before);
  });

  it('keeps a required colour when the other file numbers its tools differently', () => {
    const filaments = [filament({ material: 'PETG', weightMg: 5 }), filament({ tool: 3, weightMg: 7 })];
    const shop = stocked().do(
      file('two', { printerModel: 'MINI', plates: [plate({ filaments })] }),
      partOfFiles('clip', 'clips', 'two'),
      create('clips', { colour: 'Black' }),
    );
    expect(jobPlateFor(shop, shop.job('J'), shop.printer('Mini')).materials).toMatchObject([
      { tool: 0, material: 'PETG', colourRequired: false },
      { tool: 3, material: 'PLA', colour: 'Black', colourRequired: true, weightMg: 7 },
    ]);
  });

  it.each([
    [[create('clips', { parts: 24, spool: 'S', printer: 'Mini' })]],
    [[create('clips', { parts: 24, spool: 'S' }), { type: 'job.edit', id: 'J', printer: 'Mini' } as const]],
    [
      [
        create('mini', { parts: 24, spool: 'S', printer: 'Mini' }),
        { type: 'job.edit', id: 'J', fileId: fileId('clips') } as const,
      ],
    ],
  ])("reserves the grams of its assigned printer's plate (%#)", (commands) => {
    expect(
      stocked()
        .do(CLIP, ...commands)
        .spool('S').reservedMg,
    ).toBe(6 * 35 * G);
  });
});
