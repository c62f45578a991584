import { describe, expect, it } from 'vitest';
import { CONNECTED_SETUP, fileJob, reportsOf, tray } from '#shared/domain/testing/connected.ts';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { part } from '#shared/domain/testing/parts.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { formatRunOut } from '../../lib/format-job.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { bestStart, formatSpoolsToLoad, nextOn, startCommand } from './queue-selectors.ts';
import { planStart } from './start-plan.ts';

const load = (id: string, slot: number) => ({ type: 'spool.move', id, printer: 'P', slot }) as const;
const materials = [
  { material: 'PLA', weightMg: 80_000 },
  { material: 'PETG', weightMg: 20_000 },
];
/** PLA is loaded and PETG is on the shelf. */
const shopWith = (overrides: object = {}) =>
  new ShopFixture().do(
    printer('P', { slots: 4, nozzlesUm: [400] }),
    spool('PLA'),
    spool('PETG', {}, { material: 'PETG' }),
    load('PLA', 3),
    job('J', { materials, ...overrides }),
  );

describe('planStart', () => {
  const plan = (shop: ShopFixture, values = {}) =>
    planStart(shop, shop.job('J'), { printer: 'P', ...values })!;

  it('proposes loaded spools, then spools from the shelf', () => {
    expect(plan(shopWith())).toMatchObject({
      canStart: true,
      shown: {
        mapping: [
          { spool: 'PLA', slot: 3 },
          { spool: 'PETG', slot: null },
        ],
        loads: 1,
        warnings: [],
      },
    });
  });

  it.each([
    ['', true],
    ['yes', false],
  ])("counts another colour for the order only if that is ticked: '%s'", (acceptParts, substitute) => {
    const shop = new ShopFixture().do(
      printer('P', { model: 'MK4S' }),
      spool('S'),
      load('S', 1),
      ...part('clip', {}),
      {
        type: 'order.create',
        customer: 'Ada',
        lines: [{ part: 'clip', quantity: 1, colour: 'Pink' }],
      },
    );
    const values = { printer: 'P', spool: 'S', acceptParts };
    shop.do(planStart(shop, shop.job('J-0001'), values)!.shown.command);
    expect([...shop.prints.values()]).toMatchObject([{ substitute }]);
  });

  it('warns about another nozzle, and blocks another polymer', () => {
    expect(plan(shopWith({ nozzleUm: 600 }), { tool1_spool: 'PLA' })).toMatchObject({
      canStart: false,
      shown: { warnings: [{ code: 'nozzle' }], blockers: [{ code: 'material' }] },
    });
  });

  it('prints from a slot without a spool if the records have none to offer', () => {
    const shop = shopWith().do({ type: 'spool.retire', id: 'PETG' });
    const { canStart, shown } = plan(shop);
    expect([canStart, shown.warnings, shown.mapping]).toMatchObject([
      true,
      [],
      [{ spool: 'PLA' }, { spool: null, slot: 1 }],
    ]);
    expect(shop.refusal(shown.command)).toBe('accepted');
  });

  it('starts with one click in a shop without spools', () => {
    const shop = new ShopFixture().do(printer('P'), job('J'));
    const start = bestStart(ENGLISH, shop, 'J')!;
    expect([start.needsReview, plan(shop).canStart, shop.refusal(startCommand(start))]).toEqual([
      false,
      true,
      'accepted',
    ]);
  });

  it('accepts too little filament only on a spool that the person has chosen', () => {
    const shop = shopWith().do({ type: 'spool.weigh', id: 'PETG', remainingMg: 1_000 });
    expect(plan(shop).canStart).toBe(false);
    const { shown } = plan(shop, { spool: 'PLA', tool1_spool: 'PETG' });
    expect([shown.warnings, shop.refusal(shown.command)]).toMatchObject([[{ code: 'grams' }], 'accepted']);
  });

  it('accepts only the warnings that were shown', () => {
    const shop = shopWith({ nozzleUm: 600 });
    const { command } = plan(shop).shown;
    shop.do({ type: 'printer.edit', id: 'P', nozzlesUm: [250] });
    expect(shop.refusal(command)).toMatchObject({ code: 'doesNotFit' });
    expect(shop.refusal(plan(shop).shown.command)).toBe('accepted');
  });

  it('blocks a job on hold', () => {
    const shop = shopWith().do({ type: 'job.hold', id: 'J', held: true });
    expect(plan(shop)).toMatchObject({ canStart: false, shown: { blockers: [{ code: 'held' }] } });
  });
});

describe('planStart on a connected printer', () => {
  /** J needs blue PLA, which is on the shelf. */
  const blueShop = () =>
    new ShopFixture().do(
      ...CONNECTED_SETUP,
      spool('BLUE', {}, { material: 'PLA', colour: 'Blue' }),
      fileJob('J', { colour: 'Blue', colourRequired: true }),
    );
  const plan = (shop: ShopFixture, values = {}) =>
    planStart(shop, shop.job('J'), { printer: 'P1', ...values })!;

  it.each([
    [0, ['BLUE'], []],
    [1, ['S1'], [{ code: 'colour' }]],
  ])('makes the person choose between loading and another colour (%i)', (position, loaded, warnings) => {
    const shop = blueShop();
    const { canStart, supplies } = plan(shop);
    expect([canStart, supplies.length]).toEqual([false, 2]);
    const { shown } = plan(shop, { supply: supplies[position]?.key });
    expect(shown.warnings).toMatchObject(warnings);
    expect(shop.do(shown.command).printer('P1')).toMatchObject({ loaded, print: 'P-0001' });
  });

  it('replaces another polymer, and never offers to print with it', () => {
    const shop = blueShop().do(
      spool('PETG', {}, { material: 'PETG' }),
      { type: 'spool.move', id: 'S1' },
      { type: 'spool.move', id: 'PETG', printer: 'P1' },
    );
    const { canStart, supplies, shown } = plan(shop);
    expect([canStart, supplies.length, shown.loads]).toEqual([true, 1, 1]);
    expect(shop.do(shown.command).printer('P1').loaded).toEqual(['BLUE']);
  });

  it('moves a spool to the slot of a fixed tool', () => {
    const shop = blueShop().do({ type: 'spool.move', id: 'BLUE', printer: 'P1', slot: 2 });
    const [moved] = plan(shop).supplies;
    expect(shop.do(moved!.command).printer('P1').loaded).toEqual(['BLUE']);
  });

  it('records two spools that change places', () => {
    const filaments = ['#0000ff', '#000000'].map((colourHex, tool) => ({
      ...plate().filaments[0]!,
      tool,
      colourHex,
    }));
    const shop = new ShopFixture().do(
      ...CONNECTED_SETUP,
      file('two', { plates: [plate({ filaments })] }),
      ...['Black', 'Blue'].flatMap((colour, index) => [
        spool(colour, {}, { material: 'PLA', colour }),
        { type: 'spool.move', id: colour, printer: 'P1', slot: index + 1, replace: true } as const,
      ]),
      fileJob('J', { fileId: fileId('two') }),
    );
    const [moved] = plan(shop).supplies;
    expect(shop.do(moved!.command).printer('P1').loaded).toEqual(['Blue', 'Black']);
  });

  it('does not start while the printer reports other filament than the spool to load', () => {
    const shop = blueShop();
    shop.do(reportsOf(shop, 'P1').machine({ trays: [tray(1, { material: 'PETG', loaded: true })] }));
    expect(plan(shop)).toMatchObject({
      canStart: false,
      shown: { blockers: [{ code: 'notLoaded' }], recordLoads: { type: 'batch' } },
    });
  });

  it('maps a tool to a slot without a spool', () => {
    const shop = blueShop();
    const trays = [tray(1), tray(2, { material: 'PLA', colourHex: '#0000ff', loaded: true })];
    shop.do(reportsOf(shop, 'P1').machine({ toolMapping: 'mapped', trays }));
    shop.do(plan(shop, { spool: '/2' }).shown.command);
    expect(shop.prints.get('P-0001')?.materials).toMatchObject([{ slot: 2, spool: '' }]);
  });

  it('reads the live status', () => {
    const shop = blueShop();
    const statuses = new Map([['P1', { ...OFFLINE_REPORT, state: 'busy' as const }]]);
    const live = Object.assign(shop, { statuses });
    expect(planStart(live, shop.job('J'), { printer: 'P1' })?.shown.blockers).toEqual([{ code: 'inUse' }]);
  });
});

describe('the queue', () => {
  it('starts several materials at once only if all are loaded', () => {
    expect(bestStart(ENGLISH, shopWith(), 'J')?.needsReview).toBe(true);
    const shop = shopWith().do(load('PETG', 1));
    const start = bestStart(ENGLISH, shop, 'J')!;
    expect([start.needsReview, shop.refusal(startCommand(start))]).toEqual([false, 'accepted']);
  });

  it('asks before printing two colours from one spool', () => {
    const colours = ['#000000', '#ffffff'].map((colour) => ({
      material: 'PLA',
      colour,
      colourRequired: false,
      weightMg: 50_000,
    }));
    expect(bestStart(ENGLISH, shopWith({ materials: colours }), 'J')?.needsReview).toBe(true);
  });

  it('says when a preferred colour will be replaced', () => {
    const shop = shopWith({
      materials: [{ material: 'PLA', colour: '#00ff00', colourRequired: false, weightMg: 100_000 }],
    });
    expect(bestStart(ENGLISH, shop, 'J')?.substitution).toMatch(/^Prints in \w+ instead of Green$/);
  });

  it('announces a run-out', () => {
    const shop = new ShopFixture().do(
      printer('P', { slots: 2 }),
      spool('A', { remainingMg: 60_000 }),
      spool('B', { remainingMg: 60_000 }),
      load('A', 1),
      load('B', 2),
      job('J'),
    );
    expect(formatRunOut(ENGLISH, bestStart(ENGLISH, shop, 'J')!.spools)).toBe(
      'A runs out after 60 g; the print continues on B.',
    );
  });
});

describe('a planned spool from the shelf', () => {
  const planned = (slot: number) => ({ job: 'J', chosen: [{ tool: 0, spool: 'X', slot }] });
  function shopReporting(colourHex: string) {
    const shop = new ShopFixture().do(...CONNECTED_SETUP, spool('X'), fileJob('J'));
    const trays = [1, 2].map((slot) => tray(slot, { material: 'PLA', colourHex }));
    return shop.do(reportsOf(shop, 'P1').machine({ toolMapping: 'mapped', trays }));
  }

  it.each([
    ['#000000', { load: '', link: 'X' }],
    ['#ff0000', { load: 'X', link: '' }],
  ])('is linked only if the tray’s %s may be that spool', (colourHex, expected) => {
    const shop = shopReporting(colourHex);
    const start = nextOn(ENGLISH, shop, 'P1', planned(2))!;
    expect(formatSpoolsToLoad(start)).toBe(expected.load);
    const { shown } = planStart(shop, shop.job('J'), { printer: 'P1' }, new Map([['P1', planned(2)]]))!;
    expect(shown.links.join()).toBe(expected.link);
  });

  it('is not called missing from a tray that reports it in place of the recorded spool', () => {
    const shop = shopReporting('#ff0000').do(spool('Red', {}, { colour: 'Red' }));
    shop.do({ type: 'job.edit', id: 'J', colour: 'Red' });
    const start = nextOn(ENGLISH, shop, 'P1', { job: 'J', chosen: [{ tool: 0, spool: 'Red', slot: 1 }] });
    expect(start?.blocked).toBe('no spool is chosen for PLA Red in slot 1');
  });
});
