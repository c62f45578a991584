import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { PROJECT_SLICERS } from '#shared/domain/files/schema.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { readModel } from './read.ts';
import { binaryStlOf, box } from './testing/models.ts';

/** A base of 40 × 20 × 2 mm with a post that reaches 5 mm. */
async function twoColours() {
  const folder = await createTempDir();
  const base = join(folder, 'base.stl');
  const post = join(folder, 'post.stl');
  const path = join(folder, 'tag.3mf');
  await writeFile(base, binaryStlOf(box(40, 20, 2)));
  await writeFile(post, binaryStlOf(box(4, 4, 5)));
  await readModel({ bodies: [base, post], to: path });
  const model = { path, format: '3mf', placement: AS_DRAWN, tools: [2, 0] } as const;
  return { model, to: join(folder, 'plate.3mf') };
}

test('a model with a body for each colour is read back with both, and loses nothing', async () => {
  const { path, format } = (await twoColours()).model;
  const { mesh } = await readModel({ path, format });
  expect(mesh).toEqual({ sizeMm: [40, 20, 5], triangles: 24, isOpen: false, bodies: [12, 12] });
});

test.each(PROJECT_SLICERS)(
  'a plate for %s has a named object for each copy, in its place',
  async (slicer) => {
    const { model, to } = await twoColours();
    const copies = [
      { name: 'PT0001ABCD1', x: 0, y: 0, isTurned: false },
      { name: 'PT0001ABCD2', x: 100, y: 10, isTurned: true },
    ];
    await readModel({ models: [{ ...model, copies }], slicer, to });
    const { mesh } = await readModel({ path: to, format: '3mf' });
    expect(mesh).toMatchObject({ sizeMm: [100, 50, 5], triangles: 48, objects: 2, isOpen: false });
    const [, config = new Uint8Array()] =
      Object.entries(unzipSync(await readFile(to))).find(([name]) => name.endsWith('.config')) ?? [];
    const objects = strFromU8(config).split('<object ').slice(1);
    expect(objects.map((xml) => /key="name" value="(\w+)"/.exec(xml)?.[1])).toEqual(
      copies.map(({ name }) => name),
    );
    for (const xml of objects)
      expect(Array.from(xml.matchAll(/"extruder" value="(\d)"/g), ([, tool]) => tool).slice(-2)).toEqual([
        '3',
        '1',
      ]);
  },
);

test("an object's name cannot carry text", async () => {
  const { model, to } = await twoColours();
  const copies = [{ name: 'Anna\nM104 S300', x: 0, y: 0, isTurned: false }];
  await expect(readModel({ models: [{ ...model, copies }], slicer: 'prusa', to })).rejects.toThrow(
    'unsafe name',
  );
});
