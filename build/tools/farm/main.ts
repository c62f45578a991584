/** `npm run sim:farm`: compares dispatch policies. See docs/development/performance.md#dispatch. */
import { Command, Option } from 'commander';
import { sumBy } from '#shared/lib/arrays.ts';
import { countOption } from '#electron/cli/options.ts';
import type { Policy } from './farm.ts';
import { fifo, fifoLoaded } from './fifo.ts';
import type { Result } from './ledger.ts';
import { Agreement } from './agreement.ts';
import { followingThePlan, planner } from './planner.ts';
import { playSeller } from './seller.ts';
import { playWeek } from './week.ts';
import { createWorkload, PRINT_LENGTHS } from './workload.ts';
import { playNames } from './names.ts';

const POLICIES = { planner, fifo, fifoLoaded };
const SELLER_DAYS = 14;

type Options = {
  seed: number;
  seeds: number;
  workload: keyof typeof PRINT_LENGTHS;
  policy?: (keyof typeof POLICIES)[];
  selfClearing: boolean;
  orders: boolean;
  models?: 'one' | 'all';
  seller?: number;
  names?: number;
  visits: number;
  check?: true;
  json?: true;
};

const {
  seed,
  seeds,
  workload,
  policy,
  selfClearing,
  orders,
  models,
  seller,
  names: namesPerDay,
  visits,
  check,
  json,
} = new Command('sim:farm')
  .description('Play a busy week of 20 printers under each dispatch policy.')
  .addOption(countOption('--seed <number>', 'the first seed', 0).default(1))
  .addOption(countOption('--seeds <count>', 'how many weeks to add up').default(1))
  .addOption(
    new Option('--workload <name>', 'the length of the prints')
      .choices(Object.keys(PRINT_LENGTHS))
      .default('default'),
  )
  .addOption(new Option('--policy <names...>', 'play only these').choices(Object.keys(POLICIES)))
  .option('--self-clearing', 'let every printer clear its own plate', false)
  .option('--orders', 'combine the jobs into orders of one to four parts', false)
  .addOption(
    new Option('--models <which>', 'put several parts on a plate, and slice each for one model or for all')
      .choices(['one', 'all'])
      .implies({ orders: true }),
  )
  .addOption(
    countOption('--seller <orders>', "play a seller's two weeks instead, with this many orders a day"),
  )
  .addOption(countOption('--names <count>', 'play five days of this many name tags a day, alone and mixed'))
  .addOption(countOption('--visits <minutes>', 'how often the plates of name tags are cleared').default(30))
  .option('--check', 'compare Today, the Timeline and the real starts at every step, which is slow')
  .option('--json', 'print JSON')
  .parse()
  .opts<Options>();

/** Adds up each figure over the seeds. */
function sumOver<R extends Record<string, number>>(play: (seed: number) => R): R {
  const runs: Record<string, number>[] = Array.from({ length: seeds }, (_, n) => play(seed + n));
  return Object.fromEntries(Object.keys(runs[0] ?? {}).map((figure) => [figure, sumBy(runs, figure)])) as R;
}

function total(chosen: Policy): Result {
  const variation = { lengths: workload, selfClearing, multiPart: orders, models };
  return sumOver((weekSeed) => playWeek(createWorkload(weekSeed, variation), chosen));
}

const rowOf = ({
  orderedHours,
  leadHours,
  forecastOrders,
  accurateOrders,
  printHours,
  ...counts
}: Result) => ({
  orderedHours,
  printHours,
  ...counts,
  meanLeadHours: Math.round(leadHours / counts.finishedOrders),
  ...(forecastOrders > 0 && { accuratePercent: Math.round((100 * accurateOrders) / forecastOrders) }),
});

if (namesPerDay !== undefined) {
  const play = (mixes: boolean) =>
    sumOver((fresh) => playNames(fresh, { namesPerDay, visitMinutes: visits, mixes }));
  const results = { alone: play(false), mixed: play(true) };
  if (json) console.log(JSON.stringify(results));
  else console.table(results);
} else if (seller === undefined) {
  const names = policy ?? (Object.keys(POLICIES) as (keyof typeof POLICIES)[]);
  const agreement = new Agreement();
  const results = names.map(
    (name) =>
      [
        name,
        total(check && name === 'planner' ? followingThePlan(agreement.check) : POLICIES[name]),
      ] as const,
  );
  if (json) console.log(JSON.stringify(Object.fromEntries(results)));
  else console.table(Object.fromEntries(results.map(([name, result]) => [name, rowOf(result)])));
  if (check && !json) console.table({ agreed: agreement.counts });
} else {
  const result = sumOver((sellerSeed) => playSeller(sellerSeed, SELLER_DAYS, seller));
  if (json) console.log(JSON.stringify(result));
  else console.table({ planner: result });
}
