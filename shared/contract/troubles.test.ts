import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../words/catalogue.ts';
import { createWords, ENGLISH } from '../words/words.ts';
import {
  causeSaid,
  causeWords,
  saidWords,
  type Trouble,
  Troubled,
  type TroubleCode,
  trouble,
  troubleSaid,
  troubleWords,
} from './troubles.ts';

const GERMAN = createWords({ language: 'de', locale: 'de' });
const CODES = Object.keys(CATALOGUE.en.troubles) as TroubleCode[];

/** With everything filled in that its text asks for. */
function filled(code: TroubleCode): Trouble {
  const names = [...CATALOGUE.en.troubles[code].matchAll(/\{\{(\w+)\}\}/g)].map(([, name = '']) => name);
  return { code, params: Object.fromEntries(names.map((name) => [name, `/${name}/`])) };
}

describe('what is in the way, or was found', () => {
  it.each(CODES)('is said in German too: %s', (code) => {
    const told = troubleWords(ENGLISH, filled(code));
    const german = troubleWords(GERMAN, filled(code));
    expect(german).not.toBe(told);
    expect(german).not.toMatch(/\{\{|troubles\.|\b(the|of|is|cannot|this)\b/);
    for (const name of Object.keys(filled(code).params)) expect(german).toContain(`/${name}/`);
  });

  it('may be about another, which stands there without its full stop', () => {
    const what = trouble('logDamaged', { path: '1.db', what: trouble('endsInLine'), offset: 7 });
    const why = trouble('foundLies', { what, directory: '/damaged' });
    expect(troubleSaid(why)).toEqual({
      message: 'The log file 1.db ends in the middle of a line (byte 7). The damaged files are in /damaged.',
      why,
    });
    expect(troubleWords(GERMAN, why)).toBe(
      'Die Log-Datei 1.db endet mitten in einer Zeile (Byte 7). Die beschädigten Dateien liegen in /damaged.',
    );
  });

  it('of a program that sends a sentence alone is shown as it came', () => {
    expect(saidWords(GERMAN, { message: 'The disk hums.' })).toBe('The disk hums.');
  });

  it('of a newer program, which has a code that is not known here, is shown as it came', () => {
    const why = JSON.parse('{"code":"hums","params":{}}') as Trouble;
    expect(saidWords(GERMAN, { message: 'The disk hums.', why })).toBe('The disk hums.');
  });

  it.each([
    [
      'inside it a code that is not known here',
      '{"code":"foundLies","params":{"what":{"code":"hums","params":{}},"directory":"/d"}}',
    ],
    [
      'one deeper still',
      '{"code":"chooseAnother","params":{"flag":"--x","what":{"code":"cannotAnswer","params":{"host":"h","port":1,"why":{"code":"hums","params":{}}}}}}',
    ],
    ['a known code without what belongs in its text', '{"code":"locked","params":{"directory":"/d"}}'],
    [
      'a known code inside it without what belongs in its text',
      '{"code":"foundLies","params":{"what":{"code":"damaged","params":{}},"directory":"/d"}}',
    ],
    ['a known code without any parameters', '{"code":"foundLies"}'],
    [
      'inside it a known code without any parameters',
      '{"code":"foundLies","params":{"what":{"code":"empty"},"directory":"/d"}}',
    ],
    ['something else where a name should be', '{"code":"damaged","params":{"path":null}}'],
    ['a name that every object has', '{"code":"constructor","params":{}}'],
  ])('of a newer program, with %s, is shown as it came', (_, sent) => {
    const why = JSON.parse(sent) as Trouble;
    expect(saidWords(GERMAN, { message: 'The disk hums.', why })).toBe('The disk hums.');
  });

  it('of a newer program, which tells more than is asked for here, is said in the language of the window', () => {
    const why = JSON.parse('{"code":"damaged","params":{"path":"/d","since":7},"at":7}') as Trouble;
    expect(saidWords(GERMAN, { message: 'The disk hums.', why })).toBe('/d ist beschädigt.');
  });
});

describe('whatever was thrown', () => {
  it('is one sentence in the language of the window', () => {
    const cause = new Troubled(trouble('locked', { directory: '/data', pid: 7 }));
    expect(cause.message).toBe('The data folder /data is in use by process 7.');
    expect(causeWords(ENGLISH, cause)).toBe(cause.message);
    expect(causeWords(GERMAN, cause)).toBe('Der Datenordner /data ist in Gebrauch durch den Prozess 7.');
  });

  it('without words of its own is quoted, so that nobody takes it for the app’s own', () => {
    for (const cause of [new Error('EIO: i/o error'), new Troubled('EIO: i/o error'), 'EIO: i/o error']) {
      expect(causeSaid(cause)).toEqual({ message: 'EIO: i/o error' });
      expect(causeWords(ENGLISH, cause)).toBe('EIO: i/o error');
      expect(causeWords(GERMAN, cause)).toMatch(/^Unerwarteter Fehler.*„EIO: i\/o error“$/);
    }
  });
});
