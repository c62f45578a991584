import { beforeEach, describe, expect, it, vi } from 'vitest';
import { printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { createSolo } from '../../test/support/solo.ts';
import type { ChangeBatch, Watcher, Workstation } from '../../api/workstation-interface.ts';
import { type Frame, ChangeBuffer, DEFAULT_BUFFER_LIMITS } from './change-buffer.ts';
import { job } from './testing/tables.ts';

let watcher: Watcher;
let index: number;
const workstation = {
  shop: new ShopFixture(),
  get appliedIndex() {
    return index;
  },
  watch(next: Watcher) {
    watcher = next;
    return () => (watcher = { changes: () => undefined, reset: () => undefined });
  },
} as unknown as Workstation;

beforeEach(() => {
  index = 10;
});

const batch = (from: number, to: number, count = 1): ChangeBatch => ({
  from,
  to,
  appends: [],
  changes: Array.from({ length: count }, (_, n) => ({ table: 'jobs', id: `J${n}`, entity: job(`J${n}`) })),
});
const put = (...value: Parameters<typeof batch>) => {
  index = value[1];
  watcher.changes(batch(...value));
};
const dataOf = (frame: Frame | null | 'gone') => {
  if (frame === null || frame === 'gone') return frame;
  const [, data = ''] = /^id: \d+\nevent: change\ndata: (.*)\n\n$/.exec(frame.bytes.toString()) ?? [];
  const { archived, ...rest } = JSON.parse(data) as Record<string, unknown>;
  return { ...rest, appends: archived };
};

describe('ChangeBuffer', () => {
  it('returns consecutive batches from the starting index', () => {
    const buffer = new ChangeBuffer(workstation);
    put(10, 11);
    put(11, 15);
    expect(dataOf(buffer.next(10))).toEqual(batch(10, 11));
    expect(dataOf(buffer.next(11))).toEqual(batch(11, 15));
    expect(buffer.next(15)).toBeNull();
    expect([9, 10, 11, 12, 15, 16].map((at) => buffer.canResumeFrom(at))).toEqual([
      false,
      true,
      true,
      false,
      true,
      false,
    ]);
  });

  it('skips indexes that were applied before it was created', () => {
    const buffer = new ChangeBuffer(workstation);
    put(8, 10);
    put(9, 12);
    expect(buffer.next(9)).toBe('gone');
    expect(dataOf(buffer.next(10))).toMatchObject({ from: 10, to: 12 });
  });

  it('evicts batches over the change limit', () => {
    const buffer = new ChangeBuffer(workstation, { changes: 100, bytes: 1e9 });
    for (let at = 10; at < 5_000; at += 1) put(at, at + 1, 2);
    expect(buffer.next(4_949)).toBe('gone');
    expect(dataOf(buffer.next(4_950))).toMatchObject({ from: 4_950 });
  });

  it('evicts batches over the byte limit', () => {
    const buffer = new ChangeBuffer(workstation, { changes: 1e9, bytes: 100_000 });
    for (let at = 10; at < 1_000; at += 1) put(at, at + 1);
    let bytes = 0;
    let at = 999;
    for (let frame = buffer.next(at); frame !== 'gone'; frame = buffer.next((at -= 1)))
      bytes += frame?.bytes.length ?? 0;
    expect(bytes).toBeGreaterThan(90_000);
    expect(bytes).toBeLessThan(101_000);
  });

  it('delivers a large batch in order once it is serialised', async () => {
    const buffer = new ChangeBuffer(workstation);
    let notified = 0;
    buffer.listen(() => (notified += 1));
    put(10, 11, 1_000);
    put(11, 12);
    // Readers wait for serialisation instead of being reset.
    expect([buffer.index, buffer.canResumeFrom(10), buffer.next(10)]).toEqual([12, true, null]);
    await vi.waitFor(() => expect(dataOf(buffer.next(10))).toEqual(batch(10, 11, 1_000)));
    expect(notified).toBe(3);
  });

  it('serialises lazily and only once', () => {
    const buffer = new ChangeBuffer(workstation);
    const toJSON = vi.fn(() => job('J1'));
    const entity = { ...job('J1'), toJSON };
    watcher.changes({ ...batch(10, 11), changes: [{ table: 'jobs', id: 'J1', entity }] });
    expect(toJSON).not.toHaveBeenCalled();
    expect(buffer.next(10)).toEqual(buffer.next(10));
    expect(toJSON).toHaveBeenCalledOnce();
  });

  it('drops a batch that exceeds a limit on its own', async () => {
    const buffer = new ChangeBuffer(workstation, { changes: 10_000, bytes: 100_000 });
    put(10, 11, 10_001);
    expect(buffer.next(10)).toBe('gone');
    put(11, 12, 1_000);
    await vi.waitFor(() => expect(buffer.next(11)).toBe('gone'));
    expect(buffer.next(12)).toBeNull();
  });

  it('stops serialising at the byte limit', async () => {
    const buffer = new ChangeBuffer(workstation, { changes: 10_000, bytes: 100_000 });
    const toJSON = vi.fn(() => 'x'.repeat(30_000));
    const entity = { ...job('J1'), toJSON };
    const changes = Array.from({ length: 1_000 }, () => ({ table: 'jobs' as const, id: 'J1', entity }));
    watcher.changes({ ...batch(10, 11), changes });
    await vi.waitFor(() => expect(buffer.next(10)).toBe('gone'));
    expect(toJSON).toHaveBeenCalledTimes(4);
  });

  it('counts archived records towards the byte limit', () => {
    const buffer = new ChangeBuffer(workstation, { changes: 10_000, bytes: 100_000 });
    const toJSON = vi.fn(() => 'x'.repeat(30_000));
    const append = { archive: 'jobs' as const, entity: { ...job('J1'), toJSON } };
    watcher.changes({ ...batch(10, 11), appends: [append] });
    expect(dataOf(buffer.next(10))).toMatchObject({ appends: [{ archive: 'jobs' }] });
    expect(toJSON).toHaveBeenCalledOnce();
    toJSON.mockClear();
    watcher.changes({ ...batch(11, 12), appends: Array.from({ length: 10 }, () => append) });
    expect(buffer.next(11)).toBe('gone');
    expect(toJSON).toHaveBeenCalledTimes(4);
  });

  it('counts empty batches towards the limit', () => {
    const buffer = new ChangeBuffer(workstation, { changes: 10, bytes: 1e9 });
    for (let at = 10; at < 100; at += 1) put(at, at + 1, 0);
    expect(buffer.canResumeFrom(89)).toBe(false);
    expect(buffer.canResumeFrom(90)).toBe(true);
  });

  it('uses the documented limits', () =>
    expect(DEFAULT_BUFFER_LIMITS).toEqual({ changes: 10_000, bytes: 8_388_608 }));
});

describe('state replacement', () => {
  it('clears the buffer and starts a new epoch', () => {
    const buffer = new ChangeBuffer(workstation);
    const { epoch } = buffer;
    put(10, 11);
    index = 500;
    watcher.reset();
    expect(buffer.epoch).not.toBe(epoch);
    expect([
      buffer.index,
      buffer.canResumeFrom(10),
      buffer.canResumeFrom(11),
      buffer.canResumeFrom(500),
    ]).toEqual([500, false, false, true]);
  });

  it('does not resume from indexes that the previous state also used', () => {
    const buffer = new ChangeBuffer(workstation);
    put(10, 300);
    index = 2;
    watcher.reset();
    for (let at = 2; at < 310; at += 1) put(at, at + 1);
    expect(buffer.canResumeFrom(200)).toBe(false);
    expect(buffer.canResumeFrom(300)).toBe(false);
    expect(buffer.canResumeFrom(305)).toBe(true);
  });

  it('is assumed after a gap', () => {
    const buffer = new ChangeBuffer(workstation);
    put(10, 11);
    put(12, 13);
    expect(buffer.canResumeFrom(10)).toBe(false);
    expect(buffer.index).toBe(13);
  });
});

it('notifies listeners until closed', () => {
  const buffer = new ChangeBuffer(workstation);
  let notified = 0;
  const stop = buffer.listen(() => (notified += 1));
  put(10, 11);
  watcher.reset();
  expect(notified).toBe(2);
  stop();
  put(11, 12);
  buffer.close();
  put(12, 13);
  expect([notified, buffer.index]).toEqual([2, 12]);
});

it('gives late and live readers the same batches, including activity', async () => {
  const solo = createSolo();
  const live = new ChangeBuffer(solo);
  const later = new ChangeBuffer(solo);
  const notified: ChangeBatch[] = [];
  solo.watch({ changes: (value) => notified.push(value), reset: () => undefined });
  live.listen(() => live.next(live.index - 1));
  for (const command of [printer('P1'), spool('S1')]) await solo.execute(command);
  expect(notified.map(({ appends }) => appends.length)).toEqual([1, 1]);
  for (const buffer of [live, later])
    expect(notified.map(({ from }) => dataOf(buffer.next(from)))).toEqual(notified);
});
