import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatTallies, tally } from './batch-tallies.ts';

const steps = (action: string, count: number, fields = {}) =>
  Array.from({ length: count }, (_, n) => ({ action, id: String(n), fields, count: 1 }));

it.each([
  ['put 25 jobs on hold', steps('job.hold', 25, { held: true })],
  ['resumed 2 jobs', steps('job.hold', 2, { held: false })],
  ['turned off auto-start for 3 printers', steps('printer.edit', 3, { autoDispatch: false })],
  ['edited 3 printers', steps('printer.edit', 3, { autoDispatch: false, note: '' })],
  ['ended maintenance on 2 printers', steps('printer.maintain', 2, { on: false })],
  ['moved 4 files', steps('file.edit', 4, { folder: 'Bins' })],
  ['merged the files of 12 parts', steps('part.merge', 12)],
  ['edited 2 orders', steps('order.fromNewerVersion', 2)],
  [
    'added 1 printer and 8 spools',
    [...steps('printer.create', 1), ...steps('spool.create', 8), ...steps('spool.move', 3)],
  ],
  ['cancelled 7 jobs and retired 2 spools', [...steps('job.cancel', 7), ...steps('spool.retire', 2)]],
  ['', steps('settings.edit', 1)],
])('says "%s"', (text, batch) => {
  expect(formatTallies(ENGLISH, tally(batch))).toBe(text);
});
