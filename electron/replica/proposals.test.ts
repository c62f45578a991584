import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Proposal } from './envelope.ts';
import { Proposals } from './proposals.ts';

const sessionsOf = (bodies: readonly Proposal[]) =>
  bodies.map((body) => ('session' in body ? body.session : ''));
const body = (session: string): Proposal => ({ type: 'open', node: 'a', session });

/** A batcher whose fake core appends one entry per body and records the proposals. */
function leading() {
  const proposed: string[][] = [];
  let last = 0;
  const proposals = new Proposals((ref, bodies) => {
    proposed.push(sessionsOf(bodies));
    last += bodies.length;
    proposals.proposed(ref, last);
  });
  return { proposals, proposed, last: () => last };
}

it("batches bodies from one event loop turn in order, never synchronously", async () => {
  const { proposals, proposed } = leading();
  proposals.add([body('1'), body('2')]);
  proposals.add([body('3')]);
  expect(proposed).toEqual([]);
  await turn();
  expect(proposed).toEqual([['1', '2', '3']]);
});

it("reports a rejection once to each submitter in that proposal only", async () => {
  const told: string[] = [];
  const refs: number[] = [];
  const proposals = new Proposals((ref) => refs.push(ref));
  for (const name of ['a', 'b']) proposals.add([body(name)], () => told.push(name));
  await turn();
  proposals.add([body('c')], () => told.push('c'));
  await turn();
  proposals.proposed(refs[1]!, 3);
  proposals.notProposed(refs[1]!);
  proposals.notProposed(refs[0]!);
  proposals.notProposed(refs[0]!);
  expect(told).toEqual(['a', 'b']);
});

describe("while the previous proposal is uncommitted", () => {
  /** One entry is in flight and three are queued. */
  async function held() {
    const made = leading();
    for (const name of ['0', '1', '2', '3']) {
      made.proposals.add([body(name)]);
      await turn();
    }
    expect(made.proposed).toEqual([['0']]);
    return made;
  }

  it("batches new bodies and proposes them on commit", async () => {
    const { proposals, proposed } = await held();
    proposals.committed(0);
    expect(proposed).toHaveLength(1);
    proposals.committed(1);
    expect(proposed).toEqual([['0'], ['1', '2', '3']]);
    proposals.committed(4);
    proposals.add([body('4')]);
    await turn();
    expect(proposed).toEqual([['0'], ['1', '2', '3'], ['4']]);
  });

  it("holds bodies for at most one tick", async () => {
    const { proposals, proposed } = await held();
    proposals.release();
    expect(proposed).toEqual([['0'], ['1', '2', '3']]);
    proposals.release();
    expect(proposed).toHaveLength(2);
  });

  it("holds nothing while commits take longer than a tick", async () => {
    const { proposals, proposed, last } = leading();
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

  it("does not propose twice or synchronously if the commit precedes the scheduled flush", async () => {
    const { proposals, proposed, last } = leading();
    proposals.add([body('0')]);
    await turn();
    proposals.add([body('1')]);
    proposals.committed(last());
    expect(proposed).toEqual([['0']]);
    await turn();
    expect(proposed).toEqual([['0'], ['1']]);
  });
});

it("does not wait for a proposal from before a leader change", async () => {
  const { proposals, proposed } = leading();
  proposals.add([body('1')]);
  await turn();
  proposals.leaderChanged();
  proposals.add([body('2')]);
  await turn();
  expect(proposed).toEqual([['1'], ['2']]);
});

it("does not wait for a rejected proposal", async () => {
  const proposed: string[][] = [];
  const proposals = new Proposals((ref, bodies) => {
    proposed.push(sessionsOf(bodies));
    proposals.notProposed(ref);
  });
  for (const name of ['1', '2']) {
    proposals.add([body(name)]);
    await turn();
  }
  expect(proposed).toEqual([['1'], ['2']]);
});
