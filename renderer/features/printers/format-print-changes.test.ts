import { expect, it } from 'vitest';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { aJob, aPrint, aPrinter, table } from '../../test/support/records.ts';
import { formatPrintChanges } from './format-print-changes.ts';

const jobs = table(aJob({ id: 'J-1', file: 'bracket.gcode' }), aJob({ id: 'J-2', file: 'lid.gcode' }));
const prints = table(aPrint({ id: 'P-1', job: 'J-1' }), aPrint({ id: 'P-2', job: 'J-2' }));
const shop = (print: string | null) => ({ printers: table(aPrinter({ print })), prints, jobs });

it('announces each start and end of a print once', () => {
  const free = shop(null);
  const first = shop('P-1');
  const second = shop('P-2');
  expect(formatPrintChanges(ENGLISH, free, first)).toEqual(['MK4S-1 is printing bracket.gcode.']);
  expect(formatPrintChanges(ENGLISH, first, first)).toEqual([]);
  expect(formatPrintChanges(ENGLISH, first, shop('P-1'))).toEqual([]);
  expect(formatPrintChanges(ENGLISH, first, free)).toEqual(['MK4S-1 is no longer printing bracket.gcode.']);
  expect(formatPrintChanges(ENGLISH, first, second)).toEqual([
    'MK4S-1 is no longer printing bracket.gcode.',
    'MK4S-1 is printing lid.gcode.',
  ]);
});
