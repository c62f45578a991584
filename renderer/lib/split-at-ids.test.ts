import { describe, expect, it } from 'vitest';
import { splitAtIds } from './split-at-ids.ts';

describe('splitAtIds', () => {
  it.each([
    ['cancelled job J-0059', ['J-0059']],
    ['is printing on K1-Max. Stop it first.', ['K1-Max']],
    ['S-0025, S-0026 und MK4S-1: fertig', ['S-0025', 'S-0026', 'MK4S-1']],
    ['X1C-1', ['X1C-1']],
  ])('finds the ids in: %s', (message, ids) => {
    const parts = splitAtIds(message);
    expect(parts.filter((_, n) => n % 2 === 1)).toEqual(ids);
    expect(parts.join('')).toBe(message);
  });

  it.each([
    'bracket-v3.gcode is printing',
    'added order-1042_lid-2.3mf',
    'Laser-PC must be on',
    'for PA6-CF-low-warp',
    '127.0.0.1-2',
    'the invitation PR1-7KQ4M-XW3TD',
  ])('finds no ids in: %s', (message) => {
    expect(splitAtIds(message)).toEqual([message]);
  });
});
