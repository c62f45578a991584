/** Plates of several models, and models in two colours, with the real PrusaSlicer. */
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { returnedPlates } from '#shared/domain/parts/returned-plates.ts';
import { plateToDownload } from '#shared/domain/slicing/downloads.ts';
import { tasksOf } from '#shared/domain/slicing/tasks.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { binaryStlOf, box, type Solid } from '../../../files/models/testing/models.ts';
import { SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { until } from '../../support/until.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER, TWO_TOOLS } from './prusa-slicer.ts';

async function openShop() {
  const shop = new SlicingShop();
  const { add, library } = await shop.startSlicer('node-1', PRUSA_SLICER);
  const orderModel = async (id: string, model: Buffer, line: object = { colour: 'Black' }) =>
    shop.do(order(id, [{ fileId: await add(id, model), quantity: 1, material: 'PLA', ...line }]));
  async function addProfile(settings = {}) {
    const id = await add('proven.gcode', await provenFile('Box', settings));
    shop.do({ type: 'file.edit', id, profile: 'automatic' });
    return id;
  }
  const settled = () => until('the slicing ends', () => tasksOf(shop).length === 0, 170_000);
  /** Resolves with the plate of all jobs. */
  async function mix(profile: string) {
    await settled();
    shop.do({
      type: 'mix.request',
      profile,
      members: [...shop.jobs.keys()].map((job) => ({ job, quantity: 1 })),
    });
    await settled();
    return [...shop.files.values()].find(({ name }) => name.startsWith('Mixed'));
  }
  return { shop, add, library, orderModel, addProfile, settled, mix };
}

const moved = ({ vertices, faces }: Solid, by: readonly number[]): Solid => ({
  vertices: vertices.map((vertex) => vertex.map((mm, axis) => mm + (by[axis] ?? 0))),
  faces,
});

describe.skipIf(lacksSlicer)('mixed plates', () => {
  test('models of different sizes share a plate, and bear its cost by their filament', async () => {
    const { shop, orderModel, addProfile, mix } = await openShop();
    const profile = await addProfile({ skirts: 1 });
    await orderModel('small', binaryStlOf(box(20, 10, 1)));
    await orderModel('deep', binaryStlOf(box(10, 40, 1)));
    const labelled = (await mix(profile))?.plates[0]?.labelled ?? [];
    const sizes = labelled.map(({ x = [0, 0], y = [0, 0] }) =>
      [x[1] - x[0], y[1] - y[0]].map((mm) => Math.round(mm / 10)),
    );
    expect(sizes.sort()).toEqual([
      [2, 1],
      [4, 1],
    ]);
    const shares = [...shop.parts.values()].flatMap(({ plates }) =>
      plates.flatMap(({ member }) => member ?? []),
    );
    expect(shares.map(({ state, share }) => [state, Math.round(share / 1e5)])).toEqual([
      ['open', 3],
      ['open', 7],
    ]);
  });

  test.each(['firmware', 'octoprint'])(
    'a download comes back under any name, with labels for %s',
    async (labels) => {
      const { shop, add, library, orderModel } = await openShop();
      await orderModel('Anna', binaryStlOf(box(20, 10, 1)));
      await orderModel('Bert', binaryStlOf(box(10, 30, 1)));
      const placed = plateToDownload(shop, shop.orders.get('Anna')?.items[0]?.part ?? '');
      const cwd = await createTempDir();
      await writeFile(
        join(cwd, 'plate.3mf'),
        await buffer((await library.openPlate(placed, 'prusa')).stream),
      );
      const flags = ['--gcode-flavor=marlin2', `--gcode-label-objects=${labels}`, '--filament-density=1.24'];
      await promisify(execFile)(
        PRUSA_SLICER,
        ['--datadir', cwd, ...flags, '--dont-arrange', '-g', '-o', 'x.gcode', 'plate.3mf'],
        { cwd },
      );
      const gcode = await readFile(join(cwd, 'x.gcode'), 'utf8');
      expect(gcode).not.toMatch(/Anna|Bert/);
      const file = shop.files.get(await add('whatever.gcode', gcode));
      const measured = { problem: null, lengthMm: expect.any(Number) as number };
      expect(file && returnedPlates(shop, file)).toMatchObject([
        { isQueued: true, objects: [measured, measured] },
      ]);
      expect([...shop.jobs.values()].map((job) => job.order)).toEqual(['Anna', 'Bert']);
    },
  );

  test('each body of a model gets its own filament, alone and mixed, beside a tower', async () => {
    const { shop, library, orderModel, addProfile, mix } = await openShop();
    await addProfile();
    const profile = await addProfile(TWO_TOOLS);
    const cwd = await createTempDir();
    const base = join(cwd, 'base.stl');
    const top = join(cwd, 'top.stl');
    const joined = join(cwd, 'tag.3mf');
    for (const width of [20, 30]) {
      await writeFile(base, binaryStlOf(box(width, 10, 0.65)));
      // It outweighs the base, which keeps the main colour all the same.
      await writeFile(top, binaryStlOf(moved(box(width - 4, 8, 3), [2, 1, 0.65])));
      await library.joinBodies([base, top], joined, new AbortController().signal);
      await orderModel(`tag-${width}`, await readFile(joined), { colours: ['Black', 'White'] });
    }
    const file = await mix(profile);
    for (const job of shop.jobs.values())
      expect(job.materials).toMatchObject([
        { tool: 0, colour: 'Black' },
        { tool: 1, colour: 'White' },
      ]);
    expect(file?.plates[0]).toMatchObject({ filaments: [{ tool: 0 }, { tool: 1 }], labelled: [{}, {}] });
    expect(file?.plates[0]?.scan?.heightMm).toBeCloseTo(3.65, 0);
    const gcode = await text((await library.openGcode(file?.id ?? '', 1)).stream);
    const towerYs = Array.from(
      gcode.matchAll(/;TYPE:Wipe tower\n(?:.*\n){0,12}?G1 [^\n]*Y([\d.]+)[^\n]* E/g),
      ([, y]) => Number(y),
    );
    const back = Math.max(...(file?.plates[0]?.labelled ?? []).map(({ y }) => y?.[1] ?? NaN));
    expect(towerYs.length).toBeGreaterThan(0);
    for (const y of towerYs) expect(y - back).toSatisfy((mm: number) => mm > 0 && mm < 50);
  });
});
