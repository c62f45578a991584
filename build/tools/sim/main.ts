/** `npm run sim`: runs the simulators and prints how to reproduce any failure. */
import type { RunOptions } from '#electron/cluster/raft/testing/run-options.ts';
import { type RunStats, formatStats, type Level, type LevelName, LEVELS, sumStats } from './levels.ts';
import { parseSim, type SimOptions } from './options.ts';
import { shrink } from './shrink.ts';

/** Trace lines printed for a failed run. */
const TRACE_LINES = 30;

const print = (line: string) => process.stdout.write(`${line}\n`);

/** Returns the run's error message, or null if it passes. */
async function tryRun({ run }: Level, seed: number, options: RunOptions): Promise<string | null> {
  try {
    await run(seed, options);
    return null;
  } catch (cause) {
    return cause instanceof Error ? cause.message : String(cause);
  }
}

async function reportFailure(
  name: LevelName,
  seed: number,
  steps: number,
  options: SimOptions,
): Promise<void> {
  const level = LEVELS[name];
  const runOptions = { steps, nodes: options.nodes };
  const without = options.shrink
    ? await shrink(
        steps,
        async (skipped) => (await tryRun(level, seed, { ...runOptions, without: skipped })) !== null,
      )
    : new Set<number>();
  const lines: string[] = [];
  const failure = await tryRun(level, seed, { ...runOptions, without, trace: (line) => lines.push(line) });
  print(`${name}, seed ${seed}: ${failure ?? 'fails only sometimes, so the simulator is not deterministic'}`);
  if (options.shrink) print(`Reduced to ${steps - without.size} of ${steps} steps:`);
  for (const line of options.shrink ? lines : lines.slice(-TRACE_LINES)) print(`  ${line.slice(0, 240)}`);
  const { nodes } = options;
  const flags = [
    `--level ${name}`,
    `--seed ${seed}`,
    `--steps ${steps}`,
    ...(nodes === undefined ? [] : [`--nodes ${nodes}`]),
  ];
  print(`To reproduce: npm run sim -- ${flags.join(' ')}`);
}

/** @returns whether every seed passed */
async function runLevel(name: LevelName, options: SimOptions): Promise<boolean> {
  const level = LEVELS[name];
  const { seed: from, seeds = level.seeds, steps = level.steps, nodes } = options;
  const all: RunStats[] = [];
  const startedAt = process.hrtime.bigint();
  for (let seed = from; seed < from + seeds; seed += 1) {
    try {
      all.push(await level.run(seed, { steps, nodes }));
    } catch {
      await reportFailure(name, seed, steps, options);
      return false;
    }
  }
  const seconds = Number((process.hrtime.bigint() - startedAt) / 1_000_000n) / 1_000;
  print(`${name}: ${seeds} seeds of ${steps} steps in ${seconds.toFixed(1)} s: passed`);
  print(`  ${formatStats(sumStats(all))}`);
  return true;
}

async function main(): Promise<void> {
  const options = parseSim(process.argv.slice(2));
  for (const name of options.levels)
    if (!(await runLevel(name, options))) {
      process.exitCode = 1;
      return;
    }
}

main().catch((cause: unknown) => {
  process.stderr.write(`sim: ${cause instanceof Error ? cause.message : String(cause)}\n`);
  process.exitCode = 1;
});
