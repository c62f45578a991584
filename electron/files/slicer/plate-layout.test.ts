import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import { expect, it, onTestFinished } from 'vitest';
import { readLayout } from './plate-layout.ts';
import { zip } from './testing/files.ts';

const summary = (isLabelled: boolean) =>
  `<config><plate><metadata key="index" value="2"/><metadata key="label_object_enabled" value="${isLabelled}"/>
  <object identify_id="300" name="Clip"/><object identify_id="75" name="Clip"/><object identify_id="9" name="Lid"/>
  <object identify_id="1 M104" name="Odd"/></plate></config>`;
const BOXES = JSON.stringify({
  bbox_objects: ['Clip', 'Clip', 'Lid'].map((name, n) => ({ id: 75 + n, name, bbox: [n, 0, n + 1, 5] })),
});

async function layoutOf(entries: Record<string, string | Uint8Array>, isLabelled = true) {
  const folder = await mkdtemp(join(tmpdir(), 'printraft-layout-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'a.3mf');
  await writeFile(path, zip({ 'Metadata/slice_info.config': summary(isLabelled), ...entries }));
  return readLayout(path, 2);
}

it("places copies by the slicer's picture, with the front at the bottom", async () => {
  const png = new PNG({ width: 8, height: 8 });
  const paint = (x: number, row: number, id: number) =>
    png.data.writeUInt32LE(0xff000000 + id, (row * 8 + x) * 4);
  for (const row of [0, 1]) paint(6, row, 300);
  paint(1, 7, 75);
  const { objects } = await layoutOf({
    'Metadata/pick_2.png': PNG.sync.write(png),
    'Metadata/plate_2.json': BOXES,
  });
  expect(objects.map(({ id, outline }) => [id, outline.join(' ')])).toEqual([
    ['300', '7,8 7,7 6,7 6,8'],
    ['75', '2,1 1,1'],
    ['9', ''],
  ]);
});

it('does not guess which box belongs to which copy', async () => {
  const { objects } = await layoutOf({ 'Metadata/pick_2.png': 'damaged', 'Metadata/plate_2.json': BOXES });
  expect(objects.map(({ outline }) => outline.join(' '))).toEqual(['', '', '2,0 3,0 3,5 2,5']);
});

it('has no objects if the G-code has no labels', async () => {
  expect((await layoutOf({ 'Metadata/plate_2.json': BOXES }, false)).objects).toEqual([]);
});
