import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { omitUndefined } from '../fields.ts';
import type { Change } from '../model.ts';
import { MESH_LOSSES } from '../files/schema.ts';
import { file, fileId, model, NO_SLICER, slicerReport } from '../testing/files.ts';
import { order, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { OPERATOR, PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { printer } from '../testing/shop-fixture.ts';
import { CLIP, CLIP_PART, ModelShop, ofTask } from '../testing/slicing.ts';
import { mainMaterial, materialOf, platesOf } from '../parts/plates.ts';
import { AS_DRAWN } from '../parts/schema.ts';
import { nameForSlicer, suggestions } from '../parts/suggestions.ts';
import { likelyUnit, modelWarnings, printedSize } from './models.ts';
import { demandsOf, profilesOf, slicingState, type Task, tasksOf } from './tasks.ts';

const clips = (quantity: number, id = 'O', material: string | null = 'PLA') =>
  order(id, [{ fileId: CLIP, quantity, material }]);
const approve = { type: 'part.approve', id: CLIP_PART } as const;
const jobsIn = (shop: ModelShop) => shop.openJobs().map(({ parts, partsPerPlate }) => [parts, partsPerPlate]);

function onlyTask(shop: ModelShop): Task {
  const [task, ...others] = tasksOf(shop);
  if (task === undefined || others.length > 0) throw new Error('expected one task');
  return task;
}

describe('a model', () => {
  it('becomes a part that can be ordered, and waits without a job', () => {
    const shop = new ModelShop().do(clips(5));
    expect(shop.clip()).toMatchObject({ name: 'clip', plates: [], model: { fileId: CLIP, meshId: CLIP } });
    expect(shop.order('O')).toMatchObject({ state: 'open', missing: 0, items: [{ toSlice: 5 }] });
    expect(shop.order('O').expectedCost).toEqual({ cents: null, complete: false });
    expect(shop.stateOf()).toEqual({ code: 'noProfile' });
    expect(shop.openJobs()).toEqual([]);
  });

  it('cannot be queued without a plate, nor be deleted while an order waits for it', () => {
    const shop = new ModelShop().do(clips(5));
    expect(shop.refusal({ type: 'job.create', fileId: CLIP })).toMatchObject({ code: 'notSlicedYet' });
    expect(shop.refusal({ type: 'file.delete', id: CLIP })).toMatchObject({ code: 'fileNeeded' });
    shop.do({ type: 'order.cancel', id: 'O' }, { type: 'file.delete', id: CLIP });
    expect(shop.parts.has(CLIP_PART)).toBe(false);
  });

  it('is queued once a file that was sliced by hand joins its part', () => {
    const shop = new ModelShop().do(clips(5), plateFile('clip-petg', { material: 'PETG' }));
    shop.do({ type: 'part.setPlate', id: CLIP_PART, fileId: fileId('clip-petg') });
    expect(shop.openJobs()).toEqual([]);
    shop.do(plateFile('clip-pla', { quantity: 2 }), {
      type: 'part.merge',
      id: CLIP_PART,
      parts: ['PT-0005'],
    });
    expect(jobsIn(shop)).toEqual([[5, 2]]);
    shop.undo();
    expect(shop.order('O')).toMatchObject({ missing: 0, openJobs: [], items: [{ toSlice: 5 }] });
  });

  it('is offered its own sliced file when a newer model has the same name', () => {
    const shop = new ModelShop();
    expect(nameForSlicer(shop, shop.clip())).toBe('clip');
    shop.do({ ...model('other.stl'), name: 'Clip (1).stl' });
    const name = `${nameForSlicer(shop, shop.clip())}_0.4n_0.2mm_PLA_MK4S_48m.gcode`;
    expect(suggestions(shop.do({ ...plateFile('mine'), name }))).toMatchObject([
      [{ part: { id: CLIP_PART } }],
    ]);
  });

  it('takes its orders along when it joins another part, and back again', () => {
    const shop = new ModelShop().do(clips(5), { type: 'part.merge', id: 'PT-0001', parts: [CLIP_PART] });
    expect(jobsIn(shop)).toEqual([[5, 4]]);
    expect(shop.undo().order('O')).toMatchObject({
      openJobs: [],
      items: [{ part: CLIP_PART, toSlice: 5 }],
    });
  });

  it('is taken from stock, and needs no slicing then', () => {
    const shop = new ModelShop().addProfile('automatic').do(clips(5));
    shop.do({ type: 'part.count', id: CLIP_PART, stock: 5, material: 'PLA' });
    expect(shop.order('O').state).toBe('ready');
    expect(tasksOf(shop)).toEqual([]);
  });

  it('stays the only model of its part', () => {
    const shop = new ModelShop().do(model('other.stl'));
    expect(shop.refusal({ type: 'part.merge', id: CLIP_PART, parts: ['PT-0004'] })).toMatchObject({
      code: 'twoModels',
    });
  });

  it('leaves its approved plates behind when it is deleted', () => {
    const shop = new ModelShop().addProfile('automatic').do(clips(5));
    shop.sliceAll();
    shop.do({ type: 'file.delete', id: CLIP });
    expect(shop.openJobs()).toMatchObject([{ parts: 5, fileId: fileId('slice-1') }]);
  });

  it.each([
    [[40, 20, 10], null],
    [[10, 10, 10], null],
    [[12, 12, 3], null],
    [[5, 5, 5], 'inches'],
    [[7.25, 4.5, 3.75], 'inches'],
    [[11, 8.5, 2], 'inches'],
    [[2, 1, 0.5], 'inches'],
    [[8, 3, 0.2], 'inches'],
    [[0.04, 0.02, 0.01], 'metres'],
  ])('of %j seems to be in %s', (sizeMm, unit) => {
    const mesh = { sizeMm, triangles: 12, isOpen: false };
    expect(likelyUnit(mesh, AS_DRAWN)).toBe(unit);
    expect(likelyUnit(mesh, { ...AS_DRAWN, scalePercent: 2_540 })).toBeNull();
  });

  it('with objects that lie far apart is to be sliced by hand, and not scaled', () => {
    const shop = new ModelShop().do({ type: 'printer.edit', id: 'P1', widthMm: 250, depthMm: 210 });
    const mesh = { sizeMm: [235, 235, 20], triangles: 24, isOpen: false, objects: 2 };
    expect(modelWarnings(mesh, AS_DRAWN, shop.printers.values())).toEqual(['spreadOut']);
  });

  it('fits a printer in the position and size that it is printed in', () => {
    const shop = new ModelShop().do({
      type: 'printer.edit',
      id: 'P1',
      widthMm: 250,
      depthMm: 210,
      heightMm: 220,
    });
    const mesh = { sizeMm: [20, 30, 240], triangles: 12, isOpen: true };
    expect(modelWarnings(mesh, AS_DRAWN, shop.printers.values())).toEqual(['fitsNoPrinter', 'open']);
    expect(printedSize(mesh, { ...AS_DRAWN, down: 'front', scalePercent: 50 })).toEqual([10, 120, 15]);
    expect(modelWarnings(mesh, { ...AS_DRAWN, down: 'front' }, shop.printers.values())).toEqual(['open']);
  });
});

describe('a profile', () => {
  it('needs a file from a slicer that PrintRaft runs, replaces the one for the same setup, and keeps its file', () => {
    const shop = new ModelShop().addProfile('review').addProfile('review', 'MK4S', 'PETG');
    shop.do(file('cura', { slicer: 'Cura' }), {
      type: 'file.edit',
      id: fileId('box'),
      profile: 'automatic',
    });
    expect(profilesOf(shop).map(({ name }) => name)).toEqual(['box', 'MK4S-PETG']);
    for (const id of [fileId('cura'), CLIP])
      expect(shop.refusal({ type: 'file.edit', id, profile: 'review' })).toMatchObject({
        code: 'notProfile',
      });
    expect(shop.refusal({ type: 'file.delete', id: fileId('box') })).toMatchObject({ code: 'fileIsProfile' });
    expect(profilesOf(shop.undo()).map(({ name }) => name)).toEqual(['MK4S-PLA', 'MK4S-PETG']);
  });
});

describe('automatic slicing', () => {
  it('makes a plate for each of the shop’s printer models that has a profile in the material', () => {
    const shop = new ModelShop().do(printer('P2', { model: 'MINI' }));
    shop.addProfile('automatic').addProfile('automatic', 'MINI').addProfile('automatic', 'XL');
    shop.addProfile('automatic', 'MK4S', 'PETG');
    expect(tasksOf(shop)).toEqual([]);
    expect(shop.do(clips(5)).sliceAll()).toEqual(['MK4S 5', 'MINI 5']);
    expect(jobsIn(shop)).toEqual([[5, 5]]);
    expect(shop.stateOf()).toBeNull();
    expect([...shop.parts.values()].filter(({ name }) => name.startsWith('slice'))).toEqual([]);
  });

  it('fills the plate, and slices the rest of the order so that nothing is left over', () => {
    const shop = new ModelShop().addProfile('automatic').do(clips(20));
    expect(shop.sliceAll()).toEqual(['MK4S 20']);
    const id = shop.openJobs()[0]?.id ?? '';
    expect(shop.printPlates(id, 2).sliceAll()).toEqual(['MK4S 2']);
    shop.printPlates(id);
    expect([shop.order('O').state, shop.stock(CLIP_PART)]).toEqual(['ready', 0]);
  });

  it('slices again for a larger order, but not for the same one', () => {
    const shop = new ModelShop().addProfile('automatic').do(clips(1));
    expect(shop.sliceAll()).toEqual(['MK4S 1']);
    expect(shop.do(clips(1, 'same')).sliceAll()).toEqual([]);
    expect(shop.do(clips(5_000, 'larger')).sliceAll()).toEqual(['MK4S 100']);
  });

  it('leaves a printer model to the plate that a person sliced', () => {
    const shop = new ModelShop().addProfile('automatic').do(plateFile('mine', { quantity: 3 }));
    shop.do({ type: 'part.setPlate', id: CLIP_PART, fileId: fileId('mine') }, clips(5));
    expect(tasksOf(shop)).toEqual([]);
  });

  it('serves a product, its minimum stock and an order without a material', () => {
    const shop = new ModelShop().addProfile('automatic');
    shop.do(product({ parts: [{ fileId: CLIP, quantity: 2 }], minimumStock: 3 }));
    expect(shop.sliceAll()).toEqual(['MK4S 6']);
    expect(shop.do(clips(2, 'O', null)).sliceAll()).toEqual(['MK4S 2']);
    expect(shop.openJobs()).toHaveLength(2);
  });

  it('waits for the approval of the first slice only', () => {
    const shop = new ModelShop().addProfile('review').do(clips(5));
    expect(shop.refusal(approve)).toMatchObject({ code: 'alreadyDone' });
    shop.sliceAll();
    expect([shop.stateOf(), shop.openJobs()]).toEqual([{ code: 'review' }, []]);
    expect(shop.refusal({ type: 'job.create', fileId: fileId('slice-1') })).toMatchObject({
      code: 'notSlicedYet',
    });
    expect(shop.refusal({ ...approve, settings: { ...AS_DRAWN, down: 'top' } })).toMatchObject({
      code: 'changedSince',
    });
    shop.do(approve, clips(2, 'next')).sliceAll();
    expect([shop.stateOf(), shop.openJobs().length]).toEqual([null, 2]);
  });

  it('asks about a model that seems to be in inches, whatever the profile says', () => {
    const shop = new ModelShop([2, 1, 0.5]).addProfile('automatic').do(clips(1));
    shop.sliceAll();
    expect(shop.stateOf()).toEqual({ code: 'review', doubt: 'inches' });
    shop.do({ type: 'part.slice', id: CLIP_PART, settings: { scalePercent: 2_540 } });
    const part = [...shop.parts.keys()].at(-1);
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, part, quantity: 1 }] }).sliceAll();
    expect(shop.openJobs()).toMatchObject([{ fileId: fileId('slice-2') }]);
  });

  it.each(MESH_LOSSES)('asks about a 3MF that loses its %s', (loses) => {
    const mesh = { sizeMm: [40, 20, 10], triangles: 12, isOpen: false, loses };
    const project = file('project.3mf', { ...NO_SLICER, format: '3mf', mesh });
    const shop = new ModelShop().addProfile('automatic');
    shop.do(project, order('O', [{ fileId: project.id, quantity: 1 }])).sliceAll();
    expect(shop.openJobs()).toEqual([]);
    expect(demandsOf(shop).map((demand) => slicingState(shop, demand, () => true))).toEqual([
      { code: 'review', doubt: loses },
    ]);
  });

  it.each([
    ['pauses', 0],
    [undefined, 1],
  ] as const)('of a stored project that turns out to lose %s leaves %i job', (loses, jobs) => {
    const mesh = { sizeMm: [40, 20, 10], triangles: 12, isOpen: false };
    const project = file('project.3mf', { ...NO_SLICER, format: '3mf', mesh: { ...mesh, loses: 'unread' } });
    const shop = new ModelShop().addProfile('automatic');
    shop.do(project, order('O', [{ fileId: project.id, quantity: 1 }])).sliceAll();
    shop.do({ type: 'part.approve', id: demandsOf(shop)[0]?.part.id ?? '' });
    shop.do({ type: 'file.scan', id: project.id, plates: [], mesh: { ...mesh, ...(loses && { loses }) } });
    expect([shop.files.get(project.id)?.mesh?.loses, shop.openJobs().length]).toEqual([loses, jobs]);
  });

  it('keeps to the area that its printers clear, and replaces the plates that do not', () => {
    const shop = new ModelShop().addProfile('automatic').do(clips(18));
    shop.sliceAll();
    const clears = { selfClearing: true, ejectSnippet: 'SWEEP', clears: 'area' } as const;
    shop.do(
      printer('A', { ...clears, clearsFromXMm: 50, clearsToXMm: 150 }),
      printer('B', { ...clears, clearsFromXMm: 90 }),
    );
    expect(onlyTask(shop)).toMatchObject({ copies: 18, area: { minX: 90, maxX: 150, minY: 0 } });
    expect(shop.sliceAll(3)).toEqual(['MK4S 18']);
    expect(jobsIn(shop)).toEqual([[18, 3]]);
    expect(platesOf(shop, shop.clip()).map(({ quantity }) => quantity)).toEqual([3]);
  });

  /** A plate of five as an earlier release left it. */
  function withUnchecked() {
    const shop = new ModelShop().addProfile('automatic').do(clips(5));
    shop.sliceAll();
    const part = shop.clip();
    const plates = part.plates.map((plate) => ({
      ...plate,
      ...(plate.slice && { slice: omitUndefined({ ...plate.slice, area: undefined }) }),
    }));
    shop.commit([{ table: 'parts', id: part.id, entity: { ...part, plates } } as Change], []);
    return shop;
  }

  it('makes a plate again that was never checked, but not for a quote', () => {
    const shop = withUnchecked();
    expect(shop.sliceAll()).toEqual(['MK4S 5']);
    expect(shop.openJobs()).toMatchObject([{ fileId: fileId('slice-2') }]);
    const quoted = withUnchecked().do(
      { type: 'order.cancel', id: 'O' },
      { type: 'part.slice', id: CLIP_PART, quantity: 5 },
    );
    expect(tasksOf(quoted)).toEqual([]);
  });

  it('prints no unchecked plate of a model that turns out to run off the bed', () => {
    const shop = withUnchecked();
    const task = ofTask(onlyTask(shop));
    const problem = { code: 'offBed', detail: '' } as const;
    shop.do(
      { type: 'slice.claim', ...task, percent: 0, replaces: null },
      { type: 'slice.fail', ...task, problem },
    );
    expect([shop.openJobs(), shop.stateOf()]).toEqual([[], { code: 'failed', problem }]);
  });

  it('prints no more of a plate once the settings change, but counts the running print', () => {
    const shop = new ModelShop().addProfile('review').do(clips(20));
    shop.sliceAll();
    const id = shop.do(approve).openJobs()[0]?.id ?? '';
    shop.start(id).do({ type: 'part.slice', id: CLIP_PART, settings: { supports: true } });
    expect(shop.job(id)).toMatchObject({ copies: 1, running: 1 });
    expect(shop.finish(id).order('O')).toMatchObject({
      good: 9,
      missing: 0,
      openJobs: [],
    });
    expect(shop.sliceAll()).toEqual(['MK4S 11']);
    expect(shop.do(approve).openJobs()).toMatchObject([{ parts: 11, fileId: fileId('slice-2') }]);
  });

  it('slices for a quote, and uses that plate for the order', () => {
    const shop = new ModelShop().addProfile('automatic');
    shop.do({ type: 'part.slice', id: CLIP_PART, quantity: 4, material: 'PLA' });
    expect(shop.sliceAll()).toEqual(['MK4S 4']);
    expect(shop.do({ type: 'settings.edit', markupPercent: 150 }, clips(4)).sliceAll()).toEqual([]);
    expect(shop.order('O')).toMatchObject({
      expectedCost: { cents: 80 },
      lines: [{ suggestedCents: 50 }],
      suggestedPrice: { cents: 200 },
    });
  });

  it('converts a STEP file first', () => {
    const step = file('bracket.step', { ...NO_SLICER, format: 'step' });
    const shop = new ModelShop()
      .addProfile('automatic')
      .do(step, order('O', [{ fileId: step.id, quantity: 1 }]));
    const task = ofTask(onlyTask(shop));
    const result = { file: model('bracket.stl'), quantity: 1, isFull: false, warnings: [] };
    shop.do(
      { type: 'slice.claim', ...task, percent: 0, replaces: null },
      { type: 'slice.finish', ...task, ...result },
    );
    expect([...shop.parts.values()].filter(({ name }) => name === 'bracket')).toHaveLength(1);
    expect(shop.sliceAll()).toEqual(['MK4S 1']);
    shop.do({ type: 'file.delete', id: step.id });
    expect(shop.files.has(result.file.id)).toBe(false);
  });

  it('holds a submitter’s parts for approval, and lets them withdraw the request', () => {
    const shop = sentBy(SUBMITTER, new ModelShop()).addProfile('automatic');
    shop.do(...PEOPLE, {
      type: 'settings.edit',
      approvalRequired: true,
    });
    shop
      .do(clips(1, 'theirs', 'PETG'))
      .as(SUBMITTER)
      .do(clips(1));
    for (const command of [
      approve,
      { type: 'part.slice', id: CLIP_PART, settings: { scalePercent: 500 } },
    ] as const)
      expect(shop.refusal(command)).toMatchObject({ code: 'forbidden' });
    expect(shop.refusal({ type: 'order.cancel', id: 'theirs' })).toMatchObject({ code: 'notYours' });
    shop.as().sliceAll();
    expect(shop.openJobs()).toMatchObject([{ approval: 'pending', submittedBy: SUBMITTER.id }]);
    expect(shop.as(SUBMITTER).do({ type: 'order.cancel', id: 'O' }).openJobs()).toEqual([]);
  });
});

describe('a model in two materials', () => {
  const twoProfiles = () => new ModelShop().addProfile('automatic').addProfile('automatic', 'MK4S', 'PETG');
  const addSupports = { type: 'part.slice', id: CLIP_PART, settings: { supports: true } } as const;
  /** For each open job, its material and that of its plate. */
  const materialsIn = (shop: ModelShop) =>
    shop.openJobs().map((job) => `${mainMaterial(job.materials)} from ${materialOf(shop, job)}`);

  it('fills a minimum stock only with a plate in its material', () => {
    const shop = twoProfiles().do(clips(1));
    shop.sliceAll();
    shop.do(product({ parts: [{ fileId: CLIP, quantity: 1, material: 'PETG' }], minimumStock: 3 }));
    expect(materialsIn(shop)).toEqual(['PLA from PLA']);
    shop.sliceAll();
    expect(materialsIn(shop)).toEqual(['PLA from PLA', 'PETG from PETG']);
  });

  it('keeps a job’s material while it is sliced again', () => {
    const shop = twoProfiles().do(clips(1), clips(1, 'other', 'PETG'));
    shop.sliceAll();
    shop.do({ type: 'order.cancel', id: 'other' });
    shop.do({ type: 'job.create', fileId: fileId('slice-2') }, addSupports).sliceAll();
    expect(materialsIn(shop)).toEqual(['PETG from PETG', 'PLA from PLA']);
  });

  it('finishes an order without a material in the one that it began in', () => {
    const shop = twoProfiles().do(clips(1, 'first', 'PETG'));
    shop.sliceAll();
    shop.do({ type: 'order.cancel', id: 'first' }, clips(2, 'O', null), addSupports).sliceAll();
    expect(materialsIn(shop)).toEqual(['PETG from PETG']);
  });
});

describe('a submitter', () => {
  it('needs approval again after giving an approved part a model', () => {
    const shop = sentBy(SUBMITTER, new ModelShop()).do(...PEOPLE, {
      type: 'settings.edit',
      approvalRequired: true,
    });
    shop.as(SUBMITTER).do({ type: 'job.create', id: 'J', fileId: fileId('lid'), parts: 8 });
    shop.as().do({ type: 'job.approve', id: 'J' });
    shop.as(SUBMITTER).do({ type: 'part.merge', id: 'PT-0001', parts: [CLIP_PART] });
    expect(shop.job('J').approval).toBe('pending');
    expect(shop.parts.get('PT-0001')?.unreviewed).toBe(true);
  });
});

describe('a submitter’s model with a first slice', () => {
  function submitted() {
    const shop = sentBy(SUBMITTER, new ModelShop()).addProfile('review');
    shop.do(...PEOPLE, { type: 'settings.edit', approvalRequired: true });
    shop.as(SUBMITTER).do(clips(1)).as().sliceAll();
    return shop.as(OPERATOR);
  }
  const pendingIn = (shop: ModelShop) =>
    shop.openJobs().map(({ order: id, approval }) => `${id} ${approval === 'pending'}`);

  it('needs one approval, which does not cover a later order', () => {
    const shop = submitted().do(approve).as(SUBMITTER).do(clips(1, 'later'));
    expect(pendingIn(shop)).toEqual(['O false', 'later true']);
  });

  it('is approved only for the orders that the approver saw', () => {
    const shop = submitted().as(SUBMITTER).do(clips(500, 'unseen')).as(OPERATOR);
    expect(pendingIn(shop.do({ ...approve, orders: ['O'] }))).toEqual(['O false', 'unseen true']);
  });

  it('leaves the rest of its order pending', () => {
    const lines = [CLIP, fileId('lid')].map((id) => ({ fileId: id, quantity: 1 }));
    const shop = submitted().as(SUBMITTER).do(order('both', lines)).as(OPERATOR).do(approve);
    expect(pendingIn(shop)).toEqual(['both true', 'O false', 'both false']);
  });

  it('waits again once the approval is undone', () => {
    const shop = submitted().do(approve).undo();
    expect([shop.openJobs(), shop.stateOf()]).toEqual([[], { code: 'review' }]);
  });

  it('can be declined with a reason, but not by its submitter', () => {
    const decline = { type: 'order.cancel', id: 'O', declineReason: 'Too large' } as const;
    const shop = submitted();
    expect(shop.as(SUBMITTER).refusal(decline)).toMatchObject({ code: 'forbidden' });
    shop.as(OPERATOR).do(decline);
    expect(shop.order('O')).toMatchObject({ state: 'cancelled', declineReason: 'Too large' });
    expect(shop.undo().order('O')).toMatchObject({ state: 'open', declineReason: null });
    expect(pendingIn(shop.do({ ...approve, orders: [] }))).toEqual(['O true']);
  });
});

describe('scaling a model', () => {
  const scale = (scalePercent: number) =>
    ({ type: 'part.slice', id: CLIP_PART, settings: { scalePercent } }) as const;
  const LARGE = 'PT-0005';
  const ordered = () => new ModelShop().addProfile('automatic').do(clips(5));

  it('makes another part, and leaves the orders, the stock and the plates of this one alone', () => {
    const shop = ordered().do({ type: 'part.count', id: CLIP_PART, stock: 2, material: 'PLA' });
    shop.sliceAll();
    const before = [shop.clip(), shop.order('O'), shop.openJobs()];
    expect(shop.try(scale(200))).toMatchObject({ ok: true, id: LARGE });
    expect([shop.clip(), shop.order('O'), shop.openJobs()]).toEqual(before);
    expect(shop.parts.get(LARGE)).toMatchObject({ name: 'clip 200%', plates: [], stock: [] });
  });

  it('finds the part that has the scale, and the one as drawn', () => {
    const shop = ordered().do(scale(200));
    expect(shop.try(scale(200))).toMatchObject({ id: LARGE });
    expect(shop.try({ ...scale(100), id: LARGE })).toMatchObject({ id: CLIP_PART });
    expect(shop.do({ ...scale(50), id: LARGE }).parts.get('PT-0006')?.name).toBe('clip 50%');
  });

  it('moves only the line that is edited, and gives the next order of the file the part as drawn', () => {
    const shop = ordered().do(scale(200), {
      type: 'order.edit',
      id: 'O',
      lines: [{ id: 1, part: LARGE, quantity: 5 }],
    });
    shop.sliceAll();
    const jobs = shop.openJobs();
    shop.do(model('clip.stl'), order('B', [{ fileId: CLIP, quantity: 1 }], { customer: 'Bo' }));
    expect(shop.order('B').items).toMatchObject([{ part: CLIP_PART, toSlice: 1 }]);
    expect(shop.openJobs()).toEqual(jobs);
    expect(jobs).toMatchObject([{ part: LARGE, parts: 5 }]);
  });
});

describe('a model from a full export', () => {
  const step = file('bracket.step', { ...NO_SLICER, format: 'step' });
  function imported() {
    const part = { id: 'bracket', name: 'bracket', createdAt: 1, plates: [], stock: [] };
    const model = { fileId: step.id, meshId: fileId('lost.stl'), settings: AS_DRAWN, reviewed: true };
    return new ModelShop()
      .addProfile('automatic')
      .do({ type: 'part.import', ...part, model })
      .do(order('O', [{ part: 'bracket', quantity: 1 }]));
  }

  it('says that its file is missing, and starts no slicer', () => {
    const shop = imported();
    expect(tasksOf(shop)).toEqual([]);
    expect(demandsOf(shop).map((demand) => slicingState(shop, demand, () => true))).toMatchObject([
      { code: 'failed', problem: { code: 'noFile' } },
    ]);
  });

  it('is converted again once its STEP file is back', () => {
    expect(onlyTask(imported().do(step)).profile).toBeNull();
  });
});

describe('a claim', () => {
  function claimed() {
    const shop = new ModelShop().addProfile('automatic').do(clips(5));
    const task = onlyTask(shop);
    const claim = (holder: string, replaces: number | null = null) =>
      shop.refusal({ type: 'slice.claim', ...ofTask(task, holder), percent: 40, replaces });
    const renewedAt = () => shop.slicings.get(CLIP_PART)?.attempts[0]?.renewedAt ?? null;
    claim('node-1');
    return { shop, task, claim, renewedAt };
  }
  const STALE = { code: 'staleReport' };

  it('is taken over only if it has not been renewed, and then the part gets one plate', () => {
    const { shop, task, claim, renewedAt } = claimed();
    expect(shop.stateOf()).toEqual({ code: 'slicing', percent: 40 });
    const seen = renewedAt();
    expect([claim('node-2'), claim('node-1'), claim('node-2', seen)]).toMatchObject([
      STALE,
      'accepted',
      STALE,
    ]);
    expect(claim('node-2', renewedAt())).toBe('accepted');
    const results = ['node-1', 'node-2', 'node-2'].map((holder) =>
      shop.refusal(shop.result(task, 9, holder)),
    );
    expect(results).toMatchObject([STALE, 'accepted', STALE]);
    expect([shop.clip().plates.length, shop.slicings.size]).toEqual([1, 0]);
  });

  it.each([
    ['is cancelled', { type: 'part.cancelSlicing', id: CLIP_PART }],
    ['gets other settings', { type: 'part.slice', id: CLIP_PART, settings: { infillPercent: 50 } }],
    ['loses its profile', { type: 'file.edit', id: fileId('MK4S-PLA'), profile: null }],
  ] as const)('gives no plate if the task %s', (_, command) => {
    const { shop, task } = claimed();
    expect(shop.do(command).refusal(shop.result(task))).toMatchObject(STALE);
  });

  it('is not repeated after a failure until a person asks', () => {
    const { shop, task } = claimed();
    const problem = { code: 'tooLarge', detail: '' } as const;
    shop.do({ type: 'slice.fail', ...ofTask(task), problem }, clips(7, 'another'));
    expect([shop.stateOf(), tasksOf(shop)]).toEqual([{ code: 'failed', problem }, []]);
    expect(tasksOf(shop.do({ type: 'part.slice', id: CLIP_PART }))).toHaveLength(1);
  });

  it.each<[string, CommandInput]>([
    ['another order', clips(7, 'another')],
    ['a larger quantity', { type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 6 }] }],
    ['a minimum stock', product({ parts: [{ fileId: CLIP, quantity: 1 }], minimumStock: 3 })],
  ])('stays cancelled for its order, but not for %s', (_, command) => {
    const { shop } = claimed();
    shop.do({ type: 'part.cancelSlicing', id: CLIP_PART }, { type: 'order.edit', id: 'O', note: 'Later' });
    expect(tasksOf(shop)).toEqual([]);
    expect(tasksOf(shop.do(command))).toHaveLength(1);
  });

  it('makes do with one copy after a timeout, and tries a full plate again for the next order', () => {
    const { shop, task } = claimed();
    const problem = { code: 'timeout', detail: '' } as const;
    shop.do({ ...shop.result({ ...task, copies: 1 }), problem });
    expect([jobsIn(shop), tasksOf(shop), shop.stateOf()]).toEqual([[[5, 1]], [], null]);
    expect(shop.do(clips(5, 'next')).sliceAll()).toEqual(['MK4S 5']);
  });

  it('needs a workstation that is on, with a slicer as new as the profile', () => {
    const { shop } = claimed();
    expect(shop.stateOf('PLA', false)).toEqual({ code: 'noSlicer', slicer: 'PrusaSlicer', version: null });
    shop.do(slicerReport('2.5.0'));
    expect(shop.stateOf()).toEqual({ code: 'noSlicer', slicer: 'PrusaSlicer', version: '2.9' });
    shop.do(slicerReport('3.0.0'));
    expect(shop.stateOf()).toMatchObject({ code: 'noSlicer', isTooNew: true });
    const newer = file('newer', { slicerVersion: '3.0.0-beta1' });
    expect(shop.do(newer).refusal({ type: 'file.edit', id: newer.id, profile: 'review' })).toMatchObject({
      code: 'notProfile',
    });
  });
});
