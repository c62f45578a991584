import { expect, it } from 'vitest';
import { aFilament, aJob, aPrinter, aSpool, table } from '../../test/support/records.ts';
import { getStartBlockers } from './start-blockers.ts';
import { ENGLISH } from '../../../shared/i18n/translator.ts';

const CHOSEN = { job: 'J-0001', printer: 'MK4S-1', spool: 'S-0001' };
const shop = (job = {}, printer = {}, spool = {}) => ({
  jobs: table(aJob({ spool: null, printer: null, material: 'PLA', ...job })),
  printers: table(aPrinter(printer)),
  spools: table(aSpool(spool)),
  filaments: table(aFilament()),
});

it('finds no blockers if everything matches', () => {
  expect(getStartBlockers(ENGLISH, shop(), CHOSEN)).toEqual({ overridable: [], plate: false, blocking: [] });
});

it('allows overriding nozzle, material and plate mismatches', () => {
  const found = getStartBlockers(
    ENGLISH,
    shop({ material: 'PETG', nozzleUm: 600 }, { nozzlesUm: [400], state: 'plate' }),
    CHOSEN,
  );
  expect(found).toEqual({
    overridable: ['plate not cleared', 'needs a 0.6 mm nozzle, has 0.4 mm', 'needs PETG, has PLA'],
    plate: true,
    blocking: [],
  });
});

it('does not allow overriding weight, a busy or retired printer, or a required spool', () => {
  const found = getStartBlockers(
    ENGLISH,
    shop({ weightMg: 900_000, spool: 'S-0002' }, { print: 'P-1', retired: true }, { remainingMg: 1_000 }),
    CHOSEN,
  );
  expect(found?.overridable).toEqual([]);
  expect(found?.blocking).toEqual([
    'retired',
    'printing',
    'for spool S-0002 only',
    'needs 900 g, 1 g left after reservations',
  ]);
});

it('returns null for an incomplete selection', () => {
  expect(getStartBlockers(ENGLISH, shop(), { ...CHOSEN, spool: '' })).toBeNull();
});
