import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { emptyPlace } from '../../testing/place.ts';
import { createKeyStore, type KeyStore, NewerIdentityError } from './key-store.ts';
import { Removals } from './removals.ts';
import type { Believed } from './trust.ts';

const keyOf = (id: string) => id.repeat(43);
const ROW = { addresses: [], http: null, admittedAt: 0, pinned: false, leaving: null, boot: null };

/** Each letter stands for one workstation or CA. */
const roster = (members: string, removed: string, authorities: string): Believed => ({
  members: Array.from(members, (id) => ({ ...ROW, id, name: id, key: keyOf(id) })),
  tombstones: Array.from(removed, (id) => ({ id, name: id, key: keyOf(id), why: 'removed', at: 0 })),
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
const told = ({ members, tombstones, authorities }: Believed) => ({
  members: ids(members),
  removed: ids(tombstones),
  authorities: authorities.map(({ certificate }) => certificate).join(''),
});

const open = (store: KeyStore) => Removals.open(store, (cause) => expect.unreachable(String(cause)));

/** Applies the rosters, then reopens the cache as after a restart. */
async function restartedAfter(...rosters: readonly Believed[]) {
  const store = createKeyStore(await emptyPlace());
  const before = await open(store);
  for (const each of rosters) before.note(each);
  await before.written();
  return { store, removals: await open(store) };
}

const FOUNDED = roster('ab', '', 'X');
const PAST = [FOUNDED, roster('abc', '', 'X'), roster('ac', 'b', 'X'), roster('ac', 'b', 'XY')];

it("stores nothing if no member was ever removed", async () => {
  const { store, removals } = await restartedAfter(FOUNDED, roster('abc', '', 'X'));
  expect(await store.readRemovals()).toBeNull();
  expect(removals.believed(FOUNDED)).toBe(FOUNDED);
});

it("keeps revocations, members and the newest CA during log replay, without rewriting the file", async () => {
  const { store, removals } = await restartedAfter(...PAST);
  const write = vi.spyOn(store, 'writeRemovals');
  for (const past of PAST) {
    removals.note(past);
    const { members, ...rest } = told(removals.believed(past));
    expect(rest).toEqual({ removed: 'b', authorities: 'XY' });
    expect(members).toContain('c');
  }
  await removals.written();
  expect(write).not.toHaveBeenCalled();
});

it("follows the log once it passes the cached state", async () => {
  const { removals } = await restartedAfter(...PAST);
  expect(told(removals.believed(roster('acd', 'b', 'XY'))).members).toBe('acd');
  const later = roster('ad', 'bc', 'XY');
  expect(removals.believed(later)).toBe(later);
  removals.note(later);
  expect(told(removals.believed(FOUNDED)).removed).toBe('bc');
  await removals.written();
});

it("follows a diverged log, so that members admitted under its CA are trusted", async () => {
  const { store, removals } = await restartedAfter(...PAST, roster('a', 'bc', 'XYZ'));
  const other = roster('ac', 'b', 'XQ');
  removals.note(other);
  await removals.written();
  expect(told((await open(store)).believed(other))).toEqual(told(other));
});

it("reports a failed write and retries on the next update", async () => {
  const store = createKeyStore(await emptyPlace());
  const [full, failed] = [new Error('the disk is full'), vi.fn()];
  vi.spyOn(store, 'writeRemovals').mockRejectedValueOnce(full);
  const removals = await Removals.open(store, failed);
  removals.note(roster('a', 'b', 'X'));
  await removals.written();
  expect(failed.mock.calls).toEqual([[full]]);
  removals.note(roster('ad', 'b', 'X'));
  await removals.written();
  expect(told((await open(store)).believed(FOUNDED)).removed).toBe('b');
});

async function storeWith(text: string): Promise<KeyStore> {
  const directory = await emptyPlace();
  const store = createKeyStore(directory);
  await store.writeRemovals(FOUNDED);
  await writeFile(join(directory, 'identity', 'removals.json'), text);
  return store;
}

it("reports a corrupt file and rebuilds it from the log", async () => {
  const [store, failed] = [await storeWith('{"format":1}'), vi.fn()];
  const removals = await Removals.open(store, failed);
  expect(String(failed.mock.lastCall)).toMatch(/removals\.json is damaged/);
  removals.note(roster('a', 'b', 'X'));
  await removals.written();
  expect(told((await open(store)).believed(FOUNDED)).removed).toBe('b');
});

it("rejects a file from a newer version", async () => {
  await expect(open(await storeWith('{"format":2}'))).rejects.toThrow(NewerIdentityError);
});
