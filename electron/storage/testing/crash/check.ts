/** Opens a crashed data directory and compares it with the model. */
import { isDeepStrictEqual } from 'node:util';
import type { Entry } from '../../../raft/types.ts';
import { openStorage } from '../../open.ts';
import { recordsOf } from '../../storage.fixture.ts';
import type { Storage } from '../../types.ts';
import { type Known, possible, shown } from './known.ts';
import { OPTIONS, recordOf } from './life.ts';

/** The recovered state breaks the durability guarantee. */
export class Lost extends Error {
  override readonly name = 'DataLossError';
}

type Shown = ReturnType<typeof shown>;

/**
 * @param then with `goOn`, also appends an entry and checks the state again after reopening
 * @throws DataLossError, or StorageError if the directory does not open
 */
export async function check(
  directory: string,
  known: Known,
  then: 'goOn' | 'as it is' = 'goOn',
): Promise<void> {
  const found = await opened(directory, async (storage) => {
    const { findings, ...what } = storage.opened;
    const expected = possible(known).map(shown);
    if (!expected.some((one) => isDeepStrictEqual(one, what)))
      throw new Lost(`recovered ${brief(what)}, expected one of ${expected.map(brief).join(' | ')}`);
    if (findings.length > 0 && !what.damaged)
      throw new Lost(`found ${findings.map(({ message }) => message).join(' ')}`);
    const records = await recordsOf(storage);
    const wanted = what.snapshot === null ? [] : [recordOf(what.snapshot)];
    if (!isDeepStrictEqual(records, wanted)) throw new Lost(`the snapshot holds ${records.join(', ')}`);
    if (then === 'goOn') await storage.append(next(what));
    return what;
  });
  if (then === 'as it is') return;
  const { hardState, entries } = next(found);
  await opened(directory, (storage) => {
    const again = { ...storage.opened, findings: [] };
    const wanted = { ...found, findings: [], hardState, entries: [...found.entries, ...entries] };
    if (!isDeepStrictEqual(again, wanted))
      throw new Lost(`after an append got ${brief(again)}, expected ${brief(wanted)}`);
    return Promise.resolve();
  });
}

async function opened<T>(directory: string, work: (storage: Storage) => Promise<T>): Promise<T> {
  const storage = await openStorage(directory, OPTIONS);
  try {
    return await work(storage);
  } finally {
    await storage.close();
  }
}

function next({ hardState, snapshot, entries }: Shown) {
  const index = (entries.at(-1)?.index ?? snapshot?.index ?? 0) + 1;
  const term = hardState.term + 1;
  const entry: Entry = { index, term, payload: { kind: 'noop' } };
  return { hardState: { ...hardState, term, vote: null }, firstIndex: index, entries: [entry] };
}

function brief({ hardState, snapshot, entries, damaged }: Shown): string {
  const { term, vote, commit } = hardState;
  const log = entries.map((entry) => `${entry.index}/${entry.term}`).join(' ');
  const base = snapshot === null ? '' : `snapshot ${snapshot.index}/${snapshot.term} `;
  return `[t${term} ${vote ?? '-'} c${commit} ${base}${log}${damaged ? ' damaged' : ''}]`;
}
