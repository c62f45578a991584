/** What OpenSCAD does for the shop. */
import { createReadStream, createWriteStream } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { State } from '#shared/domain/model.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { type Rendering, templateIdOf, templateTasksOf } from '#shared/domain/templates/tasks.ts';
import type { Claimed, Trade } from '../slicing/claims.ts';
import { locate, type Search, sliceError } from '../slicing/program.ts';
import { fileName } from '../slicing/slice.ts';
import { STL } from '../slicer/model-format.ts';
import { versionIn } from './output.ts';
import { render } from './render.ts';

const OPENSCAD: Search = {
  name: 'OpenSCAD',
  consoleProgram: (path) => path.replace(/openscad\.exe$/i, 'openscad.com'),
  versionFlag: '--version',
  versionIn,
};

/** Resolves with the path of a copy of the template's ZIP file, if it has one. */
async function fetchZip({ task, library, cwd, signal }: Claimed<Rendering>, shop: State) {
  const { zip } = task.recipe;
  if (zip === null) return undefined;
  // A full export brings back a template without its files.
  if (!shop.files.has(zip)) throw sliceError('noZip');
  const path = join(cwd, 'template.zip');
  await pipeline((await library.openContent(zip)).stream, createWriteStream(path), { signal });
  return path;
}

/** Resolves with the path of one file for all colours. Two buyers may ask for the same text, but each part has a file of its own. */
async function toModelFile({ task, library, cwd, signal }: Claimed<Rendering>, paths: readonly string[]) {
  const mark = Buffer.from(`PrintRaft ${task.part.id}`).subarray(0, STL.headerBytes - 4);
  const [only, second] = paths;
  if (only !== undefined && second === undefined) {
    // Only the start of the header is written.
    await writeFile(only, mark, { flag: 'r+' });
    return only;
  }
  const path = join(cwd, 'model.3mf');
  await library.joinBodies(paths, path, signal);
  // A ZIP file ends with the length of its comment, in two bytes, and then the comment.
  await writeFile(path, [(await readFile(path)).subarray(0, -2), Buffer.of(mark.length, 0), mark]);
  return path;
}

async function carryOut(claimed: Claimed<Rendering>, shop: State): Promise<void> {
  const { task, claim, library } = claimed;
  const { paths, ...found } = await render(claimed, task.recipe, await fetchZip(claimed, shop));
  const path = await toModelFile(claimed, paths);
  const type = task.order === null ? 'render.finishSample' : 'render.finish';
  const order = shop.orders.get(task.order);
  await library.add(
    fileName([task.part.name, order && orderNumberOf(order)], extname(path).slice(1)),
    createReadStream(path),
    {
      register: (file) => ({ type, ...claim, ...found, file }),
    },
  );
}

export const RENDERING: Trade<Rendering, 'OpenSCAD'> = {
  reads: ['parts', 'slicings', 'orders', 'products', 'filaments', 'settings'],
  neededPrograms: ({ parts }, chosen) =>
    chosen.length > 0 || parts.values().some(({ template }) => template !== null) ? ['OpenSCAD'] : [],
  locate: async (_, [chosen], signal) => (await locate(OPENSCAD, chosen, signal))[0] ?? null,
  report({ renderers }, id, found) {
    const version = found.get('OpenSCAD')?.version ?? null;
    return version === (renderers.get(id)?.version ?? null) ? null : { type: 'renderer.report', id, version };
  },
  programOf: () => 'OpenSCAD',
  tasksOf: templateTasksOf,
  keyOf: ({ key }) => key,
  // A template that hangs must not hold up the others.
  laneOf: templateIdOf,
  carryOut,
};
