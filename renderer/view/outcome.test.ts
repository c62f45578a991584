import { expect, it } from 'vitest';
import { outcomeWords } from './outcome.ts';
import { ENGLISH } from '../../shared/words/words.ts';

it("formats a refusal by its code", () => {
  const refusal = { code: 'printerBusy', params: { printer: 'MK4S-1', job: 'J-2' } } as const;
  expect(outcomeWords(ENGLISH, { kind: 'refused', refusal })).toBe('MK4S-1 is still printing J-2.');
});

it("distinguishes unsaved from unconfirmed changes", () => {
  expect(outcomeWords(ENGLISH, { kind: 'unavailable' })).toMatch(/^Not saved: .*Nothing was changed/);
  expect(outcomeWords(ENGLISH, { kind: 'unknown' })).toMatch(/^This change could not be confirmed/);
  expect(outcomeWords(ENGLISH, { kind: 'failed', message: 'command.id: is wrong' })).toBe(
    'Not saved: command.id: is wrong',
  );
});
