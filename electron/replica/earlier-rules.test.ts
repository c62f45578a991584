/** What the state machine does with records that earlier rules got wrong. */
import { describe, expect, it } from 'vitest';
import { type CommandInput, CommandSchema } from '../../shared/domain/commands.ts';
import { MISCOUNTED } from '../../shared/domain/testing/miscounted.ts';
import { encodeEnvelope, type Proposal } from './envelope.ts';
import { type Applied, Machine } from './machine.ts';
import { Recount } from './recount.ts';

function take(machine: Machine, body: Proposal): Applied {
  const data = encodeEnvelope({ at: 0, age: 0, body }, machine.version);
  return machine.apply({ index: machine.index + 1, term: 1, payload: { kind: 'command', data } });
}

function belowNothing(): Machine {
  const machine = new Machine();
  take(machine, { type: 'raise', to: 5 });
  take(machine, { type: 'open', session: 's', node: 'a' });
  const inputs: readonly CommandInput[] = [...MISCOUNTED, { type: 'job.cancel', id: 'J' }];
  for (const [n, input] of inputs.entries())
    take(machine, { type: 'run', session: 's', seq: n + 1, low: n + 1, command: CommandSchema.parse(input) });
  return machine;
}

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
