/** Prints with several materials, and prints that use up a spool. */
import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const START = { type: 'job.start', id: 'J', printer: 'P1' } as const;
const FINISH = { type: 'job.finish', id: 'J' } as const;
const CHANGE = { type: 'job.changeSpool', id: 'J' } as const;

/** A printer loaded with spools A, B and so on, each given by its grams and product. */
function loaded(...spools: (readonly [grams: number, product?: object])[]): ShopFixture {
  const fixture = new ShopFixture().do(printer('P1', { slots: 4 }));
  spools.forEach(([grams, product], n) => {
    const id = 'ABCD'.charAt(n);
    fixture.do(spool(id, { remainingMg: grams * G }, product), {
      type: 'spool.move',
      id,
      printer: 'P1',
      slot: n + 1,
    });
  });
  return fixture;
}

const order = (...materials: object[]) => job('J', { weightMg: undefined, material: null, materials });
const left = ({ spools }: ShopFixture) => [...spools.values()].map(({ remainingMg }) => remainingMg / G);
const reserved = ({ spools }: ShopFixture) => [...spools.values()].map(({ reservedMg }) => reservedMg / G);
const mapped = (fixture: ShopFixture) =>
  fixture.print('P-0001').materials.map((material) => `${material.spool}${material.slot}`);
const undo = (fixture: ShopFixture) =>
  fixture.do({ type: 'activity.undo', id: String(fixture.archive.activity.length) });
const weigh = (id: string, grams: number) => ({ type: 'spool.weigh', id, remainingMg: grams * G }) as const;

describe('a job with 80 g of PLA and 20 g of PETG', () => {
  const pla = { material: 'PLA', weightMg: 80 * G };
  const petg = { material: 'PETG', weightMg: 20 * G };
  const stocked = () => loaded([1000], [1000, { material: 'PETG' }]);
  const queued = () => stocked().do(order(pla, petg));

  it.each<[string, CommandInput, number[]]>([
    ['finishes', FINISH, [920, 980]],
    [
      'finishes with one amount corrected',
      { ...FINISH, materials: [{ tool: 1, usedMg: 25 * G }] },
      [920, 975],
    ],
    ['fails halfway', { type: 'job.fail', id: 'J', usedMg: 50 * G }, [960, 990]],
    [
      'is cancelled',
      { type: 'job.cancel', id: 'J', used: [{ print: 'P-0001', materials: [{ tool: 1, usedMg: 5 * G }] }] },
      [1000, 995],
    ],
  ])('reserves on both spools, and deducts from each when it %s', (_what, end, grams) => {
    const fixture = queued().do(START);
    expect(reserved(fixture)).toEqual([80, 20]);
    expect(left(fixture.do(end))).toEqual(grams);
    expect(reserved(fixture)).toEqual([0, 0]);
    expect(left(undo(fixture))).toEqual([1000, 1000]);
    expect(reserved(fixture)).toEqual([80, 20]);
  });

  it('reserves an assigned spool while it waits', () => {
    const fixture = stocked().do(order(pla, { ...petg, spool: 'B' }), {
      type: 'job.edit',
      id: 'J',
      copies: 3,
    });
    expect(reserved(fixture)).toEqual([0, 60]);
    expect(reserved(fixture.do(START))).toEqual([80, 60]);
  });

  it('does not deduct again what a weighing has recorded', () => {
    const fixture = queued().do({ type: 'job.edit', id: 'J', estimateSeconds: 100 }, START).advance(60_000);
    expect(reserved(fixture.do(weigh('B', 990)))).toEqual([80, 10]);
    expect(left(fixture.do(FINISH))).toEqual([920, 980]);
  });

  it('changes the spool of the material that the new one matches', () => {
    const fixture = queued().do(
      START,
      spool('C', {}, { material: 'PETG' }),
      spool('D', {}, { material: 'ASA' }),
    );
    expect(fixture.refusal({ ...CHANGE, spool: 'D' })).toMatchObject({ params: { detail: 'tool' } });
    fixture.do({ ...CHANGE, spool: 'C', usedMg: 5 * G }, FINISH);
    expect(mapped(fixture)).toEqual(['A1', 'C2']);
    expect(left(fixture)).toEqual([920, 995, 985, 1000]);
  });

  it('needs a slot for each', () => {
    const fixture = queued().do(printer('P2'));
    const start = { ...START, printer: 'P2', spool: 'A', spools: [{ tool: 1, spool: 'B' }] };
    expect(fixture.refusal(start)).toMatchObject({
      params: { reasons: [{ code: 'slots', wants: 2, has: 1 }] },
    });
    expect(mapped(fixture.do({ ...start, anyway: true }))).toEqual(['A1', 'Bnull']);
  });

  it('refuses unknown tools and contradictory amounts', () => {
    const fixture = queued();
    const conflict = { code: 'materialsConflict' };
    expect(fixture.refusal({ type: 'job.edit', id: 'J', weightMg: G })).toMatchObject(conflict);
    expect(fixture.refusal({ ...START, spools: [{ tool: 2, spool: 'A' }] })).toMatchObject({
      code: 'noSuchTool',
    });
    expect(
      fixture.do(START).refusal({ ...FINISH, usedMg: 1, materials: [{ tool: 0, usedMg: 2 }] }),
    ).toMatchObject(conflict);
    expect(() => stocked().do(order({ ...pla, tool: 1 }, petg))).toThrow('must not repeat a tool');
  });
});

describe('preferred colours', () => {
  it.each([
    ['go to the nearest spool', ['#1020e0', '#e01010'], ['C3', 'B2']],
    ['get a spool each', ['#400000', '#ff0000', '#0000ff'], ['A1', 'B2', 'C3']],
    ['share a spool if they are equal', ['#ff0000', '#ff0000'], ['B2', 'B2']],
    ['share a spool if none is left', ['#000000', '#ff0000', '#0000ff', '#ff2000'], ['A1', 'B2', 'C3', 'B2']],
  ])('%s', (_what, colours, spools) => {
    const fixture = loaded([1000], [1000, { colour: 'Red', hex: '#ff0000' }], [1000, { colour: 'Blue' }]);
    fixture.do(
      order(...colours.map((colour) => ({ material: 'PLA', colour, colourRequired: false, weightMg: G }))),
    );
    expect(mapped(fixture.do(START))).toEqual(spools);
  });
});

describe('a print of 200 g on the last 60 g of a spool', () => {
  const JOB = job('J', { weightMg: 200 * G, estimateSeconds: 100 });
  const ON_A = { ...START, spool: 'A' };

  it.each<[string, CommandInput[], number[]]>([
    ['after a recorded change', [{ ...CHANGE, spool: 'B', usedMg: 60 * G }, FINISH], [0, 860]],
    ['without a recorded change', [FINISH], [0, 860]],
    ['if both are weighed first', [weigh('A', 0), weigh('B', 860), FINISH], [0, 860]],
    ['if only the second is weighed first', [weigh('B', 900), FINISH], [0, 860]],
    ['unless it fails early', [{ type: 'job.fail', id: 'J', usedMg: 40 * G }], [20, 1000]],
  ])('continues on an equal spool beside it %s', (_what, commands, grams) => {
    const fixture = loaded([60], [1000]).do(JOB, ON_A).advance(100_000);
    expect(reserved(fixture)).toEqual([60, 140]);
    expect(left(fixture.do(...commands))).toEqual(grams);
    expect(reserved(fixture)).toEqual([0, 0]);
  });

  it('can run through several leftovers', () => {
    expect(left(loaded([60], [90], [70]).do(JOB, START, FINISH))).toEqual([0, 0, 20]);
  });

  it('needs confirmation if someone has to load the next spool', () => {
    const fixture = loaded([60]).do(spool('B'), JOB);
    expect(fixture.refusal(ON_A)).toMatchObject({
      params: { reasons: [{ code: 'runsOut', leftMg: 60 * G, next: 'B' }] },
    });
    expect(reserved(fixture.do({ ...ON_A, anyway: true }))).toEqual([60, 140]);
    expect(reserved(fixture.do(spool('C'), { ...CHANGE, spool: 'C' }))).toEqual([0, 0, 140]);
  });

  it.each([
    ['no spool has the same colour', () => loaded([60], [1000, { colour: 'Red' }])],
    [
      'another job is assigned to the spool',
      () => loaded([60], [1000]).do(job('K', { spool: 'A', weightMg: G })),
    ],
    ['an earlier job needs the rest', () => loaded([60], [1000]).do(job('K', { weightMg: 900 * G }))],
  ])('starts only if a person accepts that %s', (_what, shop) => {
    const fixture = shop().do(JOB);
    expect(fixture.refusal({ ...ON_A, anyway: false })).toMatchObject({ code: 'insufficientFilament' });
    fixture.do({ ...ON_A, anyway: true }, { type: 'job.finish', id: 'J' });
    expect(fixture.spool('A').remainingMg).toBe(0);
  });
});
