import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { z } from 'zod';
import { CommandSchema, MAX_BATCH, SingleSchema } from '#shared/domain/commands.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { truncateCommand, MAX_LIST_DEPTH, MAX_LIST_LENGTH, MAX_NESTED_LENGTH } from './truncate-command.ts';

const many = (count: number, item: unknown): unknown[] => Array<unknown>(count).fill(item);
const cancel = (used: unknown[]) => ({ type: 'job.cancel', id: 'J', used });
const batch = (commands: readonly unknown[]) => ({ type: 'batch', commands });
const USED = { print: 'P', usedMg: 1 };

/** The maximum length and object depth of every array in a JSON schema. */
function listsIn(
  schema: unknown,
  depth = 0,
  inList = false,
): { most: number; depth: number; inList: boolean }[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { type, maxItems = Infinity } = schema as { type?: unknown; maxItems?: number };
  const nested = Object.entries(schema).flatMap(([key, part]) =>
    key === 'properties'
      ? Object.values(part as object).flatMap((field) => listsIn(field, depth + 1, inList))
      : listsIn(part, key === 'items' ? depth + 1 : depth, inList || key === 'items'),
  );
  return type === 'array' ? [{ most: maxItems, depth, inList }, ...nested] : nested;
}

describe('truncateCommand', () => {
  it('does not change the result of parsing', async () => {
    await fc.assert(
      fc.property(commandLogs, fc.array(fc.jsonValue(), { maxLength: 1 }), (log, invalid) => {
        for (const command of [...log, ...invalid, batch([...log, ...invalid, ...log])])
          expect(CommandSchema.safeParse(truncateCommand(command)).data).toEqual(
            CommandSchema.safeParse(command).data,
          );
      }),
      { numRuns: fuzzRuns(30) },
    );
  });

  it.each([
    ['list', MAX_LIST_LENGTH, (count: number) => cancel(many(count, USED))],
    ['batch', MAX_BATCH, (count: number) => batch(many(count, cancel([])))],
  ])('keeps a maximum-length %s and leaves a longer one invalid', (_label, most, build) => {
    expect(truncateCommand(build(most))).toEqual(build(most));
    expect(CommandSchema.safeParse(truncateCommand(build(most * 9))).error?.issues).toMatchObject([
      { code: 'too_big' },
    ]);
  });

  it.each([
    ['a list', cancel(many(600_000, {}))],
    ['a deep list', { type: 'spool.create', filament: { product: { moreHexes: many(600_000, 0) } } }],
    ['a nested list', cancel([{ print: 'P', materials: many(600_000, {}) }])],
    ['a batch', batch(many(900_000, 0))],
    ['a batch of lists', batch(many(400, cancel(many(200, {}))))],
  ])('limits the validation issues of %s with very many', (_label, command) => {
    expect(JSON.stringify(truncateCommand(command)).length).toBeLessThan(4 * MAX_LIST_LENGTH);
    expect(CommandSchema.safeParse(truncateCommand(command)).success).toBe(false);
  });

  it('preserves the other fields of a batch-like value', () => {
    const edit = { ...batch([]), note: 'Beside the door' };
    expect(truncateCommand(edit)).toEqual(edit);
  });

  it('uses length and depth limits that match the command schema', () => {
    const lists = listsIn(z.toJSONSchema(SingleSchema, { io: 'input' }));
    expect(Math.max(...lists.map(({ most }) => most))).toBe(MAX_LIST_LENGTH);
    expect(Math.max(...lists.map(({ depth }) => depth))).toBe(MAX_LIST_DEPTH);
    expect(Math.max(...lists.filter(({ inList }) => inList).map(({ most }) => most))).toBe(MAX_NESTED_LENGTH);
  });
});
