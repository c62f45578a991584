import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  ConfigurationHistory,
  isMember,
  isQuorum,
  isSoleVoter,
  isVoter,
  peersOf,
  quorumIndex,
  votersOf,
} from './configuration.ts';
import type { Configuration, Entry, NodeId } from './types.ts';

const NODES: readonly NodeId[] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const joint: Configuration = { voters: ['a', 'd', 'e'], outgoing: ['a', 'b', 'c'], learners: ['b', 'l'] };
const ids = fc.uniqueArray(fc.constantFrom(...NODES), { minLength: 1, maxLength: 5 });
const anyConfiguration = fc
  .record({ voters: ids, outgoing: fc.oneof(fc.constant([]), ids) })
  .map((halves) => ({ ...halves, learners: [] }));
const majorityOf = (half: readonly NodeId[], agree: ReadonlySet<NodeId>) =>
  2 * half.filter((id) => agree.has(id)).length > half.length;

describe('quorum', () => {
  it('requires a majority of both halves of a joint configuration (Raft §6)', () => {
    const agree = (...agreeing: NodeId[]) => isQuorum(joint, (id) => agreeing.includes(id));
    expect(agree('a', 'd')).toBe(false);
    expect(agree('a', 'b')).toBe(false);
    expect(agree('d', 'e')).toBe(false);
    expect(agree('a', 'b', 'd')).toBe(true);
    expect(agree('b', 'c', 'd', 'e')).toBe(true);
  });

  it('counts each voter once and ignores learners', () => {
    const plain = { voters: ['a', 'b', 'c'], outgoing: [], learners: ['l', 'm', 'n'] };
    expect(isQuorum(plain, (id) => id !== 'b' && id !== 'c')).toBe(false);
  });

  it('is impossible without voters', () => {
    expect(isQuorum({ voters: [], outgoing: [], learners: ['a'] }, () => true)).toBe(false);
  });

  it('intersects every other quorum', async () => {
    const subset = fc.uniqueArray(fc.constantFrom(...NODES));
    await fc.assert(
      fc.property(anyConfiguration, subset, subset, (configuration, one, other) => {
        const these = new Set(one);
        const those = new Set(other);
        const quorum = isQuorum(configuration, (id) => these.has(id));
        const { voters, outgoing } = configuration;
        expect(quorum).toBe(
          majorityOf(voters, these) && (outgoing.length === 0 || majorityOf(outgoing, these)),
        );
        if (quorum && isQuorum(configuration, (id) => those.has(id)))
          expect([...voters, ...outgoing].some((id) => these.has(id) && those.has(id))).toBe(true);
      }),
    );
  });

  it('exists up to the quorum index and no further', async () => {
    await fc.assert(
      fc.property(anyConfiguration, fc.array(fc.nat(9), { minLength: 8, maxLength: 8 }), (known, matches) => {
        const matchOf = (id: NodeId) => matches[NODES.indexOf(id)] ?? 0;
        const index = quorumIndex(known, matchOf);
        expect(isQuorum(known, (id) => matchOf(id) >= index)).toBe(true);
        expect(isQuorum(known, (id) => matchOf(id) >= index + 1)).toBe(false);
      }),
    );
  });
});

describe('members', () => {
  it('include both halves and the learners, without duplicates', () => {
    expect(votersOf(joint)).toEqual(['a', 'd', 'e', 'b', 'c']);
    expect(peersOf(joint, 'd')).toEqual(['a', 'e', 'b', 'c', 'l']);
    expect(['a', 'b', 'e', 'l', 'x'].map((id) => isVoter(joint, id))).toEqual([
      true,
      true,
      true,
      false,
      false,
    ]);
    expect(['a', 'b', 'e', 'l', 'x'].map((id) => isMember(joint, id))).toEqual([
      true,
      true,
      true,
      true,
      false,
    ]);
  });

  it('isSoleVoter requires that neither half has another voter', () => {
    const sole = (voters: NodeId[], outgoing: NodeId[] = []) =>
      isSoleVoter({ voters, outgoing, learners: ['l'] }, 'a');
    expect(sole(['a'])).toBe(true);
    expect(sole(['a', 'b'])).toBe(false);
    expect(sole(['a'], ['a', 'b'])).toBe(false);
    expect(sole(['b'])).toBe(false);
    expect(sole([])).toBe(false);
  });
});

describe('ConfigurationHistory', () => {
  const withVoters = (...voters: NodeId[]): Configuration => ({ voters, outgoing: [], learners: [] });
  const entry = (index: number, configuration: Configuration): Entry => ({
    index,
    term: 1,
    payload: { kind: 'configuration', configuration, data: `at ${index}` },
  });
  const known = () => {
    const configurations = new ConfigurationHistory(withVoters('a'), null);
    configurations.appended([entry(2, withVoters('b')), entry(5, withVoters('c'))]);
    return configurations;
  };

  it('uses the latest configuration, committed or not, and rolls back on truncation', () => {
    const configurations = known();
    expect(configurations.newest).toEqual({ index: 5, configuration: withVoters('c'), data: 'at 5' });
    configurations.truncatedFrom(5);
    expect(configurations.newest.configuration).toEqual(withVoters('b'));
    configurations.truncatedFrom(1);
    expect(configurations.newest).toMatchObject({ index: 0, configuration: withVoters('a') });
  });

  it('keeps the configuration at the snapshot index on compaction', () => {
    const configurations = known();
    configurations.compacted({ index: 4, term: 1, configuration: withVoters('b') });
    configurations.truncatedFrom(5);
    expect(configurations.newest).toMatchObject({ index: 2, configuration: withVoters('b') });
  });

  it('adopts the configuration of an installed snapshot', () => {
    const configurations = known();
    configurations.reset({ index: 9, term: 2, configuration: withVoters('d') });
    expect(configurations.newest).toMatchObject({ index: 9, configuration: withVoters('d') });
    expect(configurations.inPlay(9)).toEqual([withVoters('d')]);
  });

  it('lists the configuration at the commit index and all later ones', () => {
    expect(known().inPlay(1)).toEqual([withVoters('a'), withVoters('b'), withVoters('c')]);
    expect(known().inPlay(2)).toEqual([withVoters('b'), withVoters('c')]);
    expect(known().inPlay(4)).toEqual([withVoters('b'), withVoters('c')]);
    expect(known().inPlay(5)).toEqual([withVoters('c')]);
  });
});
