import { expect, it } from 'vitest';
import { formatOutcome } from './format-outcome.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

it('formats a refusal by its code', () => {
  const refusal = { code: 'printerBusy', params: { printer: 'MK4S-1', job: 'J-2' } } as const;
  expect(formatOutcome(ENGLISH, { kind: 'refused', refusal })).toBe('MK4S-1 is still printing J-2.');
});

it('distinguishes unsaved from unconfirmed changes', () => {
  expect(formatOutcome(ENGLISH, { kind: 'unavailable' })).toMatch(/^Not saved: .*Nothing was changed/);
  expect(formatOutcome(ENGLISH, { kind: 'unknown' })).toMatch(/^This change could not be confirmed/);
  expect(formatOutcome(ENGLISH, { kind: 'failed', message: 'command.id: is wrong' })).toBe(
    'Not saved: command.id: is wrong',
  );
});
