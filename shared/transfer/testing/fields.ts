/** Generators for field values, including awkward ones. */
import * as fc from 'fast-check';

export const nullable = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: null });
/** Strings that are awkward for CSV, spreadsheets, list cells or UTF-16. */
export const nasty = fc.constantFrom(
  '',
  '=1+1',
  "=cmd|' /C calc'!A0",
  "'=x",
  "''",
  '-5',
  '+49 30',
  '@home',
  'a;b',
  'a\\;b',
  '\\',
  'a, "b"',
  '1,5',
  'PETG\u00a0HF',
  '🧵',
  'ﬁ İ',
  'yes',
  '2026-01-31',
  '-',
  '"',
  '# x',
  'µ',
);
const nonEmpty = nasty.map((text) => (text === '' ? 'x' : text));
const hex = fc.constantFrom('#00ff00', '#123abc');
export const mg = fc.integer({ min: 0, max: 1_100_000 });
const timestamp = fc.oneof(fc.integer({ min: 0, max: 7_258_118_400_000 }), fc.constant(1_767_225_600_000));
const cents = fc.integer({ min: 0, max: 1_000_000_000 });
const mm = fc.integer({ min: 1, max: 10_000 });

export const filamentValues = {
  hex: nullable(hex),
  moreHexes: fc.array(hex, { maxLength: 3 }),
  densityMgPerCm3: nullable(fc.integer({ min: 100, max: 20_000 })),
  diameterUm: fc.constantFrom(1_750, 2_850, 500),
  priceCents: nullable(cents),
  netMg: nullable(fc.integer({ min: 1, max: 1_000_000 })),
  emptyReelMg: nullable(mg),
  nozzleC: nullable(fc.integer({ min: 0, max: 600 })),
  bedC: nullable(fc.integer({ min: 0, max: 600 })),
  reorderBelowMg: nullable(fc.integer({ min: 1, max: 1_000_000 })),
  article: nasty,
  note: nasty,
};
export const printerValues = {
  maker: nonEmpty,
  model: nonEmpty,
  note: nasty,
  widthMm: nullable(mm),
  depthMm: nullable(mm),
  heightMm: nullable(mm),
  nozzlesUm: fc.array(fc.constantFrom(400, 600, 250, 1_005), { maxLength: 3 }),
  slots: fc.integer({ min: 1, max: 4 }),
  plate: fc.constantFrom('', 'PEI; rough'),
  materials: fc.array(fc.constantFrom('PLA', 'PETG', 'PA;CF'), { maxLength: 2 }),
  tags: fc.array(nonEmpty, { maxLength: 3 }),
  group: nasty,
  usageFrom: fc.constantFrom('auto', 'prints', 'reports'),
  stackSize: nullable(fc.constant(8)),
  ejectSnippet: fc.constantFrom('', '; "cool", then push\n\nG1 Z{max_layer_z + 5}\n\tM400', '@pause'),
};
export const spoolValues = {
  note: nasty,
  lot: nasty,
  tag: fc.constantFrom('', '00A1B2', '1E5'),
  emptyReelMg: nullable(mg),
  priceCents: nullable(cents),
  openedAt: nullable(timestamp),
  driedAt: nullable(timestamp),
};
export const jobValues = {
  file: nonEmpty,
  weightMg: fc.integer({ min: 1, max: 200_000 }),
  note: nasty,
  copies: fc.integer({ min: 1, max: 3 }),
  priority: fc.integer({ min: -9, max: 9 }),
  dueAt: nullable(timestamp),
  estimateSeconds: nullable(fc.integer({ min: 1, max: 10_000_000 })),
  customer: nasty,
  nozzleUm: nullable(fc.constantFrom(400, 255)),
  plate: nullable(fc.constantFrom('PEI')),
  widthMm: nullable(mm),
  depthMm: nullable(mm),
  heightMm: nullable(mm),
  tags: fc.array(nonEmpty, { maxLength: 2 }),
};
export const productNames = {
  maker: fc.constantFrom('', 'eSun'),
  colour: fc.constantFrom('Red', 'red', '=Blue'),
};
export const material = fc.constantFrom('PLA', 'PETG');
