/** The command line of `npm run sim -- days`. */
import { createProgram, integerParser, UsageError } from '#electron/platform/flags.ts';
import { seedOption } from './options.ts';

export type SimDaysOptions = Readonly<{
  /** The first seed. */
  seed: number;
  seeds: number;
  days: number;
  machines: number;
  alwaysOn: number;
  five: boolean;
  trace: boolean;
}>;

/** @throws UsageError */
export function parseSimDays(argv: readonly string[]): SimDaysOptions {
  const options = createProgram('npm run sim -- days')
    .description('Simulate a shop whose computers are switched on and off, and report write availability.')
    .addOption(seedOption())
    .option('--seeds <n>', 'number of seeds; 1 with --seed', integerParser('--seeds', 1, 10_000), 10)
    .option('--days <n>', 'days to simulate, starting on a Monday', integerParser('--days', 1, 366), 30)
    .option('--machines <n>', 'number of computers, 3 to 12', integerParser('--machines', 3, 12), 10)
    .option(
      '--always-on <n>',
      'computers that are never switched off',
      integerParser('--always-on', 0, 11),
      0,
    )
    .option('--five', 'use five voters with seven or more computers, regardless of uptime', false)
    .option('--trace', 'print every event', false)
    .parse(argv, { from: 'user' })
    .opts<SimDaysOptions>();
  if (options.alwaysOn >= options.machines) throw new UsageError('--always-on must be less than --machines.');
  return options;
}
