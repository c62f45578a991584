import { expect, it } from 'vitest';
import { aFilament, aJob, aPrint, aPrinter, aSpool, table } from '../../test/support/records.ts';
import { colourOfJob, colourOfPrint, colourOfStart, shadeOf } from './printed-colour.ts';

const LILAC = '#b9a2d8';
const BLUE = '#102080';
const job = aJob({ id: 'J-1', colour: 'lilac', spool: null });
const shop = {
  filaments: table(
    aFilament({ id: 'F-1', colour: 'Lilac', hex: LILAC }),
    aFilament({ id: 'F-2', colour: 'Blue', hex: BLUE }),
  ),
  spools: table(aSpool({ id: 'S-2', filament: 'F-2', printer: 'A', slot: 1 })),
  printers: table(aPrinter({ id: 'A', slots: 1, loaded: ['S-2'] })),
  prints: table(aPrint({ id: 'P-1', job: 'J-1', printer: 'A', spool: 'S-2' })),
  jobs: table(job),
};

it("gives a name the shade of the shop's filament", () => {
  expect(['LILAC', '#123456', 'no such colour', null].map((name) => shadeOf(shop, name))).toEqual([
    LILAC,
    '#123456',
    null,
    null,
  ]);
});

it('shows a job in the colour that it asks for, until it prints in another', () => {
  expect(colourOfJob(shop, job)).toBe(LILAC);
  expect(colourOfJob(shop, { ...job, status: 'Running', print: 'P-1' })).toBe(BLUE);
});

it("takes a print's colour from its printer only while it runs", () => {
  const print = aPrint({ job: 'J-1', printer: 'A', spool: '' });
  expect(colourOfPrint(shop, { ...print, outcome: 'running' })).toBe(BLUE);
  expect(colourOfPrint(shop, { ...print, outcome: 'done' })).toBe(LILAC);
});

it("shows a printer's next job in the loaded colour, unless it requires another", () => {
  const requiring = (colourRequired: boolean) => ({
    ...job,
    materials: job.materials.map((material) => ({ ...material, colourRequired })),
  });
  expect(colourOfStart(shop, requiring(false), 'A', [])).toBe(BLUE);
  expect(colourOfStart(shop, requiring(true), 'A', [])).toBe(LILAC);
  expect(colourOfStart(shop, requiring(true), 'A', [{ tool: 0, spool: 'S-2' }])).toBe(BLUE);
});
