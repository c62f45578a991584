/** Measuring and drawing a 50 MB STL should take at most 3 s of processor time, and not block the event loop. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { readModelInWorker } from '#electron/files/models/run-worker.ts';
import { binaryStlOf, torus } from '#electron/files/models/testing/models.ts';

export async function modelPicture(): Promise<Record<string, number>> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  try {
    const path = join(directory, 'model');
    await writeFile(path, binaryStlOf(torus(1_000, 500)));
    const delay = monitorEventLoopDelay();
    delay.enable();
    const before = process.cpuUsage();
    const { picture } = await readModelInWorker({ path, format: 'stl' }, new AbortController().signal);
    const { user, system } = process.cpuUsage(before);
    delay.disable();
    if (!picture) throw new Error('The model got no picture.');
    return {
      'Picture of a 50 MB STL (ms of processor time, target ≤ 3000)': (user + system) / 1000,
      'Longest pause of the event loop meanwhile (ms)': delay.max / 1e6,
    };
  } finally {
    await rm(directory, { recursive: true });
  }
}
