/**
 * Checking an automatic slice should add at most 10% to the slicer's processor time, and a full plate should keep 80% of
 * the copies that fit without a conflict. Needs Linux, and PrusaSlicer 2.9 on the PATH.
 */
import { createReadStream, readFileSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readModel } from '#electron/files/models/read.ts';
import { binaryStlOf, box, shelf, type Solid, torus } from '#electron/files/models/testing/models.ts';
import { readSlicedFile } from '#electron/files/slicer/sliced-file.ts';
import { fixturePath } from '#electron/files/slicer/testing/files.ts';
import { reportsConflict } from '#electron/files/slicing/prusa/arguments.ts';
import { runProgram } from '#electron/files/slicing/program.ts';
import { carryOut, type Work } from '#electron/files/slicing/slice.ts';
import { scanPlate } from '#electron/files/usage/read.ts';
import { ModelShop, ofTask } from '#shared/domain/testing/slicing.ts';
import { fileRecord } from '#shared/domain/testing/files.ts';

const COPIES = 100;
const ORGANIC = [
  '--support-material',
  '--support-material-style=organic',
  '--support-material-buildplate-only',
];
const MODELS = [
  { name: 'labels', solid: box(45, 20, 3), flags: [] },
  { name: 'rings', solid: torus(32, 16), flags: [] },
  { name: 'shelves with supports', solid: shelf(20, 16, 18), flags: ORGANIC },
];

/** In ms: of this process, and of the programs that it has waited for. */
function cpuTimes() {
  const { user, system } = process.cpuUsage();
  const [childUser, childSystem] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/.*\) /, '')
    .split(' ')
    .slice(13);
  return { own: (user + system) / 1_000, slicer: 10 * (Number(childUser) + Number(childSystem)) };
}

async function timed<T>(action: () => Promise<T>) {
  const before = cpuTimes();
  const result = await action();
  const { own, slicer } = cpuTimes();
  return { result, own: own - before.own, slicer: slicer - before.slicer };
}

async function measure(cwd: string, solid: Solid, flags: readonly string[]) {
  const { signal } = new AbortController();
  const model = join(cwd, 'model.stl');
  const proven = join(cwd, 'proven.gcode');
  const slice = (...args: string[]) => runProgram('prusa-slicer', [...args, '-g', model], { cwd, signal });
  await writeFile(model, binaryStlOf(solid));
  await slice('--load', fixturePath('prusaslicer-klipper.gcode'), '--skirts=1', ...flags, '-o', proven);

  /** The slicer's own arrangement, on as much of the bed as leaves room for the skirt. */
  async function ownArrangement(distanceMm: number) {
    const args = ['--load', proven, `--duplicate=${COPIES}`, `--duplicate-distance=${distanceMm}`];
    const { stdout, stderr } = await slice(...args, '--bed-shape=7x7,243x7,243x203,7x203', '-o', 'own.gcode');
    if (reportsConflict(stdout + stderr)) return null;
    return (await readFile(join(cwd, 'own.gcode'), 'utf8')).match(/^EXCLUDE_OBJECT_DEFINE/gm)?.length ?? 0;
  }
  let alone = await timed(() => ownArrangement(6));
  for (let mm = 8; alone.result === null; mm += 2) alone = await timed(() => ownArrangement(mm));

  const { metadata } = await readSlicedFile(proven);
  const task = {
    part: new ModelShop().clip(),
    profile: fileRecord('proven', metadata),
    copies: COPIES,
    area: null,
  };
  const counts: number[] = [];
  let checkingMs = 0;
  // As the library does it, but on this thread, whose start from the sources would count.
  const library: Work['library'] = {
    scan: () => Promise.resolve(),
    joinBodies: () => Promise.reject(new Error('The model has one body.')),
    writePlate: () => Promise.reject(new Error('The plate has one model.')),
    openContent: () => Promise.resolve({ file: task.profile, stream: createReadStream(proven) }),
    writeGeometry: async (_, path, placement) =>
      (await readModel({ path: model, format: 'stl', copy: { ...placement, path } })).outline ?? [],
    async examine(path) {
      const { result: scanned, own } = await timed(async () => {
        const [plate] = (await readSlicedFile(path)).metadata.plates;
        return plate ? scanPlate({ path, format: 'gcode', plate, outlines: true }) : null;
      });
      checkingMs += own;
      counts.push(scanned?.plate.partCount ?? 0);
      return scanned;
    },
    add: () => Promise.resolve({ file: task.profile, created: true }),
  };
  const mesh = { sizeMm: [1, 1, 1], triangles: solid.faces.length, isOpen: false };
  const work = {
    task,
    claim: ofTask(task),
    meshOf: () => mesh,
    program: 'prusa-slicer',
    version: metadata.slicerVersion ?? '',
    build: '',
    library,
    cwd,
    signal,
  };
  const ours = await timed(() => carryOut(work));
  return {
    Copies: counts.at(-1) ?? 0,
    'Copies by the slicer alone': alone.result,
    Slices: counts.length,
    'Slicer alone (ms)': alone.slicer,
    'Slicer for PrintRaft (ms)': ours.slicer,
    'Checking (% of that, target ≤ 10)': (100 * checkingMs) / ours.slicer,
    'Copying the model and arranging (% of that)': (100 * (ours.own - checkingMs)) / ours.slicer,
  };
}

export async function fullPlates(): Promise<Record<string, number>> {
  const results: Record<string, number> = {};
  for (const { name, solid, flags } of MODELS) {
    const cwd = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
    const figures = await measure(cwd, solid, flags).finally(() => rm(cwd, { recursive: true }));
    for (const [label, value] of Object.entries(figures)) results[`${label}, ${name}`] = value;
  }
  return results;
}
