import { beforeEach, describe, expect, it, vi } from 'vitest';
import { type CommandInput, type SingleInput } from '../../shared/domain/commands.ts';
import type { Activity } from '../../shared/domain/model.ts';
import type { Outcome } from './commander.ts';
import { readerOf } from '../testing/activity-reader.ts';
import { dismiss, type Done, forget, isUnderWay, tellDone, undoKey, useDeeds } from './done.ts';
import { followOwn } from './own-activity.ts';
import type { Reader } from './reader.ts';
import { tellingDone } from './telling.ts';

const weigh = { type: 'spool.weigh', id: 'S-1', remainingMg: 5 } as const;

const HERE = { operator: 'Ada', workstation: 'Bench' } as const;

function filed(
  id: number,
  action: string = weigh.type,
  about = 'S-1',
  undoes: string | null = null,
): Activity {
  const change = { table: 'spools', id: about, before: {}, after: {} } as const;
  return {
    id: String(id),
    at: 0,
    ...HERE,
    action,
    note: '',
    undoes,
    changes: [change],
  };
}

/**
 * @param recorded the activities that the command appends
 * @param until delays the response
 */
function telling(
  archive: Activity[],
  does: readonly Activity[],
  outcome: Outcome = { kind: 'accepted', id: 'S-1' },
  until: Promise<void> = Promise.resolve(),
) {
  const told: Done[] = [];
  const forgotten: string[] = [];
  let works = true;
  const { page } = readerOf(archive);
  const reader: Reader = {
    page: (...asked) => (works ? page(...asked) : Promise.reject(new Error('gone'))),
  };
  const commander = tellingDone(
    {
      send: async () => {
        await until;
        archive.push(...does);
        return outcome;
      },
    },
    reader,
    followOwn(reader, () => HERE),
    {
      tell: (done) => told.push(done),
      forget: (id) => forgotten.push(id),
    },
  );
  return { commander, told, forgotten, breaks: () => (works = false) };
}

const settle = () => new Promise((resolve) => setTimeout(resolve, 5));

describe("feedback for a single command", () => {
  it("reports its own activity, not earlier or unrelated ones", async () => {
    const { commander, told } = telling([filed(1)], [filed(2, 'spool.weigh', 'S-2'), filed(3)]);
    expect(await commander.send(weigh, 'key')).toEqual({ kind: 'accepted', id: 'S-1' });
    await vi.waitFor(() => expect(told).toEqual([{ id: '3', did: filed(3), undo: ['3'] }]));
    const same = telling([filed(1)], []);
    await same.commander.send(weigh, 'key');
    await settle();
    expect(same.told).toEqual([]);
  });

  it("reports a new record by its assigned id and makes it undoable", async () => {
    const create: CommandInput = {
      type: 'spool.create',
      filament: { id: 'F-1' },
      totalMg: 1,
      remainingMg: 1,
    };
    const made = filed(1, 'spool.create', 'S-0009');
    const { commander, told } = telling([], [made], { kind: 'accepted', id: 'S-0009' });
    await commander.send(create, 'key');
    await vi.waitFor(() => expect(told).toEqual([{ id: '1', did: made, undo: ['1'] }]));
  });

  it("reports starting another copy of a running job, which changes only a print", async () => {
    const change = { table: 'prints', id: 'P-2', before: null, after: { job: 'J-1' } } as const;
    const started = { ...filed(1, 'job.start'), changes: [change] };
    const { commander, told } = telling([], [started], { kind: 'accepted', id: 'J-1' });
    await commander.send({ type: 'job.start', id: 'J-1' }, 'key');
    await vi.waitFor(() => expect(told).toMatchObject([{ did: started, undo: ['1'] }]));
  });

  it("reports nothing for a failed command", async () => {
    const { commander, told } = telling([], [], { kind: 'unavailable' });
    await commander.send(weigh, 'key');
    await settle();
    expect(told).toEqual([]);
  });

  it("finds its activity among many, including identical ones by other actors", async () => {
    const others = [
      { ...filed(1), operator: 'Bo' },
      { ...filed(2), workstation: 'Office' },
      ...Array.from({ length: 50 }, (_, n) => filed(3 + n, 'spool.weigh', 'S-2')),
    ];
    const { commander, told } = telling([], [...others, filed(53), filed(54)]);
    await commander.send(weigh, 'key');
    await vi.waitFor(() => expect(told).toMatchObject([{ id: '53', undo: ['53'] }]));
  });

  it("reports a repeated command twice", async () => {
    const { commander, told } = telling([], [filed(1), filed(2)]);
    await Promise.all([commander.send(weigh, 'one'), commander.send(weigh, 'two')]);
    await vi.waitFor(() => expect(told.map(({ id }) => id)).toEqual(['1', '2']));
  });

  it("removes an activity from the undo stack only once its undo settles", async () => {
    const undo: CommandInput = { type: 'activity.undo', id: '1' };
    const undone = filed(2, 'activity.undo', 'S-1', '1');
    const back = telling([filed(1)], [undone]);
    await back.commander.send(undo, 'key');
    expect(back.forgotten).toEqual(['1']);
    await vi.waitFor(() =>
      expect(back.told).toEqual([{ id: 'undo 1', did: { original: filed(1) }, undo: [] }]),
    );
    const open = telling([filed(1)], [], { kind: 'unavailable' });
    await open.commander.send(undo, 'key');
    expect(open.forgotten).toEqual([]);
  });

  it("returns the outcome even if the archive cannot be read", async () => {
    const { commander, told, breaks } = telling([], [filed(1)]);
    breaks();
    expect(await commander.send(weigh, 'key')).toEqual({ kind: 'accepted', id: 'S-1' });
    await settle();
    expect(told).toEqual([]);
  });
});

describe("settled", () => {
  const begun = (outcome?: Outcome) => {
    let answer = () => {};
    const answered = new Promise<void>((resolve) => (answer = resolve));
    return { ...telling([], [filed(1)], outcome, answered), answer };
  };

  it("waits until the last command is reported", async () => {
    const { commander, told, answer } = begun();
    expect(await commander.settled()).toBe(true);
    void commander.send(weigh, 'key');
    const settled = commander.settled().then((isDone) => [isDone, told.length]);
    await settle();
    expect(told).toEqual([]);
    answer();
    expect(await settled).toEqual([true, 1]);
  });

  it("resolves with false if the last outcome is unknown or unreadable", async () => {
    const refused = begun({ kind: 'unknown' });
    void refused.commander.send(weigh, 'key');
    refused.answer();
    expect(await refused.commander.settled()).toBe(false);
    expect(await refused.commander.settled()).toBe(true);
    const unread = begun();
    unread.breaks();
    void unread.commander.send(weigh, 'key');
    unread.answer();
    expect(await unread.commander.settled()).toBe(false);
  });

  it("does not wait for an undo", async () => {
    const { commander } = begun();
    void commander.send({ type: 'activity.undo', id: '1' }, 'key');
    expect(await commander.settled()).toBe(true);
  });
});

describe("feedback for a batch", () => {
  const edit = (id: string): SingleInput => ({ type: 'spool.edit', id, note: 'dry' });
  const batch = (...commands: SingleInput[]): CommandInput => ({ type: 'batch', commands });
  const accepted = (begin: number, end: number): Outcome => ({
    kind: 'accepted',
    id: 'S-1',
    filed: [begin, end],
  });

  it("reports one action that is undone as a group, newest first", async () => {
    const { commander, told } = telling([], [], accepted(4, 6));
    await commander.send(batch(edit('S-1'), edit('S-2'), edit('S-3')), 'key');
    await vi.waitFor(() =>
      expect(told).toEqual([{ id: '4–6', did: { action: 'spool.edit', count: 2 }, undo: ['6', '5'] }]),
    );
  });

  it('counts the spools created, not the commands', async () => {
    const create = { type: 'spool.create', filament: { id: 'F-1' }, totalMg: 1, remainingMg: 1 } as const;
    const { commander, told } = telling([], [], accepted(0, 2));
    await commander.send(batch(create, edit('S-1'), { ...create, count: 5 }), 'key');
    await vi.waitFor(() => expect(told).toMatchObject([{ did: { action: 'spool.create', count: 6 } }]));
  });

  it("reports a single-record batch as its last activity and undoes all of it", async () => {
    const done = filed(2);
    const { commander, told } = telling([filed(1, 'spool.edit')], [done], accepted(0, 2));
    await commander.send(batch({ type: 'spool.edit', id: 'S-1', emptyReelMg: 1 }, weigh), 'key');
    await vi.waitFor(() => expect(told).toEqual([{ id: '2', did: done, undo: ['2', '1'] }]));
  });

  it("reports an import as one undoable action", async () => {
    const make = { type: 'printer.create', maker: 'Prusa', model: 'XL' } as const;
    const made = [filed(1, make.type, 'PR-1'), filed(2, make.type, 'PR-2')].map((one) => ({
      ...one,
      changes: one.changes.map((change) => ({ ...change, table: 'printers', before: null }) as const),
    }));
    const { commander, told } = telling([], made, accepted(0, 2));
    await commander.send(batch(make, { ...make }), 'key');
    await vi.waitFor(() =>
      expect(told).toEqual([{ id: '0–2', did: { action: make.type, count: 2 }, undo: ['2', '1'] }]),
    );
  });

  it("reports nothing if the batch changed nothing", async () => {
    const { commander, told } = telling([], [], accepted(3, 3));
    await commander.send(batch(edit('S-1'), edit('S-2')), 'key');
    await settle();
    expect(told).toEqual([]);
  });

  it("reports its undo once", async () => {
    const { commander, told, forgotten } = telling([], []);
    expect(await commander.takeBack(['6', '5'])).toEqual({
      back: ['6', '5'],
      refused: [],
      unknown: [],
      stopped: null,
    });
    expect(forgotten).toEqual(['6', '5']);
    expect(told).toMatchObject([{ did: { action: 'activity.undo', count: 2 }, undo: [] }]);
  });
});

describe("undo store", () => {
  beforeEach(() => useDeeds.setState({ told: [], undoable: [] }));
  const one = (id: number, undoable = true): Done => ({
    id: String(id),
    did: filed(id),
    undo: undoable ? [String(id)] : [],
  });
  const ids = () => {
    const { told, undoable } = useDeeds.getState();
    return [told.map(({ id }) => id), undoable.map((group) => group.join(' '))];
  };

  it("shows at most three toasts but keeps more actions undoable", () => {
    for (const id of [1, 2, 3, 4]) tellDone(one(id, id !== 2));
    expect(ids()).toEqual([
      ['2', '3', '4'],
      ['1', '3', '4'],
    ]);
  });

  it("orders the stack by activity, not by reporting order", () => {
    tellDone(one(7));
    tellDone({ id: '0–3', did: { action: 'spool.create', count: 3 }, undo: ['3', '2', '1'] });
    expect(ids()[1]).toEqual(['3 2 1', '7']);
  });

  it("keeps a dismissed action undoable until it is undone", () => {
    tellDone(one(1));
    dismiss('1');
    expect(ids()).toEqual([[], ['1']]);
    forget('1');
    expect(ids()).toEqual([[], []]);
  });

  it("keeps the rest of a partly undone group", () => {
    tellDone({ id: '1–3', did: { action: 'spool.move', count: 3 }, undo: ['3', '2', '1'] });
    forget('3');
    expect(ids()).toEqual([['1–3'], ['2 1']]);
    expect(useDeeds.getState().told[0]?.undo).toEqual(['2', '1']);
    forget('1');
    forget('2');
    expect(ids()).toEqual([[], []]);
  });
});

describe("undoKey", () => {
  it("is stable until the undo settles and differs for a subset", () => {
    const key = undoKey('8', '7');
    expect(undoKey('8', '7')).toBe(key);
    expect(undoKey('7')).not.toBe(key);
    expect(isUnderWay(['7'], new Map([[key, null]]))).toBe(true);
    expect(isUnderWay(['6'], new Map([[key, null]]))).toBe(false);
    forget('8');
    expect(isUnderWay(['7'], new Map([[key, null]]))).toBe(false);
    expect(undoKey('8', '7')).not.toBe(key);
  });
});
