/** The time from twelve orders for name tags to one plate at a free printer. Needs OpenSCAD and PrusaSlicer 2.9 on the PATH. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { sha256 } from '#electron/files/library/testing/gcode.ts';
import { fixturePath } from '#electron/files/slicer/testing/files.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import { Printer, RECORDS } from '#shared/contract/v2.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import { executeAll } from './printraft.ts';

const PROFILE = fixturePath('prusaslicer-klipper.gcode');
const NAMES = 'Amelia Bruno Chiara Dmitri Esther Farouk Greta Hiroshi Ines Jonas Keisha Lorenzo'.split(' ');
const TEMPLATE = `name = "Ada";
cube([10 + 7 * len(name), 16, 2]);
translate([4, 4, 1.9]) linear_extrude(1.1) text(name, size = 8, font = "Liberation Sans:style=Bold");`;
const PATIENCE_MS = 300_000;

/** Returns the milliseconds that the programs take to render each name and to slice a plate of them. */
async function timePrograms(): Promise<number> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'printraft-bench-'));
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(program, args, { cwd: folder.path });
  await writeFile(join(folder.path, 'tag.scad'), TEMPLATE);
  const startedAt = performance.now();
  for (const name of NAMES) await run('openscad', '-D', `name="${name}"`, '-o', `${name}.stl`, 'tag.scad');
  // PrusaSlicer 2.9.2 crashes on `--merge`, so copies of a name of average length stand for the plate.
  await run('prusa-slicer', '--load', PROFILE, `--duplicate=${NAMES.length}`, '-g', 'Amelia.stl');
  return performance.now() - startedAt;
}

/** Adds a product and a free printer, which both have this `id`. */
async function setUp(cluster: Cluster, leader: ClusterNode, id: string, connection: object): Promise<void> {
  const body = await readFile(PROFILE);
  await fetchAsOwner(`${leader.url}/api/v2/files?name=proven.gcode`, { method: 'POST', body });
  await leader.request({
    method: 'POST',
    path: '/api/v2/profiles',
    body: { fileId: sha256(body), review: false },
  });
  const filament = { product: { material: 'PETG', colour: 'Red' } };
  await executeAll(cluster, [
    { type: 'printer.create', id, maker: 'Voron', model: '2.4', autoDispatch: true },
    { type: 'spool.create', id, filament, totalMg: 1e6, remainingMg: 1e6 },
    { type: 'spool.move', id, printer: id },
    // The comment makes it a new template, for which nothing has been rendered.
    { type: 'part.addTemplate', id, name: `Tag ${id}`, source: `${TEMPLATE}\n// ${id}` },
    {
      type: 'product.create',
      sku: id,
      name: `Tag ${id}`,
      checkPictures: false,
      parts: [{ part: id, quantity: 1, material: 'PETG' }],
      options: [{ name: 'Name', kind: 'text', parameter: 'name' }],
    },
  ]);
  const path = `/api/v2/printers/${id}`;
  await leader.request({ method: 'PUT', path: `${path}/connection`, body: connection });
  const read = async () => Printer.parse(await leader.request({ method: 'GET', path }));
  await until('a connection', async () => (await read()).connection?.identified);
  const readPart = () => leader.request({ method: 'GET', path: `/api/v2/parts/${id}` });
  const isTried = async () => RECORDS.parts.parse(await readPart()).samples.length > 0;
  await until("the template's trial", isTried, PATIENCE_MS);
  await executeAll(cluster, [{ type: 'printer.clear', id }]);
}

export async function names(cluster: Cluster): Promise<Record<string, number>> {
  const id = randomUUID().slice(0, 8);
  const leader = await cluster.waitForLeader();
  const simulated = await startSimulatedPrinter('moonraker', { printMs: 600_000 });
  const { url, secret, printer: machine } = simulated;
  await setUp(cluster, leader, id, { kind: 'moonraker', url, secret });

  const programsMs = await timePrograms();
  const orderedAt = performance.now();
  await executeAll(
    cluster,
    NAMES.map((value) => ({
      type: 'order.create',
      customer: value,
      lines: [{ sku: id, quantity: 1, values: [{ option: 'Name', value }] }],
    })),
  );
  await until('an upload', () => machine.files.size > 0, PATIENCE_MS).catch(async (cause: unknown) => {
    const today = await leader.request({ method: 'GET', path: '/api/v2/attention' });
    throw new Error(`Nothing was printed. Today lists ${JSON.stringify(today)}`, { cause });
  });
  const plateMs = performance.now() - orderedAt;

  const { items } = z
    .object({ items: z.array(RECORDS.prints) })
    .parse(await leader.request({ method: 'GET', path: `/api/v2/prints?printer=${id}` }));
  await executeAll(cluster, [{ type: 'printer.disconnect', id }]);
  await simulated.close();
  return {
    'Names on the plate': items[0]?.parts ?? 0,
    'OpenSCAD and the slicer alone (ms)': programsMs,
    'Orders to upload (ms)': plateMs,
    'Against the programs alone (ratio)': plateMs / programsMs,
  };
}
