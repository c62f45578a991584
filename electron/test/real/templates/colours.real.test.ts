/** A template in two colours, with the real OpenSCAD and PrusaSlicer. */
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { order, product } from '#shared/domain/testing/orders.ts';
import { SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { RENDERING } from '../../../files/templates/trade.ts';
import { until } from '../../support/until.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER, TWO_TOOLS } from '../slicing/prusa-slicer.ts';
import { lacksOpenScad, NAME_TAG, OPENSCAD, renderAlone } from './openscad.ts';

const SIGN = `name = "Sam";
part = "all";
if (part != "text" && part != "none") cube([40, 14, 2]);
if (part == "text" || part == "all") translate([2, 2, 2]) linear_extrude(1) text(name, font = "Liberation Sans", $fn = 4);`;

const inColours = (values: string[], name = 'Jo') =>
  renderAlone({
    source: SIGN,
    colours: { parameter: 'part', values },
    values: [
      { parameter: 'name', value: name, option: 'Name' },
      { parameter: 'part', value: 'all' },
    ],
  });

/** For each tool, the heights at which it prints a part's outer wall. */
function heightsByTool(gcode: string): number[][] {
  const heights: number[][] = [[], []];
  let tool = 0;
  let height = 0;
  for (const [, chosen, z] of gcode.matchAll(/^(?:T(\d)|;Z:([\d.]+)|;TYPE:External perimeter)$/gm))
    if (chosen) tool = Number(chosen);
    else if (z) height = Number(z);
    else heights[tool]?.push(height);
  return heights;
}

describe.skipIf(lacksOpenScad)('a template in two colours', { timeout: 120_000 }, () => {
  it.each([
    [['base', 'none'], 'emptyColour', 'none'],
    [['all', 'text'], 'wholeColour', 'all'],
    [['base', 'txet'], 'wholeColour', 'base'],
  ])('is refused with the values %j', async (values, code, detail) => {
    await expect(inColours(values)).rejects.toMatchObject({ problem: { code, detail } });
  });

  it.each([
    ['Jo', []],
    ['Maximiliane', ['pieces', 'inAir']],
  ])('is judged with its colours joined, for %s', async (name, codes) => {
    expect((await inColours(['base', 'text'], name)).doubts.map(({ code }) => code)).toEqual(codes);
  });

  it.skipIf(lacksSlicer)(
    "prints the plate in the product's first colour, and the name in its second",
    async () => {
      const shop = new SlicingShop();
      const { add, library } = await shop.startSlicer('node-1', PRUSA_SLICER);
      await shop.startProgram(RENDERING, 'node-2', OPENSCAD);
      const profile = await add('proven.gcode', await provenFile('Box', TWO_TOOLS));
      const line = { sku: 'TAG', quantity: 1, values: [{ option: 'Name', value: 'Jo' }] };
      const colours = { parameter: 'part', values: ['plate', 'name'] };
      shop.do(
        { type: 'file.edit', id: profile, profile: 'automatic' },
        { type: 'part.addTemplate', id: 'T', name: 'Tag', source: NAME_TAG, colours },
        product({
          sku: 'TAG',
          checkPictures: false,
          parts: [{ part: 'T', quantity: 1, material: 'PLA', colour: 'Black/White' }],
          options: [{ name: 'Name', kind: 'text', parameter: 'name' }],
        }),
        order('A', [line]),
        order('B', [line]),
      );
      await until('both are queued', () => shop.jobs.size === 2, 120_000);
      const models = shop.parts.values().flatMap(({ model }) => (model ? [model.fileId] : []));
      expect(new Set(models).size).toBe(2);
      const [job] = shop.jobs.values();
      expect(job?.materials).toMatchObject([
        { tool: 0, colour: 'Black' },
        { tool: 1, colour: 'White' },
      ]);
      const fileId = shop.parts.get(job?.part)?.plates[0]?.fileId ?? '';
      const [plate = [], name = []] = heightsByTool(await text((await library.openGcode(fileId, 1)).stream));
      // The plate is 2 mm thick, the name rises 0.8 mm, and a layer is 0.3 mm high.
      expect([Math.max(...plate), Math.max(...name)]).toEqual([expect.closeTo(2, 0), expect.closeTo(2.8, 0)]);
      expect(Math.min(...name)).toBeGreaterThan(Math.max(...plate));
    },
  );
});
