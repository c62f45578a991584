import { describe, expect, it } from 'vitest';
import type { PlateFilament } from '../files/schema.ts';
import { connect, reportsOf } from '../testing/connected.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { partOfFiles } from '../testing/parts.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { jobPlateFor } from '../preflight/facts.ts';

const WHITE = '#ffffff';
const RED = '#ff0000';
const sliced = (name: string, filaments: readonly Partial<PlateFilament>[], printerModel = 'MK4S') => {
  const defaults = { material: 'PLA', colourHex: null, weightMg: 10_000, lengthMm: null };
  const plates = [
    plate({ filaments: filaments.map((filament, tool) => ({ ...defaults, tool, ...filament })) }),
  ];
  return file(name, { printerModel, plates });
};
const PRODUCTS = {
  Black: { colour: 'Galaxy Black', hex: '#3d3e3d' },
  Blue: { colour: 'Blue', hex: '#0a2989' },
  OtherBlack: { maker: 'Other', colour: 'Black', hex: '#000000' },
  White: { colour: 'Jade White', hex: WHITE },
};
/** Each printer is named after the spool in it. */
const stocked = () =>
  new ShopFixture().do(
    sliced('white', [{ colourHex: WHITE }]),
    sliced('red', [{ colourHex: RED }]),
    sliced('default', [{ colourHex: '#ff8000', defaultColour: true }]),
    ...Object.entries(PRODUCTS).flatMap(([id, product]) => [
      printer(id),
      spool(id, {}, product),
      { type: 'spool.move', id, printer: id } as const,
    ]),
  );
const create = (name: string, fields: object = {}) =>
  ({ type: 'job.create', id: 'J', fileId: fileId(name), copies: 4, ...fields }) as const;
const edit = (fields: object) => ({ type: 'job.edit', id: 'J', ...fields }) as const;
const start = (on: string, anyway = false) =>
  ({ type: 'job.start', id: 'J', printer: on, cleared: true, anyway }) as const;
const allowAny = (anyColour: boolean) => ({ type: 'settings.edit', anyColour }) as const;
const undoLast = (shop: ShopFixture) =>
  ({ type: 'activity.undo', id: String(shop.archive.activity.length) }) as const;
const required = (shop: ShopFixture, id = 'J') =>
  shop.job(id).materials.map(({ colour, colourRequired }) => (colourRequired ? colour : 'any'));

describe("a file's colour", () => {
  it.each([
    ['white', {}, WHITE],
    ['white', { materials: [{ material: 'PLA', weightMg: 5 }] }, WHITE],
    ['white', { materials: [{ material: 'PLA', colour: null, weightMg: 5 }] }, 'any'],
    ['white', { colour: 'Blue' }, 'Blue'],
    ['white', { spool: 'Blue' }, 'any'],
    ['white', { anyColour: true }, 'any'],
    ['default', {}, 'any'],
  ])('of %s with %j requires %s', (name, fields, colour) => {
    expect(required(stocked().do(create(name, fields)))).toEqual([colour]);
  });

  it('gives way to an assigned spool, and returns without it', () => {
    const shop = stocked().do(create('white'), edit({ spool: 'Blue' }));
    expect(required(shop)).toEqual(['any']);
    expect(required(shop.do(edit({ spool: null })))).toEqual([WHITE]);
  });

  it.each([
    [{}, RED],
    [{ colour: 'Blue' }, 'Blue'],
    [{ anyColour: true }, 'any'],
  ])("follows a new file, unlike a person's choice: %j", (fields, colour) => {
    const shop = () => stocked().do(partOfFiles('sign', 'white'), create('white', fields));
    const red = { type: 'part.setPlate', id: 'sign', fileId: fileId('red') } as const;
    expect(required(shop().do(red, edit({ fileId: fileId('red') })))).toEqual([colour]);
    const revised = shop().do({ ...red, replaces: { fileId: fileId('white') } });
    expect(required(revised)).toEqual([colour]);
    expect(required(revised.do(undoLast(revised)))).toEqual(required(shop()));
  });
});

describe('any colour', () => {
  it('can be allowed and undone while a copy prints', () => {
    const shop = stocked().do(create('white'), start('White'));
    const before = shop.job('J');
    expect(required(shop.do(edit({ anyColour: true })))).toEqual(['any']);
    expect(shop.do(undoLast(shop)).job('J')).toEqual(before);
    expect(required(shop.do(edit({ anyColour: true }), start('Black')))).toEqual(['Black']);
  });

  it("in the shop's settings changes waiting jobs, but nobody's choice and no job with a copy", () => {
    const others = [{ colour: 'Blue' }, { colour: WHITE }, { anyColour: false }, { anyColour: true }, {}];
    const shop = stocked().do(create('white'), start('White'));
    shop.do(...others.map((fields, n) => create('white', { id: `K${n}`, ...fields })));
    const all = () => ['J', ...others.map((_, n) => `K${n}`)].flatMap((id) => required(shop, id));
    shop.do(allowAny(true), create('red', { id: 'New' }));
    expect([...all(), ...required(shop, 'New')]).toEqual([WHITE, 'Blue', WHITE, WHITE, 'any', 'any', 'any']);
    shop.do(allowAny(false));
    expect([...all(), ...required(shop, 'New')]).toEqual([WHITE, 'Blue', WHITE, WHITE, 'any', WHITE, RED]);
  });
});

describe('copies', () => {
  it.each([
    ['any colour', create('white', { anyColour: true }), false],
    ['no colour', create('default'), false],
    ['an accepted colour', create('white'), true],
    ['no file', job('J', { copies: 4 }), false],
  ])("of a job with %s keep the first one's, from any maker", (_, command, anyway) => {
    const shop = stocked().do(command, { ...start('Black', anyway), spool: 'Black' });
    expect(shop.refusal({ ...start('Blue'), spool: 'Blue' })).toMatchObject({
      params: { reasons: [{ code: 'colour', wants: 'Black' }] },
    });
    shop.do(start('OtherBlack'), { ...start('Blue', true), spool: 'Blue' });
    expect(required(shop)).toEqual(['Black']);
  });

  it('are free again once every start is undone, in any order', () => {
    const shop = stocked().do(create('white', { anyColour: true }));
    const before = shop.job('J');
    const first = undoLast(shop.do(start('Black')));
    const second = undoLast(shop.do(start('OtherBlack')));
    expect(required(shop.do(first))).toEqual(['Black']);
    expect(shop.do(second).job('J')).toEqual(before);
  });

  it("need the file's colour again if the first never started, or the job is repeated", () => {
    const shop = stocked().do(connect('Black'), create('white'), start('Black', true));
    shop.do({ type: 'job.repeat', job: 'J', id: 'K' });
    expect([required(shop), required(shop, 'K')]).toEqual([['Black'], [WHITE]]);
    expect(required(shop.do(reportsOf(shop, 'Black').release()))).toEqual([WHITE]);
  });

  it('keep each colour across files that number their tools differently', () => {
    const shop = stocked().do(
      printer('XL', { model: 'XL', slots: 2 }),
      { type: 'spool.move', id: 'Black', printer: 'XL', slot: 1 },
      { type: 'spool.move', id: 'Blue', printer: 'XL', slot: 2 },
      sliced('sign', [{ colourHex: WHITE }, { colourHex: RED }]),
      sliced('sign-xl', [{ colourHex: '#f72323' }, { colourHex: '#fdfdfd' }], 'XL'),
      partOfFiles('sign', 'sign', 'sign-xl'),
      create('sign', { anyColour: true }),
      start('XL'),
    );
    expect(required(shop)).toEqual(['#0a2989', 'Black']);
    const { materials } = jobPlateFor(shop, shop.job('J'), shop.printer('XL'));
    expect(materials.map(({ colour }) => colour)).toEqual(['Black', '#0a2989']);
  });
});
