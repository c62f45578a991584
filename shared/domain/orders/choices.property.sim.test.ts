import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { mainMaterial } from '../parts/plates.ts';
import type { PartChoice } from '../parts/schema.ts';
import { madeOf, suiting } from '../parts/stock.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { order, OrderShop, product } from '../testing/orders.ts';
import { partOfFiles } from '../testing/parts.ts';
import { wantedBy } from '../catalogue/colours.ts';

const NAMES = ['a', 'b', 'c', 'd', 'e'];
const name = fc.constantFrom(...NAMES);

const plateSpec = fc.record({
  material: fc.constantFrom('PLA', 'PETG'),
  colours: fc.shuffledSubarray(['#000000', '#ff0000', '#ffffff'], { minLength: 1, maxLength: 2 }),
});

/** The first colour is the main one. */
function fileOf(id: string, { material, colours }: { material: string; colours: readonly string[] }) {
  const filaments = colours.map((colourHex, tool) => ({
    tool,
    material,
    colourHex,
    weightMg: tool === 0 ? 100_000 : 5_000,
    lengthMm: null,
  }));
  return file(id, { plates: [plate({ filaments })] });
}

const change = fc.oneof(
  fc.constant('undo' as const),
  name.map((fileName): CommandInput => ({ type: 'file.delete', id: fileId(fileName) })),
  name.map((fileName): CommandInput => ({
    type: 'part.create',
    name: fileName,
    plates: [{ fileId: fileId(fileName) }],
  })),
  name.map((fileName): CommandInput => ({ type: 'part.setPlate', id: 'clip', fileId: fileId(fileName) })),
  fc.tuple(name, name).map(([old, next]): CommandInput => ({
    type: 'part.setPlate',
    id: 'clip',
    fileId: fileId(next),
    replaces: { fileId: fileId(old) },
  })),
);

const request = fc.record({
  source: fc.constantFrom<object>({ part: 'clip' }, { fileId: fileId('a') }, { fileId: fileId('b') }),
  colour: fc.constantFrom(null, 'Blue'),
});

it('no change to its plates gives an order or a product another material or colour, or jobs that would not do', async () => {
  const plates = fc.array(plateSpec, { minLength: NAMES.length, maxLength: NAMES.length });
  const property = fc.property(
    plates,
    request,
    fc.array(change, { maxLength: 6 }),
    (specs, { source, colour }, changes) => {
      const line = { ...source, colour, quantity: 1 };
      const shop = new OrderShop().do(...specs.map((spec, n) => fileOf(NAMES[n]!, spec)));
      shop.do(partOfFiles('clip', 'a', 'b', 'c'), order('O', [line]), product({ parts: [line] }));
      const wanted = (choice: PartChoice) => wantedBy(shop, choice, false);
      const setUp = shop.lastActivity();
      for (const command of changes) {
        const lastChange = shop.lastActivity();
        if (command === 'undo' && lastChange === setUp) continue;
        const [asked] = wanted(shop.order('O').items[0]!);
        shop.try(command === 'undo' ? { type: 'activity.undo', id: lastChange } : command);
        const item = shop.order('O').items[0]!;
        for (const choice of [item, shop.products.get('PD')!.parts[0]!]) {
          expect(mainMaterial(wanted(choice))).toBe(asked?.material);
          expect(wanted(choice).map((entry) => entry.colour)).toContain(asked?.colour);
        }
        expect(shop.openJobs().map(({ materials }) => suiting(wanted(item))(madeOf(materials)))).toEqual([
          true,
        ]);
      }
    },
  );
  await fc.assert(property, { numRuns: fuzzRuns(2_000) });
});
