/** How often a week of a store's orders needs a person. */
import { expect, it } from 'vitest';
import { openQuestions } from '../../domain/orders/questions.ts';
import { drain } from '../../domain/steps.ts';
import { file, fileId, plate } from '../../domain/testing/files.ts';
import { BOX, LID, OrderShop, product } from '../../domain/testing/orders.ts';
import { spool } from '../../domain/testing/shop-fixture.ts';
import { planFileSteps } from '../import-file.ts';
import { etsyCsv } from '../testing/order-files.ts';

const COLOURS = ['Black', 'White', 'Red', 'Navy Blue', 'Silk Gold', 'Galaxy Purple', 'Mint', 'Pink'];
const filament = (tool: number, colourHex: string) => ({
  tool,
  material: 'PLA',
  colourHex,
  weightMg: 9_000 - tool,
  lengthMm: 100,
});
const small = { fileId: LID, quantity: 1 };

/** A product with a size, one with two colours and one with a name. The store spells them in its own way. */
const KINDS = [
  {
    parts: [small, { fileId: BOX, quantity: 1 }],
    options: [
      { name: 'Size', kind: 'parts', values: ['Small', 'Large'].map((value, n) => ({ value, parts: [n] })) },
    ],
    variations: (n: number) => `Size:${n % 2 ? 'small' : 'large'},Primary color:${COLOURS[n % 8]}`,
  },
  {
    parts: [{ fileId: fileId('cat'), quantity: 1 }],
    options: ['Base colour', 'Cat colour'].map((name, n) => ({ name, kind: 'colour', filament: n })),
    variations: (n: number) => `Base color:${COLOURS[n % 8]},Cat color:${COLOURS[(n >> 3) % 8]}`,
  },
  {
    parts: [small],
    options: [{ name: 'Name', kind: 'text' }],
    variations: (n: number) => `Color:${COLOURS[n % 8]},Personalization:Buyer ${n}`,
  },
] as const;

/** The share of lines that raise a question after the first day. A name's own file is not counted. */
function shareAsked(isSetUp: boolean): number {
  const shop = new OrderShop().do(
    file('cat', { plates: [plate({ filaments: [filament(0, '#ffffff'), filament(1, '#000000')] })] }),
    ...COLOURS.map((colour) => spool(colour, {}, { colour })),
  );
  const kindOf = (n: number) => KINDS[n % 3] ?? KINDS[0];
  for (let n = 0; n < 30; n += 1)
    shop.do(
      product({
        id: `P${n}`,
        sku: `P${n}`,
        parts: kindOf(n).parts,
        options: isSetUp ? kindOf(n).options : [],
      }),
    );
  let seed = 1;
  const random = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;
  let asked = 0;
  for (let day = 0; day < 7; day += 1) {
    const rows = Array.from({ length: 25 }, (_, n) => {
      const sold = random(30);
      return {
        'Order ID': `${day}${n + 10}`,
        SKU: `P${sold}`,
        Variations: kindOf(sold).variations(random(64)),
      };
    });
    shop.do({ type: 'batch', commands: drain(planFileSteps('orders', etsyCsv(...rows), shop)).commands });
    const questions = openQuestions(shop).filter(({ type }) => type !== 'product');
    if (day > 0) asked += new Set(questions.flatMap(({ lines }) => lines.map(({ order }) => order))).size;
    for (const id of new Set(
      questions.flatMap((question) => (question.type === 'product' ? [] : question.product)),
    ))
      shop.do({ type: 'product.edit', id, options: kindOf(Number(id.slice(1))).options } as never);
  }
  expect(shop.orders.size).toBe(175);
  return asked / 150;
}

it('asks about at most 2% of lines after the first day of 25 orders over 30 products', () => {
  expect(shareAsked(true)).toBeLessThanOrEqual(0.02);
});

it('asks about 13% if no product has its options yet, since many first sell on a later day', () => {
  expect(shareAsked(false)).toBeCloseTo(0.13);
});
