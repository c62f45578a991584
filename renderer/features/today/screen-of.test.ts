import { expect, it } from 'vitest';
import type { ItemOf } from '#shared/attention/item.ts';
import { screenOf } from './screen-of.ts';

const lowStock = (filaments: readonly string[], parts: readonly string[]) =>
  ({
    kind: 'stock',
    action: 'reorder',
    subject: { type: 'shop' },
    shortages: [],
    filaments: filaments.map((name) => ({ id: name, name })),
    parts: parts.map((name) => ({ id: name, name })),
  }) as unknown as ItemOf<'stock'>;

it('puts low stock under Filament, unless it is only of bought parts', () => {
  expect(screenOf(lowStock([], ['Magnet']))).toBe('stock');
  expect(screenOf(lowStock(['PLA'], ['Magnet']))).toBe('filament');
});
