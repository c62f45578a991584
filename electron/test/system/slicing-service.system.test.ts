/** With scripts in place of PrusaSlicer. `electron/test/real/slicing/` has the real one. */
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fileId, model } from '#shared/domain/testing/files.ts';
import { isPosix } from '#shared/testing/platform.ts';
import { canMount, mount } from '../support/disks.ts';
import { createTempDir } from '../support/fixtures.ts';
import { jobViews } from '#shared/domain/testing/records.ts';
import { until } from '../support/until.ts';
import { binaryStlOf, box } from '../../files/models/testing/models.ts';
import { fixturePath } from '../../files/slicer/testing/files.ts';
import { warningsIn } from '../../files/slicing/prusa/arguments.ts';
import { rectangle } from '../../files/slicing/layout.ts';
import type { Limits } from '../../files/slicing/program.ts';
import { locateSlicer } from '../../files/slicing/slicers.ts';
import { slicerScript, SlicingShop } from '../../files/slicing/testing/slicing-shop.ts';

const PROVEN = fixturePath('prusaslicer-klipper.gcode');
/** Gives the proven file back, with another hash. */
const SUCCEED = `{ echo "; $$"; cat '${PROVEN}'; } > plate.gcode`;

const SINGLE = `{ echo "; $$"; grep -v 'EXCLUDE_OBJECT\\|printing object\\|objects_info' '${PROVEN}'; } > plate.gcode`;
const IS_SINGLE = `[ $(grep -ac '<item' copies.3mf) = 1 ]`;
const AS_ASKED = `if ${IS_SINGLE}; then ${SINGLE}; else ${SUCCEED}; fi`;
const PREPARE = `cp '${fixturePath('prusaslicer-unsliced.3mf')}' part.3mf; echo 'bed_shape = 0x0,250x0,250x210,0x210' > settings.ini`;

/** A slicer that prepares the model, and runs `body` to slice it. */
const slicerThat = (body: string) =>
  slicerScript(`case "$*" in *--export-3mf*) ${PREPARE}; exit;; esac\n${body}`);

/** Reading a real model takes a thread, which is slow to start from the sources. Two of these fit, as in the proven file. */
async function writeGeometry(_id: string, path: string) {
  await writeFile(path, binaryStlOf(box(20, 10, 5)));
  return rectangle(0, 0, 110, 190);
}

async function sliceWith(body: string, quantity = 50, limits?: Limits) {
  const shop = new SlicingShop();
  const workstation = await shop.startSlicer('node-1', await slicerThat(body), limits);
  shop.do({
    type: 'file.edit',
    id: await workstation.add('proven.gcode', readFileSync(PROVEN)),
    profile: 'automatic',
  });
  workstation.library.writeGeometry = writeGeometry;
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
    expect(jobViews(shop)).toMatchObject([{ parts: 50, partsPerPlate: partCount }]);
    await until('the folder is removed', () => !existsSync(directory));
  });

  it.each([
    [
      'exits with 0 and no file',
      'echo "No layers were detected." >&2',
      { code: 'failed', detail: 'No layers were detected.' },
    ],
    ['crashes', 'kill -SEGV $$', { code: 'failed' }],
    ['crashes after writing the file', `${AS_ASKED}; kill -SEGV $$`, { code: 'badOutput' }],
    [
      'writes other copies than it was given',
      `sed '/^EXCLUDE_OBJECT_DEFINE/{p;s/CENTER=/&1/}' '${PROVEN}' > plate.gcode`,
      { code: 'badOutput' },
    ],
    ['extrudes beside the bed', `${AS_ASKED}; sed -i 's/^G1 X11/G1 X-11/' plate.gcode`, { code: 'offBed' }],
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
    const body = `if ${IS_SINGLE}; then ${SINGLE}; else exec sleep 600; fi`;
    const { shop, settled } = await sliceWith(body, 50, { ms: 500, bytes: Infinity });
    const result = { state: null, plates: [{ quantity: 1, slice: { isFull: false } }] };
    expect(await settled()).toMatchObject(result);
    expect(await shop.orderModel(fileId('clip.stl'), 40).settled()).toMatchObject(result);
  });

  it('gives fewer copies if the slicer keeps reporting a conflict', async () => {
    const { settled } = await sliceWith(
      `if ${IS_SINGLE}; then ${SINGLE}; else echo 'gcode path conflicts found between a and b'; ${SUCCEED}; fi`,
    );
    expect(await settled()).toMatchObject({
      state: null,
      plates: [{ quantity: 1, slice: { isFull: true } }],
    });
  });

  it.runIf(process.platform === 'linux')(
    'measures and ends a slicer that runs below a launcher',
    async () => {
      const pidFile = join(await createTempDir(), 'pid');
      const hog = `'${process.execPath}' -e 'globalThis.kept = Buffer.alloc(2e8, 1); setTimeout(() => {}, 6e5)'`;
      const { settled } = await sliceWith(`${hog} & echo $! > ${pidFile}; wait`, 1, {
        ms: 60_000,
        bytes: 1e8,
      });
      expect((await settled()).state).toMatchObject({ problem: { code: 'outOfMemory' } });
      const status = `/proc/${Number(readFileSync(pidFile))}/status`;
      await until(
        'it has ended',
        () => !existsSync(status) || !readFileSync(status, 'utf8').includes('VmRSS'),
      );
    },
  );

  it('prefers version 2, but finds version 3, whose help goes to standard error', async () => {
    const three = join(await createTempDir(), 'bin', 'prusa-slicer');
    await mkdir(dirname(three));
    await writeFile(three, '#!/bin/sh\necho "PrusaSlicer-3.0.0-beta1+UNKNOWN based on Slic3r" >&2\n', {
      mode: 0o755,
    });
    const two = await slicerScript('');
    const { signal } = new AbortController();
    vi.stubEnv('PATH', [three, two].map((path) => dirname(path)).join(delimiter));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await locateSlicer('PrusaSlicer', [], signal)).toMatchObject({
      program: two,
      version: '2.9.2',
    });
    expect(await locateSlicer('PrusaSlicer', [three], signal)).toMatchObject({
      program: three,
      version: '3.0.0',
    });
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
    const { library } = await shop.startSlicer('node-2', await slicerThat(SUCCEED));
    library.writeGeometry = writeGeometry;
    await until('it has found its slicer', () => shop.slicers.has('node-2'));
    await stop();
    expect(plates()).toEqual([]);
    const skipping = setInterval(() => (shop.skippedMs += 5_000), 50);
    expect((await settled().finally(() => clearInterval(skipping))).plates).toHaveLength(1);
  });

  it.runIf(canMount)(
    'leaves a model to another workstation if its disk fills up while it slices',
    async () => {
      // The slicer fills the disk with its output, and ends as if it had succeeded.
      const { shop, directory, state, settled } = await sliceWith(
        'head -c 100000000 /dev/zero > plate.gcode 2>&1; exit 0',
      );
      mount(dirname(directory), 'size=80m');
      await expect.poll(state, { timeout: 20_000 }).toMatchObject({ problem: { code: 'unavailable' } });
      const { library } = await shop.startSlicer('node-2', await slicerThat(SUCCEED));
      library.writeGeometry = writeGeometry;
      await until('it has found its slicer', () => shop.slicers.has('node-2'));
      const skipping = setInterval(() => (shop.skippedMs += 5_000), 50);
      expect((await settled().finally(() => clearInterval(skipping))).plates).toHaveLength(1);
    },
  );

  it.each([
    ['the system ended the slicer', 'kill -TERM $$'],
    [
      "the slicer's disk was full",
      "echo 'G-code export to plate.gcode failed. Is the disk full?' >&2; exit 1",
    ],
  ])('tries again by itself if %s', async (_, ending) => {
    const mark = join(await createTempDir(), 'ended');
    const { shop, state, settled } = await sliceWith(
      `[ -e ${mark} ] || { touch ${mark}; ${ending}; }; ${SUCCEED}`,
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
