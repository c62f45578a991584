import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Proposal } from '../state-machine/envelope.ts';
import { ProposalBatcher } from './proposal-batcher.ts';

const sessionsOf = (bodies: readonly Proposal[]) =>
  bodies.map((body) => ('session' in body ? body.session : ''));
const body = (session: string): Proposal => ({ type: 'open', node: 'a', session });

/** A batcher whose fake core appends one entry per body and records the proposals. */
function setup() {
  const proposed: string[][] = [];
  let last = 0;
  const proposals = new ProposalBatcher((ref, bodies) => {
    proposed.push(sessionsOf(bodies));
    last += bodies.length;
    proposals.proposed(ref, last);
  });
  return { proposals, proposed, last: () => last };
}

it('batches bodies from one event loop turn in order, never synchronously', async () => {
  const { proposals, proposed } = setup();
  proposals.add([body('1'), body('2')]);
  proposals.add([body('3')]);
  expect(proposed).toEqual([]);
  await turn();
  expect(proposed).toEqual([['1', '2', '3']]);
});

it('reports a rejection once to each submitter in that proposal only', async () => {
  const rejected: string[] = [];
  const refs: number[] = [];
  const proposals = new ProposalBatcher((ref) => refs.push(ref));
  for (const name of ['a', 'b']) proposals.add([body(name)], () => rejected.push(name));
  await turn();
  proposals.add([body('c')], () => rejected.push('c'));
  await turn();
  proposals.proposed(refs[1]!, 3);
  proposals.notProposed(refs[1]!);
  proposals.notProposed(refs[0]!);
  proposals.notProposed(refs[0]!);
  expect(rejected).toEqual(['a', 'b']);
});

describe('while the previous proposal is uncommitted', () => {
  /** One entry is in flight and three are queued. */
  async function withQueuedBodies() {
    const harness = setup();
    for (const name of ['0', '1', '2', '3']) {
      harness.proposals.add([body(name)]);
      await turn();
    }
    expect(harness.proposed).toEqual([['0']]);
    return harness;
  }

  it('batches new bodies and proposes them on commit', async () => {
    const { proposals, proposed } = await withQueuedBodies();
    proposals.committed(0);
    expect(proposed).toHaveLength(1);
    proposals.committed(1);
    expect(proposed).toEqual([['0'], ['1', '2', '3']]);
    proposals.committed(4);
    proposals.add([body('4')]);
    await turn();
    expect(proposed).toEqual([['0'], ['1', '2', '3'], ['4']]);
  });

  it('holds bodies for at most one tick', async () => {
    const { proposals, proposed } = await withQueuedBodies();
    proposals.release();
    expect(proposed).toEqual([['0'], ['1', '2', '3']]);
    proposals.release();
    expect(proposed).toHaveLength(2);
  });

  it('holds nothing while commits take longer than a tick', async () => {
    const { proposals, proposed, last } = setup();
    const add = async (name: string) => {
      proposals.add([body(name)]);
      await turn();
    };
    await add('0');
    proposals.release();
    proposals.release();
    proposals.committed(last());
    for (const name of ['1', '2']) await add(name);
    expect(proposed).toEqual([['0'], ['1'], ['2']]);
    proposals.committed(last());
    for (const name of ['3', '4']) await add(name);
    expect(proposed).toEqual([['0'], ['1'], ['2'], ['3']]);
  });

  it('does not propose twice or synchronously if the commit precedes the scheduled flush', async () => {
    const { proposals, proposed, last } = setup();
    proposals.add([body('0')]);
    await turn();
    proposals.add([body('1')]);
    proposals.committed(last());
    expect(proposed).toEqual([['0']]);
    await turn();
    expect(proposed).toEqual([['0'], ['1']]);
  });
});

it('does not wait for a proposal from before a leader change', async () => {
  const { proposals, proposed } = setup();
  proposals.add([body('1')]);
  await turn();
  proposals.leaderChanged();
  proposals.add([body('2')]);
  await turn();
  expect(proposed).toEqual([['1'], ['2']]);
});

it('does not wait for a rejected proposal', async () => {
  const proposed: string[][] = [];
  const proposals = new ProposalBatcher((ref, bodies) => {
    proposed.push(sessionsOf(bodies));
    proposals.notProposed(ref);
  });
  for (const name of ['1', '2']) {
    proposals.add([body(name)]);
    await turn();
  }
  expect(proposed).toEqual([['1'], ['2']]);
});
