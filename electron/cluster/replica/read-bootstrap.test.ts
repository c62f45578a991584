import { expect, it } from 'vitest';
import type { BootstrapRecord } from './state-machine/envelope.ts';
import { StateError } from './errors.ts';
import { readBootstrapRecord } from './read-bootstrap.ts';
import { StateMachine } from './state-machine/state-machine.ts';

const bootstrap: BootstrapRecord = {
  clusterId: 'f00df00df00d',
  epoch: 0,
  shop: 'Northside',
  members: [{ id: 'a', name: 'Office', peerAddress: { host: '127.0.0.1', port: 7100 }, http: null }],
};
const configuration = { voters: ['a'], outgoing: [], learners: [] };
const first = {
  index: 1,
  term: 1,
  payload: { kind: 'configuration', configuration, data: JSON.stringify(bootstrap) },
} as const;

/** A fake storage with the given entries and snapshot records. */
function storageWith(entries: readonly (typeof first)[], snapshot: readonly string[] | null) {
  return {
    opened: {
      hardState: { term: 1, vote: null, commit: 0 },
      snapshot: snapshot === null ? null : { index: 1, term: 1, configuration },
      entries,
      damaged: false,
      warnings: [],
    },
    async *readSnapshot() {
      if (snapshot !== null) yield await Promise.resolve(snapshot);
    },
  };
}

it('reads the record from the first log entry', async () => {
  expect(await readBootstrapRecord(storageWith([first], null))).toEqual(bootstrap);
});

it('reads the record from a snapshot', async () => {
  const machine = new StateMachine();
  machine.apply(first);
  expect(await readBootstrapRecord(storageWith([], [...machine.freeze().records]))).toEqual(bootstrap);
});

it('returns null for empty storage', async () => {
  expect(await readBootstrapRecord(storageWith([], null))).toBeNull();
  expect(await readBootstrapRecord(storageWith([], []))).toBeNull();
});

it('rejects an invalid snapshot header', async () => {
  await expect(readBootstrapRecord(storageWith([], ['["state",{}]']))).rejects.toBeInstanceOf(StateError);
});
