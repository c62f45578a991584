import { expect, it } from 'vitest';
import { CommandSchema } from '#shared/domain/commands.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { commonText, batchFor, formatSpoolNames } from './spool-batch.ts';

const ids = (count: number) => Array.from({ length: count }, (_, n) => `S-${n + 1}`);

it('lists spool ids and truncates a long list', () => {
  expect(formatSpoolNames(ENGLISH, ids(3))).toBe('S-1, S-2 and S-3');
  expect(formatSpoolNames(ENGLISH, ids(1_000))).toBe('S-1, S-2, S-3, S-4, S-5, S-6 and 994 more');
  const german = createTranslator({ language: 'de', locale: 'de' });
  expect(formatSpoolNames(german, ids(8))).toBe('S-1, S-2, S-3, S-4, S-5, S-6 und 2 weitere');
});

it('builds a valid batch in spool order', () => {
  const command = batchFor(ids(2), (id) => ({ type: 'spool.move', id, printer: null, location: 'Shelf B2' }));
  expect(CommandSchema.safeParse(command).success).toBe(true);
  expect(command).toMatchObject({ type: 'batch', commands: [{ id: 'S-1' }, { id: 'S-2' }] });
});

it('returns the common value, or an empty string if values differ', () => {
  expect(commonText(['Wet', 'Wet'])).toBe('Wet');
  expect(commonText(['Wet', ''])).toBe('');
  expect(commonText([])).toBe('');
});
