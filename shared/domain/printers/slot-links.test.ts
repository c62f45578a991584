import { describe, expect, it } from 'vitest';
import { OFFLINE_REPORT } from '../../contract/printer-status.ts';
import type { Filament } from '../model.ts';
import { ShopFacts } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import { clearPlate, connect, fileJob, reportsOf, tray } from '../testing/connected.ts';
import { file } from '../testing/files.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import type { TrayFacts } from '../machines/schema.ts';
import { contradicts, likelySpools } from '../machines/slot-states.ts';

type Facts = Partial<TrayFacts>;
const EMPTY: Facts = { loaded: false };
const UNDESCRIBED: Facts = { loaded: true };
const WHITE: Facts = { loaded: true, material: 'PLA', colourHex: '#ffffff' };
const RED: Facts = { ...WHITE, colourHex: '#f72323' };
const tagged = (tag: string, facts = WHITE): Facts => ({ ...facts, tag });

/** Connected printers P and Q, the white spools W and W2, the red spool R, and a job J for 100 g of any PLA. */
class Shop extends ShopFixture {
  constructor(...trays: readonly Facts[]) {
    super();
    this.do(
      file('Würfel 2.gcode'),
      ...['W', 'W2'].map((id) => spool(id, {}, { colour: 'White', hex: '#ffffff' })),
      spool('R', {}, { colour: 'Red', hex: '#c12e1f' }),
      ...['P', 'Q'].flatMap((id) => [printer(id, { slots: 2 }), connect(id)]),
      fileJob('J', { materials: [{ tool: 0, material: 'PLA', weightMg: 100_000, colourRequired: false }] }),
    );
    this.do(clearPlate(this, 'P')).reports(...trays);
  }

  reportsOn(id: string, ...trays: readonly Facts[]) {
    const all = trays.map((facts, index) => tray(index + 1, facts));
    return this.do(reportsOf(this, id).machine({ toolMapping: 'mapped', trays: all }));
  }
  reports(...trays: readonly Facts[]) {
    return this.reportsOn('P', ...trays);
  }
  /** Reports each state of slot 1 in turn. */
  sees(...states: readonly Facts[]) {
    for (const facts of states) this.reports(facts);
    return this;
  }
  move(id: string, slot = 1, replace = true) {
    return this.do({ type: 'spool.move', id, printer: 'P', slot, replace });
  }
  link(id: string, slot = 1) {
    return this.do({ type: 'spool.link', id, printer: 'P', slot });
  }
  undo() {
    return this.do({ type: 'activity.undo', id: String(this.archive.activity.length) });
  }
  start() {
    this.do({ type: 'job.start', id: 'J', printer: 'P', spools: [{ tool: 0, slot: 1 }], anyway: true });
    this.do(reportsOf(this, 'P').advance('starting'));
    return this.do(reportsOf(this, 'P').advance('printing'));
  }
  finish() {
    return this.do(reportsOf(this, 'P').end('done'));
  }
  /** Each slot's spool, with a question mark if it is in doubt. */
  held(id = 'P') {
    const { slots } = new ShopFacts(this).about(this.printer(id));
    return slots.map(({ linked, inDoubt }) => `${linked?.spool.id ?? '-'}${inDoubt ? '?' : ''}`).join(' ');
  }
  usedGrams(...ids: readonly string[]) {
    return ids.map((id) => 1_000 - this.spool(id).remainingMg / 1_000);
  }
}

describe('doubt', () => {
  it.each<[string, Facts[]]>([
    ['other filament, even after it has gone again', [RED, WHITE]],
    ['a slot that was emptied and refilled', [EMPTY, WHITE]],
    ['a tag on what had none', [tagged('T')]],
    ['a slot that no longer says what it holds', [UNDESCRIBED]],
  ])('latches on %s', (_, states) => {
    const shop = new Shop(WHITE).move('W');
    expect(shop.held()).toBe('W');
    expect(shop.sees(...states).held()).toBe('W?');
  });

  it.each<[string, Facts, Facts[]]>([
    ['an empty slot', EMPTY, [WHITE]],
    ['a slot that describes it later', EMPTY, [UNDESCRIBED, WHITE]],
    ['a slot whose tag is read later', EMPTY, [UNDESCRIBED, tagged('T')]],
    ['a slot with other filament', RED, [EMPTY, WHITE]],
    ['a slot that was set in the meantime', RED, [WHITE, EMPTY, WHITE]],
  ])('does not arise when a load is recorded first, into %s', (_, before, states) => {
    const shop = new Shop(before).move('W');
    expect(shop.held()).toBe('W?');
    expect(shop.sees(...states).held()).toBe('W');
    expect(shop.sees(EMPTY, WHITE).held()).not.toBe('W');
  });

  it.each([WHITE, tagged('T')])('arises before a lost description is committed (%#)', (before) => {
    const shop = new Shop(before).move('W');
    const status = { ...OFFLINE_REPORT, state: 'idle' as const, trays: [tray(1, UNDESCRIBED)] };
    const { slots } = new ShopFacts(shop, new Map([['P', status]])).about(shop.printer('P'));
    expect(slots).toMatchObject([{ inDoubt: true }]);
  });

  it('exchanges two spools, unless the printer shows that a third has taken the place of one', () => {
    const shop = () => new Shop(WHITE, WHITE).link('W').link('W2', 2);
    expect(shop().move('W', 2).printer('P').loaded).toEqual(['W2', 'W']);
    expect(shop().reports(RED, WHITE).move('W', 2).printer('P').loaded).toEqual([null, 'W']);
  });

  it('allows a spool to be replaced by its like in either order, once', () => {
    const first = new Shop(WHITE).move('W').do({ type: 'spool.move', id: 'W' }).move('W2').sees(EMPTY, WHITE);
    const second = new Shop(WHITE).move('W').sees(EMPTY, WHITE).move('W2');
    for (const shop of [first, second]) {
      expect(shop.held()).toBe('W2');
      expect(shop.sees(EMPTY, WHITE).held()).toBe('W2?');
    }
  });

  it('latches when a slot that named the variant names only the polymer', () => {
    const shop = new Shop({ ...WHITE, material: 'PLA-CF' });
    shop.do(spool('CF', {}, { material: 'PLA-CF', colour: 'White' })).move('CF');
    expect(shop.held()).toBe('CF');
    expect(shop.sees(WHITE).held()).toBe('CF?');
  });

  it('arises from an edit of a spool that was linked without overruling the printer', () => {
    const shop = new Shop(tagged('T')).link('W').sees(EMPTY);
    shop.do({ type: 'spoolman.updateFilament', id: shop.spool('W').filament, material: 'ABS' });
    expect(shop.sees(tagged('T')).held()).toBe('W?');
  });

  it('stops expecting a spool once it has printed', () => {
    const shop = new Shop(RED).move('W').sees(WHITE).start().finish();
    expect(shop.sees(EMPTY, WHITE).held()).toBe('W?');
  });

  it('ignores a unit that is unplugged for a while, and the sensor of a holder', () => {
    const holder = { ...WHITE, external: true };
    const shop = new Shop(holder, WHITE).move('W').move('W2', 2);
    expect(
      shop
        .reports({ ...EMPTY, external: true })
        .reports(holder, WHITE)
        .held(),
    ).toBe('W W2');
  });
});

describe('settling a slot', () => {
  it.each(['link', 'move'] as const)('keeps the spool by %s, until the report changes again', (method) => {
    const shop = new Shop(WHITE).move('W').sees(RED)[method]('W');
    expect(shop.archive.activity.get(String(shop.archive.activity.length))?.action).toBe(
      'printer.confirmSpool',
    );
    expect(shop.reports(RED, WHITE).held()).toBe('W -');
    expect(shop.sees({ ...RED, material: 'PETG' }, RED).held()).toBe('W?');
  });

  it('does not take an overruled colour for the one that a job wants', () => {
    const shop = new Shop(RED).link('W');
    shop.do(
      fileJob('K', {
        materials: [{ tool: 0, material: 'PLA', weightMg: 1, colour: '#f72323', colourRequired: true }],
      }),
    );
    const { blockers } = preflight(new ShopFacts(shop), shop.job('K'), shop.printer('P'));
    expect(blockers).toMatchObject([{ code: 'colour' }]);
  });

  it('links another spool in one step, and an undo does not tell the printer that the old one is back', () => {
    const shop = new Shop(WHITE).move('W').sees(RED).link('R');
    expect([shop.held(), shop.spool('W').printer]).toEqual(['R', null]);
    expect([shop.undo().held(), shop.spool('W').link.setsTray]).toEqual(['W?', false]);
  });

  it('adds a spool from what the tray says, reusing a filament that matches', () => {
    const wood = { ...WHITE, colourHex: '#918669', profileId: 'GFA16', tag: 'T' };
    const shop = new Shop(wood, WHITE);
    shop.do(...[1, 2].map((slot) => ({ type: 'printer.addSpool', id: 'P', slot }) as const));
    expect(shop.held()).toBe('S-0001 S-0002');
    expect(shop.spool('S-0001')).toMatchObject({ tag: 'T', remainingMg: 1_000_000 });
    expect(shop.filaments.get(shop.spool('S-0001').filament)).toMatchObject({
      material: 'PLA-WOOD',
      hex: '#918669',
    });
    expect(shop.spool('S-0002').filament).toBe(shop.spool('W').filament);
    expect(shop.undo().held()).toBe('S-0001 -');
    expect(shop.sees(UNDESCRIBED).refusal({ type: 'printer.addSpool', id: 'P' })).toMatchObject({
      code: 'trayUndescribed',
    });
  });

  it('gives the price to a new filament, or else to the spool of a filament that has none', () => {
    const shop = new Shop({ ...WHITE, colourHex: '#0000ff' }, WHITE);
    shop.do(
      ...[1, 2].map((slot) => ({ type: 'printer.addSpool', id: 'P', slot, priceCents: 1_999 }) as const),
    );
    const prices = ['S-0001', 'S-0002'].map((id) => {
      const { filament, priceCents } = shop.spool(id);
      return [shop.filaments.get(filament)?.priceCents, priceCents];
    });
    expect(prices).toEqual([
      [1_999, null],
      [null, 1_999],
    ]);
  });

  it('swaps two spools of one printer only if asked to, and undoes that', () => {
    const shop = new Shop(UNDESCRIBED, UNDESCRIBED).move('W').move('R', 2);
    expect(() => shop.move('R', 1, false)).toThrow('slotTaken');
    expect(shop.move('R').held()).toBe('R W');
    expect(shop.undo().held()).toBe('W R');
  });

  it('asks whether two spools have changed places if only one is confirmed', () => {
    const shop = new Shop(UNDESCRIBED, UNDESCRIBED).move('W').move('R', 2).link('R');
    expect([shop.spool('R').doubt, shop.spool('W').doubt]).toEqual([null, 'changed']);
  });

  it('gives no tag to a spool that is only guessed to have changed places', () => {
    const shop = new Shop(WHITE, RED).move('W').move('R', 2).link('R').reports(RED, tagged('T'));
    expect([shop.held(), shop.spool('W').tag]).toEqual(['R W?', '']);
  });

  it('suggests the spool with the tag, and otherwise the emptiest like one that has no other tag', () => {
    const shop = new Shop(tagged('T')).move('W').do({ type: 'spool.move', id: 'W' });
    shop.do(spool('W3', { remainingMg: 5_000 }, { colour: 'White', hex: '#ffffff' }));
    const all = ['W', 'W2', 'W3', 'R'].flatMap((id) => new ShopFacts(shop).finder.get(id) ?? []);
    const suggested = (tag: string) => likelySpools(tray(1, tagged(tag)), all).map((found) => found.spool.id);
    expect([suggested('T'), suggested('U')]).toEqual([
      ['W', 'W3', 'W2'],
      ['W3', 'W2'],
    ]);
  });
});

describe('a running print', () => {
  it('is still charged to a spool that runs out, and the rest to the one that follows', () => {
    const shop = new Shop(WHITE).move('W').start().do({ type: 'spool.weigh', id: 'W', remainingMg: 30_000 });
    expect(() => shop.link('W2')).toThrow('printing');
    expect(shop.sees(EMPTY, WHITE).held()).toBe('W?');
    expect(shop.link('W2').finish().usedGrams('W', 'W2')).toEqual([1_000, 70]);
  });

  it('charges no spool from a slot in doubt, but counts the filament', () => {
    const shop = new Shop(WHITE).move('W').sees(RED).start().finish();
    expect([shop.usedGrams('W', 'R'), shop.print('P-0001').usedMg]).toEqual([[0, 0], 100_000]);
  });

  it.each<[string, (shop: Shop) => unknown]>([
    ['a link', (shop) => shop.link('R')],
    ['a link that replaces an undone one', (shop) => shop.link('W').undo().link('R')],
    ['a change of spool', (shop) => shop.do({ type: 'job.changeSpool', id: 'J', spool: 'R' })],
    ['a tag', (shop) => shop.sees(tagged(`spoolman:${shop.spool('R').spoolman.id}`, RED))],
  ])('adopts its spool from %s', (_, settle) => {
    const shop = new Shop(RED).start();
    settle(shop);
    expect(shop.spool('R').printingMg).toBe(100_000);
    expect(shop.finish().usedGrams('W', 'R')).toEqual([0, 100]);
    expect([shop.spool('W').reservedMg, shop.spool('R').reservedMg]).toEqual([0, 0]);
  });

  it('forgets the filament that a person chose when the change of spool is undone', () => {
    const shop = new Shop(RED).start();
    const atStart = shop.print('P-0001').slotFilaments;
    shop.do({ type: 'job.changeSpool', id: 'J', spool: 'W' });
    expect(shop.print('P-0001').slotFilaments).not.toEqual(atStart);
    expect(shop.undo().print('P-0001').slotFilaments).toEqual(atStart);
  });
});

describe('a tag', () => {
  const T = tagged('T');
  const U = tagged('U');

  it('follows its spool between trays and printers, and off to the shelf', () => {
    const shop = new Shop(T, U).move('W').move('W2', 2);
    expect(shop.reports(U, T).held()).toBe('W2 W');
    expect(shop.reports(U, EMPTY).held()).toBe('W2 -');
    expect(shop.reportsOn('Q', T).held('Q')).toBe('W');
  });

  it('settles the doubt that its absence raised', () => {
    const shop = new Shop(T).move('W');
    expect(shop.sees(WHITE).held()).toBe('W?');
    expect(shop.sees(T).held()).toBe('W');
  });

  it('is not taken from its spool by a load that is recorded before the swap', () => {
    const shop = new Shop(T).move('W').move('W2');
    expect(shop.held()).toBe('W2?');
    expect(shop.sees(U).held()).toBe('W2');
    expect([shop.spool('W').tag, shop.spool('W2').tag]).toEqual(['T', 'U']);
  });

  it('goes to the spool that a person links, and back with an undo', () => {
    const shop = new Shop(T).move('W').link('W2');
    expect([shop.spool('W').tag, shop.spool('W2').tag]).toEqual(['', 'T']);
    shop.undo();
    expect([shop.held(), shop.spool('W').tag, shop.spool('W2').tag]).toEqual(['W', 'T', '']);
  });

  it('stays with the printer that saw it last, until that one loses it', () => {
    const shop = new Shop(T).move('W').reportsOn('Q', T).reports(T, RED);
    expect([shop.held(), shop.held('Q')]).toEqual(['- -', 'W']);
    expect(shop.reportsOn('Q', EMPTY).reports(T, RED).held()).toBe('W -');
  });

  it('takes no spool out of a running print, and brings back no retired one', () => {
    expect(new Shop(T).move('W').start().reportsOn('Q', T).held()).toBe('W');
    const shop = new Shop(T).move('W').do({ type: 'spool.retire', id: 'W' });
    expect(shop.sees(EMPTY, T).held()).toBe('-');
  });

  it('from Spoolman finds only a spool that looks like what the changer describes', () => {
    const shop = new Shop();
    const tag = `spoolman:${shop.spool('R').spoolman.id}`;
    expect(shop.sees(tagged(tag)).held()).toBe('-');
    expect(shop.sees(tagged(tag, RED)).held()).toBe('R');
  });
});

it('follows a tray’s label when another unit renumbers the slots', () => {
  const holder = { ...WHITE, label: 'Ext', external: true };
  const shop = new Shop(holder).move('W').start();
  shop.reports({ ...RED, label: 'A1' }, { ...EMPTY, label: 'A2' }, holder);
  expect([shop.held(), shop.print('P-0001').materials[0]?.slot]).toEqual(['- - W', 3]);
  expect(shop.move('R').reports(holder).held()).toBe('W');
  expect(shop.spool('R').printer).toBeNull();
});

it('holds up only the jobs that might use a slot which has yet to settle', () => {
  const shop = new Shop(WHITE, EMPTY).move('W');
  const blockers = (...trays: readonly Facts[]) => {
    const machine = {
      nozzles: [],
      toolMapping: 'mapped',
      trays: trays.map((facts, n) => tray(n + 1, facts)),
    } as const;
    const status = {
      ...machine,
      nozzles: [],
      state: 'idle' as const,
      problem: null,
      faults: [],
      storage: null,
      temperatures: [],
    };
    return allBlockers(
      preflight(new ShopFacts(shop, { get: () => status }), shop.job('J'), shop.printer('P')),
    );
  };
  expect(blockers(WHITE, UNDESCRIBED)).toEqual([]);
  expect(blockers({ ...WHITE, profileId: 'GFL99' }, EMPTY)).toEqual([{ code: 'settling', slot: '1' }]);
});

it.each<[Facts, Partial<Filament>, boolean]>([
  [{ colourHex: '#161616' }, { colour: 'Jet', hex: '#000000' }, false],
  [{ colourHex: '#000000' }, { colour: 'Galaxy Black', hex: '#3d3e3d' }, false],
  [{ colourHex: '#2850e0' }, { colour: 'Blue', hex: '#0a2989' }, false],
  [{ colourHex: '#443089' }, { colour: 'Azure', hex: '#0a2989' }, false],
  [{ colourHex: '#f72323' }, { colour: 'Lipstick', hex: '#c12e1f' }, false],
  [{ colourHex: '#f98c36' }, { colour: 'Red', hex: '#c12e1f' }, true],
  [{ colourHex: '#76d9f4' }, { colour: 'Navy', hex: '#0c2340' }, true],
  [{ colourHex: '#898989' }, { colour: 'Black', hex: '#000000' }, true],
  [{ colourHex: '#bcbcbc' }, { colour: 'White', hex: '#ffffff' }, true],
  [{ colourHex: '#ffffff' }, { colour: 'Clear' }, false],
  [{ colourHex: '#0acc38' }, { colour: 'Duo', hex: '#ff0000', moreHexes: ['#00ae42'] }, false],
  [{ material: 'PLA', profileId: 'GFL99' }, { material: 'PLA+WOOD' }, false],
  [{ material: 'PLA', profileId: 'GFA16' }, { material: 'PLA+WOOD' }, false],
  [{ material: 'PLA', profileId: 'GFA16' }, {}, true],
  [{ material: 'PLA', profileId: 'GFA00' }, { material: 'PLA+WOOD' }, true],
  [{ material: 'PLA', profileId: 'GFA07' }, { material: 'PLA Stone Fill' }, false],
  [{ material: 'PETG', profileId: 'GFG99' }, { material: 'PETG-CF' }, true],
  [{ material: 'PETG' }, { material: 'PETG-CF' }, false],
  [{ material: 'ASA', profileId: 'GFB98' }, { material: 'ASA-CF' }, false],
  [{ material: 'PLA-S', profileId: 'GFS02' }, { colour: 'Support for PLA White' }, false],
  [{ material: 'PLA-S', profileId: 'GFS02' }, {}, true],
  [{ material: 'PA-CF', profileId: 'GFN04' }, { material: 'PAHT-CF' }, false],
])('judges whether %j contradicts %j', (facts, product, expected) => {
  const shop = new ShopFixture().do(spool('S', {}, product));
  expect([...shop.filaments.values()].map((filament) => contradicts(tray(1, facts), filament))).toEqual([
    expected,
  ]);
});
