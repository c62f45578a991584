import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Proposal } from './envelope.ts';
import { Proposals } from './proposals.ts';

const sessionsOf = (bodies: readonly Proposal[]) =>
  bodies.map((body) => ('session' in body ? body.session : ''));
const body = (session: string): Proposal => ({ type: 'open', node: 'a', session });

/** Proposals whose core appends one entry for each body, and what was proposed. */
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

it('makes one proposal of all that arrive in one turn, in their order, and none within the call', async () => {
  const { proposals, proposed } = leading();
  proposals.add([body('1'), body('2')]);
  proposals.add([body('3')]);
  expect(proposed).toEqual([]);
  await turn();
  expect(proposed).toEqual([['1', '2', '3']]);
});

it('tells of a refusal everybody whose bodies were in it, once, and nobody else', async () => {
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

describe('while what was proposed before is not committed', () => {
  /** One entry is under way, and three wait. */
  async function held() {
    const made = leading();
    for (const name of ['0', '1', '2', '3']) {
      made.proposals.add([body(name)]);
      await turn();
    }
    expect(made.proposed).toEqual([['0']]);
    return made;
  }

  it('all that arrives becomes one proposal, made as soon as it is', async () => {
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

  it('nothing waits for longer than a tick: the disks of a majority may be slow', async () => {
    const { proposals, proposed } = await held();
    proposals.release();
    expect(proposed).toEqual([['0'], ['1', '2', '3']]);
    proposals.release();
    expect(proposed).toHaveLength(2);
  });

  it('nothing waits where that took longer than a tick the last time, until it is quicker again', async () => {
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

  it('nothing is proposed twice or in the call, when it is before anybody looked', async () => {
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

it('waits for nothing that an earlier leader proposed', async () => {
  const { proposals, proposed } = leading();
  proposals.add([body('1')]);
  await turn();
  proposals.leaderChanged();
  proposals.add([body('2')]);
  await turn();
  expect(proposed).toEqual([['1'], ['2']]);
});

it('waits for nothing that was refused', async () => {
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
