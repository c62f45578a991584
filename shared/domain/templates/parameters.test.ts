import { describe, expect, it } from 'vitest';
import { parametersOf, valueFor } from './parameters.ts';

const SOURCE = `include <BOSL2/std.scad>
/* [Text] */
// old = 1;
name = "Al\\"ex; // {"; // 8
note = "";
font = "Sans:style=Bold"; // ["Sans:style=Bold", "Serif, wide"]
side = "L"; // [L:Left, R:Right]
length = 70; // [40:1:150]
holes = 2; // [4]
width = 20; // [20:Small, 30:Large]
ring = true;
half = length / 2;
/* [Hidden] */
margin = 3;
/* [More] */
depth = -1.5;
module tag() { inner = 1; }
late = 1;
`;

function check(name: string, given: string) {
  const parameter = parametersOf(SOURCE).find((candidate) => candidate.name === name);
  if (parameter === undefined) throw new Error(`no parameter ${name}`);
  const checked = valueFor(parameter, given);
  return 'fault' in checked ? checked.fault : checked.value;
}

describe("a template's parameters", () => {
  it('are its plain values, without hidden, computed or later ones', () => {
    expect(
      Object.fromEntries(
        parametersOf(SOURCE.replaceAll('\n', '\r\n')).map(({ name, value }) => [name, value]),
      ),
    ).toEqual({
      name: 'Al"ex; // {',
      note: '',
      font: 'Sans:style=Bold',
      side: 'L',
      length: 70,
      holes: 2,
      width: 20,
      ring: true,
      depth: -1.5,
    });
  });

  it.each([
    ['name', ' Zoë ', 'Zoë'],
    ['name', '😀'.repeat(8), '😀'.repeat(8)],
    ['name', 'Alexandra', 'tooLong'],
    ['note', 'a'.repeat(500), 'tooLong'],
    ['note', 'Emma\nMay', 'control'],
    ['note', 'Emma\n', 'Emma'],
    ['note', 'Emma\ud83d', 'control'],
    ['font', 'Serif, wide', 'Serif, wide'],
    ['font', 'Comic', 'notListed'],
    ['side', 'right', 'R'],
    ['length', '92,5', 92.5],
    ['length', '90 mm', 90],
    ['length', '9 cm', 'notNumber'],
    ['length', '1,000', 'notNumber'],
    ['length', '', 'notNumber'],
    ['length', '151', 'outOfRange'],
    ['holes', '5', 'outOfRange'],
    ['width', 'Large', 30],
    ['width', '30.0', 30],
    ['width', '25', 'notListed'],
    ['ring', 'No', false],
    ['ring', 'maybe', 'notSwitch'],
  ])('check %s = %j', (name, given, expected) => {
    expect(check(name, given)).toBe(expected);
  });
});
