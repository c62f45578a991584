import { beforeEach, describe, expect, it, vi } from 'vitest';
import { type CommandInput, type SingleInput } from '#shared/domain/commands.ts';
import type { Activity } from '#shared/domain/model.ts';
import type { Outcome } from './command-client.ts';
import { fakeActivityReader } from '../../test/support/fake-activity-reader.ts';
import {
  dismissToast,
  type CompletedAction,
  removeUndoable,
  isUndoInFlight,
  reportCompleted,
  undoKey,
  useUndoStore,
} from '../undo/undo-store.ts';
import { createActionTracker } from '../undo/action-tracker.ts';
import type { ArchiveReader } from '../archive/archive-reader.ts';
import { withCommandFeedback } from './command-feedback.ts';

const weigh = { type: 'spool.weigh', id: 'S-1', remainingMg: 5 } as const;

const ACTOR = { operator: 'Ada', workstation: 'Bench' } as const;

function anActivity(
  id: number,
  action: string = weigh.type,
  recordId = 'S-1',
  undoes: string | null = null,
): Activity {
  const change = { table: 'spools', id: recordId, before: {}, after: {} } as const;
  return {
    id: String(id),
    at: 0,
    ...ACTOR,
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
function setup(
  archive: Activity[],
  recorded: readonly Activity[],
  outcome: Outcome = { kind: 'accepted', id: 'S-1' },
  until: Promise<void> = Promise.resolve(),
) {
  const reported: CompletedAction[] = [];
  const removed: string[] = [];
  let healthy = true;
  const { page } = fakeActivityReader(archive);
  const reader: ArchiveReader = {
    page: (...args) => (healthy ? page(...args) : Promise.reject(new Error('gone'))),
  };
  const commandClient = withCommandFeedback(
    {
      send: async () => {
        await until;
        const activityRange = [archive.length, archive.push(...recorded)] as const;
        return outcome.kind === 'accepted' && recorded.length > 0 ? { activityRange, ...outcome } : outcome;
      },
    },
    reader,
    createActionTracker(),
    {
      report: (done) => reported.push(done),
      forget: (id) => removed.push(id),
    },
  );
  return { commandClient, reported, removed, failReads: () => (healthy = false) };
}

const settle = () => new Promise((resolve) => setTimeout(resolve, 5));

describe('feedback for a single command', () => {
  it('reports its own activity, not earlier or unrelated ones', async () => {
    const { commandClient, reported } = setup(
      [anActivity(1)],
      [anActivity(2, 'spool.weigh', 'S-2'), anActivity(3)],
    );
    expect(await commandClient.send(weigh, 'key')).toMatchObject({ kind: 'accepted', id: 'S-1' });
    await vi.waitFor(() => expect(reported).toEqual([{ id: '3', subject: anActivity(3), undo: ['3'] }]));
    const same = setup([anActivity(1)], []);
    await same.commandClient.send(weigh, 'key');
    await settle();
    expect(same.reported).toEqual([]);
  });

  it('reports nothing for a failed command', async () => {
    const { commandClient, reported } = setup([], [], { kind: 'unavailable' });
    await commandClient.send(weigh, 'key');
    await settle();
    expect(reported).toEqual([]);
  });

  it('reports the original activity of a retried command', async () => {
    const stored: Outcome = { kind: 'accepted', id: 'S-1', activityRange: [0, 1] };
    const { commandClient, reported } = setup([anActivity(1), anActivity(2)], [], stored);
    await commandClient.send(weigh, 'key');
    await vi.waitFor(() => expect(reported).toMatchObject([{ id: '1', undo: ['1'] }]));
  });

  it('reports nothing for a change of access', async () => {
    const { commandClient, reported } = setup([], [{ ...anActivity(1, 'dispatch.pause'), changes: [] }]);
    await commandClient.send({ type: 'dispatch.pause', paused: true }, 'key');
    expect(await commandClient.settled()).toBe(true);
    expect(reported).toEqual([]);
  });

  it('removes an activity from the undo stack only once its undo settles', async () => {
    const undo: CommandInput = { type: 'activity.undo', id: '1' };
    const undone = anActivity(2, 'activity.undo', 'S-1', '1');
    const back = setup([anActivity(1)], [undone]);
    await back.commandClient.send(undo, 'key');
    expect(back.removed).toEqual(['1']);
    await vi.waitFor(() =>
      expect(back.reported).toEqual([{ id: 'undo 1', subject: { original: anActivity(1) }, undo: [] }]),
    );
    const open = setup([anActivity(1)], [], { kind: 'unavailable' });
    await open.commandClient.send(undo, 'key');
    expect(open.removed).toEqual([]);
  });

  it('returns the outcome even if the archive cannot be read', async () => {
    const { commandClient, reported, failReads } = setup([], [anActivity(1)]);
    failReads();
    expect(await commandClient.send(weigh, 'key')).toMatchObject({ kind: 'accepted', id: 'S-1' });
    await settle();
    expect(reported).toEqual([]);
  });
});

describe('settled', () => {
  const setupDeferred = (outcome?: Outcome) => {
    let answer = () => {};
    const answered = new Promise<void>((resolve) => (answer = resolve));
    return { ...setup([], [anActivity(1)], outcome, answered), answer };
  };

  it('waits until the last command is reported', async () => {
    const { commandClient, reported, answer } = setupDeferred();
    expect(await commandClient.settled()).toBe(true);
    void commandClient.send(weigh, 'key');
    const settled = commandClient.settled().then((isDone) => [isDone, reported.length]);
    await settle();
    expect(reported).toEqual([]);
    answer();
    expect(await settled).toEqual([true, 1]);
  });

  it('resolves with false if the last outcome is unknown or unreadable', async () => {
    const refused = setupDeferred({ kind: 'unknown' });
    void refused.commandClient.send(weigh, 'key');
    refused.answer();
    expect(await refused.commandClient.settled()).toBe(false);
    expect(await refused.commandClient.settled()).toBe(true);
    const unread = setupDeferred();
    unread.failReads();
    void unread.commandClient.send(weigh, 'key');
    unread.answer();
    expect(await unread.commandClient.settled()).toBe(false);
  });

  it('does not wait for an undo', async () => {
    const { commandClient } = setupDeferred();
    void commandClient.send({ type: 'activity.undo', id: '1' }, 'key');
    expect(await commandClient.settled()).toBe(true);
  });
});

describe('feedback for a batch', () => {
  const edit = (id: string): SingleInput => ({ type: 'spool.edit', id, note: 'dry' });
  const batch = (...commands: SingleInput[]): CommandInput => ({ type: 'batch', commands });
  const accepted = (begin: number, end: number): Outcome => ({
    kind: 'accepted',
    id: 'S-1',
    activityRange: [begin, end],
  });

  it('reports one action that is undone as a group, newest first', async () => {
    const { commandClient, reported } = setup([], [], accepted(4, 6));
    await commandClient.send(batch(edit('S-1'), edit('S-2'), edit('S-3')), 'key');
    await vi.waitFor(() =>
      expect(reported).toEqual([
        { id: '4–6', subject: { action: 'spool.edit', count: 2 }, undo: ['6', '5'] },
      ]),
    );
  });

  it('counts the spools created, not the commands', async () => {
    const create = { type: 'spool.create', filament: { id: 'F-1' }, totalMg: 1, remainingMg: 1 } as const;
    const { commandClient, reported } = setup([], [], accepted(0, 2));
    await commandClient.send(batch(create, edit('S-1'), { ...create, count: 5 }), 'key');
    await vi.waitFor(() =>
      expect(reported).toMatchObject([{ subject: { action: 'spool.create', count: 6 } }]),
    );
  });

  it('reports a single-record batch as its last activity and undoes all of it', async () => {
    const done = anActivity(2);
    const { commandClient, reported } = setup([anActivity(1, 'spool.edit')], [done], accepted(0, 2));
    await commandClient.send(batch({ type: 'spool.edit', id: 'S-1', emptyReelMg: 1 }, weigh), 'key');
    await vi.waitFor(() => expect(reported).toEqual([{ id: '2', subject: done, undo: ['2', '1'] }]));
  });

  it('reports a plate with bad parts by its rejects, and undoes all of it', async () => {
    const rejected = anActivity(1, 'job.reject', 'J-1');
    const { commandClient, reported } = setup(
      [rejected, anActivity(2, 'printer.clear', 'P')],
      [],
      accepted(0, 2),
    );
    await commandClient.send(
      batch({ type: 'job.reject', id: 'J-1', parts: 2, reason: '' }, { type: 'printer.clear', id: 'P' }),
      'key',
    );
    await vi.waitFor(() => expect(reported).toEqual([{ id: '1', subject: rejected, undo: ['2', '1'] }]));
  });

  it('reports loading a spool and starting as the start, and undoes both', async () => {
    const started = anActivity(2, 'job.start', 'J-1');
    const { commandClient, reported } = setup([anActivity(1, 'spool.move')], [started], accepted(0, 2));
    await commandClient.send(
      batch({ type: 'spool.move', id: 'S-1', printer: 'P' }, { type: 'job.start', id: 'J-1', printer: 'P' }),
      'key',
    );
    await vi.waitFor(() => expect(reported).toEqual([{ id: '2', subject: started, undo: ['2', '1'] }]));
  });

  it('offers no undo for what prepared a start on a connected printer', async () => {
    const print = { table: 'prints', id: 'P-1', before: null, after: { attempt: { state: 'uploading' } } };
    const started = { ...anActivity(2, 'job.start'), changes: [print] } as Activity;
    const { commandClient, reported } = setup([anActivity(1, 'printer.clear')], [started], accepted(0, 2));
    await commandClient.send(
      batch({ type: 'printer.clear', id: 'P' }, { type: 'job.start', id: 'J-1', printer: 'P' }),
      'key',
    );
    await vi.waitFor(() => expect(reported).toEqual([{ id: '2', subject: started, undo: [] }]));
  });

  it('reports a failure with checked usage as the failure, which cannot be undone', async () => {
    const failed = anActivity(1, 'job.fail', 'J-1');
    const { commandClient, reported } = setup([failed, anActivity(2, 'print.correct')], [], accepted(0, 2));
    await commandClient.send(
      batch({ type: 'job.fail', id: 'J-1' }, { type: 'print.correct', id: 'P-1', reviewed: true }),
      'key',
    );
    await vi.waitFor(() => expect(reported).toEqual([{ id: '1', subject: failed, undo: [] }]));
  });

  it('reports an import as one undoable action', async () => {
    const make = { type: 'printer.create', maker: 'Prusa', model: 'XL' } as const;
    const created = [anActivity(1, make.type, 'PR-1'), anActivity(2, make.type, 'PR-2')].map((activity) => ({
      ...activity,
      changes: activity.changes.map((change) => ({ ...change, table: 'printers', before: null }) as const),
    }));
    const { commandClient, reported } = setup([], created, accepted(0, 2));
    await commandClient.send(batch(make, { ...make }), 'key');
    await vi.waitFor(() =>
      expect(reported).toEqual([{ id: '0–2', subject: { action: make.type, count: 2 }, undo: ['2', '1'] }]),
    );
  });

  it('reports nothing if the batch changed nothing', async () => {
    const { commandClient, reported } = setup([], [], { kind: 'accepted', id: 'S-1' });
    await commandClient.send(batch(edit('S-1'), edit('S-2')), 'key');
    await settle();
    expect(reported).toEqual([]);
  });

  it('reports its undo once', async () => {
    const { commandClient, reported, removed } = setup([], []);
    expect(await commandClient.undo(['6', '5'])).toEqual({
      undone: ['6', '5'],
      refused: [],
      unknown: [],
      stopped: null,
    });
    expect(removed).toEqual(['6', '5']);
    expect(reported).toMatchObject([{ subject: { action: 'activity.undo', count: 2 }, undo: [] }]);
  });
});

describe('undo store', () => {
  beforeEach(() => useUndoStore.setState({ toast: null, undoable: [] }));
  const completed = (id: number, undoable = true): CompletedAction => ({
    id: String(id),
    subject: anActivity(id),
    undo: undoable ? [String(id)] : [],
  });
  const ids = () => {
    const { toast, undoable } = useUndoStore.getState();
    return [toast?.id, undoable.map((group) => group.join(' '))];
  };

  it('shows only the latest toast but keeps more actions undoable', () => {
    for (const id of [1, 2, 3, 4]) reportCompleted(completed(id, id !== 2));
    expect(ids()).toEqual(['4', ['1', '3', '4']]);
  });

  it('orders the stack by activity, not by reporting order', () => {
    reportCompleted(completed(7));
    reportCompleted({ id: '0–3', subject: { action: 'spool.create', count: 3 }, undo: ['3', '2', '1'] });
    expect(ids()[1]).toEqual(['3 2 1', '7']);
  });

  it('keeps a dismissed action undoable until it is undone', () => {
    reportCompleted(completed(1));
    dismissToast();
    expect(ids()).toEqual([undefined, ['1']]);
    removeUndoable('1');
    expect(ids()).toEqual([undefined, []]);
  });

  it('keeps the rest of a partly undone group', () => {
    reportCompleted({ id: '1–3', subject: { action: 'spool.move', count: 3 }, undo: ['3', '2', '1'] });
    removeUndoable('3');
    expect(ids()).toEqual(['1–3', ['2 1']]);
    expect(useUndoStore.getState().toast?.undo).toEqual(['2', '1']);
    removeUndoable('1');
    removeUndoable('2');
    expect(ids()).toEqual([undefined, []]);
  });
});

describe('undoKey', () => {
  it('is stable until the undo settles and differs for a subset', () => {
    const key = undoKey('8', '7');
    expect(undoKey('8', '7')).toBe(key);
    expect(undoKey('7')).not.toBe(key);
    expect(isUndoInFlight(['7'], new Map([[key, null]]))).toBe(true);
    expect(isUndoInFlight(['6'], new Map([[key, null]]))).toBe(false);
    removeUndoable('8');
    expect(isUndoInFlight(['7'], new Map([[key, null]]))).toBe(false);
    expect(undoKey('8', '7')).not.toBe(key);
  });
});

it('counts the spools that were added from the trays of one printer', async () => {
  const slots = [1, 2, 3, 4];
  const { commandClient, reported } = setup(
    [],
    slots.map((slot) => anActivity(slot, 'printer.addSpool')),
  );
  const commands = slots.map((slot): SingleInput => ({ type: 'printer.addSpool', id: 'A', slot }));
  await commandClient.send({ type: 'batch', commands }, 'key');
  await commandClient.settled();
  expect(reported).toMatchObject([{ subject: { action: 'spool.create', count: 4 } }]);
});
