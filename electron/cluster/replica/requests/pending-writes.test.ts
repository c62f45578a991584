import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { NotApplied, OutcomeUnknown } from '../errors.ts';
import { WINDOW } from '../state-machine/sessions.ts';
import { MAX_COMMANDS, PendingWrites } from './pending-writes.ts';
import { addPrinter } from '../testing/node.ts';

const command = addPrinter('MK4');
const reason = () => 'no majority';
const idleLog = () => ({ applied: 1, last: 1 });
const answer = { ok: true, id: 'PR-0001' } as const;
const attempts = (writes: PendingWrites, now: number) =>
  writes.takeDue(now, idleLog).map(({ seq, attempt, low }) => [seq, attempt, low]);

describe('PendingWrites', () => {
  it('resends after a second, or immediately to a new leader', () => {
    const writes = new PendingWrites();
    void writes.add(command, {}, 0);
    expect(attempts(writes, 0)).toEqual([[1, 1, 1]]);
    expect(attempts(writes, 999)).toEqual([]);
    expect(attempts(writes, 1_000)).toEqual([[1, 2, 1]]);
    writes.resendAll();
    expect(attempts(writes, 1_001)).toEqual([[1, 3, 1]]);
  });

  it('does not resend until the log as of the resend timeout has been applied', () => {
    const writes = new PendingWrites();
    const sent = (now: number, applied: number, last: number) =>
      writes.takeDue(now, () => ({ applied, last })).length;
    void writes.add(command, {}, 0);
    expect([sent(0, 0, 0), sent(1_000, 5, 20), sent(2_000, 19, 40), sent(2_100, 20, 50)]).toEqual([
      1, 0, 0, 1,
    ]);
    // The log can also be truncated.
    expect([sent(3_100, 30, 60), sent(3_200, 30, 30)]).toEqual([0, 1]);
  });

  it('holds batches at the in-flight limit until earlier ones complete', () => {
    const commands = Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const);
    const writes = new PendingWrites();
    for (let n = 0; n < 4; n++) void writes.add({ type: 'batch', commands }, {}, 0);
    expect(attempts(writes, 0).map(([seq]) => seq)).toEqual([1, 2]);
    writes.applied(2, { kind: 'answered', answer }, 0);
    expect(attempts(writes, 0).map(([seq]) => seq)).toEqual([3]);
  });

  it('sends the lowest pending sequence number with each attempt', async () => {
    const writes = new PendingWrites();
    const first = writes.add(command, {}, 0);
    void writes.add(command, {}, 0);
    expect(attempts(writes, 0)).toEqual([
      [1, 1, 1],
      [2, 1, 1],
    ]);
    writes.applied(1, { kind: 'answered', answer }, 0);
    expect(await first).toBe(answer);
    writes.resendAll();
    expect(attempts(writes, 0)).toEqual([[2, 2, 2]]);
  });

  it('fails as not applied after 2 s if no attempt is outstanding', async () => {
    const writes = new PendingWrites();
    const write = writes.add(command, {}, 0);
    writes.takeDue(0, idleLog);
    writes.onRejected(1, 1);
    writes.expire(1_999, reason);
    expect(writes.size).toBe(1);
    writes.expire(2_000, reason);
    await expect(write).rejects.toThrow(NotApplied);
  });

  it('fails with an unknown outcome after 5 s if any attempt is outstanding', async () => {
    const writes = new PendingWrites();
    const write = writes.add(command, {}, 0);
    writes.takeDue(0, idleLog);
    writes.resendAll();
    writes.takeDue(1, idleLog);
    // Duplicate rejections of the second attempt do not settle the first.
    for (const attempt of [2, 2, 2, 7]) writes.onRejected(1, attempt);
    writes.expire(4_999, reason);
    expect(writes.size).toBe(1);
    writes.expire(5_000, reason);
    await expect(write).rejects.toThrow(OutcomeUnknown);
  });

  it('accepts one window of writes from the lowest pending sequence number', async () => {
    const writes = new PendingWrites();
    for (let n = 0; n < WINDOW; n++) void writes.add(command, {}, 0);
    for (let seq = 2; seq <= WINDOW; seq++) writes.applied(seq, { kind: 'answered', answer }, 0);
    await expect(writes.add(command, {}, 0)).rejects.toThrow(NotApplied);
    writes.applied(1, { kind: 'answered', answer }, 0);
    void writes.add(command, {}, 0);
    expect(writes.size).toBe(1);
  });

  it('limits the number of batched commands in the window', async () => {
    const commands = Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const);
    const batch = { type: 'batch', commands } as const;
    const writes = new PendingWrites();
    const fitting = MAX_COMMANDS / MAX_BATCH;
    for (let n = 0; n < fitting; n++) void writes.add(batch, {}, 0);
    for (let seq = 2; seq <= fitting; seq++) writes.applied(seq, { kind: 'answered', answer }, 0);
    await expect(writes.add(batch, {}, 0)).rejects.toThrow(NotApplied);
    writes.applied(1, { kind: 'answered', answer }, 0);
    for (let n = 0; n < fitting; n++) void writes.add(batch, {}, 0);
    expect(writes.size).toBe(fitting);
  });

  it('fails possibly appended writes as unknown when the session ends, and resends the rest', async () => {
    const writes = new PendingWrites();
    const sent = writes.add(command, {}, 0);
    writes.takeDue(0, idleLog);
    const refused = writes.add(command, {}, 0);
    writes.takeDue(0, idleLog);
    writes.onRejected(2, 1);
    writes.sessionEnded();
    await expect(sent).rejects.toThrow(OutcomeUnknown);
    expect(attempts(writes, 0)).toEqual([[2, 2, 2]]);
    writes.applied(2, { kind: 'answered', answer }, 0);
    expect(await refused).toBe(answer);
  });
});
