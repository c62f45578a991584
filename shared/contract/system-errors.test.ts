import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../i18n/catalogue.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import {
  thrownToReport,
  formatThrown,
  formatErrorReport,
  type ErrorDetail,
  SystemError,
  type SystemErrorCode,
  errorDetail,
  toErrorReport,
  formatErrorDetail,
} from './system-errors.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });
const CODES = Object.keys(CATALOGUE.en.errors) as SystemErrorCode[];

/** Builds an error with a value for each placeholder. */
function exampleOf(code: SystemErrorCode): ErrorDetail {
  const names = [...CATALOGUE.en.errors[code].matchAll(/\{\{(\w+)\}\}/g)].map(([, name = '']) => name);
  return { code, params: Object.fromEntries(names.map((name) => [name, `/${name}/`])) };
}

describe('system error messages', () => {
  it.each(CODES)('translates %s into German', (code) => {
    const english = formatErrorDetail(ENGLISH, exampleOf(code));
    const german = formatErrorDetail(GERMAN, exampleOf(code));
    expect(german).not.toBe(english);
    expect(german).not.toMatch(/\{\{|errors\.|\b(the|of|is|cannot|this)\b/);
    for (const name of Object.keys(exampleOf(code).params)) expect(german).toContain(`/${name}/`);
  });

  it('nests another error without its full stop', () => {
    const detail = errorDetail('logDamaged', {
      path: '1.db',
      detail: errorDetail('truncatedLine'),
      offset: 7,
    });
    const reason = errorDetail('damagedFilesAt', { detail, directory: '/damaged' });
    expect(toErrorReport(reason)).toEqual({
      message: 'The log file 1.db ends in the middle of a line (byte 7). The damaged files are in /damaged.',
      reason,
    });
    expect(formatErrorDetail(GERMAN, reason)).toBe(
      'Die Log-Datei 1.db endet mitten in einer Zeile (Byte 7). Die beschädigten Dateien liegen in /damaged.',
    );
  });

  it('falls back to the message if there is no code', () => {
    expect(formatErrorReport(GERMAN, { message: 'The disk hums.' })).toBe('The disk hums.');
  });

  it('falls back to the message if the code is unknown', () => {
    const reason = JSON.parse('{"code":"hums","params":{}}') as ErrorDetail;
    expect(formatErrorReport(GERMAN, { message: 'The disk hums.', reason })).toBe('The disk hums.');
  });

  it.each([
    [
      'an unknown nested code',
      '{"code":"damagedFilesAt","params":{"detail":{"code":"hums","params":{}},"directory":"/d"}}',
    ],
    [
      'an unknown code nested two levels deep',
      '{"code":"listenFailedWithHint","params":{"flag":"--x","detail":{"code":"httpListenFailed","params":{"host":"h","port":1,"reason":{"code":"hums","params":{}}}}}}',
    ],
    ['a known code with a missing parameter', '{"code":"folderLocked","params":{"directory":"/d"}}'],
    [
      'a nested code with a missing parameter',
      '{"code":"damagedFilesAt","params":{"detail":{"code":"damaged","params":{}},"directory":"/d"}}',
    ],
    ['a known code without any parameters', '{"code":"damagedFilesAt"}'],
    [
      'a nested code without any parameters',
      '{"code":"damagedFilesAt","params":{"detail":{"code":"empty"},"directory":"/d"}}',
    ],
    ['a parameter of the wrong type', '{"code":"damaged","params":{"path":null}}'],
    ['an Object.prototype key as the code', '{"code":"constructor","params":{}}'],
  ])('falls back to the message given %s', (_, sent) => {
    const reason = JSON.parse(sent) as ErrorDetail;
    expect(formatErrorReport(GERMAN, { message: 'The disk hums.', reason })).toBe('The disk hums.');
  });

  it('translates a known code that has extra parameters', () => {
    const reason = JSON.parse('{"code":"damaged","params":{"path":"/d","since":7},"at":7}') as ErrorDetail;
    expect(formatErrorReport(GERMAN, { message: 'The disk hums.', reason })).toBe('/d ist beschädigt.');
  });
});

describe('formatThrown', () => {
  it('translates a SystemError', () => {
    const cause = new SystemError(errorDetail('folderLocked', { directory: '/data', pid: 7 }));
    expect(cause.message).toBe('The data folder /data is in use by process 7.');
    expect(formatThrown(ENGLISH, cause)).toBe(cause.message);
    expect(formatThrown(GERMAN, cause)).toBe('Der Datenordner /data ist in Gebrauch durch den Prozess 7.');
  });

  it('quotes an untranslatable error to set it apart from the app’s own text', () => {
    for (const cause of [new Error('EIO: i/o error'), new SystemError('EIO: i/o error'), 'EIO: i/o error']) {
      expect(thrownToReport(cause)).toEqual({ message: 'EIO: i/o error' });
      expect(formatThrown(ENGLISH, cause)).toBe('EIO: i/o error');
      expect(formatThrown(GERMAN, cause)).toMatch(/^Unerwarteter Fehler.*„EIO: i\/o error“$/);
    }
  });
});
