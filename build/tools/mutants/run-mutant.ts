/** Bundles the simulators with one mutant applied and runs them in a worker. */
import { readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'vite';
import type { WorkerMessage, MutantRunOptions, Mutant } from './types.ts';

const SOURCES = fileURLToPath(new URL('../../../electron/', import.meta.url));
const WORKER_ENTRY = fileURLToPath(new URL('worker.ts', import.meta.url));
/**
 * A core seed takes 30 ms and a shop seed a few seconds, so one that takes this long has hung. Both wall and
 * CPU time must exceed it: a busy machine may starve the process, and other workers add to its CPU time.
 */
/** A seed of the printer simulation runs 200 prints, which can take a minute on a busy machine. */
const hangTimeoutMs = (level: string) => (level === 'printers' ? 300_000 : 60_000);
const POLL_MS = 1_000;

/** `seeds` is the number of seeds it took to catch the mutant. */
export type MutantResult = Readonly<{ kind: 'caught'; seeds: number; by: string } | { kind: 'escaped' }>;

/** @throws Error if the mutant no longer matches the source */
export function mutate(
  source: string,
  { name, find, replace }: Pick<Mutant, 'name' | 'find' | 'replace'>,
): string {
  const parts = source.split(find);
  if (parts.length !== 2) {
    throw new Error(`Mutant ${name}: the search text occurs ${parts.length - 1} times, not once.`);
  }
  return parts.join(replace);
}

export const readSource = ({ file }: Mutant): Promise<string> => readFile(join(SOURCES, file), 'utf8');

/**
 * @param mutant null to run the unmodified source
 * @param directory output directory for the bundle
 */
export async function runMutant(
  mutant: Mutant | null,
  directory: string,
  options: MutantRunOptions,
): Promise<MutantResult> {
  const name = mutant?.name ?? `unchanged-${options.level}`;
  await build({
    configFile: false,
    logLevel: 'silent',
    // The output directory has no node_modules.
    ssr: { noExternal: true },
    plugins: mutant === null ? [] : [mutationPlugin(mutant)],
    build: {
      ssr: WORKER_ENTRY,
      outDir: directory,
      emptyOutDir: false,
      minify: false,
      rolldownOptions: { output: { entryFileNames: `${name}.mjs` } },
    },
  });
  return await waitForResult(new Worker(join(directory, `${name}.mjs`), { workerData: options }), options);
}

function mutationPlugin(mutant: Mutant): Plugin {
  const target = join(SOURCES, mutant.file).split(sep).join('/');
  return {
    name: 'mutant',
    enforce: 'pre',
    transform: (code, id) => (id === target ? mutate(code, mutant) : null),
  };
}

function stopwatch(): () => number {
  const at = performance.now();
  const used = process.cpuUsage();
  return () => Math.min(performance.now() - at, process.cpuUsage(used).user / 1_000);
}

function waitForResult(worker: Worker, { from, level }: MutantRunOptions): Promise<MutantResult> {
  let currentSeed = from;
  let elapsedMs = stopwatch();
  let timer: NodeJS.Timeout | undefined;
  return new Promise<MutantResult>((resolve, reject) => {
    const caught = (seed: number, by: string): MutantResult => ({
      kind: 'caught',
      seeds: seed - from + 1,
      by,
    });
    timer = setInterval(() => {
      if (elapsedMs() > hangTimeoutMs(level)) resolve(caught(currentSeed, 'hang'));
    }, POLL_MS);
    worker.on('error', reject);
    // The event loop drained with a promise still pending. A posted result always arrives before `exit`.
    worker.on('exit', () => resolve(caught(currentSeed, 'hang')));
    worker.on('message', (message: WorkerMessage) => {
      if (message.kind === 'escaped') resolve(message);
      else if (message.kind === 'caught') resolve(caught(message.seed, message.by));
      else {
        currentSeed = message.seed;
        elapsedMs = stopwatch();
      }
    });
  }).finally(() => {
    clearInterval(timer);
    void worker.terminate();
  });
}
