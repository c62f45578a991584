import { expect, it } from 'vitest';
import { labelFor } from './labels.ts';

const measure = ({ length }: string) => length / 2;
const details = ['Acme Limited · O-0001', 'O-0001'];

it.each([
  [14, ['Wall hook'], 'Acme Limited · O-0001', true],
  [11, ['Wall hook'], 'Acme Limited · O-0001', false],
  [5, ['Wall hook'], 'O-0001', false],
  [3, ['Wall', 'hook'], '', false],
  [1.5, [], '', true],
  [0.5, [], '', false],
])('says as much as fits in %d rem', (room, name, detail, hasPicture) => {
  expect(labelFor('Wall hook', details, room, measure)).toEqual({ name, detail, hasPicture });
});

it("breaks a file's name between its segments, and never drops any of it", () => {
  expect(labelFor('corner_bracket_v2', [], 6, measure).name).toEqual(['corner_', 'bracket_v2']);
  expect(labelFor('corner_bracket_v2', [], 4, measure).name).toEqual([]);
});
