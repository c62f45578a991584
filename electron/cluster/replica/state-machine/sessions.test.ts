import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Digest, hashOf, HashSum } from './digest.ts';
import { EXPIRY_AGE, MAX_SESSIONS, type Outcome, sessionItems, Sessions, WINDOW } from './sessions.ts';

const done = (id: string): Outcome => ({ kind: 'answered', answer: { ok: true, id } });

describe('Sessions', () => {
  it('applies a retried command once and returns the original result', () => {
    const sessions = new Sessions(new Digest());
    sessions.open('a:1', 'a', 0);
    let applied = 0;
    const run = () => sessions.applyOnce('a:1', 1, 1, 0, () => done(`run ${++applied}`));
    expect([run(), run(), run()]).toEqual([done('run 1'), done('run 1'), done('run 1')]);
  });

  it('applies out-of-order commands once each', () => {
    const sessions = new Sessions(new Digest());
    sessions.open('a:1', 'a', 0);
    expect(sessions.applyOnce('a:1', 7, 5, 0, () => done('seven'))).toEqual(done('seven'));
    expect(sessions.applyOnce('a:1', 5, 5, 0, () => done('five'))).toEqual(done('five'));
    expect(sessions.applyOnce('a:1', 7, 5, 0, () => done('again'))).toEqual(done('seven'));
  });

  it('skips a command below the window or in an unknown session', () => {
    const sessions = new Sessions(new Digest());
    sessions.open('a:1', 'a', 0);
    sessions.applyOnce('a:1', 9, 9, 0, () => done('nine'));
    const never = () => {
      throw new Error('applied');
    };
    expect(sessions.applyOnce('a:1', 8, 1, 0, never)).toEqual({ kind: 'unknown' });
    expect(sessions.applyOnce('b:1', 1, 1, 0, never)).toEqual({ kind: 'unknown' });
  });

  it('keeps at most one window of results', () => {
    const sessions = new Sessions(new Digest());
    sessions.open('a:1', 'a', 0);
    for (let seq = 1; seq <= WINDOW + 10; seq++) sessions.applyOnce('a:1', seq, 1, 0, () => done('x'));
    expect(sessions.records()[0]?.answers).toHaveLength(WINDOW);
    expect(sessions.applyOnce('a:1', 10, 1, 0, () => done('late'))).toEqual({ kind: 'unknown' });
  });

  it('ends the earlier sessions of a restarted node, and those unused for a day', () => {
    const sessions = new Sessions(new Digest());
    sessions.open('a:1', 'a', 0);
    sessions.open('b:1', 'b', 0);
    sessions.open('a:2', 'a', 1);
    expect([sessions.has('a:1'), sessions.has('b:1'), sessions.has('a:2')]).toEqual([false, true, true]);
    sessions.open('c:1', 'c', EXPIRY_AGE + 1);
    expect([sessions.has('b:1'), sessions.has('a:2')]).toEqual([false, true]);
  });

  it('keeps a bounded number of sessions', () => {
    const sessions = new Sessions(new Digest());
    for (let n = 0; n < MAX_SESSIONS + 5; n++) sessions.open(`${n}:1`, `${n}`, n);
    expect(sessions.records()).toHaveLength(MAX_SESSIONS);
    expect(sessions.has('4:1')).toBe(false);
    expect(sessions.has('5:1')).toBe(true);
  });

  it('keeps the digest in step with its records', async () => {
    const step = fc.record({
      open: fc.boolean(),
      node: fc.constantFrom('a', 'b'),
      boot: fc.integer({ min: 1, max: 3 }),
      seq: fc.integer({ min: 1, max: 12 }),
      low: fc.integer({ min: 1, max: 12 }),
      age: fc.integer({ min: 0, max: 2 * EXPIRY_AGE }),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const digest = new Digest();
        const sessions = new Sessions(digest);
        let age = 0;
        for (const { open, node, boot, seq, low, age: next } of steps) {
          age = Math.max(age, next);
          if (open) sessions.open(`${node}:${boot}`, node, age);
          else sessions.applyOnce(`${node}:${boot}`, seq, low, age, () => done(`${seq}`));
        }
        const present = new HashSum();
        for (const record of sessions.records())
          for (const item of sessionItems(record)) present.add(hashOf(item));
        expect(digest.toString()).toBe(present.toString());
      }),
    );
  });
});
