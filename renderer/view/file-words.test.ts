import { expect, it } from 'vitest';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { notLookedWords, notSavedWords } from './file-words.ts';

const german = createWords({ language: 'de', locale: 'de' });

it("formats preview errors", () => {
  const large = { code: 'tooLarge', bytes: 5 * 1024 * 1024 + 512 * 1024 } as const;
  expect(notLookedWords(ENGLISH, large)).toMatch(/^The file is 5\.5 MB, and the limit is 4 MB/);
  expect(notLookedWords(german, large)).toMatch(/^Die Datei hat 5,5 MB\. Höchstens 4 MB/);
  expect(notLookedWords(ENGLISH, { code: 'unreadable' })).toMatch(/cannot be read/);
  expect(notLookedWords(ENGLISH, { code: 'unavailable' })).toBe(
    'The file could not be checked. The workstation cannot be reached.',
  );
  expect(notLookedWords(ENGLISH, { code: 'failed', message: 'It is no base64.' })).toMatch(
    /It is no base64\.$/,
  );
});

it("formats export errors", () => {
  expect(notSavedWords(ENGLISH, { code: 'answered', status: 503 })).toMatch(/^Not exported: .*503/);
  expect(notSavedWords(german, { code: 'unreached' })).toMatch(/^Nicht exportiert: /);
  expect(notSavedWords(ENGLISH, { code: 'tooMany' })).toMatch(/too many entries/);
  expect(notSavedWords(german, { code: 'said', sentence: 'Voll.' })).toBe('Voll.');
});
