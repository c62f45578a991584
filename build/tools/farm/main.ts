/** `npm run sim:farm`: compares dispatch policies. See docs/development/dispatch.md. */
import { Command } from 'commander';
import { countOption } from '../../../electron/cli/options.ts';
import { sumOf } from '../../../shared/domain/quantities.ts';
import { fifo, fifoLoaded } from './fifo.ts';
import { planner } from './planner.ts';
import { playWeek, type Policy, type Result } from './week.ts';
import { createWorkload } from './workload.ts';

const { seed, seeds, json } = new Command('sim:farm')
  .description('Play a busy week of 20 printers under each dispatch policy.')
  .addOption(countOption('--seed <number>', 'the first seed', 0).default(1))
  .addOption(countOption('--seeds <count>', 'how many weeks to add up').default(1))
  .option('--json', 'print JSON')
  .parse()
  .opts<{ seed: number; seeds: number; json?: true }>();

function total(policy: Policy): Result {
  const weeks = Array.from({ length: seeds }, (_, n) => playWeek(createWorkload(seed + n), policy));
  return {
    printHours: sumOf(weeks, 'printHours'),
    spoolChanges: sumOf(weeks, 'spoolChanges'),
    lateJobs: sumOf(weeks, 'lateJobs'),
  };
}

const results = { planner: total(planner), fifo: total(fifo), fifoLoaded: total(fifoLoaded) };
if (json) console.log(JSON.stringify(results));
else console.table(results);
