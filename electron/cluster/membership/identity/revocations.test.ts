import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { createKeyStore, type KeyStore, NewerIdentityError } from './key-store.ts';
import { RevocationCache } from './revocations.ts';
import type { TrustState } from './trust.ts';

const keyOf = (id: string) => id.repeat(43);
const ROW = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };

/** Each letter stands for one workstation or CA. */
const roster = (members: string, removed: string, authorities: string): TrustState => ({
  members: Array.from(members, (id) => ({ ...ROW, id, name: id, key: keyOf(id) })),
  tombstones: Array.from(removed, (id) => ({ id, name: id, key: keyOf(id), reason: 'removed', at: 0 })),
  authorities: Array.from(authorities, (certificate, generation) => ({
    generation,
    certificate,
    tombstones: generation,
  })),
});

const ids = (rows: readonly { id: string }[]) =>
  rows
    .map(({ id }) => id)
    .sort()
    .join('');
const summarise = ({ members, tombstones, authorities }: TrustState) => ({
  members: ids(members),
  removed: ids(tombstones),
  authorities: authorities.map(({ certificate }) => certificate).join(''),
});

const open = (store: KeyStore) => RevocationCache.open(store, (cause) => expect.unreachable(String(cause)));

/** Applies the rosters, then reopens the cache as after a restart. */
async function restartedAfter(...rosters: readonly TrustState[]) {
  const store = createKeyStore(await createTempDir());
  const before = await open(store);
  for (const state of rosters) before.update(state);
  await before.flush();
  return { store, removals: await open(store) };
}

const INITIAL = roster('ab', '', 'X');
const HISTORY = [INITIAL, roster('abc', '', 'X'), roster('ac', 'b', 'X'), roster('ac', 'b', 'XY')];

it('stores nothing if no member was ever removed', async () => {
  const { store, removals } = await restartedAfter(INITIAL, roster('abc', '', 'X'));
  expect(await store.readRemovals()).toBeNull();
  expect(removals.trustState(INITIAL)).toBe(INITIAL);
});

it('keeps revocations, members and the newest CA during log replay, without rewriting the file', async () => {
  const { store, removals } = await restartedAfter(...HISTORY);
  const write = vi.spyOn(store, 'writeRemovals');
  for (const past of HISTORY) {
    removals.update(past);
    const { members, ...rest } = summarise(removals.trustState(past));
    expect(rest).toEqual({ removed: 'b', authorities: 'XY' });
    expect(members).toContain('c');
  }
  await removals.flush();
  expect(write).not.toHaveBeenCalled();
});

it('follows the log once it passes the cached state', async () => {
  const { removals } = await restartedAfter(...HISTORY);
  expect(summarise(removals.trustState(roster('acd', 'b', 'XY'))).members).toBe('acd');
  const later = roster('ad', 'bc', 'XY');
  expect(removals.trustState(later)).toBe(later);
  removals.update(later);
  expect(summarise(removals.trustState(INITIAL)).removed).toBe('bc');
  await removals.flush();
});

it('follows a diverged log, so that members admitted under its CA are trusted', async () => {
  const { store, removals } = await restartedAfter(...HISTORY, roster('a', 'bc', 'XYZ'));
  const other = roster('ac', 'b', 'XQ');
  removals.update(other);
  await removals.flush();
  expect(summarise((await open(store)).trustState(other))).toEqual(summarise(other));
});

it('reports a failed write and retries on the next update', async () => {
  const store = createKeyStore(await createTempDir());
  const full = new Error('the disk is full');
  const onError = vi.fn();
  vi.spyOn(store, 'writeRemovals').mockRejectedValueOnce(full);
  const removals = await RevocationCache.open(store, onError);
  removals.update(roster('a', 'b', 'X'));
  await removals.flush();
  expect(onError.mock.calls).toEqual([[full]]);
  removals.update(roster('ad', 'b', 'X'));
  await removals.flush();
  expect(summarise((await open(store)).trustState(INITIAL)).removed).toBe('b');
});

async function storeWith(text: string): Promise<KeyStore> {
  const directory = await createTempDir();
  const store = createKeyStore(directory);
  await store.writeRemovals(INITIAL);
  await writeFile(join(directory, 'identity', 'removals.json'), text);
  return store;
}

it('reports a corrupt file and rebuilds it from the log', async () => {
  const store = await storeWith('{"format":1}');
  const onError = vi.fn();
  const removals = await RevocationCache.open(store, onError);
  expect(String(onError.mock.lastCall)).toMatch(/removals\.json is damaged/);
  removals.update(roster('a', 'b', 'X'));
  await removals.flush();
  expect(summarise((await open(store)).trustState(INITIAL)).removed).toBe('b');
});

it('rejects a file from a newer version', async () => {
  await expect(open(await storeWith('{"format":2}'))).rejects.toThrow(NewerIdentityError);
});
