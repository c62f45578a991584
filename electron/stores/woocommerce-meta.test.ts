import { expect, it } from 'vitest';
import { valuesIn } from './woocommerce-meta.ts';

const TYPED = 'Tip (+ $2.00)';

it.each([
  [{ key: 'pa_size', value: 'x-large', display_key: 'Size', display_value: 'XL' }, 'Size=XL'],
  [{ key: 'Name', value: 'Jo\nMax', display_value: 'Jo Max' }, 'Name=Jo\nMax'],
  [{ key: 'Name (&#36;2.00)', value: 'Alex (+&nbsp;&#36;2.00)' }, 'Name=Alex'],
  [{ key: '_pet', value: 'Rex', display_key: 'Pet' }, '_pet=Rex'],
  [{ key: 'record', value: { id: 1 } }, ''],
])('reads %j', (meta, expected) => {
  expect(
    valuesIn([meta])
      .map(({ option, value }) => `${option}=${value}`)
      .join(),
  ).toBe(expected);
});

it.each([
  { key: '_pao_ids', value: [{ key: 'Name', raw_value: TYPED }] },
  { key: '_wapf_meta', value: { a1: { label: 'Name', raw: TYPED } } },
  { key: '_wapf_meta', value: { fields: [{ label: 'Name', raw: TYPED }] } },
])('keeps a price that the buyer typed, by $key', (record) => {
  for (const value of [TYPED, `${TYPED} (+ $1.00)`])
    expect(valuesIn([{ key: 'Name', value }, record])).toEqual([{ option: 'Name', value: TYPED }]);
});
