/** Bundles the simulators with one mutant applied and runs them in a worker. */
import { readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'vite';
import type { Heard, Hunt, Mutant } from './types.ts';

const SOURCES = fileURLToPath(new URL('../../electron/', import.meta.url));
const HUNTER = fileURLToPath(new URL('hunter.ts', import.meta.url));
/**
 * A core seed takes 30 ms and a shop seed a few seconds, so one that takes this long has hung. Both wall and
 * CPU time must exceed it: a busy machine may starve the process, and other workers add to its CPU time.
 */
const ENDLESS_MS = 60_000;
const LOOK_MS = 1_000;

/** `seeds` is the number of seeds it took to catch the mutant. */
export type Fate = Readonly<{ kind: 'caught'; seeds: number; by: string } | { kind: 'escaped' }>;

/** @throws Error if the mutant no longer matches the source */
export function mutate(source: string, { name, find, replace }: Mutant): string {
  const parts = source.split(find);
  if (parts.length !== 2) {
    throw new Error(`Mutant ${name}: the search text occurs ${parts.length - 1} times, not once.`);
  }
  return parts.join(replace);
}

export const sourceOf = ({ file }: Mutant): Promise<string> => readFile(join(SOURCES, file), 'utf8');

/**
 * @param mutant null to run the unmodified source
 * @param directory output directory for the bundle
 */
export async function hunt(mutant: Mutant | null, directory: string, asked: Hunt): Promise<Fate> {
  const name = mutant?.name ?? `unchanged-${asked.level}`;
  await build({
    configFile: false,
    logLevel: 'silent',
    // The output directory has no node_modules.
    ssr: { noExternal: true },
    plugins: mutant === null ? [] : [planting(mutant)],
    build: {
      ssr: HUNTER,
      outDir: directory,
      emptyOutDir: false,
      minify: false,
      rolldownOptions: { output: { entryFileNames: `${name}.mjs` } },
    },
  });
  return await watch(new Worker(join(directory, `${name}.mjs`), { workerData: asked }), asked);
}

function planting(mutant: Mutant): Plugin {
  const target = join(SOURCES, mutant.file).split(sep).join('/');
  return {
    name: 'mutant',
    enforce: 'pre',
    transform: (code, id) => (id === target ? mutate(code, mutant) : null),
  };
}

function stopwatch(): () => number {
  const [at, used] = [performance.now(), process.cpuUsage()];
  return () => Math.min(performance.now() - at, process.cpuUsage(used).user / 1_000);
}

function watch(worker: Worker, { from }: Hunt): Promise<Fate> {
  let trying = from;
  let spentMs = stopwatch();
  let timer: NodeJS.Timeout | undefined;
  return new Promise<Fate>((resolve, reject) => {
    const caught = (seed: number, by: string): Fate => ({ kind: 'caught', seeds: seed - from + 1, by });
    timer = setInterval(() => {
      if (spentMs() > ENDLESS_MS) resolve(caught(trying, 'hang'));
    }, LOOK_MS);
    worker.on('error', reject);
    // The event loop drained with a promise still pending. A posted result always arrives before `exit`.
    worker.on('exit', () => resolve(caught(trying, 'hang')));
    worker.on('message', (heard: Heard) => {
      if (heard.kind === 'escaped') resolve(heard);
      else if (heard.kind === 'caught') resolve(caught(heard.seed, heard.by));
      else [trying, spentMs] = [heard.seed, stopwatch()];
    });
  }).finally(() => {
    clearInterval(timer);
    void worker.terminate();
  });
}
