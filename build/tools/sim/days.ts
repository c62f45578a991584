/** `npm run sim -- days`: simulates a shop over many days and prints one table row per seed. */
import { sumBy } from '#shared/lib/arrays.ts';
import { type DaysResult, runDays } from '#electron/cluster/membership/testing/days/run.ts';
import { defaultRules } from '#electron/cluster/membership/policy/types.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { parseSimDays, type SimDaysOptions } from './days-options.ts';

const print = (line: string) => process.stdout.write(`${line}\n`);

const COLUMNS: readonly (readonly [string, (result: DaysResult) => number])[] = [
  ['hours', ({ total }) => total / HOUR_MS],
  ['1+ on', ({ oneOn }) => oneOn / HOUR_MS],
  ['2+ on', ({ twoOn }) => twoOn / HOUR_MS],
  ['writable', ({ writable }) => writable / HOUR_MS],
  ['best', ({ best }) => best / HOUR_MS],
  ['missed', ({ best, writable }) => (best - writable) / HOUR_MS],
  ['longest', ({ longestWait }) => longestWait / HOUR_MS],
  ['fixed 3', ({ bestFixedThree }) => bestFixedThree / HOUR_MS],
  ['all vote', ({ majorityOfAll }) => majorityOfAll / HOUR_MS],
  ['changes', ({ changes }) => changes],
  ['acked', ({ acknowledged }) => acknowledged],
  ['reads', ({ reads }) => reads],
];

const COUNTS = new Set(['changes', 'acked', 'reads']);

function formatRow(first: string, cells: readonly string[]): string {
  return [first.padEnd(6), ...cells.map((cell) => cell.padStart(9))].join('');
}

function formatCells(evaluate: (column: (result: DaysResult) => number) => number): readonly string[] {
  return COLUMNS.map(([name, column]) => evaluate(column).toFixed(COUNTS.has(name) ? 0 : 1));
}

function runAll({ seed: from, seeds, days, machines, alwaysOn, five, trace }: SimDaysOptions): void {
  const results: DaysResult[] = [];
  const command = `npm run sim -- days --days ${days} --machines ${machines} --always-on ${alwaysOn}${five ? ' --five' : ''}`;
  const rules = five ? { ...defaultRules, presenceForFive: 0 } : defaultRules;
  print(`${machines} machines, ${alwaysOn} of them always on, over ${days} days`);
  const names = COLUMNS.map(([name]) => name);
  print(formatRow('seed', names));
  for (let seed = from; seed < from + seeds; seed++) {
    try {
      const result = runDays({ seed, days, machines, alwaysOn, rules, trace: trace ? print : undefined });
      results.push(result);
      print(
        formatRow(
          String(seed),
          formatCells((column) => column(result)),
        ),
      );
    } catch (cause) {
      throw new Error(`seed ${seed}: ${String(cause)}\nTo reproduce: ${command} --seed ${seed} --trace`, {
        cause,
      });
    }
  }
  const mean = (column: (result: DaysResult) => number) => sumBy(results, column) / results.length;
  print(formatRow('mean', formatCells(mean)));
  const share = (100 * mean(({ writable }) => writable)) / mean(({ best }) => best);
  print(`writable for ${share.toFixed(1)} % of the best possible; acknowledged writes lost: 0`);
}

try {
  runAll(parseSimDays(process.argv.slice(2)));
} catch (cause) {
  process.stderr.write(`error: ${cause instanceof Error ? cause.message : String(cause)}\n`);
  process.exitCode = 1;
}
