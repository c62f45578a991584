import { expect, it } from 'vitest';
import { Password } from '#shared/contract/access.ts';
import { newPassword, readNames, repeatedName } from './class-list.ts';

it.each([
  ['lines', 'Ada King\r\n\r\n  Zoë  Park \n', ['Ada King', 'Zoë Park']],
  ['a numbered list', '1. Ada King\n2) Zoë Park\n- 李明', ['Ada King', 'Zoë Park', '李明']],
  ['a spreadsheet', '1\tAda\tKing\tada@example.org\n2\tZoë\tPark\t2014-03-02', ['Ada King', 'Zoë Park']],
  ['surnames first', 'King, Ada\nPark, Zoë', ['King, Ada', 'Park, Zoë']],
  ['one surname first', 'King, Ada', ['King, Ada']],
  ['one line', 'Ada, Zoë, Sam', ['Ada', 'Zoë', 'Sam']],
  [
    'other numbering',
    '1.Ada King\n(2) Zoë Park\n3 - Sam\n#4 Kim\n5: Jo',
    ['Ada King', 'Zoë Park', 'Sam', 'Kim', 'Jo'],
  ],
  ['a CSV file', '1,Ada,King,ada@example.org\n2,"Park, Zoë",', ['Ada King', 'Park, Zoë']],
  ['a header', 'No.\tFirst name\tLast name\tEmail\n1\tAda\tKing\tada@example.org', ['Ada King']],
  ['a German header', 'Nr.;Nachname;Vorname;Klasse\n1;King;Ada;7b', ['King Ada']],
  [
    'addresses',
    'Ada King <ada@example.org>\nZoë Park\nSam (sam@example.org)',
    ['Ada King', 'Zoë Park', 'Sam'],
  ],
  ['recipients', 'Ada King <ada@example.org>; "Park, Zoë" <zoe@example.org>', ['Ada King', 'Park, Zoë']],
  ['two on one line', 'Ada King; Zoë Park', ['Ada King', 'Zoë Park']],
  ['surnames first on one line', 'King, Ada; Park, Zoë', ['King, Ada', 'Park, Zoë']],
  ['only an address', 'Ada King\nzoe@example.org', ['Ada King', 'zoe@example.org']],
  ['marks that nobody can type', '\u200eAda\u200b King\nZoe\u0308\nZoë', ['Ada King', 'Zoë', 'Zoë']],
  ['no names', '1\n2', []],
])('reads %s', (_, text, names) => expect(readNames(text)).toEqual(names));

it('finds a name that differs from another only by case', () => {
  expect([repeatedName(['Sam', 'Ada', 'sam']), repeatedName(['Sam A', 'Sam B'])]).toEqual(['sam', undefined]);
});

it('makes valid passwords that differ and are easy to read', () => {
  const passwords = Array.from({ length: 200 }, () => Password.parse(newPassword()));
  expect(new Set(passwords).size).toBe(200);
  expect(passwords.join('')).not.toMatch(/[lo01A-Z]/);
});
