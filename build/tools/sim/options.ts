/** The command line of `npm run sim`. */
import { Option } from 'commander';
import { createProgram, integerParser } from '#electron/platform/flags.ts';
import type { LevelName } from './levels.ts';

export type SimOptions = Readonly<{
  levels: readonly LevelName[];
  /** The first seed. */
  seed: number;
  /** Defaults to the level's own value, as does `steps`. */
  seeds?: number;
  steps?: number;
  /** Derived from the seed by default. */
  nodes?: number;
  shrink: boolean;
}>;

const LEVEL_NAMES: readonly LevelName[] = ['core', 'shop', 'update', 'printers', 'night', 'business'];

/** `--seed`. Without `--seeds`, it replays a single run. */
export const seedOption = (): Option =>
  new Option('--seed <n>', 'first seed; the same seed always gives the same run')
    .argParser(integerParser('--seed', 0, 2 ** 31))
    .default(1)
    .implies({ seeds: 1 });

/** @throws UsageError */
export function parseSim(argv: readonly string[]): SimOptions {
  const { level, ...options } = createProgram('npm run sim --')
    .description(
      'Run the Raft core, a whole shop and its printers against a simulated network, disk and clock.',
    )
    .addOption(new Option('--level <level>', 'run only one simulator').choices(LEVEL_NAMES))
    .addOption(seedOption())
    .option(
      '--seeds <n>',
      'number of seeds (default: 1 with --seed, otherwise 1000 for core, 100 for shop and update, 10 for printers, 6 for night and 50 for business)',
      integerParser('--seeds', 1, 10 ** 9),
    )
    .option(
      '--steps <n>',
      'steps before all faults are healed (default: 2000 for core, 200 for shop, 450 for printers, 400 for business)',
      integerParser('--steps', 1, 10 ** 6),
    )
    .option(
      '--nodes <n>',
      'initial voters, 3 to 7 (default: depends on the seed)',
      integerParser('--nodes', 3, 7),
    )
    .option('--shrink', 'reduce a failing run to the fewest steps that still fail', false)
    .parse(argv, { from: 'user' })
    .opts<Omit<SimOptions, 'levels'> & { level?: LevelName }>();
  return { ...options, levels: level === undefined ? LEVEL_NAMES : [level] };
}
