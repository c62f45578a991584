import { job, ShopFixture, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { expect, it } from 'vitest';
import type { Activity } from '#shared/domain/model.ts';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import * as view from './selectors.ts';
import { groupBatches, summariseBatch, formatBatch } from '../../lib/activity-batches.ts';

function anActivity(fields: Partial<Activity> = {}): Activity {
  const change = {
    table: 'spools',
    id: 'S-1',
    before: { remainingMg: 412_000 },
    after: { remainingMg: 398_000 },
  } as const;
  return {
    id: '1',
    at: 0,
    operator: 'Ada',
    workstation: 'Office',
    action: 'spool.weigh',
    note: '',
    undoes: null,
    changes: [change],
    ...fields,
  };
}
const all = { search: '', person: '', kind: '', time: '' } as const;
const find = (list: readonly Activity[], filter: view.ActivityFilter, now = 0) =>
  view.findActivities(ENGLISH, list, filter, now);

it('filters by text, operator and kind', () => {
  const weighed = anActivity();
  const edited = anActivity({ id: '2', operator: 'Grace', action: 'printer.edit', changes: [] });
  const anonymous = anActivity({ id: '3', operator: '', action: 'activity.undo', undoes: '1' });
  const list = [anonymous, edited, weighed];
  expect(find(list, all)).toEqual(list);
  expect(find(list, { ...all, search: ' WEIGHED ' })).toEqual([anonymous, weighed]);
  expect(find(list, { ...all, search: 'at office' })).toEqual([anonymous]);
  expect(find(list, { ...all, person: 'Grace' })).toEqual([edited]);
  expect(find(list, { ...all, kind: 'spool' })).toEqual([weighed]);
  expect(find(list, { ...all, kind: 'activity' })).toEqual([anonymous]);
  expect(view.listOperators(ENGLISH, list)).toEqual(['Ada', 'Grace']);
});

it('searches across right-to-left names and exports without bidi isolates', () => {
  const translator = createTranslator({ language: 'en', locale: 'en' });
  const weighed = anActivity({ operator: 'עדה' });
  const wanted = { ...all, search: 'עדה weighed' };
  expect(view.findActivities(translator, [weighed], wanted, 0)).toEqual([weighed]);
  const [spool] = weighed.changes;
  const ofHebrew = anActivity({ changes: [{ ...spool!, id: 'סליל' }] });
  expect(view.toCsvRow(translator, ofHebrew, () => undefined).at(-1)).toBe(
    'weighed spool סליל: 412 g → 398 g',
  );
});

it('allows one undo, and another after that undo is undone', () => {
  const done = anActivity({ id: '1' });
  const undo = anActivity({ id: '2', action: 'activity.undo', undoes: '1' });
  const redo = anActivity({ id: '3', action: 'activity.undo', undoes: '2' });
  const undoable = (list: readonly Activity[]) =>
    list.filter((activity) => view.canUndo(activity, view.findUndoneIds(list))).map(({ id }) => id);
  expect(undoable([done])).toEqual(['1']);
  expect(undoable([undo, done])).toEqual(['2']);
  expect(undoable([redo, undo, done])).toEqual(['3', '1']);
  expect(undoable([anActivity({ action: 'member.remove', changes: [] })])).toEqual([]);
});

it('groups activities by day', () => {
  const now = new Date(2027, 2, 2, 15).getTime();
  const at = (...parts: [number, number, number, number]) => anActivity({ at: new Date(...parts).getTime() });
  const list = [at(2027, 2, 2, 9), at(2027, 2, 2, 8), at(2027, 2, 1, 23), at(2026, 11, 31, 1)];
  const days = view.groupByDay(ENGLISH, list, now);
  expect(days.map(({ activities }) => activities.length)).toEqual([2, 1, 1]);
  expect(days[0]?.day).toBe('Today');
  expect(days[2]?.day).toContain('2026');
  const german = view.groupByDay(createTranslator({ language: 'de', locale: 'de' }), list, now);
  expect(german.map(({ day }) => day)).toEqual(['Heute', 'Montag, 1. März', '31. Dezember 2026']);
});

it('keeps section keys stable as entries are added and days pass', () => {
  const at = (id: number, day: number, hour: number) =>
    anActivity({ id: String(id), at: new Date(2027, 2, day, hour).getTime() });
  const now = new Date(2027, 2, 2, 15).getTime();
  const keys = (list: readonly Activity[], when = now) =>
    view.groupByDay(ENGLISH, list, when).map(({ key }) => key);
  const before = [at(3, 2, 9), at(2, 1, 9)];
  expect(keys([at(4, 2, 10), ...before])).toEqual(keys(before));
  expect(keys(before, now + 86_400_000)).toEqual(keys(before));
  // The clock was set back across midnight.
  const twice = keys([at(4, 2, 0), at(3, 1, 23), at(2, 2, 0), at(1, 1, 22)]);
  expect(new Set(twice).size).toBe(4);
});

it('exports a header and rows', () => {
  expect(view.ACTIVITY_HEADER).toEqual(['number', 'time', 'operator', 'workstation', 'action', 'detail']);
  expect(view.toCsvRow(ENGLISH, anActivity({ operator: 'Ada', note: 'a "b", c' }), () => undefined)).toEqual([
    '1',
    '1970-01-01T00:00:00.000Z',
    'Ada',
    'Office',
    'spool.weigh',
    'weighed spool S-1: 412 g → 398 g (a "b", c)',
  ]);
});

it('filters by period', () => {
  // A Tuesday.
  const now = new Date(2027, 2, 2, 15).getTime();
  const at = (...parts: [number, number, number, number]) => anActivity({ at: new Date(...parts).getTime() });
  const early = at(2027, 2, 2, 0);
  const sunday = at(2027, 1, 28, 23);
  const monday = at(2027, 2, 1, 0);
  const list = [early, monday, sunday];
  expect(find(list, { ...all, time: 'today' }, now)).toEqual([early]);
  expect(find(list, { ...all, time: 'week' }, now)).toEqual([early, monday]);
  expect(find(list, all, now)).toEqual(list);
  // Once an entry from before this week is loaded, no older one can match.
  const older = (shown: readonly Activity[], time: view.ActivityFilter['time']) =>
    view.mayHaveOlder(shown, { ...all, time }, now);
  expect([older(list, 'week'), older([early, monday], 'week'), older(list, ''), older([], 'today')]).toEqual([
    false,
    true,
    true,
    true,
  ]);
});

it('collapses a batch of any size into one row', () => {
  const created = (id: number, fields: Partial<Activity> = {}) =>
    anActivity({
      id: String(id),
      at: 7,
      action: 'spool.create',
      changes: [{ table: 'spools', id: `S-${id}`, before: null, after: {} }],
      ...fields,
    });
  const import40 = Array.from({ length: 40 }, (_, n) => created(50 - n));
  const lines = groupBatches([
    anActivity({ id: '51', at: 9 }),
    ...import40,
    created(10, { operator: 'Grace' }),
  ]);
  expect(lines.map(({ kind }) => kind)).toEqual(['one', 'together', 'one']);
  expect(formatBatch(ENGLISH, summariseBatch(import40))).toBe('added 40 spools');
  const mixed = [...import40, created(9, { action: 'spool.weigh' })];
  expect(formatBatch(ENGLISH, summariseBatch(mixed))).toBe('weighed 1 spool and added 40 spools');
  expect(formatBatch(ENGLISH, { action: 'spool.move', count: 40 })).toBe('moved 40 spools');
  expect(formatBatch(ENGLISH, { action: 'toString', count: 2 })).toBe('made 2 changes');
  // Small batches are not collapsed.
  expect(groupBatches(import40.slice(0, 3))).toHaveLength(3);
});

it('offers to undo clearing a plate until the printer prints again', () => {
  const isOffered = (...since: readonly string[]) => {
    const shop = new ShopFixture().do(printer('P1'), spool('S1'), job('A'), job('B'));
    const print = (id: string) =>
      shop.do(
        { type: 'job.start', id, printer: 'P1', spool: 'S1' },
        { type: 'job.finish', id },
        { type: 'printer.clear', id: 'P1' },
      );
    print('A');
    const cleared = shop.archive.activity.at(shop.archive.activity.length - 1)!;
    since.forEach(print);
    return view.shouldOfferUndo(cleared, shop);
  };
  expect([isOffered(), isOffered('B')]).toEqual([true, false]);
});

it('offers to undo a reject on an archived job until its replacement starts', () => {
  const shop = new ShopFixture().do(printer('P'), spool('S'), job('A'));
  const start = { type: 'job.start', printer: 'P', spool: 'S' } as const;
  shop.do({ ...start, id: 'A' }, { type: 'job.finish', id: 'A' }, { type: 'printer.clear', id: 'P' });
  for (let n = 0; n < RECENT_JOBS; n++) shop.do(job(`K${n}`), { type: 'job.cancel', id: `K${n}` });
  expect(shop.jobs.has('A')).toBe(false);
  shop.do({ type: 'job.reject', id: 'A', reason: 'Warped' });
  const rejected = shop.archive.activity.at(shop.archive.activity.length - 1)!;
  expect(view.shouldOfferUndo(rejected, shop)).toBe(true);
  expect(view.shouldOfferUndo(rejected, shop.do({ ...start, id: 'J-0001' }))).toBe(false);
});

it('offers to undo a spool change while its print is running', () => {
  const shop = new ShopFixture().do(printer('P'), spool('S1'), spool('S2'), job('A'));
  shop.do({ type: 'job.start', id: 'A', printer: 'P', spool: 'S1' });
  shop.do({ type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 });
  const changed = shop.archive.activity.at(shop.archive.activity.length - 1)!;
  expect(view.shouldOfferUndo(changed, shop)).toBe(true);
  expect(view.shouldOfferUndo(changed, shop.do({ type: 'job.finish', id: 'A' }))).toBe(false);
});
