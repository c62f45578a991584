import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { omitAdditions, omitNewerThan, restoreAdditions, since, versionUsed } from './additions.ts';
import { editSchema, input } from './fields.ts';
import { RULES_VERSION } from './versions.ts';

const text = z.string().default('');
const Part = z.object({ name: text, tags: since(RULES_VERSION, z.array(z.string()).default([])) });
const part = (tags?: string[]) => ({ name: '', ...(tags && { tags }) });

describe.each<[string, z.ZodType, (inner: object) => unknown]>([
  ['a record', Part, (inner) => inner],
  [
    'a list',
    z.object({ parts: z.array(Part).readonly().default([]) }),
    (inner) => ({ parts: [inner, inner] }),
  ],
  [
    'a nullable object',
    z.object({ part: Part.nullable(), other: Part.nullable() }),
    (inner) => ({ part: inner, other: null }),
  ],
  ['a map', z.record(z.string(), Part), (inner) => ({ left: inner })],
  ['a partial object', Part.partial(), (inner) => inner],
  [
    'a described object',
    Part.extend({ tags: Part.shape.tags.meta({ description: 'Tags' }) }),
    (inner) => inner,
  ],
  [
    'one member of a union',
    z.array(z.union([z.object({ kind: z.literal('other') }), Part.extend({ kind: z.literal('part') })])),
    (inner) => [{ kind: 'other' }, { ...inner, kind: 'part' }],
  ],
])('an addition in %s', (_, schema, wrap) => {
  it('is left out while it holds its default, and restored', () => {
    expect(omitAdditions(schema, wrap(part([])))).toStrictEqual(wrap(part()));
    expect(restoreAdditions(schema, wrap(part()))).toStrictEqual(wrap(part([])));
  });

  it('is kept once it is used, but not for an older version', () => {
    const used = wrap(part(['spare']));
    expect(restoreAdditions(schema, omitAdditions(schema, used))).toStrictEqual(used);
    expect(versionUsed(schema, used)).toBe(RULES_VERSION);
    expect(omitNewerThan(RULES_VERSION, schema, used)).toStrictEqual(used);
    expect(omitNewerThan(RULES_VERSION - 1, schema, used)).toStrictEqual(wrap(part()));
  });
});

it('keeps an edit that resets an added field', () => {
  const Edit = editSchema({ code: input(text, { since: RULES_VERSION }) });
  expect(omitAdditions(Edit, { id: 'A', code: '' })).toStrictEqual({ id: 'A', code: '' });
  expect(omitNewerThan(RULES_VERSION - 1, Edit, { id: 'A', code: '' })).toStrictEqual({ id: 'A' });
});

it('does not mark other fields that share the schema', () => {
  const Pair = z.object({ added: since(RULES_VERSION, text), original: text });
  expect(omitAdditions(Pair, { added: '', original: '' })).toStrictEqual({ original: '' });
});

it('leaves a malformed value to the validation that follows', () => {
  const Parts = z.object({ parts: z.array(Part) });
  for (const value of [null, 'text', { parts: 1 }, { parts: {} }, { parts: [null] }])
    expect(restoreAdditions(Parts, value)).toStrictEqual(value);
});

it('rejects an addition without a default or a rules version', () => {
  expect(() => input(z.string(), { since: RULES_VERSION })).toThrow('needs a default');
  expect(() => input(text, { since: RULES_VERSION + 1 })).toThrow('Raise RULES_VERSION');
});
