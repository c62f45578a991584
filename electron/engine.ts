/**
 * How V8 runs a workstation without a window: its heap stays near the size of what is in it, and it compiles little twice.
 * Imported first by the entries that run one.
 * V8 reads its flags whenever it comes by what they are for, so they count from then on. What they save and
 * what they cost stands in docs/performance.md.
 */
import './built-in.ts';
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { runCached } from './code-cache.ts';
import { letNewSpaceGrow, shrinkAfterWork } from './shrinking.ts';
import type { Workstation } from './workstation-interface.ts';

type Started = Pick<Workstation, 'appliedIndex' | 'health' | 'watch'>;

/** All of it is collected when 40 % have come on top of what was left the last time; V8 alone lets it double, or more. */
setFlagsFromString('--heap-growing-percent=40');
letNewSpaceGrow(false);

// eslint-disable-next-line @typescript-eslint/no-deprecated -- Node 20 has no other way into `require`
const { extensions } = createRequire(import.meta.url);
const toKeep: ((stage: number) => void)[] = [];
/** The shared parts of the bundle are called so (`build/vite.node.ts`). */
extensions['.part.cjs'] = (module, file) => void toKeep.push(runCached(module, file));

/** How much of the program a start has run: with records more than without, and most with a snapshot of them. */
function stageOf(workstation: Started): number {
  if (workstation.appliedIndex === 0) return 0;
  return workstation.health().details.snapshotIndex === 0 ? 1 : 2;
}

/** To be called once it has started: what comes now comes again and again. */
export function hasStarted(workstation: Started): void {
  delete extensions['.part.cjs'];
  const stage = stageOf(workstation);
  for (const keep of toKeep.splice(0)) keep(stage);
  // What is called often is compiled for speed after a seventh of the calls that V8 waits for. A shop has few changes a
  // minute: with V8's own patience its workstations would run the slow code for days. The V8 of later Nodes knows no such flag.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=10000');
  const worked = shrinkAfterWork();
  workstation.watch({ changes: ({ from, to }) => worked(to - from), reset: () => worked(0) });
}
