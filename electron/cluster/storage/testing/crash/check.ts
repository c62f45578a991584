/** Opens a crashed data directory and compares it with the model. */
import { isDeepStrictEqual } from 'node:util';
import type { Entry } from '../../../raft/types.ts';
import { openStorage } from '../../open.ts';
import { recordsOf } from '../../storage.fixture.ts';
import type { Storage } from '../../types.ts';
import { type Expectation, possibleStates, toOpenedState } from './model.ts';
import { OPTIONS, recordOf } from './workload.ts';

/** The recovered state breaks the durability guarantee. */
export class DataLossError extends Error {
  override readonly name = 'DataLossError';
}

type OpenedState = ReturnType<typeof toOpenedState>;

/**
 * @param then with `append`, also appends an entry and checks the state again after reopening
 * @throws DataLossError, or StorageError if the directory does not open
 */
export async function checkRecovery(
  directory: string,
  expectation: Expectation,
  then: 'append' | 'readOnly' = 'append',
): Promise<void> {
  const found = await withOpenStorage(directory, async (storage) => {
    const { warnings, ...actual } = storage.opened;
    const expected = possibleStates(expectation).map(toOpenedState);
    if (!expected.some((allowed) => isDeepStrictEqual(allowed, actual)))
      throw new DataLossError(
        `recovered ${formatState(actual)}, expected one of ${expected.map(formatState).join(' | ')}`,
      );
    if (warnings.length > 0 && !actual.damaged)
      throw new DataLossError(`found ${warnings.map(({ message }) => message).join(' ')}`);
    const records = await recordsOf(storage);
    const wanted = actual.snapshot === null ? [] : [recordOf(actual.snapshot)];
    if (!isDeepStrictEqual(records, wanted))
      throw new DataLossError(`the snapshot holds ${records.join(', ')}`);
    if (then === 'append') await storage.append(nextAppend(actual));
    return actual;
  });
  if (then === 'readOnly') return;
  const { hardState, entries } = nextAppend(found);
  await withOpenStorage(directory, (storage) => {
    const reopened = { ...storage.opened, warnings: [] };
    const wanted = { ...found, warnings: [], hardState, entries: [...found.entries, ...entries] };
    if (!isDeepStrictEqual(reopened, wanted))
      throw new DataLossError(
        `after an append got ${formatState(reopened)}, expected ${formatState(wanted)}`,
      );
    return Promise.resolve();
  });
}

async function withOpenStorage<T>(directory: string, work: (storage: Storage) => Promise<T>): Promise<T> {
  const storage = await openStorage(directory, OPTIONS);
  try {
    return await work(storage);
  } finally {
    await storage.close();
  }
}

function nextAppend({ hardState, snapshot, entries }: OpenedState) {
  const index = (entries.at(-1)?.index ?? snapshot?.index ?? 0) + 1;
  const term = hardState.term + 1;
  const entry: Entry = { index, term, payload: { kind: 'noop' } };
  return { hardState: { ...hardState, term, vote: null }, firstIndex: index, entries: [entry] };
}

function formatState({ hardState, snapshot, entries, damaged }: OpenedState): string {
  const { term, vote, commit } = hardState;
  const log = entries.map((entry) => `${entry.index}/${entry.term}`).join(' ');
  const base = snapshot === null ? '' : `snapshot ${snapshot.index}/${snapshot.term} `;
  return `[t${term} ${vote ?? '-'} c${commit} ${base}${log}${damaged ? ' damaged' : ''}]`;
}
