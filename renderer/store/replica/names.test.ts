import { beforeAll, expect, it } from 'vitest';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { createTranslator, ENGLISH, withNames } from '#shared/i18n/translator.ts';
import { aFilament, aSpool, aJob, aPrint, aPrinter, table } from '../../test/support/records.ts';
import { formatPending } from '../commands/format-pending.ts';
import { spoolName, trackNames } from './names.ts';
import { useReplica } from './replica-store.ts';

let translator = ENGLISH;
const byId = <R extends { id: string }>(record: R) => new Map([[record.id, record]]);

beforeAll(() => {
  trackNames(useReplica, (names) => (translator = withNames(ENGLISH, names)));
  useReplica.setState(({ tables }) => ({
    tables: {
      ...tables,
      printers: byId(aPrinter({ id: 'PR-1', name: 'Left' })),
      jobs: byId(aJob({ id: 'J-1', file: 'lid.gcode' })),
      prints: byId(aPrint({ id: 'P-1', job: 'J-1' })),
    },
  }));
});

it('names the records in a refusal', () => {
  expect(formatRefusal(translator, { code: 'printerBusy', params: { printer: 'PR-1', job: 'J-1' } })).toBe(
    'Left is still printing lid.gcode.',
  );
  expect(formatRefusal(translator, { code: 'changedSince', params: { kind: 'job', id: 'J-1' } })).toContain(
    'lid.gcode',
  );
  expect(formatRefusal(translator, { code: 'notEnded', params: { print: 'P-1' } })).toContain('lid.gcode');
});

it('keeps an id that is taken or unknown', () => {
  expect(formatRefusal(translator, { code: 'duplicateId', params: { kind: 'job', id: 'J-1' } })).toContain(
    'J-1',
  );
  expect(translator.t('forms.job.edit', { job: 'J-2' })).toBe('Edit job J-2');
});

it('names the job that is being saved', () => {
  expect(formatPending(translator, [{ type: 'job.hold', id: 'J-1', held: true }]).subject).toBe(
    'job lid.gcode',
  );
});

it('calls a spool by its filament, by its label if another has that name too, and by its place unless it is loaded', () => {
  const spools = table(
    aSpool({ id: 'S-1', location: 'Shelf B' }),
    aSpool({ id: 'S-2', printer: 'P', slot: 1 }),
    aSpool({ id: 'S-3', filament: 'red' }),
  );
  useReplica.setState(({ tables }) => ({
    tables: { ...tables, spools, filaments: table(aFilament(), aFilament({ id: 'red', colour: 'Red' })) },
  }));
  const translator = withNames(ENGLISH, { spoolName });
  expect(translator.t('forms.spool.move', { spool: 'S-1' })).toBe(
    'Move spool PLA Galaxy Black (S-1, Shelf B)',
  );
  expect(spoolName('S-3')).toBe('PLA Red');
  expect(formatRefusal(translator, { code: 'retired', params: { kind: 'spool', id: 'S-2' } })).toBe(
    'Spool PLA Galaxy Black (S-2) is retired.',
  );
});

it("calls an order by its store's number in a refusal", () => {
  const lines = [{ sku: 'LID', quantity: 1 }];
  const { orders } = new OrderShop().do(product(), order('O-0007', lines, { externalId: 'etsy:3100106' }));
  useReplica.setState(({ tables }) => ({ tables: { ...tables, orders } }));
  expect(formatRefusal(translator, { code: 'nothingToShip', params: { order: 'O-0007' } })).toBe(
    'Nothing is ready to ship for 3100106.',
  );
});

it.each([
  [['Jade White'], 'PLA White'],
  [['Jade White', 'Weiß'], 'PLA Weiß'],
  [['Whitewash', 'Rot'], 'PLA Weiß'],
])('describes #ffffff in German as the spools %j do', (colours, expected) => {
  const filaments = table(...colours.map((colour) => aFilament({ id: colour, colour })));
  useReplica.setState(({ tables }) => ({ tables: { ...tables, filaments } }));
  const { hasColourWord } = translator;
  const german = withNames(createTranslator({ language: 'de', locale: 'de' }), { hasColourWord });
  expect(formatMaterial(german, { material: 'PLA', colour: '#ffffff' })).toBe(expected);
});
