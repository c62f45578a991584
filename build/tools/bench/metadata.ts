/** Reading the metadata of a 200 MB G-code file should take at most twice as long as that of a 2 MB one. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSlicedFile } from '#electron/files/slicer/sliced-file.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { median } from '#electron/test/support/statistics.ts';

const READS = 15;

/** Repeats the layers of a sample until the file has the given size. */
export async function writeGcode(directory: string, megabytes: number) {
  const sample = await readFile(samplePath('cable-clips.gcode'));
  const start = sample.indexOf(';LAYER_CHANGE');
  const end = sample.lastIndexOf(';LAYER_CHANGE');
  const layers = Array<Buffer>(Math.round((megabytes * 1e6) / (end - start))).fill(
    sample.subarray(start, end),
  );
  const path = join(directory, `${megabytes}.gcode`);
  await writeFile(path, [sample.subarray(0, start), ...layers, sample.subarray(end)]);
  return { path, timesMs: new Array<number>() };
}

export async function metadata(): Promise<Record<string, number>> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  try {
    const small = await writeGcode(directory, 2);
    const large = await writeGcode(directory, 200);
    for (let read = 0; read < READS; read++) {
      for (const { path, timesMs } of [small, large]) {
        const start = performance.now();
        await readSlicedFile(path);
        timesMs.push(performance.now() - start);
      }
    }
    return {
      'Metadata, 2 MB (ms)': median(small.timesMs),
      'Metadata, 200 MB (ms)': median(large.timesMs),
      'Metadata, 200 MB / 2 MB (target ≤ 2)': median(large.timesMs) / median(small.timesMs),
    };
  } finally {
    await rm(directory, { recursive: true });
  }
}
