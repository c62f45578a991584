import { expect, it } from 'vitest';
import { formatShop } from './table.ts';

it('compares with the usual shop and the other checkout, and leaves blank what that lacks', () => {
  const own = new Map([
    ['Products', { cpuMs: 300, stallMs: 4, taskMs: 90 }],
    ['To buy', { cpuMs: 50, stallMs: 20 }],
  ]);
  const other = new Map([['Products', { cpuMs: 6_000, stallMs: 5, taskMs: 5_000 }]]);
  const usual = new Map([['To buy', { cpuMs: 10, stallMs: 2 }]]);
  const rows = formatShop('ten', own, other, usual).replaceAll(/ +/g, ' ').split('\n');
  expect(rows.slice(2)).toEqual([
    '| Products | 300 | 4 | 90 | | 6,000 | 5 | 5,000 | 0.05 |',
    '| To buy | 50 | 20 | | 5 | | | | |',
  ]);
});
