import { expect, it } from 'vitest';
import { startStopwatch } from '#shared/testing/stopwatch.ts';
import { aFilament, aJob, aPrinter, aSpool } from '../test/support/records.ts';
import { findRecords } from './record-search.ts';

it('searches a large shop within a frame per keystroke', () => {
  const many = <E>(count: number, make: (id: string) => E) =>
    new Map(Array.from({ length: count }, (_, n) => [`R-${n}`, make(`R-${n}`)]));
  const large = {
    printers: many(200, (id) => aPrinter({ id })),
    filaments: many(300, (id) => aFilament({ id })),
    spools: many(5_000, (id) => aSpool({ id, filament: 'R-7' })),
    files: new Map(),
    parts: new Map(),
    orders: new Map(),
    jobs: many(1_000, (id) => aJob({ id })),
  };
  const kinds = ['printer', 'job', 'spool', 'filament'] as const;
  const search = (text: string) => kinds.map((kind) => findRecords(large, kind, text, 5));
  search('warm');
  const spentMs = startStopwatch();
  for (const text of ['r', 'r-', 'r-4', 'r-49', 'r-499', 'nothing at all']) search(text);
  // Six keystrokes at 16 ms each.
  expect(spentMs()).toBeLessThan(6 * 16);
});
