import { describe, expect, it } from 'vitest';
import { drain } from '../../domain/steps.ts';
import { file, fileId, plate } from '../../domain/testing/files.ts';
import { printer, ShopFixture, spool } from '../../domain/testing/shop-fixture.ts';
import { exportShop } from '../export.ts';
import { restoreSteps } from '../restore.ts';
import { applyCommands, csvOf, importCsv } from '../testing/import-csv.ts';

const library = () =>
  new ShopFixture().do(
    file('clips', { plates: [plate({ objectCount: 12 })] }),
    file('mini', { printerModel: 'MINI', plates: [plate(), plate({ index: 2 })] }),
  );
const source = library().do(
  printer('P'),
  spool('S'),
  {
    type: 'job.create',
    id: 'J',
    fileId: fileId('clips'),
    alternateFiles: [{ fileId: fileId('mini'), plateIndex: 2 }],
    parts: 50,
    nozzleUm: null,
  },
  { type: 'job.start', id: 'J', printer: 'P', spool: 'S' },
  { type: 'job.finish', id: 'J', badParts: 3 },
);
const { materials, alternateFiles } = source.job('J');
const remainder = { file: 'clips', parts: 41, copies: 4, partsPerPlate: 12, nozzleUm: null, materials };

function restore(shop: ShopFixture) {
  const plan = drain(restoreSteps(JSON.parse([...exportShop(source)].join('')), shop));
  applyCommands(plan.commands, shop);
  return plan;
}

describe.each([
  ['CSV', (shop: ShopFixture) => importCsv('jobs', csvOf('jobs', source), shop)],
  ['JSON', restore],
])('a job with files and parts, through %s', (_, importInto) => {
  it('keeps its files and asks for the remaining parts', () => {
    const shop = library();
    importInto(shop);
    expect(shop.job('J')).toMatchObject({ ...remainder, fileId: fileId('clips'), alternateFiles });
  });

  it('loses the files that the library lacks, with a warning', () => {
    const shop = new ShopFixture();
    expect(importInto(shop).warnings.at(-1)?.message).toContain('not in the library');
    expect(shop.job('J')).toMatchObject({ ...remainder, fileId: null, alternateFiles: [] });
  });

  it('is unchanged in its own shop', () => {
    expect(importInto(source)).toMatchObject({ commands: [], errors: [] });
  });
});
