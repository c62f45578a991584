import { expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { formatPreviewError, formatExportError } from './format-file-error.ts';

const german = createTranslator({ language: 'de', locale: 'de' });

it('formats preview errors', () => {
  const large = { code: 'tooLarge', bytes: 5 * 1024 * 1024 + 512 * 1024 } as const;
  expect(formatPreviewError(ENGLISH, large)).toMatch(/^The file is 5\.5 MB, and the limit is 4 MB/);
  expect(formatPreviewError(german, large)).toMatch(/^Die Datei hat 5,5 MB\. Höchstens 4 MB/);
  expect(formatPreviewError(ENGLISH, { code: 'unreadable' })).toMatch(/cannot be read/);
  expect(formatPreviewError(ENGLISH, { code: 'unavailable' })).toBe(
    'The file could not be checked. The computer cannot be reached.',
  );
  expect(formatPreviewError(ENGLISH, { code: 'failed', message: 'It is no base64.' })).toMatch(
    /It is no base64\.$/,
  );
});

it('formats export errors', () => {
  expect(formatExportError(ENGLISH, { code: 'httpError', status: 503 })).toMatch(/^Not exported: .*503/);
  expect(formatExportError(german, { code: 'unreachable' })).toMatch(/^Nicht exportiert: /);
  expect(formatExportError(ENGLISH, { code: 'tooMany' })).toMatch(/too many entries/);
  expect(formatExportError(german, { code: 'said', message: 'Voll.' })).toBe('Voll.');
});
