import { expect, it } from 'vitest';
import { type DatedEntry, entriesToImport, isForeign, MAX_ENTRIES, withRepeats } from './history.ts';

it('imports nothing again once new runs have pushed the last imported one out of a full list', () => {
  const entries = Array.from(
    { length: MAX_ENTRIES },
    (_, n) => ({ key: `${n}`, endedAt: 10_000 - n }) as DatedEntry,
  );
  const history = { since: 10_000, keys: [], importSince: 0 };
  expect(entriesToImport(entries, { ...history, importedKey: null })).toHaveLength(MAX_ENTRIES);
  expect(entriesToImport(entries, { ...history, importedKey: `${MAX_ENTRIES}` })).toHaveLength(0);
});

it("knows a lookalike's history by an entry that is recorded there, unless both were cloned with it", () => {
  const entries = ['new', 'cloned'].map((key) => ({ key, runId: key }) as DatedEntry);
  expect(isForeign(entries, entries, [], ['new'])).toBe(true);
  expect(isForeign(entries, entries.slice(0, 1), ['cloned'], ['cloned'])).toBe(false);
});

it('adds no runs for a renamed file, whose count there was no time for', () => {
  const entry = {
    file: 'new name',
    key: 'k',
    outcome: 'done',
    endedAt: 5_000_000,
    durationSeconds: 600,
    successes: 40,
  } as DatedEntry;
  expect(withRepeats(entry, [], 5_000_000)).toEqual([entry]);
});
