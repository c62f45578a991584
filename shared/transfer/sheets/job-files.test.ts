import { describe, expect, it } from 'vitest';
import { drain } from '../../domain/steps.ts';
import { file, fileId, plate } from '../../domain/testing/files.ts';
import { printer, ShopFixture, spool } from '../../domain/testing/shop-fixture.ts';
import { exportShop } from '../export.ts';
import { restoreSteps } from '../restore.ts';
import { applyCommands, csvOf, importCsv } from '../testing/import-csv.ts';

const library = () => new ShopFixture().do(file('clips', { plates: [plate({ objectCount: 12 })] }));
const source = library().do(
  printer('P'),
  spool('S'),
  {
    type: 'job.create',
    id: 'J',
    fileId: fileId('clips'),
    parts: 50,
    nozzleUm: null,
  },
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S' },
  { type: 'job.finish', id: 'J', badParts: 3 },
);
const { materials } = source.job('J');
const remainder = { file: 'clips', parts: 41, copies: 4, partsPerPlate: 12, nozzleUm: null, materials };

function restore(shop: ShopFixture) {
  const plan = drain(restoreSteps(JSON.parse([...exportShop(source)].join('')), shop));
  applyCommands(plan.commands, shop);
  return plan;
}

describe.each([
  ['CSV', (shop: ShopFixture) => importCsv('jobs', csvOf('jobs', source), shop), null],
  ['JSON', restore, 'PT-0001'],
])('a job with files and parts, through %s', (_, importInto, part) => {
  it('keeps its file and asks for the remaining parts', () => {
    const shop = library();
    importInto(shop);
    expect(shop.job('J')).toMatchObject({ ...remainder, fileId: fileId('clips'), part: 'PT-0001' });
  });

  it('warns of a file that the library lacks, and can be printed by hand', () => {
    const shop = new ShopFixture();
    expect(importInto(shop).warnings.at(-1)?.message).toContain('not in the library');
    expect(shop.job('J')).toMatchObject({ ...remainder, fileId: null, part });
    shop.do(printer('P2'), spool('S2'), { type: 'job.start', id: 'J', printer: 'P2', spool: 'S2' });
    expect(shop.do({ type: 'job.finish', id: 'J' }).job('J').goodParts).toBe(12);
  });

  it('is unchanged in its own shop', () => {
    expect(importInto(source)).toMatchObject({ commands: [], errors: [] });
  });
});
