import { describe, expect, it } from 'vitest';
import { parseSimDays } from './days-options.ts';
import { parseSim } from './options.ts';
import { shrink } from './shrink.ts';

describe('npm run sim', () => {
  it('defaults to the seed count of each level, or to one seed with --seed', () => {
    expect(parseSim([])).toEqual({
      levels: ['core', 'shop', 'update', 'printers', 'night', 'business'],
      seed: 1,
      shrink: false,
    });
    expect(parseSim(['--seeds', '5', '--seed', '17'])).toMatchObject({ seed: 17, seeds: 5 });
    expect(parseSim(['--level', 'shop'])).toMatchObject({ levels: ['shop'] });
    expect(parseSim(['--seed', '17', '--nodes', '5'])).toMatchObject({ seed: 17, seeds: 1, nodes: 5 });
  });

  it.each([
    ['--seed', 'x', '--seed must be a whole number from 0 to 2147483648, not "x".'],
    ['--steps', '-1', '--steps'],
    ['--nodes', '9', '--nodes must be a whole number from 3 to 7, not "9".'],
    ['--level', 'x', 'Allowed choices are core, shop, update, printers, night, business.'],
    ['--bogus', '1', '--bogus'],
  ])('rejects %s %s', (flag, value, message) => {
    expect(() => parseSim([`${flag}=${value}`])).toThrow(message);
  });
});

describe('npm run sim -- days', () => {
  it('defaults to ten seeds of thirty days, or to one seed with --seed', () => {
    expect(parseSimDays([])).toMatchObject({ seed: 1, seeds: 10, days: 30, machines: 10, alwaysOn: 0 });
    expect(parseSimDays(['--seed', '4', '--always-on', '1'])).toMatchObject({ seeds: 1, alwaysOn: 1 });
  });

  it('requires at least one machine that is not always on', () => {
    expect(() => parseSimDays(['--machines', '3', '--always-on', '3'])).toThrow(
      '--always-on must be less than --machines.',
    );
  });
});

describe('shrink', () => {
  it('keeps only the steps needed to fail', async () => {
    const needed = [3, 97, 98];
    const without = await shrink(200, (skipped) =>
      Promise.resolve(needed.every((step) => !skipped.has(step))),
    );
    expect(Array.from({ length: 200 }, (_, n) => n).filter((n) => !without.has(n))).toEqual(needed);
  });

  it('removes every step if the run always fails', async () => {
    expect((await shrink(10, () => Promise.resolve(true))).size).toBe(10);
  });
});
