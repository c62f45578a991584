import { beforeEach, describe, expect, it, vi } from 'vitest';
import { printer, spool } from '../../../shared/domain/testing/play.ts';
import { createSolo } from '../../testing/solo.ts';
import type { ChangeBatch, Watcher, Workstation } from '../../workstation-interface.ts';
import { type Frame, History, HISTORY } from './change-buffer.ts';
import { job } from './testing/tables.ts';

let watcher: Watcher;
let index: number;
const workstation = {
  get appliedIndex() {
    return index;
  },
  watch(given: Watcher) {
    watcher = given;
    return () => (watcher = { changes: () => undefined, reset: () => undefined });
  },
} as unknown as Workstation;

beforeEach(() => {
  index = 10;
});

const batch = (from: number, to: number, count = 1): ChangeBatch => ({
  ...{ from, to, filings: [] },
  changes: Array.from({ length: count }, (_, n) => ({ table: 'jobs', id: `J${n}`, entity: job(`J${n}`) })),
});
const put = (...one: Parameters<typeof batch>) => {
  index = one[1];
  watcher.changes(batch(...one));
};
const dataOf = (frame: Frame | null | 'gone') => {
  if (frame === null || frame === 'gone') return frame;
  const [, data = ''] = /^id: \d+\nevent: change\ndata: (.*)\n\n$/.exec(frame.bytes.toString()) ?? [];
  return JSON.parse(data) as ChangeBatch;
};

describe("ChangeBuffer", () => {
  it("returns consecutive batches from the starting index", () => {
    const history = new History(workstation);
    put(10, 11);
    put(11, 15);
    expect(dataOf(history.next(10))).toEqual(batch(10, 11));
    expect(dataOf(history.next(11))).toEqual(batch(11, 15));
    expect(history.next(15)).toBeNull();
    expect([9, 10, 11, 12, 15, 16].map((at) => history.reaches(at))).toEqual([
      false,
      true,
      true,
      false,
      true,
      false,
    ]);
  });

  it("skips indexes that were applied before it was created", () => {
    const history = new History(workstation);
    put(8, 10);
    put(9, 12);
    expect(history.next(9)).toBe('gone');
    expect(dataOf(history.next(10))).toMatchObject({ from: 10, to: 12 });
  });

  it("evicts batches over the change limit", () => {
    const history = new History(workstation, { changes: 100, bytes: 1e9 });
    for (let at = 10; at < 5_000; at += 1) put(at, at + 1, 2);
    expect(history.next(4_949)).toBe('gone');
    expect(dataOf(history.next(4_950))).toMatchObject({ from: 4_950 });
  });

  it("evicts batches over the byte limit", () => {
    const history = new History(workstation, { changes: 1e9, bytes: 100_000 });
    for (let at = 10; at < 1_000; at += 1) put(at, at + 1);
    let bytes = 0;
    let at = 999;
    for (let frame = history.next(at); frame !== 'gone'; frame = history.next((at -= 1)))
      bytes += frame?.bytes.length ?? 0;
    expect(bytes).toBeGreaterThan(90_000);
    expect(bytes).toBeLessThan(101_000);
  });

  it("delivers a large batch in order once it is serialised", async () => {
    const history = new History(workstation);
    let told = 0;
    history.listen(() => (told += 1));
    put(10, 11, 1_000);
    put(11, 12);
    // Readers wait for serialisation instead of being reset.
    expect([history.index, history.reaches(10), history.next(10)]).toEqual([12, true, null]);
    await vi.waitFor(() => expect(dataOf(history.next(10))).toEqual(batch(10, 11, 1_000)));
    expect(told).toBe(3);
  });

  it("serialises lazily and only once", () => {
    const history = new History(workstation);
    const toJSON = vi.fn(() => job('J1'));
    const entity = { ...job('J1'), toJSON };
    watcher.changes({ ...batch(10, 11), changes: [{ table: 'jobs', id: 'J1', entity }] });
    expect(toJSON).not.toHaveBeenCalled();
    expect(history.next(10)).toEqual(history.next(10));
    expect(toJSON).toHaveBeenCalledOnce();
  });

  it("drops a batch that exceeds a limit on its own", async () => {
    const history = new History(workstation, { changes: 10_000, bytes: 100_000 });
    put(10, 11, 10_001);
    expect(history.next(10)).toBe('gone');
    put(11, 12, 1_000);
    await vi.waitFor(() => expect(history.next(11)).toBe('gone'));
    expect(history.next(12)).toBeNull();
  });

  it("stops serialising at the byte limit", async () => {
    const history = new History(workstation, { changes: 10_000, bytes: 100_000 });
    const toJSON = vi.fn(() => 'x'.repeat(30_000));
    const entity = { ...job('J1'), toJSON };
    const changes = Array.from({ length: 1_000 }, () => ({ table: 'jobs' as const, id: 'J1', entity }));
    watcher.changes({ ...batch(10, 11), changes });
    await vi.waitFor(() => expect(history.next(10)).toBe('gone'));
    expect(toJSON).toHaveBeenCalledTimes(4);
  });

  it("counts empty batches towards the limit", () => {
    const history = new History(workstation, { changes: 10, bytes: 1e9 });
    for (let at = 10; at < 100; at += 1) put(at, at + 1, 0);
    expect(history.reaches(89)).toBe(false);
    expect(history.reaches(90)).toBe(true);
  });

  it("uses the documented limits", () => expect(HISTORY).toEqual({ changes: 10_000, bytes: 8_388_608 }));
});

describe("state replacement", () => {
  it("clears the buffer and starts a new epoch", () => {
    const history = new History(workstation);
    const { epoch } = history;
    put(10, 11);
    index = 500;
    watcher.reset();
    expect(history.epoch).not.toBe(epoch);
    expect([history.index, history.reaches(10), history.reaches(11), history.reaches(500)]).toEqual([
      500,
      false,
      false,
      true,
    ]);
  });

  it("does not resume from indexes that the previous state also used", () => {
    const history = new History(workstation);
    put(10, 300);
    index = 2;
    watcher.reset();
    for (let at = 2; at < 310; at += 1) put(at, at + 1);
    expect(history.reaches(200)).toBe(false);
    expect(history.reaches(300)).toBe(false);
    expect(history.reaches(305)).toBe(true);
  });

  it("is assumed after a gap", () => {
    const history = new History(workstation);
    put(10, 11);
    put(12, 13);
    expect(history.reaches(10)).toBe(false);
    expect(history.index).toBe(13);
  });
});

it("notifies listeners until closed", () => {
  const history = new History(workstation);
  let told = 0;
  const stop = history.listen(() => (told += 1));
  put(10, 11);
  watcher.reset();
  expect(told).toBe(2);
  stop();
  put(11, 12);
  history.close();
  put(12, 13);
  expect([told, history.index]).toEqual([2, 12]);
});

it("gives late and live readers the same batches, including activity", async () => {
  const solo = createSolo();
  const [followed, later] = [new History(solo), new History(solo)];
  const told: ChangeBatch[] = [];
  solo.watch({ changes: (one) => told.push(one), reset: () => undefined });
  followed.listen(() => followed.next(followed.index - 1));
  for (const command of [printer('P1'), spool('S1')]) await solo.execute(command);
  expect(told.map(({ filings }) => filings.length)).toEqual([1, 1]);
  for (const history of [followed, later])
    expect(told.map(({ from }) => dataOf(history.next(from)))).toEqual(told);
});
