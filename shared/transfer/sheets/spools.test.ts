import { describe, expect, it } from 'vitest';
import { Tables } from '../../domain/state/tables.ts';
import { csvOf, importCsv, planCsv } from '../testing/import-csv.ts';
import { shopOf } from '../testing/shops.ts';
import { commands, error, errors, shop } from '../testing/small-shop.ts';

const started = () =>
  shopOf([
    { type: 'printer.create', id: 'P1', maker: 'Prusa', model: 'XL', slots: 2 },
    { type: 'filament.create', id: 'F1', maker: 'eSun', material: 'PLA', colour: 'Red' },
    { type: 'spool.create', id: 'S1', filament: { id: 'F1' }, totalMg: 1_000_000, remainingMg: 1_000_000 },
    { type: 'job.create', id: 'J1', printer: 'P1', spool: 'S1', file: 'a.gcode', weightMg: 1_000, copies: 2 },
    { type: 'job.start', id: 'J1' },
  ]);

describe('spool CSV import', () => {
  it('finds the filament by id or name and defaults to a full spool', () => {
    const csv =
      'Filament,Maker,Material,Colour,Total (g)\nF2,,,,750\n,eSun,pla,red,1000\n,new,ASA,Grey,1000.5\n';
    const state = shop();
    expect(importCsv('spools', csv, state).creates).toHaveLength(3);
    expect(state.spools.get('S-0001')).toMatchObject({
      filament: 'F2',
      totalMg: 750_000,
      remainingMg: 750_000,
    });
    expect(state.spools.get('S-0002')).toMatchObject({ filament: 'F1' });
    expect(state.spools.get('S-0003')).toMatchObject({ filament: 'F-0001', remainingMg: 1_000_500 });
  });

  it('edits, weighs, moves and retires spools to match their rows', () => {
    const csv =
      'ID,Remaining (g),Printer,Slot,Location,Lot,Retired\nS1,400,,,Box,L-1,no\nS2,500,,,,,yes\nS3,500,P2,,,,no\n';
    expect(commands('spools', csv)).toMatchObject([
      { type: 'spool.edit', id: 'S1', lot: 'L-1' },
      { type: 'spool.weigh', id: 'S1', remainingMg: 400_000 },
      { type: 'spool.move', id: 'S1', printer: null, location: 'Box' },
      { type: 'spool.retire', id: 'S2' },
      { type: 'spool.move', id: 'S3', printer: 'P2', slot: 1 },
    ]);
  });

  it('swaps the slots of two spools', () => {
    const state = shop();
    expect(importCsv('spools', 'ID,Printer,Slot\nS1,P1,2\nS2,P1,1\n', state).errors).toEqual([]);
    expect(state.printers.get('P1')?.loaded).toEqual(['S2', 'S1']);
  });

  it('refuses to unload a spool that is printing', () => {
    expect(planCsv('spools', 'ID,Location,Printer\nS1,Box,\n', started()).errors).toEqual([
      error(2, 'Printer', 'printing now'),
    ]);
  });

  it('assigns explicit ids before generating any', () => {
    const csv = 'ID,Filament,Total (g)\n,F1,100\nS-0001,F1,200\n,F1,300\n';
    expect(planCsv('spools', csv, shop())).toMatchObject({
      creates: [
        { line: 3, id: 'S-0001' },
        { line: 2, id: 'S-0002' },
        { line: 4, id: 'S-0003' },
      ],
      changes: [],
    });
  });

  it('pins the generated id of a spool that is then loaded', () => {
    const csv = 'Filament,Total (g),Printer\nF2,1000,P2\n';
    expect(commands('spools', csv)).toMatchObject([
      { type: 'spool.create', id: 'S-0001' },
      { type: 'spool.move', id: 'S-0001', printer: 'P2', slot: 1 },
    ]);
  });

  it('allows a retired filament only for retired spools', () => {
    const state = shop();
    importCsv('filament', 'ID,Retired\nF2,yes\n', state);
    expect(importCsv('spools', 'ID,Filament,Total (g),Retired\nS9,F2,1000,yes\n', state).errors).toEqual([]);
    expect(state.filaments.get('F2')).toMatchObject({ retired: true, spools: 0 });
    expect(planCsv('spools', 'ID,Filament,Total (g)\nS8,F2,1000\n', state).errors).toEqual([
      error(2, null, 'is retired'),
    ]);
  });

  it('corrects the initial weight, and leaves the remaining one', () => {
    const state = shop();
    const { remainingMg } = state.spools.get('S1') ?? {};
    expect(importCsv('spools', 'ID,Total (g)\nS1,2000\n', state).errors).toEqual([]);
    expect(state.spools.get('S1')).toMatchObject({ totalMg: 2_000_000, remainingMg });
  });

  it.each<[string, string, ReturnType<typeof error>]>([
    ['a changed filament', 'ID,Filament\nS1,F2\n', error(2, 'Filament', 'is F1 and cannot be changed')],
    [
      'a colour that does not match its filament',
      'ID,Filament,Colour\nS1,F1,Blue\n',
      error(2, 'Colour', 'F1 is eSun PLA Red'),
    ],
    ['a negative weight', 'ID,Remaining\nS1,-1\n', error(2, 'Remaining (g)', 'must not be negative')],
    [
      'both a printer and a location',
      'ID,Printer,Location\nS1,P1,Box\n',
      error(2, 'Location', 'is loaded in P1'),
    ],
    ['a slot without a printer', 'ID,Slot\nS3,1\n', error(2, 'Slot', 'requires a printer')],
    ['an occupied slot', 'ID,Printer,Slot\nS3,P1,1\n', error(2, 'Slot', 'holds S1')],
    ['a nonexistent slot', 'ID,Printer,Slot\nS3,P1,9\n', error(2, 'Slot', 'has 2 slots')],
    ['an unknown printer', 'ID,Printer\nS3,P9\n', error(2, 'Printer', 'no printer P9')],
    ['an unknown filament', 'Filament,Total\nF9,1\n', error(2, 'Filament', 'no filament F9')],
    ['no weight', 'Filament\nF1\n', error(2, 'Total (g)', 'is missing')],
    ['no product', 'Material,Colour,Total\nPLA,,1\n', error(2, 'Colour', 'is missing')],
    ['an invalid date', 'ID,Opened\nS1,2026-02-30\n', error(2, 'Opened (UTC)', 'must be a date')],
  ])('rejects a row with %s', (_name, csv, expected) => {
    const [first] = errors('spools', csv);
    expect(first).toEqual(expected);
  });
});

describe('an implausible weight', () => {
  it.each([
    ['spools', 'ID,Remaining (g)\nS3,9700\n', error(2, 'Remaining (g)', 'are 9,?700 g really left')],
    ['spools', 'Filament,Total (g)\nF1,1\n', error(2, 'Total (g)', 'really 1 g')],
    ['filament', 'ID,Full spool (g)\nF1,1\n', error(2, 'Full spool (g)', 'really 1 g')],
  ] as const)('in %s is imported only once it is confirmed: %j', (name, csv, question) => {
    expect(errors(name, csv)).toEqual([question]);
    expect(planCsv(name, csv, shop(), { weights: 'confirmed' }).commands).toHaveLength(1);
  });

  it('is not a spool that was wound a little too full', () => {
    expect(commands('spools', 'ID,Remaining (g)\nS3,1060\n')).toHaveLength(1);
  });
});

describe('a weight that the list does not know', () => {
  function imported(header: string, cells: string) {
    const state = new Tables();
    expect(importCsv('spools', `Material,Colour,${header}\nPLA,Red,${cells}\n`, state).errors).toEqual([]);
    return state;
  }

  it.each([
    ...['n/a', '?', 'Unknown', 'unbekannt', '-'].map((cell) => ['Total,Remaining', `750,${cell}`] as const),
    ['Total,Used', '750,n/a'] as const,
    ['Total,Remaining (%)', '750,??'] as const,
    ['Used', '200'] as const,
  ])('is marked "about": %s of %s', (header, cells) => {
    expect(imported(header, cells).spools.get('S-0001')?.weightDoubts).toEqual(['imported']);
  });

  it.each([
    ['Total,Remaining', '750,', 750],
    ['Total,Used', '750,-', 750],
    ['Total,Remaining,Used', '750,n/a,200', 550],
    ['Remaining', '300', 300],
  ])('is not %s of %s', (header, cells, grams) => {
    const spool = imported(header, cells).spools.get('S-0001');
    expect(spool).toMatchObject({ remainingMg: grams * 1_000, weightDoubts: [] });
  });

  it('leaves a known spool as it is', () => {
    expect(planCsv('spools', 'ID,Remaining\nS3,?\n', shop())).toMatchObject({ errors: [], commands: [] });
  });

  it('stays marked in an export that another shop imports', () => {
    const other = new Tables();
    importCsv('spools', csvOf('spools', imported('Total,Remaining', '750,?')).replace('F-0001', ''), other);
    expect(other.spools.get('S-0001')?.weightDoubts).toEqual(['imported']);
  });
});
