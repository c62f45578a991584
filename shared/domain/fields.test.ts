import { expect, it } from 'vitest';
import { z } from 'zod';
import { createSchema, editSchema, input, managed, newRecord, storedShape } from './fields.ts';
import { requiredLine, Tags } from './text.ts';

const fields = {
  name: input(requiredLine(5)),
  size: input(z.int().min(1).max(9).nullable().default(3)),
  tags: input(Tags.default([])),
  retired: managed(z.boolean().default(false)),
};
const record = { name: 'a', size: 3, tags: [], retired: false };

it('a create command fills in defaults and cannot set managed fields', () => {
  expect(createSchema(fields).parse({ name: ' a ', retired: true })).toEqual({
    name: 'a',
    size: 3,
    tags: [],
  });
  expect(createSchema(fields).safeParse({}).success).toBe(false);
});

it('an edit command validates the given fields and does not reset the others', () => {
  expect(editSchema(fields).parse({ id: 'A', name: 'b', retired: true })).toEqual({ id: 'A', name: 'b' });
  expect(editSchema(fields).safeParse({ id: 'A', size: 10 }).success).toBe(false);
});

it('a new record keeps an explicit null and drops unknown properties', () => {
  const values = { name: 'a', size: null, count: 2 };
  expect(newRecord(fields, values)).toEqual({ ...record, size: null });
});

const Stored = z.object(storedShape(fields));

it('a stored record loads unchanged, even if it exceeds the input limits', () => {
  const old = { ...record, name: ' too long ', size: 10, tags: ['a', 'a'] };
  expect(Stored.parse(old)).toEqual(old);
});

it.each([
  { name: null },
  { size: -1 },
  { size: 1.5 },
  { size: undefined },
  { tags: [1] },
  { retired: undefined },
])('a stored record with %o is rejected', (damage) => {
  expect(Stored.safeParse({ ...record, ...damage }).success).toBe(false);
});
