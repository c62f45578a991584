/** What OpenSCAD does for the shop. */
import { createReadStream, createWriteStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { State } from '#shared/domain/model.ts';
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

async function carryOut(claimed: Claimed<Rendering>, shop: State): Promise<void> {
  const { task, claim, library } = claimed;
  const { path, ...found } = await render(claimed, task.recipe, await fetchZip(claimed, shop));
  // Two buyers may ask for the same text, but each line has a file of its own. Only the start of the header is written.
  await writeFile(path, `PrintRaft ${task.part.id}`.slice(0, STL.headerBytes - 4), { flag: 'r+' });
  const type = task.order === null ? 'render.finishSample' : 'render.finish';
  await library.add(fileName([task.part.name, task.order], 'stl'), createReadStream(path), {
    register: (file) => ({ type, ...claim, ...found, file }),
  });
}

export const RENDERING: Trade<Rendering> = {
  table: 'renderers',
  reads: ['parts', 'slicings', 'orders', 'products', 'filaments', 'settings'],
  isNeeded: ({ parts }) => parts.values().some(({ template }) => template !== null),
  locate: async (chosen, signal) => (await locate(OPENSCAD, chosen, signal))[0] ?? null,
  tasksOf: templateTasksOf,
  keyOf: ({ key }) => key,
  // A template that hangs must not hold up the others.
  laneOf: templateIdOf,
  carryOut,
};
