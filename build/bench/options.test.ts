import { describe, expect, it } from 'vitest';
import { UsageError } from '../../electron/flags.ts';
import { readOptions, usage } from './options.ts';
import type { Part } from './part.ts';

const measure = () => Promise.resolve([]);
const quick: Part = { name: 'quick', minutes: 2, measure };
const long: Part = { name: 'long', minutes: 30, onlyByName: true, measure };
const read = (...argv: readonly string[]) => readOptions(argv, [quick, long]);

describe('the benchmark’s command line', () => {
  it('means three rounds of all but the long parts where it is empty', () => {
    expect(read()).toEqual({ parts: [quick], asked: { rounds: 3, againstEtcd: false }, json: false });
  });

  it('takes flags and parts in any order', () => {
    expect(read('--json', 'long', '--rounds', '5', '--against-etcd')).toEqual({
      parts: [long],
      asked: { rounds: 5, againstEtcd: true },
      json: true,
    });
  });

  it('means every part by all', () => {
    expect(read('all')).toMatchObject({ parts: [quick, long] });
  });

  it('helps, and names all parts', () => {
    expect(read('--help')).toBe('help');
    expect(usage([quick, long])).toContain('Where none is named: quick (2).\nOnly by name: long (30).');
  });

  it.each([
    ['--wrong', 'There is no flag --wrong; try --help.'],
    ['--rounds', '--rounds needs a value; try --help.'],
    ['--rounds=0', '--rounds takes a number from 1 to 100.'],
    ['slow', 'There is no part slow; there are quick, long.'],
  ])('refuses %s in a sentence', (argument, sentence) => {
    expect(() => read(argument)).toThrow(new UsageError(sentence));
  });
});
