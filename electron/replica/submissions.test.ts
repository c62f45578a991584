import { describe, expect, it } from 'vitest';
import { MAX_BATCH } from '../../shared/domain/commands.ts';
import { NotApplied, OutcomeUnknown } from './errors.ts';
import { WINDOW } from './sessions.ts';
import { MAX_COMMANDS, Submissions } from './submissions.ts';
import { addPrinter } from './testing/workplace.ts';

const command = addPrinter('MK4');
const why = () => 'no majority';
const atRest = () => ({ applied: 1, last: 1 });
const answer = { ok: true, id: 'PR-0001' } as const;
const attempts = (submissions: Submissions, now: number) =>
  submissions.due(now, atRest).map(({ seq, attempt, low }) => [seq, attempt, low]);

describe("PendingWrites", () => {
  it("resends after a second, or immediately to a new leader", () => {
    const submissions = new Submissions();
    void submissions.add(command, {}, 0);
    expect(attempts(submissions, 0)).toEqual([[1, 1, 1]]);
    expect(attempts(submissions, 999)).toEqual([]);
    expect(attempts(submissions, 1_000)).toEqual([[1, 2, 1]]);
    submissions.sendAgain();
    expect(attempts(submissions, 1_001)).toEqual([[1, 3, 1]]);
  });

  it("does not resend until the log as of the resend timeout has been applied", () => {
    const submissions = new Submissions();
    const sent = (now: number, applied: number, last: number) =>
      submissions.due(now, () => ({ applied, last })).length;
    void submissions.add(command, {}, 0);
    expect([sent(0, 0, 0), sent(1_000, 5, 20), sent(2_000, 19, 40), sent(2_100, 20, 50)]).toEqual([
      1, 0, 0, 1,
    ]);
    // The log can also be truncated.
    expect([sent(3_100, 30, 60), sent(3_200, 30, 30)]).toEqual([0, 1]);
  });

  it("holds batches at the in-flight limit until earlier ones complete", () => {
    const commands = Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const);
    const submissions = new Submissions();
    for (let n = 0; n < 4; n++) void submissions.add({ type: 'batch', commands }, {}, 0);
    expect(attempts(submissions, 0).map(([seq]) => seq)).toEqual([1, 2]);
    submissions.applied(2, { kind: 'answered', answer }, 0);
    expect(attempts(submissions, 0).map(([seq]) => seq)).toEqual([3]);
  });

  it("sends the lowest pending sequence number with each attempt", async () => {
    const submissions = new Submissions();
    const first = submissions.add(command, {}, 0);
    void submissions.add(command, {}, 0);
    expect(attempts(submissions, 0)).toEqual([
      [1, 1, 1],
      [2, 1, 1],
    ]);
    submissions.applied(1, { kind: 'answered', answer }, 0);
    expect(await first).toBe(answer);
    submissions.sendAgain();
    expect(attempts(submissions, 0)).toEqual([[2, 2, 2]]);
  });

  it("fails as not applied after 2 s if no attempt is outstanding", async () => {
    const submissions = new Submissions();
    const write = submissions.add(command, {}, 0);
    submissions.due(0, atRest);
    submissions.refused(1, 1);
    submissions.expire(1_999, why);
    expect(submissions.size).toBe(1);
    submissions.expire(2_000, why);
    await expect(write).rejects.toThrow(NotApplied);
  });

  it("fails with an unknown outcome after 5 s if any attempt is outstanding", async () => {
    const submissions = new Submissions();
    const write = submissions.add(command, {}, 0);
    submissions.due(0, atRest);
    submissions.sendAgain();
    submissions.due(1, atRest);
    // Duplicate rejections of the second attempt do not settle the first.
    for (const attempt of [2, 2, 2, 7]) submissions.refused(1, attempt);
    submissions.expire(4_999, why);
    expect(submissions.size).toBe(1);
    submissions.expire(5_000, why);
    await expect(write).rejects.toThrow(OutcomeUnknown);
  });

  it("accepts one window of writes from the lowest pending sequence number", async () => {
    const submissions = new Submissions();
    for (let n = 0; n < WINDOW; n++) void submissions.add(command, {}, 0);
    for (let seq = 2; seq <= WINDOW; seq++) submissions.applied(seq, { kind: 'answered', answer }, 0);
    await expect(submissions.add(command, {}, 0)).rejects.toThrow(NotApplied);
    submissions.applied(1, { kind: 'answered', answer }, 0);
    void submissions.add(command, {}, 0);
    expect(submissions.size).toBe(1);
  });

  it("limits the number of batched commands in the window", async () => {
    const commands = Array.from({ length: MAX_BATCH }, () => ({ type: 'printer.clear', id: 'P' }) as const);
    const batch = { type: 'batch', commands } as const;
    const submissions = new Submissions();
    const fitting = MAX_COMMANDS / MAX_BATCH;
    for (let n = 0; n < fitting; n++) void submissions.add(batch, {}, 0);
    for (let seq = 2; seq <= fitting; seq++) submissions.applied(seq, { kind: 'answered', answer }, 0);
    await expect(submissions.add(batch, {}, 0)).rejects.toThrow(NotApplied);
    submissions.applied(1, { kind: 'answered', answer }, 0);
    for (let n = 0; n < fitting; n++) void submissions.add(batch, {}, 0);
    expect(submissions.size).toBe(fitting);
  });

  it("fails possibly appended writes as unknown when the session ends, and resends the rest", async () => {
    const submissions = new Submissions();
    const sent = submissions.add(command, {}, 0);
    submissions.due(0, atRest);
    const refused = submissions.add(command, {}, 0);
    submissions.due(0, atRest);
    submissions.refused(2, 1);
    submissions.sessionEnded();
    await expect(sent).rejects.toThrow(OutcomeUnknown);
    expect(attempts(submissions, 0)).toEqual([[2, 2, 2]]);
    submissions.applied(2, { kind: 'answered', answer }, 0);
    expect(await refused).toBe(answer);
  });
});
