/** Has `state-run.ts` build the state. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ShopProcesses } from '../../../electron/testing/shop-processes.ts';
import { withBundled } from '../bundled.ts';
import { type Row, Rows } from '../figure.ts';
import { FINISHED } from './history.ts';

/** Leaves the state in the directories of these workstations, which have not run yet; gives the rows about it. */
export function buildState(
  shop: ShopProcesses,
  numbers: readonly number[],
  finishedJobs = FINISHED,
): Promise<readonly Row[]> {
  return withBundled('build/measure/large/state-run.ts', async (program) => {
    const places = numbers.flatMap((number) => [shop.id(number), shop.directory(number)]);
    const args = ['--expose-gc', program, join(shop.root, 'cluster.json'), `${finishedJobs}`, ...places];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const [output, [code]] = await Promise.all([
      text(child.stdout),
      once(child, 'exit') as Promise<[number | null]>,
    ]);
    if (code !== 0) throw new Error(`the state could not be built (${String(code)}): ${output}`);
    return Rows.parse(JSON.parse(output));
  });
}
