import { expect, it } from 'vitest';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { formatPending } from './format-pending.ts';

const weigh = (id: string): SingleInput => ({ type: 'spool.weigh', id, remainingMg: 1 });

it('counts pending commands and names each record once', () => {
  expect(formatPending(ENGLISH, [weigh('S-1')])).toEqual({
    message: 'Saving 1 change…',
    subject: 'spool S-1',
  });
  expect(
    formatPending(ENGLISH, [weigh('S-1'), weigh('S-1'), { type: 'job.hold', id: 'J-2', held: true }]),
  ).toEqual({
    message: 'Saving 3 changes…',
    subject: 'spool S-1 and job J-2',
  });
  expect(formatPending(ENGLISH, ['1', '2', '3', '4', '5'].map(weigh)).subject).toBe(
    'spool 1, spool 2, spool 3 and 2 more',
  );
});

it('distinguishes an import from a bulk action', () => {
  const describeBatch = (commands: SingleInput[]) =>
    formatPending(ENGLISH, [{ type: 'batch', commands }]).subject;
  expect(describeBatch([weigh('S-1'), weigh('S-2')])).toBe('2 records at once');
  expect(describeBatch([{ type: 'printer.create', maker: 'Prusa', model: 'XL' }])).toBe('import of 1 record');
});

it('formats in German', () => {
  const german = createTranslator({ language: 'de', locale: 'de' });
  const undo: CommandInput = { type: 'activity.undo', id: '7' };
  expect(formatPending(german, [weigh('S-1'), undo])).toEqual({
    message: '2 Änderungen werden gespeichert …',
    subject: 'Spule S-1 und Rücknahme einer Änderung',
  });
});
