/** What OpenSCAD does for the shop. */
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { type Rendering, renderingsOf } from '#shared/domain/templates/tasks.ts';
import type { Claimed, Trade } from '../slicing/claims.ts';
import { locate, type Search } from '../slicing/program.ts';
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

async function carryOut(claimed: Claimed<Rendering>): Promise<void> {
  const { task, claim, library } = claimed;
  const path = await render(claimed, task.recipe);
  // Two buyers may ask for the same text, but each line has a file of its own. Only the start of the header is written.
  await writeFile(path, `PrintRaft ${task.part.id}`.slice(0, STL.headerBytes - 4), { flag: 'r+' });
  await library.add(fileName([task.part.name, task.order], 'stl'), createReadStream(path), {
    register: (file) => ({ type: 'render.finish', ...claim, file }),
  });
}

export const RENDERING: Trade<Rendering> = {
  table: 'renderers',
  reads: ['parts', 'slicings', 'orders', 'products', 'filaments', 'settings'],
  isNeeded: ({ parts }) => parts.values().some(({ template }) => template !== null),
  locate: async (chosen, signal) => (await locate(OPENSCAD, chosen, signal))[0] ?? null,
  tasksOf: renderingsOf,
  keyOf: ({ key }) => key,
  // A template that hangs must not hold up the others.
  laneOf: ({ part }) => part.personal?.of ?? '',
  carryOut,
};
