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

/** @param does what the command files, behind what is there; `until`: when it is answered */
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

describe('what was done', () => {
  it('is told, and nothing that was done before or by others', async () => {
    const { commander, told } = telling([filed(1)], [filed(2, 'spool.weigh', 'S-2'), filed(3)]);
    expect(await commander.send(weigh, 'key')).toEqual({ kind: 'accepted', id: 'S-1' });
    await vi.waitFor(() => expect(told).toEqual([{ id: '3', did: filed(3), undo: ['3'] }]));
    const same = telling([filed(1)], []);
    await same.commander.send(weigh, 'key');
    await settle();
    expect(same.told).toEqual([]);
  });

  it('is told of a new record by the id that it got, and can be taken back, too', async () => {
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

  it('is told of a copy of a job that was being printed already, of which only a print changes', async () => {
    const change = { table: 'prints', id: 'P-2', before: null, after: { job: 'J-1' } } as const;
    const started = { ...filed(1, 'job.start'), changes: [change] };
    const { commander, told } = telling([], [started], { kind: 'accepted', id: 'J-1' });
    await commander.send({ type: 'job.start', id: 'J-1' }, 'key');
    await vi.waitFor(() => expect(told).toMatchObject([{ did: started, undo: ['1'] }]));
  });

  it('is told of nothing that was refused', async () => {
    const { commander, told } = telling([], [], { kind: 'unavailable' });
    await commander.send(weigh, 'key');
    await settle();
    expect(told).toEqual([]);
  });

  it('is told from the same that somebody else did meanwhile, however much else was done', async () => {
    const others = [
      { ...filed(1), operator: 'Bo' },
      { ...filed(2), workstation: 'Office' },
      ...Array.from({ length: 50 }, (_, n) => filed(3 + n, 'spool.weigh', 'S-2')),
    ];
    const { commander, told } = telling([], [...others, filed(53), filed(54)]);
    await commander.send(weigh, 'key');
    await vi.waitFor(() => expect(told).toMatchObject([{ id: '53', undo: ['53'] }]));
  });

  it('and done twice is told twice', async () => {
    const { commander, told } = telling([], [filed(1), filed(2)]);
    await Promise.all([commander.send(weigh, 'one'), commander.send(weigh, 'two')]);
    await vi.waitFor(() => expect(told.map(({ id }) => id)).toEqual(['1', '2']));
  });

  it('is forgotten once it is taken back or cannot be, and not while that is open', async () => {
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

  it('takes nothing from the command where the workstation cannot be read from', async () => {
    const { commander, told, breaks } = telling([], [filed(1)]);
    breaks();
    expect(await commander.send(weigh, 'key')).toEqual({ kind: 'accepted', id: 'S-1' });
    await settle();
    expect(told).toEqual([]);
  });
});

describe('the last thing that was done', () => {
  const begun = (outcome?: Outcome) => {
    let answer = () => {};
    const answered = new Promise<void>((resolve) => (answer = resolve));
    return { ...telling([], [filed(1)], outcome, answered), answer };
  };

  it('is known once it is told, however long it is being saved', async () => {
    const { commander, told, answer } = begun();
    expect(await commander.settled()).toBe(true);
    void commander.send(weigh, 'key');
    const settled = commander.settled().then((isDone) => [isDone, told.length]);
    await settle();
    expect(told).toEqual([]);
    answer();
    expect(await settled).toEqual([true, 1]);
  });

  it('is not the one before where it was refused, or nobody knows', async () => {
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

  it('does not wait for what is being taken back', async () => {
    const { commander } = begun();
    void commander.send({ type: 'activity.undo', id: '1' }, 'key');
    expect(await commander.settled()).toBe(true);
  });
});

describe('what was done with many at once', () => {
  const edit = (id: string): SingleInput => ({ type: 'spool.edit', id, note: 'dry' });
  const batch = (...commands: SingleInput[]): CommandInput => ({ type: 'batch', commands });
  const accepted = (begin: number, end: number): Outcome => ({
    kind: 'accepted',
    id: 'S-1',
    filed: [begin, end],
  });

  it('is told as one thing, and taken back as one, the latest first', async () => {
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

  it('with one record is told as that, and all of it is taken back', async () => {
    const done = filed(2);
    const { commander, told } = telling([filed(1, 'spool.edit')], [done], accepted(0, 2));
    await commander.send(batch({ type: 'spool.edit', id: 'S-1', emptyReelMg: 1 }, weigh), 'key');
    await vi.waitFor(() => expect(told).toEqual([{ id: '2', did: done, undo: ['2', '1'] }]));
  });

  it('of a file is told, and taken back as one', async () => {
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

  it('is not told where nothing of it was another thing than before', async () => {
    const { commander, told } = telling([], [], accepted(3, 3));
    await commander.send(batch(edit('S-1'), edit('S-2')), 'key');
    await settle();
    expect(told).toEqual([]);
  });

  it('is told once when it is taken back', async () => {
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

describe('what is told', () => {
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

  it('is three things at most; more can be taken back', () => {
    for (const id of [1, 2, 3, 4]) tellDone(one(id, id !== 2));
    expect(ids()).toEqual([
      ['2', '3', '4'],
      ['1', '3', '4'],
    ]);
  });

  it('is taken back the last first, whichever was told first', () => {
    tellDone(one(7));
    tellDone({ id: '0–3', did: { action: 'spool.create', count: 3 }, undo: ['3', '2', '1'] });
    expect(ids()[1]).toEqual(['3 2 1', '7']);
  });

  it('can be taken back after it is told no more, but not twice', () => {
    tellDone(one(1));
    dismiss('1');
    expect(ids()).toEqual([[], ['1']]);
    forget('1');
    expect(ids()).toEqual([[], []]);
  });

  it('and was done together is taken back as far as it has not been', () => {
    tellDone({ id: '1–3', did: { action: 'spool.move', count: 3 }, undo: ['3', '2', '1'] });
    forget('3');
    expect(ids()).toEqual([['1–3'], ['2 1']]);
    expect(useDeeds.getState().told[0]?.undo).toEqual(['2', '1']);
    forget('1');
    forget('2');
    expect(ids()).toEqual([[], []]);
  });
});

describe('what is taken back with one command', () => {
  it('has one key until that is settled, and another one than a part of it', () => {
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
