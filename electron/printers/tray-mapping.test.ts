import { expect, it } from 'vitest';
import { type Tray, unknownTray } from '../../shared/contract/printer-status.ts';
import { file, fileId, plate } from '../../shared/domain/testing/files.ts';
import { printer, ShopFixture, spool as addSpool } from '../../shared/domain/testing/shop-fixture.ts';
import { chooseTrays, mapTrays, type TrayNeed } from './tray-mapping.ts';

const spool = (id: string, colour = 'White') => ({
  id,
  material: 'PLA',
  colour,
  hex: null,
  remainingMg: 100,
});
const [WHITE, MATTE, BLACK] = [spool('white'), spool('matte'), spool('black', 'Black')];
const need = (fields: Partial<TrayNeed> = {}): TrayNeed => ({
  tool: 0,
  weightMg: 10,
  spool: WHITE,
  assigned: false,
  colour: '#ffffff',
  colourRequired: false,
  profileId: null,
  ...fields,
});
const trays = (...list: Partial<Tray>[]): Tray[] =>
  list.map((fields, i) => ({
    ...unknownTray(i + 1, `A${i + 1}`),
    material: 'PLA',
    colourHex: '#ffffff',
    profileId: 'GFA00',
    ...fields,
  }));
const UNDESCRIBED = { material: null, colourHex: null, profileId: null };
const EMPTY = { ...UNDESCRIBED, loaded: false };
const DARK = { colourHex: '#000000' };
const MISSING = { ok: false, missing: 'PLA White' };
const uses = (slot: number, id: string) => ({ ok: true, trays: [{ tool: 0, slot, spool: id }] });

it('uses the recorded slot among equal trays', () => {
  expect(chooseTrays([need()], [MATTE, WHITE], trays({}, {}))).toEqual(uses(2, 'white'));
});

it('prefers the sliced profile and charges that spool, unless it is too light or the job names another', () => {
  const choose = (fields = {}) =>
    chooseTrays([need({ profileId: 'GFA01', ...fields })], [WHITE, MATTE], trays({}, { profileId: 'GFA01' }));
  expect(choose()).toEqual(uses(2, 'matte'));
  expect(choose({ weightMg: 101 })).toEqual(uses(1, 'white'));
  expect(choose({ assigned: true })).toEqual(uses(1, 'white'));
});

it('follows spools that were swapped without being recorded', () => {
  const needs = [need(), need({ tool: 3, spool: BLACK, colour: 'Black' })];
  expect(chooseTrays(needs, [WHITE, BLACK], trays(DARK, {}))).toEqual({
    ok: true,
    trays: [
      { tool: 0, slot: 2, spool: 'white' },
      { tool: 3, slot: 1, spool: 'black' },
    ],
  });
});

it('names a filament that has no tray', () => {
  expect(
    chooseTrays([need()], [WHITE], trays(EMPTY, { material: 'PETG' }, { material: 'PLA-CF' }, DARK)),
  ).toEqual(MISSING);
});

it('trusts the recorded slot over its colour only if the colour is optional', () => {
  expect(chooseTrays([need()], [WHITE], trays(DARK))).toEqual(uses(1, 'white'));
  expect(chooseTrays([need({ colourRequired: true })], [WHITE], trays(DARK))).toEqual(MISSING);
});

it('does not feed two spools from one tray', () => {
  expect(chooseTrays([need(), need({ tool: 1, spool: MATTE })], [WHITE], trays({}))).toEqual(MISSING);
});

it('uses the external holder only if the spool is recorded there or there is no AMS', () => {
  const withAms = trays(EMPTY, { external: true });
  expect(chooseTrays([need()], [WHITE], withAms)).toEqual(MISSING);
  expect(chooseTrays([need()], [undefined, WHITE], withAms)).toEqual(uses(2, 'white'));
  expect(chooseTrays([need()], [WHITE], trays({ external: true, ...UNDESCRIBED }))).toEqual(uses(1, 'white'));
});

it('uses an undescribed tray for the spool that is recorded there, and for no other', () => {
  const required = [need({ colourRequired: true })];
  const undescribed = trays(UNDESCRIBED, { ...UNDESCRIBED, loaded: true });
  expect(chooseTrays(required, [WHITE], undescribed)).toEqual(uses(1, 'white'));
  expect(chooseTrays(required, [MATTE, WHITE], undescribed)).toEqual(uses(2, 'white'));
  expect(chooseTrays([need({ colour: null })], [MATTE], undescribed)).toEqual(MISSING);
  expect(chooseTrays(required, [WHITE], trays(UNDESCRIBED, { profileId: null }))).toEqual(uses(1, 'white'));
  expect(chooseTrays(required, [WHITE], trays({ ...UNDESCRIBED, ...DARK }))).toEqual(MISSING);
});

it('never uses an empty tray, whatever it last held', () => {
  expect(chooseTrays([need()], [WHITE], trays({ loaded: false }))).toEqual(MISSING);
  expect(chooseTrays([need()], [WHITE], trays({ ...EMPTY, external: true }))).toEqual(MISSING);
  expect(chooseTrays([need()], [WHITE], trays({ loaded: false }, {}))).toEqual(uses(2, 'white'));
});

it('takes the colour of a tray that states none from the records', () => {
  const [required, colourless] = [[need({ colourRequired: true })], { colourHex: null }];
  expect(chooseTrays(required, [WHITE], trays(colourless))).toEqual(uses(1, 'white'));
  expect(chooseTrays(required, [WHITE, MATTE], trays(EMPTY, colourless))).toEqual(uses(2, 'matte'));
  expect(chooseTrays(required, [WHITE, BLACK], trays(EMPTY, colourless, colourless))).toEqual(MISSING);
  expect(chooseTrays(required, [WHITE], trays({ ...colourless, material: 'PETG' }))).toEqual(MISSING);
});

it('treats a material that is only a code as undescribed', () => {
  expect(chooseTrays([need()], [WHITE], trays({ material: '57' }))).toEqual(uses(1, 'white'));
  expect(chooseTrays([need()], [], trays({ material: '57' }))).toEqual(MISSING);
});

it("takes a print's tools and profiles from its file", () => {
  const filament = {
    tool: 2,
    material: 'PLA',
    colourHex: '#ffffff',
    weightMg: 10,
    lengthMm: 3,
    profileId: 'GFA01',
  };
  const state = new ShopFixture().do(
    printer('P'),
    addSpool('S'),
    file('part', { plates: [plate({ filaments: [filament] })] }),
    { type: 'job.create', id: 'J', fileId: fileId('part') },
    { type: 'job.start', id: 'J', printer: 'P', spool: 'S', anyway: true },
  );
  const print = state.prints.get(state.printers.get('P')!.print!)!;
  expect(mapTrays(state, print, trays({}, { profileId: 'GFA01' }))).toEqual({
    ok: true,
    trays: [{ tool: 2, slot: 2, spool: 'S' }],
  });
  expect(mapTrays(state, print, [])).toEqual({ ok: true, trays: [] });
});
