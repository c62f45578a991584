/**
 * `npm run sim:mutants [-- --seeds N] [NAME …]`: applies each mutant and prints how many seeds the simulators
 * need to catch it. Exits with 1 if any mutant survives.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { type MutantResult, runMutant } from './run-mutant.ts';
import { LEVELS } from '../sim/levels.ts';
import { MUTANTS } from './mutants.ts';
import type { Mutant } from './types.ts';

const program = new Command('npm run sim:mutants --')
  .addArgument(
    new Argument('[names...]', 'mutants to run (default: all)').choices(MUTANTS.map(({ name }) => name)),
  )
  .option('--seeds <count>', 'maximum number of seeds per mutant', '3000')
  .parse();
const options = program.opts<{ seeds: string }>();
const selected = MUTANTS.filter(({ name }) => program.args.length === 0 || program.args.includes(name));
const directory = await mkdtemp(join(tmpdir(), 'printraft-mutants-'));
const results = new Map<Mutant, MutantResult>();

async function drainQueue(queue: Mutant[]): Promise<void> {
  for (let mutant = queue.shift(); mutant !== undefined; mutant = queue.shift()) {
    const outcome = await runMutant(mutant, directory, {
      level: mutant.level,
      from: 1,
      seeds: Number(options.seeds),
      steps: mutant.steps ?? LEVELS[mutant.level].steps,
    });
    results.set(mutant, outcome);
    const result = outcome.kind === 'caught' ? `${outcome.seeds} seeds` : 'ESCAPED';
    const by = outcome.kind === 'caught' ? ` · ${outcome.by.split('\n')[0]?.slice(0, 100)}` : '';
    process.stdout.write(`${mutant.name.padEnd(32)}${result.padStart(12)}${by}\n`);
  }
}

try {
  const queue = [...selected];
  await Promise.all(Array.from({ length: availableParallelism() }, () => drainQueue(queue)));
  const escaped = selected.filter((mutant) => results.get(mutant)?.kind !== 'caught');
  process.stdout.write(`${selected.length - escaped.length} of ${selected.length} caught\n`);
  process.exitCode = escaped.length === 0 ? 0 : 1;
} finally {
  await rm(directory, { recursive: true, force: true });
}
