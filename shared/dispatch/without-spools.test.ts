import { describe, expect, it } from 'vitest';
import { slotQuestions } from '../attention/slots.ts';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import type { TrayFacts } from '../domain/machines/schema.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import { recordedSlots } from '../domain/machines/slot-states.ts';
import { shortagesOf } from '../domain/spools/stock.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, fileJob, reportsOf, tray } from '../domain/testing/connected.ts';
import { dispatch, endAs } from '../domain/testing/dispatch.ts';
import { file } from '../domain/testing/files.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { planAgenda, simulate } from './simulation.ts';
import type { LiveStatus } from './model.ts';

const BLACK = { loaded: true, material: 'PLA', colourHex: '#000000' };
const RED = { ...BLACK, colourHex: '#ff0000' };
const load = (id: string, slot = 1) => ({ type: 'spool.move', id, printer: 'P1', slot }) as const;
const state = (colour: string, material = 'PLA') =>
  ({ type: 'printer.setFilament', id: 'P1', filament: { material, colour } }) as const;
const report = (shop: ShopFixture, ...trays: readonly Partial<TrayFacts>[]) =>
  shop.do(
    reportsOf(shop, 'P1').machine({
      toolMapping: trays.length > 0 ? 'mapped' : 'fixed',
      trays: trays.map((facts, index) => tray(index + 1, facts)),
    }),
  );

/** An automatic printer P1 with these trays, and a file that uses 100 g of black PLA. */
function shopWith(...trays: readonly Partial<TrayFacts>[]) {
  const shop = new ShopFixture().do(
    file('Würfel 2.gcode'),
    printer('P1', { autoDispatch: true }),
    connect('P1'),
  );
  return report(shop, ...trays).do(clearPlate(shop, 'P1'), reportsOf(shop, 'P1').consent());
}

function input(shop: ShopFixture) {
  const machine = shop.printer('P1').connection?.machine;
  const status: LiveStatus = { ...OFFLINE_REPORT, ...machine, state: 'idle', stale: false };
  return { shop, statuses: new Map(machine && [['P1', status]]), now: shop.now };
}

const starts = (shop: ShopFixture) => drain(planAgenda(input(shop))).starts.map(({ job }) => job);
const start = (shop: ShopFixture, more: object = {}) =>
  shop.refusal({ type: 'job.start', id: 'A', printer: 'P1', ...more });
const colourIn = (shop: ShopFixture) => recordedSlots(shop, shop.printer('P1'))[0]?.content?.colour;
const manualShop = () =>
  new ShopFixture().do(printer('P1'), {
    type: 'job.create',
    id: 'A',
    file: 'hook.gcode',
    material: 'PLA',
    colour: 'Black',
    weightMg: 20_000,
    estimateSeconds: 600,
  });

describe("a person's start", () => {
  it.each([
    ['is not connected', manualShop],
    ['reports no slots', () => shopWith().do(fileJob('A'))],
    ['does not describe its tray', () => shopWith({ loaded: true }, { loaded: false }).do(fileJob('A'))],
    ['describes its tray', () => shopWith(BLACK, RED).do(fileJob('A'))],
  ])('needs no spool on a printer that %s', (_, setUp) => {
    for (const shop of [setUp(), setUp().do(spool('X', {}, { material: 'PETG' }))]) {
      expect(start(shop)).toBe('accepted');
      expect(shop.print('P-0001').materials).toMatchObject([{ slot: 1, spool: '' }]);
    }
  });

  it('records the planned weight when it is finished by hand', () => {
    const shop = manualShop().do(
      { type: 'job.start', id: 'A', printer: 'P1' },
      { type: 'job.finish', id: 'A' },
    );
    expect(shop.print('P-0001').usage).toMatchObject([{ spool: null, usedMg: 20_000, material: 'PLA' }]);
  });

  it('warns of another colour', () => {
    const shop = manualShop().do(state('Red'));
    expect(start(shop)).toMatchObject({ params: { reasons: [{ code: 'colour', has: 'Red' }] } });
    expect(start(shop, { anyway: true })).toBe('accepted');
  });

  it('is planned in a shop without spools, which lacks nothing', () => {
    const shop = manualShop();
    expect(shortagesOf(shop)).toEqual([]);
    expect(drain(planAgenda(input(shop))).byHand).toEqual([{ printer: 'P1', job: 'A' }]);
    expect(drain(simulate(input(shop))).jobs.get('A')).toMatchObject({ obstacle: null });
  });
});

describe('printer.setFilament', () => {
  it('takes the place of a spool, and ends when one is loaded', () => {
    const shop = manualShop().do(spool('X'), load('X'), state('Red'));
    expect([colourIn(shop), shop.spool('X').printer]).toEqual(['Red', null]);
    expect(colourIn(shop.do(load('X'), { type: 'spool.move', id: 'X' }))).toBeUndefined();
    expect(colourIn(shop.do(state('Red'), { ...state(''), filament: null }))).toBeUndefined();
  });

  it('refuses a slot that is missing, or whose spool is printing', () => {
    const shop = manualShop().do(spool('X'), load('X'));
    expect(shop.refusal({ ...state('Red'), slot: 2 })).toMatchObject({ code: 'noSuchSlot' });
    expect(start(shop, { anyway: true })).toBe('accepted');
    expect(shop.refusal(state('Red'))).toMatchObject({ code: 'printing' });
  });

  it.each([
    [[{ loaded: true }, { loaded: true, material: 'PLA' }], 'Red'],
    [[BLACK, BLACK], 'Red'],
    [[{ loaded: false }, { loaded: true }], 'Red'],
    [[{ loaded: true }, { loaded: false }, { loaded: true }], undefined],
    [[{ loaded: true }, BLACK, { loaded: true }], undefined],
    [[RED, { loaded: true }], undefined],
  ])('follows the reports %j', ([first = {}, ...later], colour) => {
    const shop = shopWith(first).do(state('Red'));
    for (const facts of later) report(shop, facts);
    expect(colourIn(shop)).toBe(colour);
  });
});

describe('automatic dispatch', () => {
  it.each([
    ['the printer', () => shopWith(RED, BLACK)],
    ['a person', () => shopWith().do(state('Black'))],
  ])('prints any amount of a filament that %s has described', (_, setUp) => {
    const shop = setUp().do(spool('X', {}, { material: 'PETG' }), fileJob('A', { copies: 15 }));
    expect([starts(shop), shortagesOf(shop), slotQuestions(shop, 'P1')]).toEqual([['A'], [], []]);
    expect(drain(simulate(input(shop))).jobs.get('A')).toMatchObject({ obstacle: null });
    const print = endAs(shop.do(dispatch(shop, 'A')), 'done').print('P-0001');
    expect([print.usage, usageQuestions(print)]).toMatchObject([[{ spool: null, usedMg: 100_000 }], []]);
  });

  it.each([
    ['nothing is known', () => shopWith()],
    ['the colour is not known', () => shopWith({ material: 'PLA' })],
    ['a person has overruled the tray', () => shopWith(BLACK).do(state('Red'))],
    ['only a spool holder names it', () => shopWith(RED, { ...BLACK, loaded: null, external: true })],
    [
      'the spool is in doubt',
      () => report(shopWith(RED).do(spool('X', {}, { colour: 'Red' }), load('X')), BLACK),
    ],
    [
      'the spool was unloaded',
      () => shopWith(BLACK).do(spool('X'), load('X'), { type: 'spool.move', id: 'X' }),
    ],
    [
      'the material is not allowed',
      () => shopWith(BLACK).do({ type: 'printer.edit', id: 'P1', materials: ['ABS'] }),
    ],
  ])('waits if %s', (_, setUp) => {
    const shop = setUp().do(fileJob('A'));
    expect([starts(shop), shop.try(dispatch(shop, 'A')).ok]).toEqual([[], false]);
    expect(drain(planAgenda(input(shop))).stalls.get('P1')).toMatchObject({ job: 'A' });
  });

  it('prefers the wanted colour, and then a spool on record', () => {
    const slotFor = (loaded: Partial<TrayFacts>, colour: string) => {
      const shop = shopWith(BLACK, loaded).do(
        spool('X', {}, { colour, hex: loaded.colourHex }),
        load('X', 2),
      );
      shop.do(fileJob('A', { anyColour: true }));
      return shop.do(dispatch(shop, 'A')).print('P-0001').materials[0]?.slot;
    };
    expect([slotFor(RED, 'Red'), slotFor(BLACK, 'Black')]).toEqual([1, 2]);
  });

  it('asks which spool it was only if one on the shelf may be in the slot', () => {
    const shop = shopWith(BLACK).do(spool('X'), fileJob('A', { copies: 2 }));
    const print = (id: string) => usageQuestions(endAs(shop.do(dispatch(shop, 'A')), 'done').print(id));
    expect([slotQuestions(shop, 'P1'), print('P-0001')]).toMatchObject([[{ reason: 'unlinked' }], ['spool']]);
    shop.do(state('Black'), clearPlate(shop, 'P1'));
    expect([slotQuestions(shop, 'P1'), print('P-0002')]).toEqual([[], []]);
  });

  it("takes a person's word during the print", () => {
    const shop = shopWith(BLACK).do(spool('X'), fileJob('A'));
    endAs(shop.do(dispatch(shop, 'A'), state('Black')), 'done');
    expect(usageQuestions(shop.print('P-0001'))).toEqual([]);
  });

  it('asks nothing about an outside print', () => {
    const shop = shopWith(BLACK);
    shop.do(reportsOf(shop, 'P1').run(true));
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', filamentUsedMm: 3_350 }));
    expect([shop.print('P-0001').usedMg, usageQuestions(shop.print('P-0001'))]).toEqual([10_000, []]);
  });
});
