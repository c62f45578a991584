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
