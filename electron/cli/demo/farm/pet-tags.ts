/** The farm's personalised product: tags with a pet's name in raised letters. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { type Box, cycle, FILAMENTS, PRINTERS, type Slice, WEB_SHOP } from './catalogue.ts';

/** Five rows of three dots, from the top. Each digit is a row in binary: 5 is a dot on either side. */
const LETTERS: Readonly<Partial<Record<string, string>>> = {
  A: '25755',
  B: '65656',
  C: '74447',
  E: '74647',
  I: '72227',
  L: '44447',
  N: '75555',
  O: '75557',
  S: '74717',
  T: '72222',
  U: '55557',
};
const DOT_MM = 2.5;

function tagShape(name: string): Box[] {
  const dots = Array.from(name.toUpperCase()).flatMap((letter, position) =>
    Array.from(LETTERS[letter] ?? '').flatMap((row, y) =>
      [4, 2, 1].flatMap((bit, x) => (Number(row) & bit ? { x: 1 + position * 4 + x, y: 1 + y } : [])),
    ),
  );
  return [
    [0, 0, 0, (name.length * 4 + 1) * DOT_MM, 7 * DOT_MM, 2],
    ...dots
      .sort((a, b) => a.x + a.y - (b.x + b.y))
      .map(({ x, y }): Box => [x * DOT_MM, y * DOT_MM, 2, DOT_MM, DOT_MM, 1.6]),
  ];
}

/** Each tag is sliced for the first rack, in one of the colours that it holds. */
export const PET_TAGS: readonly Slice[] = ['Luna', 'Bella', 'Otis', 'Coco', 'Nala', 'Scout'].map(
  (name, n) => ({
    series: cycle(PRINTERS, 0).series,
    filament: cycle(FILAMENTS, n % 3),
    part: { name, shape: tagShape(name), count: 1, grams: 4, minutes: 18 },
  }),
);

/** The product, and an order for each tag, which has its file already. */
export function petTagOrders(
  fileId: (slice: Slice) => string,
  id: (n: number) => string,
  dueAt: number,
): SingleInput[] {
  return [
    {
      type: 'product.create',
      sku: 'PET-TAG',
      name: 'Pet tag',
      priceCents: 890,
      labourMinutes: 3,
      parts: [],
      colours: FILAMENTS.slice(0, 3).map(({ colour }) => colour),
      options: [{ name: 'Name', kind: 'text' }],
    },
    ...PET_TAGS.flatMap((tag, n): SingleInput[] => [
      {
        type: 'order.create',
        id: id(n),
        customer: WEB_SHOP,
        externalId: `shopify:#${1_043 + n}`,
        dueAt,
        shippingCents: 590,
        lines: [
          {
            sku: 'PET-TAG',
            quantity: 1,
            colour: tag.filament.colour,
            values: [{ option: 'Name', value: tag.part.name }],
          },
        ],
      },
      { type: 'order.fill', id: id(n), line: 1, fileId: fileId(tag) },
    ]),
  ];
}
