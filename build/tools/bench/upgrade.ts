/** `npm run bench -- upgrade`: times the start that converts a released build's large shop, against plain restarts. */
import { cp, mkdtempDisposable, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { z } from 'zod';
import { history } from '#electron/test/support/large-shop/history.ts';
import { IDLE_MS, type Measurements } from './benchmarks.ts';
import { executeAll, startStandalone } from './printraft.ts';
import { formatResults } from './report.ts';

const count = (text: string) => z.coerce.number().int().positive().parse(text);

/** Returns the milliseconds from starting a workstation to its first read. */
async function timeStart(checkout: string, directory: string): Promise<number> {
  const startedAt = performance.now();
  const cluster = await startStandalone(checkout, directory);
  await cluster.waitForLeader();
  const ms = performance.now() - startedAt;
  await cluster.stop();
  return ms;
}

async function run(
  release: string,
  { jobs, rounds }: Readonly<{ jobs: number; rounds: number }>,
): Promise<void> {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'printraft-bench-'));
  const original = join(scratch.path, 'original');
  const copy = join(scratch.path, 'copy');
  console.error(`Adding ${jobs} jobs`);
  const cluster = await startStandalone(resolve(release), original);
  await executeAll(cluster, [...history(jobs)]);
  await sleep(IDLE_MS);
  await cluster.stop();
  const results: Measurements[] = [];
  for (let round = 1; round <= rounds; round++) {
    console.error(`Round ${round} of ${rounds}`);
    await rm(copy, { recursive: true, force: true });
    await cp(original, copy, { recursive: true });
    const before = await timeStart(resolve(release), copy);
    const converting = await timeStart(resolve(), copy);
    const after = await timeStart(resolve(), copy);
    results.push({
      'Restart of the release (ms)': before,
      'Start that converts (ms)': converting,
      'Restart afterwards (ms)': after,
      'Converting / restart of the release': converting / before,
      'Converting / restart afterwards': converting / after,
      'Restart afterwards / of the release': after / before,
    });
  }
  console.log(formatResults([{ name: 'this', rounds: results }]));
}

await new Command('npm run bench -- upgrade')
  .description('Time the conversion of a large shop, to its first read.')
  .argument('<release>', 'a built checkout of a released commit')
  .option('--jobs <n>', 'finished jobs in the shop', count, 100_000)
  .option('--rounds <n>', 'rounds', count, 5)
  .action(run)
  .parseAsync();
