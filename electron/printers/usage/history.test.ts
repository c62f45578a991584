import { expect, it } from 'vitest';
import { type DatedEntry, entriesToImport, MAX_ENTRIES } from './history.ts';

it('imports nothing again once new runs have pushed the last imported one out of a full list', () => {
  const entries = Array.from(
    { length: MAX_ENTRIES },
    (_, n) => ({ key: `${n}`, endedAt: 10_000 - n }) as DatedEntry,
  );
  const history = { since: 10_000, keys: [], importSince: 0 };
  expect(entriesToImport(entries, { ...history, importedKey: null })).toHaveLength(MAX_ENTRIES);
  expect(entriesToImport(entries, { ...history, importedKey: `${MAX_ENTRIES}` })).toHaveLength(0);
});
