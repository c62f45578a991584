/** Measuring and drawing a 50 MB STL should take at most 3 s of processor time, and not block the event loop. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { readModelInWorker } from '#electron/files/models/run-worker.ts';
import { binaryStlOf, box, type Solid, torus } from '#electron/files/models/testing/models.ts';

async function draw(path: string, solid: Solid) {
  await writeFile(path, binaryStlOf(solid));
  const delay = monitorEventLoopDelay();
  delay.enable();
  const before = process.cpuUsage();
  const { picture } = await readModelInWorker({ path, format: 'stl' }, new AbortController().signal);
  const { user, system } = process.cpuUsage(before);
  delay.disable();
  if (!picture) throw new Error('The model got no picture.');
  return { cpuMs: (user + system) / 1000, pauseMs: delay.max / 1e6 };
}

export async function modelPicture(): Promise<Record<string, number>> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  try {
    // Here the thread first compiles its TypeScript, which a built workstation does not.
    const cube = await draw(join(directory, 'cube'), box(1, 1, 1));
    const large = await draw(join(directory, 'large'), torus(1_000, 500));
    return {
      'Picture of a cube, with compiling the sources (ms of processor time)': cube.cpuMs,
      'More for a 50 MB STL (ms of processor time, target ≤ 3000)': large.cpuMs - cube.cpuMs,
      'Longest pause of the event loop meanwhile (ms)': large.pauseMs,
    };
  } finally {
    await rm(directory, { recursive: true });
  }
}
