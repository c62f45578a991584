/** Property test of at-most-once writes under message loss, reordering and leader changes. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Digest } from '../state-machine/digest.ts';
import type { LogResult } from '../state-machine/envelope.ts';
import { NotApplied, OutcomeUnknown } from '../errors.ts';
import { LocalSession } from './local-session.ts';
import { Sessions } from '../state-machine/sessions.ts';
import { PendingWrites } from './pending-writes.ts';
import { addPrinter } from '../testing/node.ts';
import type { ForwardedWrite } from '../wire.ts';

type Run = Readonly<{ session: string; write: ForwardedWrite }>;
type Item = Readonly<{ open: string }> | Run;

/** Models a client node, two possible leaders, the log and all in-flight messages. */
class World {
  readonly own = new LocalSession('a:1');
  readonly submissions = new PendingWrites();
  readonly sessions = new Sessions(new Digest());
  /** Number of times each command was applied, by name. */
  readonly applied = new Map<string, number>();
  readonly results = new Map<string, Promise<LogResult | Error>>();
  readonly forwards: (Run & { to: number })[] = [];
  readonly refusals: Run[] = [];
  /** Appended by the leader and not committed. */
  tail: Item[] = [];
  leader: number | null = 0;
  now = 0;
  rivals = 0;

  add(): void {
    const name = `change ${this.results.size}`;
    const result = this.submissions.add(addPrinter(name), {}, this.now);
    this.results.set(
      name,
      result.catch((cause: unknown) => cause as Error),
    );
  }

  /** @param to the presumed leader, which may be wrong */
  flush(to: number): void {
    const state = this.own.poll((id) => this.sessions.has(id));
    if (state === 'ended') this.submissions.sessionEnded();
    const session = this.own.id;
    if (state !== 'open') {
      if (this.leader !== null) this.tail.push({ open: session });
      return;
    }
    for (const write of this.submissions.takeDue(this.now, () => ({ applied: 0, last: 0 })))
      this.forwards.push({ session, write, to });
  }

  /** Delivers in any order, so the recipient may have become leader since the message was sent. */
  deliver(n: number): void {
    const [message] = this.forwards.splice(n % Math.max(1, this.forwards.length), 1);
    if (message === undefined) return;
    if (message.to === this.leader) this.tail.push(message);
    else this.refusals.push(message);
  }

  refuse(n: number): void {
    const [message] = this.refusals.splice(n % Math.max(1, this.refusals.length), 1);
    if (message?.session === this.own.id)
      this.submissions.onRejected(message.write.seq, message.write.attempt);
  }

  /** @param seen true if the client node applies the entries, false if it receives them in a snapshot */
  commit(count: number, seen: boolean): void {
    for (const item of this.tail.splice(0, count)) this.apply(item, seen);
    if (!seen) this.submissions.resendAll();
  }

  apply(item: Item, seen: boolean): void {
    if ('open' in item) return this.sessions.open(item.open, 'a', 0);
    const { session, write } = item;
    const outcome = this.sessions.applyOnce(session, write.seq, write.low, 0, () => {
      const name = write.command.type === 'printer.create' ? write.command.model : '';
      this.applied.set(name, (this.applied.get(name) ?? 0) + 1);
      return { kind: 'answered', answer: { ok: true, id: name } };
    });
    if (seen && session === this.own.id) this.submissions.applied(write.seq, outcome, 0);
  }

  /** Changes or removes the leader and loses part of the uncommitted tail. */
  elect(leader: number | null, kept: number, noticed: boolean): void {
    this.leader = leader;
    this.tail.length = Math.min(this.tail.length, kept);
    if (noticed) this.submissions.resendAll();
  }

  advance(ms: number): void {
    this.now += ms;
    this.submissions.expire(this.now, () => 'no leader');
  }
}

const small = fc.nat(5);
const step: fc.Arbitrary<(world: World) => void> = fc.oneof(
  { weight: 4, arbitrary: fc.constant((world: World) => world.add()) },
  { weight: 6, arbitrary: fc.nat(1).map((to) => (world: World) => world.flush(to)) },
  { weight: 8, arbitrary: fc.nat().map((n) => (world: World) => world.deliver(n)) },
  { weight: 6, arbitrary: fc.nat().map((n) => (world: World) => world.refuse(n)) },
  { weight: 1, arbitrary: fc.nat().map((n) => (world: World) => void world.forwards.splice(n % 7, 1)) },
  { weight: 1, arbitrary: fc.nat().map((n) => (world: World) => void world.refusals.splice(n % 7, 1)) },
  {
    weight: 5,
    arbitrary: fc.tuple(small, fc.boolean()).map(
      ([count, seen]) =>
        (world: World) =>
          world.commit(count, seen),
    ),
  },
  {
    weight: 3,
    arbitrary: fc.tuple(fc.constantFrom(0, 1, null), small, fc.boolean()).map(
      ([leader, kept, noticed]) =>
        (world: World) =>
          world.elect(leader, kept, noticed),
    ),
  },
  {
    weight: 4,
    arbitrary: fc.constantFrom(20, 500, 1_000, 2_000).map((ms) => (world: World) => world.advance(ms)),
  },
  // A clone of this node starts elsewhere and its session ends this one.
  {
    weight: 1,
    arbitrary: fc.constant((world: World) => void world.tail.push({ open: `b:${++world.rivals}` })),
  },
);

it('applies a command at most once and never misreports its outcome', async () => {
  const counts = { answered: 0, notApplied: 0, unknown: 0 };
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 120, size: 'max' }), async (steps) => {
      const world = new World();
      world.sessions.open('a:1', 'a', 0);
      for (const runStep of steps) runStep(world);
      // Report "not applied" timeouts first, then deliver and append everything still in flight.
      world.advance(2_000);
      for (world.leader ??= 0; world.forwards.length > 0;) {
        world.leader = world.forwards[0]!.to;
        world.deliver(0);
      }
      world.commit(world.tail.length, true);
      world.advance(5_000);
      for (const [name, result] of world.results) {
        const times = world.applied.get(name) ?? 0;
        const answer = await result;
        if (answer instanceof NotApplied) {
          counts.notApplied++;
          expect(times, name).toBe(0);
        } else if (answer instanceof OutcomeUnknown) {
          counts.unknown++;
          expect(times, name).toBeLessThanOrEqual(1);
        } else {
          counts.answered++;
          expect(answer).toEqual({ ok: true, id: name });
          expect(times, name).toBe(1);
        }
      }
    }),
    { numRuns: 400 },
  );
  // The generated histories cover every kind of outcome.
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(100);
});
