import { expect, it } from 'vitest';
import { parseOperators, withoutName, withPicked } from './operator-store.ts';

const empty = { picked: '', known: [] };

it.each([null, '', '[]', 'null', '{"picked":3,"known":"x"}', '{"picked":" Ada ","known":[" Ada ",4,""]}'])(
  'treats invalid stored data as no operators: %s',
  (stored) => expect(parseOperators(stored)).toEqual(empty),
);

it('keeps a bounded list of unique names, most recent first', () => {
  let operators = withPicked(withPicked(withPicked(empty, 'Ada'), 'Grace'), 'Ada');
  expect(operators).toEqual({ picked: 'Ada', known: ['Ada', 'Grace'] });
  expect(parseOperators(JSON.stringify(operators))).toEqual(operators);
  operators = withPicked(operators, '');
  expect(operators).toEqual({ picked: '', known: ['Ada', 'Grace'] });
  for (let n = 0; n < 30; n += 1) operators = withPicked(operators, `Name ${n}`);
  expect(operators.known).toHaveLength(12);
});

it('removes a name from the list and deselects it', () => {
  const operators = { picked: 'Ada', known: ['Ada', 'Grace'] };
  expect(withoutName(operators, 'Grace')).toEqual({ picked: 'Ada', known: ['Ada'] });
  expect(withoutName(operators, 'Ada')).toEqual({ picked: '', known: ['Grace'] });
});
