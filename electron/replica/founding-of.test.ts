import { expect, it } from 'vitest';
import type { Founding } from './envelope.ts';
import { StateError } from './errors.ts';
import { foundingOf } from './founding-of.ts';
import { Machine } from './machine.ts';

const founding: Founding = {
  v: 1,
  clusterId: 'f00df00df00d',
  epoch: 0,
  shop: 'Northside',
  members: [{ id: 'a', name: 'Office', link: { host: '127.0.0.1', port: 7100 }, http: null }],
};
const configuration = { voters: ['a'], outgoing: [], learners: [] };
const first = {
  index: 1,
  term: 1,
  payload: { kind: 'configuration', configuration, data: JSON.stringify(founding) },
} as const;

/** A fake storage with the given entries and snapshot records. */
function holding(entries: readonly (typeof first)[], snapshot: readonly string[] | null) {
  return {
    opened: {
      hardState: { term: 1, vote: null, commit: 0 },
      snapshot: snapshot === null ? null : { index: 1, term: 1, configuration },
      entries,
      damaged: false,
      findings: [],
    },
    async *readSnapshot() {
      if (snapshot !== null) yield await Promise.resolve(snapshot);
    },
  };
}

it("reads the record from the first log entry", async () => {
  expect(await foundingOf(holding([first], null))).toEqual(founding);
});

it("reads the record from a snapshot", async () => {
  const machine = new Machine();
  machine.apply(first);
  expect(await foundingOf(holding([], [...machine.freeze().records]))).toEqual(founding);
});

it("returns null for empty storage", async () => {
  expect(await foundingOf(holding([], null))).toBeNull();
  expect(await foundingOf(holding([], []))).toBeNull();
});

it("rejects an invalid snapshot header", async () => {
  await expect(foundingOf(holding([], ['["state",{"v":1}]']))).rejects.toBeInstanceOf(StateError);
});
