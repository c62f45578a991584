import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isModel, Mesh } from '#shared/domain/files/schema.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { isFuzzing } from '#shared/testing/depth.ts';
import { readModel } from '../../files/models/read.ts';
import {
  binaryStlOf,
  box,
  meshXml,
  modelXml,
  objOf,
  stepOf,
  textStlOf,
  threeMfOf,
} from '../../files/models/testing/models.ts';
import { readSlicedFile } from '../../files/slicer/sliced-file.ts';
import { createTempDir } from '../support/fixtures.ts';
import { attempt } from './check-readers.ts';
import { mutate, mutations } from './mutations.ts';

const numRuns = isFuzzing ? 1000 : 20;
const MAX_MS = 2000;
const BOX = box(30, 20, 10);
const OBJECTS = `<object id="2" name="secret">${meshXml(BOX)}</object><object id="1"><components>
<component objectid="2" transform="-1 0 0 0 1 0 0 0 1 5 5 5"/></components></object>`;

it.each<[string, string | Buffer]>([
  ['binary STL', binaryStlOf(BOX, 'secret')],
  ['text STL', textStlOf(BOX, 'secret')],
  ['OBJ', `# A box\no secret\n${objOf(BOX)}f 1/1 2/1 4/1 -6\n`],
  ['3MF', modelXml(OBJECTS)],
  [
    'STEP',
    stepOf("#1 = PRODUCT('secret', 'it''s',(#2)); /* secret */\n#2=POINT('secret',(0.,1.E-6));\n".repeat(5)),
  ],
])(
  'reads or refuses a damaged %s, and copies only its geometry',
  async (kind, original) => {
    const path = join(await createTempDir(), 'model');
    const copy = { ...AS_DRAWN, path: `${path}.copy` };
    let accepted = 0;
    await fc.assert(
      fc.property(mutations, async (changes) => {
        const bytes = mutate(Buffer.from(original), changes);
        await writeFile(path, kind === '3MF' ? threeMfOf(bytes) : bytes);
        const { metadata } = (await attempt(() => readSlicedFile(path), MAX_MS)) ?? {};
        if (!metadata || !isModel(metadata)) return;
        const model = { path, format: metadata.format };
        const summary = await attempt(() => readModel(model), MAX_MS);
        if (!summary) return;
        accepted++;
        await readModel({ ...model, copy });
        const text = await readFile(copy.path, 'latin1');
        if (model.format === 'step')
          expect(text.split('\nDATA;')[1]?.replace(/''[,)]/g, '')).not.toMatch(/['/< ]/);
        else
          expect([text.length, text.includes('secret')]).toEqual([
            84 + 50 * Mesh.parse(summary.mesh).triangles,
            false,
          ]);
      }),
      { numRuns },
    );
    expect(accepted).toBeGreaterThan(numRuns / 25);
  },
  Math.max(300_000, numRuns * 1000),
);
