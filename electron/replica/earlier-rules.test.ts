/** What the state machine does with records that earlier rules got wrong. */
import { describe, expect, it } from 'vitest';
import { type CommandInput, CommandSchema } from '../../shared/domain/commands.ts';
import { MISCOUNTED } from '../../shared/domain/testing/miscounted.ts';
import { OVERDONE } from '../../shared/domain/testing/overdone.ts';
import { encodeEnvelope, type Proposal } from './envelope.ts';
import { type Applied, Machine } from './machine.ts';
import { Recount } from './recount.ts';

function take(machine: Machine, body: Proposal): Applied {
  const data = encodeEnvelope({ at: machine.index * 1_000, age: 0, body }, machine.version);
  return machine.apply({ index: machine.index + 1, term: 1, payload: { kind: 'command', data } });
}

function after(version: number, inputs: readonly CommandInput[]): Machine {
  const machine = new Machine();
  take(machine, { type: 'raise', to: version });
  take(machine, { type: 'open', session: 's', node: 'a' });
  for (const [n, input] of inputs.entries())
    take(machine, { type: 'run', session: 's', seq: n + 1, low: n + 1, command: CommandSchema.parse(input) });
  return machine;
}

const belowNothing = () => after(5, [...MISCOUNTED, { type: 'job.cancel', id: 'J' }]);

/** Checked as a snapshot is when it is written, and loaded. */
function throughSnapshot(machine: Machine): Machine {
  const [recount, copy] = [new Recount(new Map()), new Machine()];
  for (const record of machine.freeze().records) {
    recount.take(record);
    copy.restore(record);
  }
  recount.assertWhole();
  copy.restored();
  return copy;
}

describe('a demand that was counted below nothing', () => {
  it('goes into a snapshot and comes out of it', () => {
    expect([...throughSnapshot(belowNothing()).shop.demands.values()]).toMatchObject([
      { reservedMg: -100_000 },
    ]);
  });

  it('goes with newer rules, which is told like any change and counted in the digest', () => {
    const [machine, loaded] = [belowNothing(), throughSnapshot(belowNothing())];
    for (const one of [machine, loaded])
      expect(take(one, { type: 'raise', to: 7 }).changes).toMatchObject([
        { table: 'spools', id: 'S1', entity: { reservedMg: 0 } },
        { table: 'demands', entity: null },
      ]);
    expect(loaded.digest).toBe(machine.digest);
    expect(throughSnapshot(machine).shop.demands.size).toBe(0);
  });
});

it('grams that were promised to a print below nothing go through a snapshot, and are right once it has ended', () => {
  const loaded = throughSnapshot(after(8, OVERDONE.gramsBelowNothing));
  expect(loaded.shop.spools.get('S1')).toMatchObject({ reservedMg: -10_000, printingMg: -10_000 });
  const ended = after(8, [...OVERDONE.gramsBelowNothing, { type: 'job.finish', id: 'J' }]);
  expect(throughSnapshot(ended).shop.spools.get('S1')).toMatchObject({ reservedMg: 0, printingMg: 0 });
});

it('a spool that has given a print less than nothing goes through a snapshot', () => {
  const machine = after(8, [
    ...OVERDONE.lessThanEarlier,
    { type: 'spool.weigh', id: 'S2', remainingMg: 0 },
    { type: 'activity.undo', id: '6' },
    { type: 'job.changeSpool', id: 'J', spool: 'S1' },
  ]);
  expect(throughSnapshot(machine).shop.prints.get('P-0001')?.earlier.at(-1)?.usedMg).toBe(-100_000);
});

it.each(['Desk ', ' ', 'a\tb'])('a founder whom a cluster file calls %j goes through a snapshot', (name) => {
  const founder = { id: 'a', name, key: 'key-of-a-0123456789', link: { host: 'h', port: 1 }, http: null };
  const data = JSON.stringify({ clusterId: 'cluster-1', epoch: 0, shop: 'Demo', members: [founder] });
  const configuration = { voters: ['a'], outgoing: [], learners: [] };
  const machine = new Machine();
  machine.apply({ index: 1, term: 1, payload: { kind: 'configuration', configuration, data } });
  expect(throughSnapshot(machine).roster.members).toMatchObject([{ name }]);
});
