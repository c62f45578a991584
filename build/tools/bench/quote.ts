/** From a model's upload to its quote should take at most 1.5 times the slicer's own time, plus 2 s. Needs PrusaSlicer on the PATH. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { binaryStlOf, box } from '#electron/files/models/testing/models.ts';
import { fixturePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import type { Cluster } from './cluster.ts';

const PROFILE = fixturePath('prusaslicer-klipper.gcode');
const MODELS = [
  { name: '12 clips', solid: box(15, 10, 5), quantity: 12 },
  { name: '4 large blocks', solid: box(80, 80, 100), quantity: 4 },
];

const Answer = z.looseObject({
  id: z.string().optional(),
  obstacle: z.looseObject({ code: z.string() }).nullish(),
});

export async function quote(cluster: Cluster): Promise<Record<string, number>> {
  const { url } = await cluster.waitForLeader();
  async function post(path: string, content: object) {
    const body = content instanceof Buffer ? new Uint8Array(content) : JSON.stringify(content);
    const headers = { 'content-type': 'application/json', 'idempotency-key': randomUUID() };
    const response = await fetchAsOwner(`${url}/api/v2${path}`, { method: 'POST', headers, body });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return Answer.parse(await response.json());
  }
  await post('/profiles', { fileId: (await post('/files?name=proven.gcode', await readFile(PROFILE))).id });
  const cwd = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  const results: Record<string, number> = {};
  for (const { name, solid, quantity } of MODELS) {
    const stl = binaryStlOf(solid, randomUUID());
    await writeFile(join(cwd, 'part.stl'), stl);
    const startedAt = performance.now();
    const args = ['--load', PROFILE, '--duplicate', String(quantity), '-g', '-o', 'plate.gcode', 'part.stl'];
    await promisify(execFile)('prusa-slicer', args, { cwd });
    const droppedAt = performance.now();
    const { id: fileId, entity } = await post('/files?name=part.stl', stl);
    await post(`/parts/${z.object({ part: z.string() }).parse(entity).part}/slice`, { quantity });
    const estimate = () => post('/orders/estimate', { customer: 'Ada', lines: [{ fileId, quantity }] });
    await until('the quote', async () => (await estimate()).obstacle?.code !== 'toSlice', 300_000);
    const slicerMs = droppedAt - startedAt;
    const quoteMs = performance.now() - droppedAt;
    results[`Slicer alone, ${name} (ms)`] = slicerMs;
    results[`Drop to quote, ${name} (ms)`] = quoteMs;
    results[`Share of the limit, ${name} (target ≤ 1)`] = quoteMs / (1.5 * slicerMs + 2_000);
  }
  await rm(cwd, { recursive: true });
  return results;
}
