/** Profiles from Bambu Studio and OrcaSlicer, which have to prove themselves. */
import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import type { FileMetadata } from '../files/schema.ts';
import { file, fileId, model, NO_SLICER, plate, slicerReport } from '../testing/files.ts';
import { order } from '../testing/orders.ts';
import { CLIP_PART, ModelShop, ofTask } from '../testing/slicing.ts';
import type { SliceProblem } from './schema.ts';
import { demandsOf, profilesOf, slicesToReview, slicingState, tasksOf } from './tasks.ts';

const V8 = '02.08.01.55';
const V9 = '02.09.00.10';
const STUDIO = { slicer: 'BambuStudio', slicerVersion: V8, format: '3mf' } as const;
const CHANGED: SliceProblem = { code: 'otherSettings', detail: 'wall_loops: 2 → 3' };

const choose = (name: string) => ({ type: 'file.edit', id: fileId(name), profile: 'automatic' }) as const;
const tested = (problem: SliceProblem | null = null, version = V8, name = 'studio') =>
  ({ type: 'slicer.test', id: 'node-1', profile: fileId(name), build: version, version, problem }) as const;
const names = (shop: ModelShop) => profilesOf(shop).map(({ name }) => name);

function openShop() {
  const shop = new ModelShop().do(slicerReport(V8, 'BambuStudio'), file('studio', STUDIO), choose('studio'));
  return shop.do(order('O', [{ part: CLIP_PART, quantity: 5 }]));
}

/** The command that hands in the next task's plate, which this claims. */
function claimNext(shop: ModelShop, slicerVersion = V8, capacity = 9) {
  const [task] = tasksOf(shop);
  if (task === undefined) throw new Error('nothing is to be sliced');
  shop.do({ type: 'slice.claim', ...ofTask(task), percent: 0, replaces: null });
  const result = shop.result(task, capacity);
  return {
    ...result,
    file: { ...result.file, metadata: { ...result.file.metadata, ...STUDIO, slicerVersion } },
  };
}

describe('a file from Bambu Studio or OrcaSlicer', () => {
  const left = plate({ filaments: plate().filaments.map((filament) => ({ ...filament, side: 'left' })) });
  it.each<[Partial<FileMetadata>, string]>([
    [{ ...STUDIO, plates: [left] }, 'twoNozzles'],
    [{ ...STUDIO, format: 'gcode' }, 'notProfile'],
    [{ ...STUDIO, plates: [] }, 'notProfile'],
    [{ slicer: 'ElegooSlicer' }, 'notProfile'],
  ])('is refused as a profile with %j', (metadata, code) => {
    expect(new ModelShop().do(file('other', metadata)).refusal(choose('other'))).toMatchObject({ code });
  });

  it('replaces a working profile only once it has passed its test', () => {
    const shop = openShop().do(tested(), file('next', STUDIO), choose('next'), tested(CHANGED, V8, 'next'));
    expect([names(shop).sort(), shop.stateOf()]).toEqual([
      ['next', 'studio'],
      { code: 'slicing', percent: 0 },
    ]);
    shop.do(file('third', STUDIO), choose('third'), slicerReport(V9, 'BambuStudio'), tested(null, V9));
    expect(names(shop).sort()).toEqual(['studio', 'third']);
    expect(names(shop.do(tested(null, V9, 'third')))).toEqual(['third']);
  });
});

describe('the test part', () => {
  it('has to pass on the workstation that hands in a plate, with the program that it has now', () => {
    const shop = openShop();
    const result = claimNext(shop);
    expect(shop.refusal(result)).toMatchObject({ code: 'staleReport' });
    shop.do(tested(), slicerReport(V9, 'BambuStudio'));
    expect(shop.refusal(result)).toMatchObject({ code: 'staleReport' });
    expect(shop.do(tested(null, V9), result).stateOf()).toMatchObject({ code: 'review' });
  });

  it.each([choose('studio'), { type: 'part.slice', id: CLIP_PART } as const])(
    'is tried again after $type',
    (command) => {
      const shop = openShop().do(tested(CHANGED));
      expect(shop.stateOf()).toEqual({
        code: 'failed',
        problem: CHANGED,
        profile: fileId('studio'),
        isTest: true,
      });
      expect(shop.do(command).stateOf()).toEqual({ code: 'slicing', percent: 0 });
    },
  );

  it('needs the program that made the profile, which is named', () => {
    const shop = openShop().do(slicerReport('2.4.2', 'OrcaSlicer'));
    expect(shop.stateOf()).toEqual({ code: 'noSlicer', slicer: 'BambuStudio', version: '2.8' });
  });
});

it.each([null, '3.0.0'])(
  'says that a STEP file needs PrusaSlicer 2.9 only to be converted, with %s',
  (version) => {
    const step = file('bracket.step', { ...NO_SLICER, format: 'step' });
    const shop = openShop().do(step, order('P', [{ fileId: step.id, quantity: 1 }]), slicerReport(version));
    const demands = demandsOf(shop).filter(({ part }) => part.model.fileId === step.id);
    expect(demands.map((demand) => slicingState(shop, demand, () => true))).toEqual([
      { code: 'noSlicer', slicer: 'PrusaSlicer', version: '2.9', isStep: true },
    ]);
  },
);

describe("a profile's first plate", () => {
  const approve = { type: 'part.approve', id: CLIP_PART } as const;

  it('waits for a person although first slices print unchecked, and then releases the others', () => {
    const shop = openShop().do(tested(), model('hook.stl'));
    const hook = [...shop.parts.values()].find((part) => part.model?.fileId === fileId('hook.stl'))?.id ?? '';
    shop.do(order('P', [{ part: hook, quantity: 1 }]));
    shop.do(claimNext(shop)).do(claimNext(shop));
    expect([shop.stateOf(), shop.openJobs()]).toEqual([{ code: 'review', doubt: 'unproven' }, []]);
    expect(
      shop
        .do(approve)
        .openJobs()
        .map(({ part }) => part)
        .sort(),
    ).toEqual([CLIP_PART, hook]);
    expect(shop.files.get(fileId('studio'))?.approvedVersions).toEqual([V8]);
  });

  it('waits again after an update, even for a model that is approved', () => {
    const shop = openShop().do(tested());
    shop.do(claimNext(shop), approve, order('P', [{ part: CLIP_PART, quantity: 3 }]));
    expect(slicesToReview(shop.do(claimNext(shop)), shop.clip())).toEqual([]);
    shop.do(
      slicerReport(V9, 'BambuStudio'),
      tested(null, V9),
      order('Q', [{ part: CLIP_PART, quantity: 2 }]),
    );
    expect(slicesToReview(shop.do(claimNext(shop, V9)), shop.clip())).toMatchObject([{ quantity: 2 }]);
  });

  it.each<[string, (fileId: string) => CommandInput]>([
    ['a new part', (id) => ({ type: 'part.create', name: 'Hook', plates: [{ fileId: id }] })],
    ['another part', (id) => ({ type: 'part.setPlate', id: 'PT-0001', fileId: id })],
    [
      'a new version',
      (id) => ({ type: 'part.revise', id: CLIP_PART, plates: [{ fileId: id }], oldPartsGood: true }),
    ],
    ["an order's line", (id) => ({ type: 'order.fill', id: 'P', line: 1, fileId: id })],
  ])('goes to %s only once it is approved', (_, moving) => {
    const shop = openShop().do(tested(), order('P', [{ sku: 'UNKNOWN', quantity: 1 }]));
    const result = claimNext(shop);
    const move = moving(result.file.id);
    expect(shop.do(result).refusal(move)).toEqual({
      code: 'uncheckedSlice',
      params: { name: shop.clip().name },
    });
    expect(shop.do(approve).try(move)).toMatchObject({ ok: true });
  });

  it('is unproven again if its approval is undone', () => {
    const shop = openShop().do(tested());
    shop.do(claimNext(shop), approve).undo();
    expect(shop.stateOf()).toEqual({ code: 'review', doubt: 'unproven' });
    expect(shop.files.get(fileId('studio'))?.approvedVersions).toEqual([]);
  });
});

it("keeps a model's first slice in its part until it is approved, with a profile that has every model checked", () => {
  const shop = new ModelShop().addProfile('review').do(order('O', [{ part: CLIP_PART, quantity: 5 }]));
  shop.sliceAll();
  const slice = { fileId: shop.clip().plates[0]?.fileId ?? '', quantity: 4 };
  expect(shop.refusal({ type: 'part.setPlate', id: 'PT-0001', ...slice })).toMatchObject({
    code: 'uncheckedSlice',
  });
  expect(shop.do({ type: 'part.setPlate', id: CLIP_PART, ...slice }).stateOf()).toMatchObject({
    code: 'review',
  });
});
