import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { apply } from './apply.ts';
import { canonical } from './canonical.ts';
import { CommandSchema, MAX_BATCH, MAX_BATCH_SPOOLS, type SingleCommand } from './commands.ts';
import { TABLES } from './model.ts';
import { inQueueOrder } from './jobs/queue.ts';
import { Tables } from './state/tables.ts';
import { commandLogs } from './testing/commands.ts';
import { metaOf } from './testing/meta.ts';
import { job, ShopFixture, printer, spool } from './testing/shop-fixture.ts';

const serialise = (shop: Tables) =>
  canonical([
    ...TABLES.map((table) => [...shop[table]].sort(([a], [b]) => (a < b ? -1 : 1))),
    Array.from({ length: shop.archive.activity.length }, (_, n) => shop.archive.activity.at(n)),
  ]);

describe('batch', () => {
  it('equals applying its commands in sequence, and logs each one', async () => {
    await fc.assert(
      fc.property(commandLogs, fc.integer({ min: 0, max: 60 }), (log, splitAt) => {
        const sequential = new Tables();
        const meta = metaOf(1);
        const accepted: SingleCommand[] = [];
        const ids: string[] = [];
        for (const command of log) {
          const before = serialise(sequential);
          const position = accepted.length < splitAt ? accepted.length : accepted.length - splitAt;
          const { answer, changes, appends } = apply(sequential, command, { ...meta, position });
          sequential.commit(changes, appends);
          if (answer.ok) {
            accepted.push(command as SingleCommand);
            ids.push(answer.id);
          } else expect(serialise(sequential)).toBe(before);
        }
        const batched = new Tables();
        const done: string[] = [];
        for (const part of [accepted.slice(0, splitAt), accepted.slice(splitAt)]) {
          if (part.length === 0) continue;
          const { answer, changes, appends } = apply(batched, { type: 'batch', commands: part }, meta);
          expect(answer).toMatchObject({ ok: true });
          if (answer.ok) done.push(...(answer.ids ?? []));
          batched.commit(changes, appends);
        }
        expect(done).toEqual(ids);
        expect(serialise(batched)).toBe(serialise(sequential));
      }),
      { numRuns: fuzzRuns(100) },
    );
  });

  it('queues jobs in batch order, regardless of their ids', () => {
    const fixture = new ShopFixture().do(printer('P1'), spool('S1'), {
      type: 'batch',
      commands: [job('C'), job('A'), job('B')] as never,
    });
    const queue = [...fixture.jobs.values()].sort(inQueueOrder);
    expect(queue.map(({ id }) => id)).toEqual(['C', 'A', 'B']);
  });

  it('changes nothing if a command is refused, and reports which and why', () => {
    const fixture = new ShopFixture().do(printer('P1'), spool('S1'));
    const before = serialise(fixture);
    const refusal = fixture.refusal({
      type: 'batch',
      commands: [job('A'), job('B', { spool: 'none' }), job('C')] as never,
    });
    expect(refusal).toMatchObject({
      code: 'inBatch',
      params: { at: 1, refusal: { code: 'notFound', params: { id: 'none' } } },
    });
    expect(serialise(fixture)).toBe(before);
  });

  it('is limited in size and cannot be nested', () => {
    const many = (count: number) => ({
      type: 'batch',
      commands: Array.from({ length: count }, () => spool('S')),
    });
    expect(CommandSchema.safeParse(many(MAX_BATCH)).success).toBe(true);
    expect(CommandSchema.safeParse(many(MAX_BATCH + 1)).success).toBe(false);
    expect(CommandSchema.safeParse(many(0)).success).toBe(false);
    const spoolBatch = (count: number) => ({
      type: 'batch',
      commands: Array.from({ length: 4 }, () => spool('', { id: undefined, count })),
    });
    expect(CommandSchema.safeParse(spoolBatch(MAX_BATCH_SPOOLS / 4)).success).toBe(true);
    const more = [...spoolBatch(MAX_BATCH_SPOOLS / 4).commands, spool('S')];
    expect(CommandSchema.safeParse({ type: 'batch', commands: more }).success).toBe(false);
    expect(CommandSchema.safeParse({ type: 'batch', commands: [many(1)] }).success).toBe(false);
  });
});
