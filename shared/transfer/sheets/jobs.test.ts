import { describe, expect, it } from 'vitest';
import { LID, order, OrderShop } from '../../domain/testing/orders.ts';
import { csvOf, planCsv } from '../testing/import-csv.ts';
import { commands, error, errors, shop } from '../testing/small-shop.ts';

describe('job CSV import', () => {
  it('creates queued jobs, preserves holds and edits open jobs', () => {
    const csv =
      'ID,File,Weight (g),Material,Due,On hold\nJ1,a.gcode,100,,2026-01-31,\nJ9,c.gcode,12.5,pla,2026-01-31T09:05:00+01:00,yes\n';
    expect(commands('jobs', csv)).toMatchObject([
      { type: 'job.edit', id: 'J1', dueAt: Date.UTC(2026, 1, 1) - 1 },
      { type: 'job.create', id: 'J9', weightMg: 12_500, material: 'PLA', dueAt: Date.UTC(2026, 0, 31, 8, 5) },
      { type: 'job.hold', id: 'J9', held: true },
    ]);
  });

  it('creates only the remaining copies of a partly finished job', () => {
    const csv = 'ID,File,Weight,Spool,Copies,Copies done,Status\nJ9,c,1,S1,5,2,Running\n';
    expect(commands('jobs', csv)).toMatchObject([{ type: 'job.create', copies: 3 }]);
  });

  it('skips a job whose uncleared plate has all its parts', () => {
    const source = new OrderShop().do(order('A', [{ fileId: LID, quantity: 3 }]));
    source.start('J-0001').do({ type: 'job.finish', id: 'J-0001' });
    expect(planCsv('jobs', csvOf('jobs', source), new OrderShop())).toMatchObject({
      errors: [],
      commands: [],
      warnings: [{ line: 2, column: 'Status' }],
    });
  });

  it('skips unknown finished jobs with a warning and imports the rest', () => {
    const csv = 'ID,File,Weight,Material,Status\nJ8,b,1,PLA,done\nJ9,c,1,PLA,queued\n';
    const { warnings, creates, same } = planCsv('jobs', csv, shop());
    expect(warnings).toMatchObject([
      { line: 2, column: 'Status', message: expect.stringMatching(/has ended/) as string },
    ]);
    expect([creates, same]).toEqual([[{ line: 3, id: 'J9', generated: false }], []]);
  });

  it('edits only the descriptions of finished jobs', () => {
    expect(planCsv('jobs', 'ID,Status,Copies\nJ2,Cancelled,1\n', shop()).same).toEqual([
      { line: 2, id: 'J2' },
    ]);
    expect(commands('jobs', 'ID,Note\nJ2,too thin\n')).toMatchObject([
      { type: 'job.edit', note: 'too thin' },
    ]);
    expect(errors('jobs', 'ID,Weight\nJ2,2\n')).toEqual([error(2, null, 'J2 has ended')]);
  });

  it.each<[string, string, ReturnType<typeof error>]>([
    [
      'changed to Cancelled',
      'ID,Status\nJ1,Cancelled\n',
      error(2, 'Status', 'cannot be finished or cancelled by CSV'),
    ],
    [
      'with an unknown status',
      'ID,Status\nJ1,Lost\n',
      error(2, 'Status', 'Queued, Running, Done, Cancelled'),
    ],
    [
      'with no remaining copies',
      'ID,File,Weight,Copies,Done\nJ9,c,1,2,2\n',
      error(2, 'Copies done', 'nothing left'),
    ],
    ['due in the year 9999', 'ID,Due\nJ1,9999-01-01\n', error(2, 'Due (UTC)', 'before the year 2200')],
    ['with 1e9 copies', 'ID,Copies\nJ1,1e9\n', error(2, 'Copies', 'is not a number')],
    ['with a billion copies', 'ID,Copies\nJ1,1000000000\n', error(2, 'Copies', 'at most 10000')],
    [
      'that need more filament than is available',
      'File,Weight,Spool\nc,301,S1\n',
      error(2, 'Weight (g)', 'Spool S1 has only 300 g'),
    ],
    ['without a spool or material', 'File,Weight\nc,1\n', error(2, 'Material', 'a spool or a material')],
    ['without a file', 'File,Weight,Spool\n,1,S1\n', error(2, 'File', 'Choose a file')],
    ['without a weight', 'File,Weight,Spool\nc,,S1\n', error(2, 'Weight (g)', 'Enter the weight')],
    [
      'whose materials contradict their weight',
      'ID,Weight,Materials\nJ1,100,0|80|PLA\n',
      error(2, 'Weight (g)', 'does not match'),
    ],
  ])('rejects jobs %s', (_name, csv, expected) => expect(errors('jobs', csv)).toEqual([expected]));

  it('reads a list of materials', () => {
    expect(
      commands('jobs', 'File,Materials\na,0 | 80.5 | pla | Red | no; 2 | 20 | | | | S1\n'),
    ).toMatchObject([
      {
        materials: [
          { tool: 0, weightMg: 80_500, material: 'PLA', colour: 'Red', colourRequired: false },
          { tool: 2, weightMg: 20_000, material: null, spool: 'S1' },
        ],
      },
    ]);
  });

  it('keeps the spool of an exported job behind one that is short', () => {
    const { material } = shop().filaments.get(shop().spools.get('S1')!.filament)!;
    const csv = (status: string) =>
      `File,Weight,Material,Spool,Status\na,9000,${material},,\nb,1,,S1,${status}\n`;
    expect(commands('jobs', csv('Queued'))).toHaveLength(2);
    expect(errors('jobs', csv(''))).toEqual([error(3, 'Weight (g)', '0 g available')]);
  });

  it('counts the reservations of earlier rows', () => {
    const csv = 'File,Weight,Spool\na,200,S1\nb,200,S1\n';
    expect(errors('jobs', csv)).toEqual([error(3, 'Weight (g)', '100 g available')]);
  });
});
