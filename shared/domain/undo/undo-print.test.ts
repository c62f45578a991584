/** Undoing print activities. `apply.property.sim.test.ts` covers immediate undo. */
import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { RECENT_JOBS } from '../state/archive-append.ts';
import { UNDO_REGRESSIONS } from '../testing/undo-regressions.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const shop = () =>
  new ShopFixture().do(
    printer('P1'),
    printer('P2'),
    spool('S1'),
    spool('S2', { location: 'Shelf' }),
    job('A'),
  );
const start = (id: string, from = 'S1', on = 'P1') =>
  ({ type: 'job.start', id, printer: on, spool: from }) as const;
const finish = (id: string) => ({ type: 'job.finish', id }) as const;
const lastActivityId = (fixture: ShopFixture) => String(fixture.archive.activity.length);
/** Builds an undo of activity `id`, by default the latest. */
const undo = (fixture: ShopFixture, id = lastActivityId(fixture)) => ({ type: 'activity.undo', id }) as const;

describe('undoing a spool change', () => {
  const toS2 = { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 } as const;
  const usageConflict = { code: 'changedSince', params: { kind: 'print', id: 'P-0001' } };
  const ended = () => {
    const fixture = shop().do(start('A'), toS2);
    const change = undo(fixture);
    return { play: fixture.do(finish('A')), change };
  };

  it('is refused once the print has ended on the new spool', () => {
    const { play: fixture, change } = ended();
    expect(fixture.refusal(change)).toEqual(usageConflict);
  });

  it('succeeds after the end is undone', () => {
    const { play: fixture, change } = ended();
    fixture.do(undo(fixture), change, finish('A'));
    expect([fixture.spool('S1').remainingMg, fixture.spool('S2').remainingMg]).toEqual([900 * G, 1_000 * G]);
  });

  it('requires first undoing a weighing that recorded usage for the print', () => {
    const fixture = shop().do({ type: 'job.edit', id: 'A', estimateSeconds: 3_600 }, start('A'), toS2);
    const change = undo(fixture);
    fixture.advance(1_800_000).do({ type: 'spool.weigh', id: 'S2', remainingMg: 950 * G });
    expect(fixture.refusal(change)).toEqual(usageConflict);
    fixture.do(undo(fixture), change);
  });

  it('is required before redoing an end that used the previous spool', () => {
    const fixture = shop().do(start('A'), finish('A'));
    fixture.do(undo(fixture));
    const redoEnd = undo(fixture);
    expect(fixture.do(toS2).refusal(redoEnd)).toEqual(usageConflict);
    fixture.do(undo(fixture), redoEnd);
  });
});

describe('undo', () => {
  it('of a start requeues the job and returns the spool to its shelf', () => {
    const fixture = shop().do(start('A', 'S2'));
    fixture.do(undo(fixture));
    expect(fixture.job('A')).toMatchObject({ status: 'Queued', running: 0 });
    expect(fixture.printer('P1')).toMatchObject({ print: null, state: 'ready', loaded: [] });
    expect(fixture.spool('S2')).toMatchObject({ location: 'Shelf', remainingMg: 1_000 * G, reservedMg: 0 });
    // The print stays as cancelled, so its id is not reused.
    expect(fixture.print('P-0001')).toMatchObject({ outcome: 'cancelled', usedMg: 0 });
    fixture.do(start('A'));
    expect(fixture.printer('P1').print).toBe('P-0002');
  });

  it('of an end resumes the print and restores the weight of the spool', () => {
    const ends: readonly CommandInput[] = [
      finish('A'),
      { type: 'job.fail', id: 'A', usedMg: 30 * G },
      { type: 'job.cancel', id: 'A', used: [{ print: 'P-0001', usedMg: 30 * G }] },
    ];
    for (const end of ends) {
      const fixture = shop().do(start('A'), end);
      expect(fixture.printer('P1').state).toBe('plate');
      fixture.do(undo(fixture));
      expect(fixture.job('A')).toMatchObject({ status: 'Running', running: 1, done: 0, failed: 0 });
      expect(fixture.print('P-0001')).toMatchObject({ outcome: 'running', endedAt: null, usedMg: 0 });
      expect(fixture.printer('P1')).toMatchObject({ print: 'P-0001', state: 'ready' });
      expect(fixture.spool('S1')).toMatchObject({ remainingMg: 1_000 * G, printingMg: 100 * G });
    }
  });

  it('of a spool change restores the previous spool', () => {
    const fixture = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 40 * G });
    fixture.do(undo(fixture));
    expect(fixture.print('P-0001')).toMatchObject({ spool: 'S1', earlier: [], plannedMg: 100 * G });
    expect(fixture.printer('P1').loaded).toEqual(['S1']);
    expect(fixture.spool('S2')).toMatchObject({ location: 'Shelf', reservedMg: 0 });
  });

  it('of the end of one copy keeps later changes to other copies', () => {
    const fixture = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    fixture.do({ type: 'job.finish', id: 'B', print: 'P-0001' });
    const first = lastActivityId(fixture);
    fixture.do(finish('B'));
    expect(fixture.job('B')).toMatchObject({ status: 'Done', done: 2 });
    fixture.do(undo(fixture, first));
    expect(fixture.job('B')).toMatchObject({ status: 'Running', done: 1, running: 1, completedAt: null });
  });

  it('resumes a print with its original planned weight, even if the job was edited', () => {
    const fixture = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    const finished = lastActivityId(fixture);
    fixture.do({ type: 'job.edit', id: 'B', weightMg: 10 * G }, undo(fixture, finished));
    expect(fixture.print('P-0001').plannedMg).toBe(100 * G);
  });

  it('of an edit that completed a job reopens it', () => {
    const fixture = shop().do(job('B', { copies: 5 }), start('B'), finish('B'));
    fixture.do({ type: 'job.edit', id: 'B', copies: 1 });
    expect(fixture.job('B').status).toBe('Done');
    fixture.do(undo(fixture));
    expect(fixture.job('B')).toMatchObject({ status: 'Queued', copies: 5, done: 1, completedAt: null });
    fixture.do(undo(fixture));
    expect(fixture.job('B')).toMatchObject({ status: 'Done', copies: 1 });
  });

  it('of a start does not reload a spool that has since been retired', () => {
    const fixture = shop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, start('A', 'S2'));
    const started = lastActivityId(fixture);
    fixture.do({ type: 'spool.retire', id: 'S1' }, undo(fixture, started));
    expect(fixture.printer('P1').loaded).toEqual([]);
    expect(fixture.spool('S1')).toMatchObject({ retired: true, printer: null });
  });

  it('of a start points the job at its previous print', () => {
    const fixture = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    fixture.do(undo(fixture));
    expect(fixture.job('B')).toMatchObject({ status: 'Running', print: 'P-0001' });
  });

  it('of a cancellation requeues the job despite a shortage that affects no other job', () => {
    const fixture = shop().do(job('B', { spool: 'S1' }), {
      type: 'spool.weigh',
      id: 'S1',
      remainingMg: 50 * G,
    });
    fixture.do({ type: 'job.cancel', id: 'A' }, { type: 'job.cancel', id: 'B' });
    fixture.do(undo(fixture));
    expect(fixture.job('B').status).toBe('Queued');
  });

  it('of a cancellation keeps the oldest finished job out of the archive', () => {
    const fixture = new ShopFixture().do(spool('S1'));
    const jobs = Array.from({ length: RECENT_JOBS + 50 }, (_, n) => `J${n}`);
    for (const id of jobs) fixture.do(job(id, { weightMg: 1 }));
    fixture.do({ type: 'batch', commands: jobs.map((id) => ({ type: 'job.cancel', id })) });
    const oldest = jobs.findIndex((id) => fixture.jobs.has(id));
    fixture.do(undo(fixture, String(1 + jobs.length + 1 + oldest)));
    expect(fixture.jobs.get(jobs[oldest])).toMatchObject({ status: 'Queued' });
  });

  it('of printer.clear marks the plate as occupied, unless a print is running', () => {
    const fixture = shop().do(job('B'), start('A'), finish('A'), { type: 'printer.clear', id: 'P1' });
    const cleared = lastActivityId(fixture);
    fixture.do(undo(fixture));
    expect(fixture.printer('P1').state).toBe('plate');
    fixture.do(undo(fixture), start('B'));
    expect(fixture.refusal(undo(fixture, cleared))).toEqual({
      code: 'printing',
      params: { kind: 'printer', id: 'P1' },
    });
  });
});

describe('undo is refused for', () => {
  it('an end if the spool has changed or the next print is running', () => {
    const fixture = shop().do(job('B'), start('A'), finish('A'));
    const finished = lastActivityId(fixture);
    fixture.do({ type: 'spool.weigh', id: 'S1', remainingMg: 700 * G });
    expect(fixture.refusal(undo(fixture, finished))).toEqual({
      code: 'changedSince',
      params: { kind: 'spool', id: 'S1' },
    });
    // In maintenance, prints do not change the printer's state.
    const inMaintenance = shop().do(
      job('B'),
      start('A'),
      { type: 'printer.maintain', id: 'P1', on: true },
      finish('A'),
    );
    const ended = lastActivityId(inMaintenance);
    const maintain = (on: boolean) => ({ type: 'printer.maintain', id: 'P1', on }) as const;
    inMaintenance.do(maintain(false), { ...start('B', 'S2'), anyway: true }, maintain(true));
    expect(inMaintenance.refusal(undo(inMaintenance, ended))).toEqual({
      code: 'printerBusy',
      params: { printer: 'P1', job: 'B' },
    });
  });

  it('an end or printer.clear if the printer has printed again', () => {
    const fixture = shop().do(job('B'), start('A'), finish('A'));
    const finished = lastActivityId(fixture);
    fixture.do({ type: 'printer.clear', id: 'P1' });
    const cleared = lastActivityId(fixture);
    fixture.do(start('B', 'S2'), finish('B'));
    const changed = { code: 'changedSince', params: { kind: 'printer', id: 'P1' } };
    expect(fixture.refusal(undo(fixture, finished))).toEqual(changed);
    fixture.do({ type: 'printer.clear', id: 'P1' });
    expect(fixture.refusal(undo(fixture, cleared))).toEqual(changed);
  });

  it('a cancellation if other jobs have reserved the filament', () => {
    const fixture = shop().do(job('C', { spool: 'S1', copies: 9 }), { type: 'job.cancel', id: 'C' });
    const cancelled = lastActivityId(fixture);
    fixture.do(job('D', { spool: 'S1', copies: 5 }));
    expect(fixture.refusal(undo(fixture, cancelled))).toMatchObject({ code: 'insufficientFilament' });
    fixture.do({ type: 'job.edit', id: 'D', copies: 1 }, undo(fixture, cancelled));
    expect(fixture.job('C').status).toBe('Queued');
  });

  it('a failure if the job has since been cancelled', () => {
    const fixture = shop().do(job('B', { copies: 3 }), start('B'), start('B', 'S2', 'P2'));
    fixture.do({ type: 'job.fail', id: 'B', print: 'P-0001', retry: true });
    const failed = lastActivityId(fixture);
    fixture.do({ type: 'job.cancel', id: 'B' });
    expect(fixture.refusal(undo(fixture, failed))).toMatchObject({ code: 'jobEnded' });
  });

  it('a change to the copy count if more copies have since been printed', () => {
    const fixture = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    fixture.do({ type: 'job.edit', id: 'B', copies: 1 });
    fixture.do(undo(fixture));
    const undone = lastActivityId(fixture);
    fixture.do({ ...start('B'), cleared: true }, finish('B'));
    expect(fixture.refusal(undo(fixture, undone))).toMatchObject({ code: 'changedSince' });
  });

  it.each([
    ['an abandoned copy if the job would be left with none', UNDO_REGRESSIONS.noCopies, 'job'],
    ['an abandoned copy if the job already has the maximum', UNDO_REGRESSIONS.tooManyCopies, 'job'],
    ['a reduction in copies that was already undone', UNDO_REGRESSIONS.copiesTwice, 'job'],
    [
      'a start if the print has since recorded usage on an earlier spool',
      UNDO_REGRESSIONS.lessThanEarlier,
      'print',
    ],
  ])('%s', (_what, log, kind) => {
    const lastResult = (fixture: ShopFixture) => log.map((input) => fixture.advance(1_000).try(input)).at(-1);
    expect(lastResult(new ShopFixture())).toMatchObject({
      refusal: { code: 'changedSince', params: { kind } },
    });
  });

  it('a spool change if the previous spool has been retired', () => {
    const fixture = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2' });
    const changed = lastActivityId(fixture);
    fixture.do({ type: 'spool.retire', id: 'S1' });
    expect(fixture.refusal(undo(fixture, changed))).toEqual({
      code: 'retired',
      params: { kind: 'spool', id: 'S1' },
    });
  });

  it('an archived job', () => {
    const fixture = shop().do(start('A'), finish('A'));
    const finished = lastActivityId(fixture);
    for (let n = 0; n <= RECENT_JOBS; n += 1) fixture.do(job(`X${n}`), { type: 'job.cancel', id: `X${n}` });
    expect(fixture.refusal(undo(fixture, finished))).toMatchObject({ code: 'notUndoable' });
  });
});
