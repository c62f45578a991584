/** The wrong parts that OpenSCAD makes without a word are found, and right ones pass. */
import { describe, expect, it } from 'vitest';
import { order, product } from '#shared/domain/testing/orders.ts';
import { SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { RENDERING } from '../../../files/templates/trade.ts';
import { until } from '../../support/until.ts';
import { lacksOpenScad, OPENSCAD, readCase, renderAlone } from './openscad.ts';

async function doubtsAbout(source: string, texts: Record<string, string>) {
  const values = Object.entries(texts).map(([parameter, value]) => ({ parameter, value, option: parameter }));
  return (await renderAlone({ source, values })).doubts.map(({ code, detail }) => `${code} ${detail}`.trim());
}

/** Flat shapes are joined in no time. */
const flat = (shapes: string) =>
  `name = "Sam";\nmodule word() text(name, font = "Liberation Sans", $fn = 4);\n${shapes}`;
const CUT_OUT = flat(
  'linear_extrude(2) intersection() { square([30, 14]); union() { word(); square([30, 1]); } }',
);
const CENTRED = CUT_OUT.replace('$fn', 'halign = "center", $fn').replace(
  'word(); square',
  'translate([15, 0]) word(); square',
);
const LOOSE = flat('linear_extrude(2) { word(); square([30, 1]); }');
const WITH_STAND = flat('linear_extrude(2) { word(); square([90, 1]); translate([0, 20]) square(9); }');

describe.skipIf(lacksOpenScad)('a model from a template', { timeout: 60_000 }, () => {
  it.each([
    ['a name on its plate', readCase('fixed-plate'), { name: 'Jo' }, []],
    [
      'a name that runs off its plate',
      readCase('fixed-plate'),
      { name: 'Maximiliane' },
      [expect.stringMatching(/^pieces/), 'inAir'],
    ],
    [
      'a second line that is not drawn',
      readCase('back-off'),
      { first: 'Ida', second: 'Class 4' },
      ['notDrawn second'],
    ],
    ['a second line that was left out', readCase('back-off'), { first: 'Ida', second: '' }, []],
    ['a name that is cut off', CUT_OUT, { name: 'Hannah' }, ['notDrawn name']],
    ['a centred name that is cut off', CENTRED, { name: 'HELMUT-EMIL' }, ['pieces 2', 'notDrawn name']],
    ['letters beyond their bar', LOOSE, { name: 'Hannah' }, ['pieces 3']],
    ['a dot that nothing holds', LOOSE, { name: 'Mia' }, ['pieces 2']],
    ['two pieces by design', WITH_STAND, { name: 'Hannah' }, []],
  ])('is judged with %s', async (_, source, texts, doubts) => {
    expect(await doubtsAbout(source, texts)).toEqual(doubts);
  });

  it('is checked as it is drawn, and not as its preview', async () => {
    const source = 'if ($preview) cube(5); else linear_extrude(1) text("A", font = "Pacifico Nowhere");';
    await expect(renderAlone({ source })).rejects.toMatchObject({ problem: { code: 'font' } });
  });

  it('has a warning if it is no solid', async () => {
    const { warnings } = await renderAlone({ source: 'cube(5); translate([5, 5, 0]) cube(5);' });
    expect(warnings.join()).toMatch(/manifold/);
  });

  it('needs no person for a warning that the trial has shown with two pictures', async () => {
    const shop = new SlicingShop();
    await shop.startProgram(RENDERING, 'node-1', OPENSCAD);
    shop.do(
      { type: 'part.addTemplate', id: 'T', name: 'Tag', source: readCase('set-twice') },
      product({
        sku: 'TAG',
        checkPictures: false,
        parts: [{ part: 'T', quantity: 1 }],
        options: [{ name: 'Name', kind: 'text', parameter: 'name' }],
      }),
      order('A', [{ sku: 'TAG', quantity: 1, values: [{ option: 'Name', value: 'Jo' }] }]),
    );
    const model = await until(
      'it is made',
      () => shop.parts.values().find((part) => part.model)?.model ?? undefined,
      60_000,
    );
    const samples = shop.parts.get('T')?.samples ?? [];
    expect(model).toMatchObject({ reviewed: true });
    expect(
      samples.map(({ fileId, warnings }) => [shop.files.get(fileId)?.thumbnails.length, warnings]),
    ).toEqual([1, 1].map((pictures) => [pictures, [expect.stringMatching(/^thickness was assigned/)]]));
  });
});
