/** With scripts in place of PrusaSlicer. `electron/test/real/slicing/` has the real one. */
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fileId, model } from '#shared/domain/testing/files.ts';
import { isPosix } from '#shared/testing/platform.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { fixturePath } from '../../files/slicer/testing/files.ts';
import { warningsIn } from '../../files/slicing/arguments.ts';
import type { Limits } from '../../files/slicing/program.ts';
import { slicerScript, SlicingShop } from '../../files/slicing/testing/slicing-shop.ts';

const PROVEN = fixturePath('prusaslicer-klipper.gcode');
/** Gives the proven file back, with another hash. */
const SUCCEED = `{ echo "; $$"; cat '${PROVEN}'; } > plate.gcode`;

async function sliceWith(body: string, quantity = 50, limits?: Limits) {
  const shop = new SlicingShop();
  const workstation = await shop.startSlicer('node-1', await slicerScript(body), limits);
  shop.do({
    type: 'file.edit',
    id: await workstation.add('proven.gcode', readFileSync(PROVEN)),
    profile: 'automatic',
  });
  // Reading a real model takes a thread, which is slow to start from the sources.
  workstation.library.writeGeometry = (_id, path) => writeFile(path, binaryStlOf(box(20, 10, 5)));
  shop.do(model('clip.stl'));
  return { shop, ...workstation, ...shop.orderModel(fileId('clip.stl'), quantity) };
}

/** Starts a slicer that never ends. */
async function hang() {
  const pidFile = join(await createTempDir(), 'pid');
  const slicing = await sliceWith(`echo '45 => Making infill'; echo $$ > ${pidFile}; exec sleep 600`);
  const pid = await until(
    'the slicer runs',
    () => (existsSync(pidFile) && Number(readFileSync(pidFile))) || false,
  );
  return { ...slicing, pid, isRunning: () => existsSync(slicing.directory) };
}

describe.skipIf(!isPosix)('the slicing service', () => {
  it('attaches the plate with the copies that the scan counts, and leaves no files', async () => {
    const { shop, settled, directory } = await sliceWith(
      `printf 'print warning: Long\\n bridges\\n'; ${SUCCEED}`,
    );
    const { state, plates } = await settled();
    const [{ partCount = 0 } = {}] = plates.map(({ plate }) => plate);
    expect(state).toBeNull();
    expect(plates).toMatchObject([
      { quantity: partCount, slice: { isFull: true, warnings: ['Long bridges'] } },
    ]);
    expect([...shop.jobs.values()]).toMatchObject([{ parts: 50, partsPerPlate: partCount }]);
    await until('the folder is removed', () => !existsSync(directory));
  });

  it.each([
    [
      'exits with 0 and no file',
      'echo "No layers were detected." >&2',
      { code: 'failed', detail: 'No layers were detected.' },
    ],
    ['crashes', 'kill -SEGV $$', { code: 'failed' }],
    ['writes half a file', `head -c 3000 '${PROVEN}' > plate.gcode`, { code: 'badOutput' }],
    ['writes a model', 'cp part.stl plate.gcode', { code: 'badOutput' }],
    ['waits for an answer', 'read answer', { code: 'failed' }],
  ])('gives the reason if the slicer %s', async (_, body, problem) => {
    const { settled } = await sliceWith(body);
    expect(await settled()).toMatchObject({ state: { code: 'failed', problem }, plates: [] });
  });

  it.each([
    ['timeout', { ms: 200, bytes: Infinity }],
    ['outOfMemory', { ms: 60_000, bytes: 1_000 }],
  ])('stops an endless slicer: %s', async (code, limits) => {
    const { settled } = await sliceWith('exec sleep 600', 1, limits);
    expect((await settled()).state).toMatchObject({ code: 'failed', problem: { code } });
  });

  it('does not take a plate of one for a full one after a timeout, nor make it twice', async () => {
    const single = `{ echo "; $$"; grep -v 'EXCLUDE_OBJECT\\|printing object\\|objects_info' '${PROVEN}'; } > plate.gcode`;
    const body = `case "$*" in *duplicate=1\\ *) ${single};; *) exec sleep 600;; esac`;
    const { shop, settled } = await sliceWith(body, 50, { ms: 500, bytes: Infinity });
    const result = { state: null, plates: [{ quantity: 1, slice: { isFull: false } }] };
    expect(await settled()).toMatchObject(result);
    expect(await shop.orderModel(fileId('clip.stl'), 40).settled()).toMatchObject(result);
  });

  it('runs at low priority, shows progress, and ends when it is cancelled', async () => {
    const { shop, id, pid, state, isRunning } = await hang();
    expect(getPriority(pid)).toBeGreaterThanOrEqual(10);
    await expect.poll(state, { timeout: 20_000 }).toEqual({ code: 'slicing', percent: 45 });
    shop.do({ type: 'part.cancelSlicing', id });
    await until('the slicer ends', () => !isRunning());
    expect(() => process.kill(pid, 0)).toThrow();
    expect(state()).toMatchObject({ problem: { code: 'cancelled' } });
  });

  it('takes over from a workstation that has stopped, but not before', async () => {
    const { shop, stop, settled, plates } = await hang();
    const { library } = await shop.startSlicer('node-2', await slicerScript(SUCCEED));
    library.writeGeometry = () => Promise.resolve();
    await until('it has found its slicer', () => shop.slicers.has('node-2'));
    await stop();
    expect(plates()).toEqual([]);
    const skipping = setInterval(() => (shop.skippedMs += 5_000), 50);
    expect((await settled().finally(() => clearInterval(skipping))).plates).toHaveLength(1);
  });

  it('tries again by itself if the system ended the slicer', async () => {
    const mark = join(await createTempDir(), 'ended');
    const { shop, state, settled } = await sliceWith(
      `[ -e ${mark} ] || { touch ${mark}; kill -TERM $$; }; ${SUCCEED}`,
    );
    await expect.poll(state, { timeout: 20_000 }).toMatchObject({ problem: { code: 'unavailable' } });
    const skipping = setInterval(() => (shop.skippedMs += 5_000), 50);
    expect((await settled().finally(() => clearInterval(skipping))).plates).toHaveLength(1);
  });
});

it('reads a warning of several lines', () => {
  const stdout =
    '69 => Alert if supports needed\nprint warning: Detected print stability issues:\n\npart.stl\nFloating object part\n\nConsider enabling supports.\n88 => Estimating\n';
  expect(warningsIn(stdout)).toEqual([
    'Detected print stability issues: Floating object part. Consider enabling supports.',
  ]);
});
