/** What the benchmark is asked for on its command line. Pure. */
import { z } from 'zod';
import { readFlags, UsageError } from '../../electron/flags.ts';
import type { Asked, Part } from './part.ts';

export type Options = Readonly<{ parts: readonly Part[]; asked: Asked; json: boolean }>;

const Rounds = z.coerce.number().int().min(1).max(100).default(3);

const namesOf = (parts: readonly Part[]) => parts.map(({ name }) => name).join(', ');

const timed = (parts: readonly Part[]) => parts.map(({ name, minutes }) => `${name} (${minutes})`).join(', ');

export const usage = (all: readonly Part[]): string => `npm run bench -- [FLAG…] [PART… | all]

  --against-etcd  beside etcd, round by round
  --rounds N      from 1 to 100; else 3
  --json          for a program, in place of tables

Where none is named: ${timed(all.filter(({ onlyByName }) => !onlyByName))}.
Only by name: ${timed(all.filter(({ onlyByName }) => onlyByName))}.
In brackets: minutes at three rounds, roughly. What each tells: docs/performance.md`;

/** What is said when one of a run's parts begins. */
export const beginning = (part: Part, parts: readonly Part[]): string =>
  `Measuring ${part.name} (${parts.indexOf(part) + 1} of ${parts.length}): some ${part.minutes} minutes at three rounds.`;

/** @param argv without program and script. Throws UsageError. */
export function readOptions(argv: readonly string[], all: readonly Part[]): Options | 'help' {
  const { values, switches, positionals } = readFlags(argv, {
    values: ['rounds'],
    switches: ['against-etcd', 'json', 'help'],
  });
  if (switches.has('help')) return 'help';
  const rounds = Rounds.safeParse(values.rounds).data;
  if (rounds === undefined) throw new UsageError('--rounds takes a number from 1 to 100.');
  const unknown = positionals.filter((name) => name !== 'all' && !all.some((part) => part.name === name));
  if (unknown.length > 0)
    throw new UsageError(`There is no part ${unknown.join(', ')}; there are ${namesOf(all)}.`);
  const parts = all.filter(({ name, onlyByName }) =>
    positionals.length === 0 ? !onlyByName : positionals.includes(name) || positionals.includes('all'),
  );
  return { parts, asked: { rounds, againstEtcd: switches.has('against-etcd') }, json: switches.has('json') };
}
