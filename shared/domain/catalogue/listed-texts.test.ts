import { expect, it } from 'vitest';
import { textThatMayBeList } from './listed-texts.ts';

const entriesOf = (value: string, quantity: number) =>
  textThatMayBeList({ values: [{ option: 'Name', value, isText: true }], quantity })?.entries;

it.each([
  '1. Ida\n2. Tom',
  '1. Ida 2. Tom',
  '1.Ida, 2.Tom',
  '1) Ida 2) Tom',
  '(1) Ida (2) Tom',
  '#1 Ida #2 Tom',
  '1 - Ida; 2 - Tom',
  '1: Ida and 2: Tom',
  '1 Ida 2 Tom',
  'a) Ida b) Tom',
  '1. Ida\n3. Tom',
  'Names: 1. Ida 2. Tom',
  'Tag 1: Ida, Tag 2: Tom',
  '- Ida\n- Tom',
  '* Ida\n* Tom',
  '• Ida • Tom',
  '1x Ida, 1x Tom',
  'Ida,\nTom',
  'Ida、Tom',
  'Ida，Tom',
  'Ida\tTom',
  'Ida • Tom',
  'Ida - Tom',
  'Ida et Tom',
  '① Ida ② Tom',
  '1\ufe0f\u20e3 Ida\n2\ufe0f\u20e3 Tom',
  '1st: Ida 2nd: Tom',
  '-  Ida\n-  Tom',
  '•  Ida\n•  Tom',
  '→ Ida\n→ Tom',
  '\uf0b7 Ida\n\uf0b7 Tom',
  '- Ida - Tom',
  'Names:\n- Ida\n- Tom',
  'Names: Ida, Tom',
  'Name: Ida\nName: Tom',
])('reads %j as two names', (text) => expect(entriesOf(text, 2)).toEqual(['Ida', 'Tom']));

it.each([
  ['1. Smith, Ida 2. Jones, Tom', 2, ['Smith, Ida', 'Jones, Tom']],
  ['1. 2. Bundesliga\n2. R2-D2', 2, ['2. Bundesliga', 'R2-D2']],
  ['2. Bundesliga, Class (4)', 2, ['2. Bundesliga', 'Class (4)']],
  ['Table 1, Table 2', 2, ['Table 1', 'Table 2']],
  ['1 Main St, 2 Main St', 2, ['1 Main St', '2 Main St']],
  ['A. Smith, B. Jones', 2, ['A. Smith', 'B. Jones']],
  ['Ida 1. Mai, Tom 2. Juni', 2, ['Ida 1. Mai', 'Tom 2. Juni']],
  ['2x Ida, Tom', 3, ['Ida', 'Ida', 'Tom']],
  ['• Ida', 1, ['Ida']],
  ['1. Ida', 1, ['Ida']],
  ['1) Zoë Smith', 1, ['Zoë Smith']],
  ['(1) Anne-Marie', 1, ['Anne-Marie']],
  ['Ida, Tom, and Jo', 3, ['Ida', 'Tom', 'Jo']],
  ['1. Ida, 2. Tom, and 3. Jo', 3, ['Ida', 'Tom', 'Jo']],
  ['- 007\n- Tom', 2, ['007', 'Tom']],
  ['1. Platz 2. Platz 3. Platz', 3, ['1. Platz', '2. Platz', '3. Platz']],
  ['#7 Ida\n#23 Tom', 2, ['#7 Ida', '#23 Tom']],
  ['#7 Ida #8 Tom', 2, ['#7 Ida', '#8 Tom']],
  ['Ida 12/05/2031 / Tom 01/06/2031', 2, ['Ida 12/05/2031', 'Tom 01/06/2031']],
  ['7/10/23', 3, ['7', '10', '23']],
])('reads %j for %i as one for each', (text, quantity, entries) => {
  expect(entriesOf(text, quantity)).toEqual(entries);
});

it.each([
  ['1. Ida 2. Tom 3. Max', 4, 3],
  ['Ida, Tom, Max', 4, 3],
  ['Ida, Tom, Max', 2, 3],
  ['Ida\nTom', 10, 2],
  ['Ida & Tom', 4, 2],
  ['1. Ida 2. Tom', 1, 2],
])('takes %j for a list, although %i were ordered', (text, quantity, count) => {
  expect(entriesOf(text, quantity)).toHaveLength(count);
});

it.each([
  '2. Bundesliga',
  '1. FC Köln',
  '1. Platz',
  '1. Geburtstag',
  '1. Mai 2031',
  '#1 Dad',
  'R2-D2',
  'Class (4)',
  '1. 2. 2031',
  '12/05/2031',
  '1.5 kg',
  '- Ida -',
  '*Star*',
  '-5 °C',
  'Acme, Inc.',
  'Ida - 2031',
  'Anne-Marie',
  '• Ida •',
  'Name: Ida',
])('leaves %j whole', (text) => {
  expect([entriesOf(text, 1), entriesOf(text, 5)]).toEqual([undefined, undefined]);
});

it.each([
  ['12/05/2031', 3],
  ['Season 2030/2031', 2],
  ['Ida - 2031', 2],
  ['• Ida •', 2],
  ['1. Geburtstag', 20],
])('does not ask about %j for %i', (text, quantity) => expect(entriesOf(text, quantity)).toBeUndefined());

it('takes a couple for one text on 50 favours', () => expect(entriesOf('Emma & Liam', 50)).toBeUndefined());
