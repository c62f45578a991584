/** Undoing print activities. `apply.property.test.ts` covers immediate undo. */
import { describe, expect, it } from 'vitest';
import type { CommandInput } from './commands.ts';
import { RECENT_JOBS } from './filing.ts';
import { OVERDONE } from './testing/overdone.ts';
import { job, Play, printer, spool } from './testing/play.ts';

const G = 1_000;
const shop = () =>
  new Play().do(printer('P1'), printer('P2'), spool('S1'), spool('S2', { location: 'Shelf' }), job('A'));
const start = (id: string, from = 'S1', on = 'P1') =>
  ({ type: 'job.start', id, printer: on, spool: from }) as const;
const finish = (id: string) => ({ type: 'job.finish', id }) as const;
const lastOf = (play: Play) => String(play.archive.activity.length);
/** Builds an undo of activity `id`, by default the latest. */
const undo = (play: Play, id = lastOf(play)) => ({ type: 'activity.undo', id }) as const;

describe("undoing a spool change", () => {
  const toS2 = { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 } as const;
  const bookedSince = { code: 'changedSince', params: { kind: 'print', id: 'P-0001' } };
  const ended = () => {
    const play = shop().do(start('A'), toS2);
    const change = undo(play);
    return { play: play.do(finish('A')), change };
  };

  it("is refused once the print has ended on the new spool", () => {
    const { play, change } = ended();
    expect(play.refusal(change)).toEqual(bookedSince);
  });

  it("succeeds after the end is undone", () => {
    const { play, change } = ended();
    play.do(undo(play), change, finish('A'));
    expect([play.spool('S1').remainingMg, play.spool('S2').remainingMg]).toEqual([900 * G, 1_000 * G]);
  });

  it("requires first undoing a weighing that recorded usage for the print", () => {
    const play = shop().do({ type: 'job.edit', id: 'A', estimateSeconds: 3_600 }, start('A'), toS2);
    const change = undo(play);
    play.pass(1_800_000).do({ type: 'spool.weigh', id: 'S2', remainingMg: 950 * G });
    expect(play.refusal(change)).toEqual(bookedSince);
    play.do(undo(play), change);
  });

  it("is required before redoing an end that used the previous spool", () => {
    const play = shop().do(start('A'), finish('A'));
    play.do(undo(play));
    const endAgain = undo(play);
    expect(play.do(toS2).refusal(endAgain)).toEqual(bookedSince);
    play.do(undo(play), endAgain);
  });
});

describe("undo", () => {
  it("of a start requeues the job and returns the spool to its shelf", () => {
    const play = shop().do(start('A', 'S2'));
    play.do(undo(play));
    expect(play.job('A')).toMatchObject({ status: 'Queued', running: 0 });
    expect(play.printer('P1')).toMatchObject({ print: null, state: 'ready', loaded: [] });
    expect(play.spool('S2')).toMatchObject({ location: 'Shelf', remainingMg: 1_000 * G, reservedMg: 0 });
    // The print stays as cancelled, so its id is not reused.
    expect(play.print('P-0001')).toMatchObject({ outcome: 'cancelled', usedMg: 0 });
    play.do(start('A'));
    expect(play.printer('P1').print).toBe('P-0002');
  });

  it("of an end resumes the print and restores the weight of the spool", () => {
    const ends: readonly CommandInput[] = [
      finish('A'),
      { type: 'job.fail', id: 'A', usedMg: 30 * G },
      { type: 'job.cancel', id: 'A', used: [{ print: 'P-0001', usedMg: 30 * G }] },
    ];
    for (const end of ends) {
      const play = shop().do(start('A'), end);
      expect(play.printer('P1').state).toBe('plate');
      play.do(undo(play));
      expect(play.job('A')).toMatchObject({ status: 'Running', running: 1, done: 0, failed: 0 });
      expect(play.print('P-0001')).toMatchObject({ outcome: 'running', endedAt: null, usedMg: 0 });
      expect(play.printer('P1')).toMatchObject({ print: 'P-0001', state: 'ready' });
      expect(play.spool('S1')).toMatchObject({ remainingMg: 1_000 * G, printingMg: 100 * G });
    }
  });

  it("of a spool change restores the previous spool", () => {
    const play = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 40 * G });
    play.do(undo(play));
    expect(play.print('P-0001')).toMatchObject({ spool: 'S1', earlier: [], plannedMg: 100 * G });
    expect(play.printer('P1').loaded).toEqual(['S1']);
    expect(play.spool('S2')).toMatchObject({ location: 'Shelf', reservedMg: 0 });
  });

  it("of the end of one copy keeps later changes to other copies", () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    play.do({ type: 'job.finish', id: 'B', print: 'P-0001' });
    const first = lastOf(play);
    play.do(finish('B'));
    expect(play.job('B')).toMatchObject({ status: 'Done', done: 2 });
    play.do(undo(play, first));
    expect(play.job('B')).toMatchObject({ status: 'Running', done: 1, running: 1, completedAt: null });
  });

  it("resumes a print with its original planned weight, even if the job was edited", () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    const finished = lastOf(play);
    play.do({ type: 'job.edit', id: 'B', weightMg: 10 * G }, undo(play, finished));
    expect(play.print('P-0001').plannedMg).toBe(100 * G);
  });

  it("of an edit that completed a job reopens it", () => {
    const play = shop().do(job('B', { copies: 5 }), start('B'), finish('B'));
    play.do({ type: 'job.edit', id: 'B', copies: 1 });
    expect(play.job('B').status).toBe('Done');
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Queued', copies: 5, done: 1, completedAt: null });
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Done', copies: 1 });
  });

  it("of a start does not reload a spool that has since been retired", () => {
    const play = shop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, start('A', 'S2'));
    const started = lastOf(play);
    play.do({ type: 'spool.retire', id: 'S1' }, undo(play, started));
    expect(play.printer('P1').loaded).toEqual([]);
    expect(play.spool('S1')).toMatchObject({ retired: true, printer: null });
  });

  it("of a start points the job at its previous print", () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Running', print: 'P-0001' });
  });

  it("of a cancellation requeues the job despite a shortage that affects no other job", () => {
    const play = shop().do(job('B', { spool: 'S1' }), { type: 'spool.weigh', id: 'S1', remainingMg: 50 * G });
    play.do({ type: 'job.cancel', id: 'A' }, { type: 'job.cancel', id: 'B' });
    play.do(undo(play));
    expect(play.job('B').status).toBe('Queued');
  });

  it("of a cancellation keeps the oldest finished job out of the archive", () => {
    const play = new Play().do(spool('S1'));
    const jobs = Array.from({ length: RECENT_JOBS + 50 }, (_, n) => `J${n}`);
    for (const id of jobs) play.do(job(id, { weightMg: 1 }));
    play.do({ type: 'batch', commands: jobs.map((id) => ({ type: 'job.cancel', id })) });
    const oldest = jobs.findIndex((id) => play.jobs.has(id));
    play.do(undo(play, String(1 + jobs.length + 1 + oldest)));
    expect(play.jobs.get(jobs[oldest] ?? '')).toMatchObject({ status: 'Queued' });
  });

  it("of printer.clear marks the plate as occupied, unless a print is running", () => {
    const play = shop().do(job('B'), start('A'), finish('A'), { type: 'printer.clear', id: 'P1' });
    const cleared = lastOf(play);
    play.do(undo(play));
    expect(play.printer('P1').state).toBe('plate');
    play.do(undo(play), start('B'));
    expect(play.refusal(undo(play, cleared))).toEqual({
      code: 'printing',
      params: { kind: 'printer', id: 'P1' },
    });
  });
});

describe("undo is refused for", () => {
  it("an end if the spool has changed or the next print is running", () => {
    const play = shop().do(job('B'), start('A'), finish('A'));
    const finished = lastOf(play);
    play.do({ type: 'spool.weigh', id: 'S1', remainingMg: 700 * G });
    expect(play.refusal(undo(play, finished))).toEqual({
      code: 'changedSince',
      params: { kind: 'spool', id: 'S1' },
    });
    // In maintenance, prints do not change the printer's state.
    const mended = shop().do(
      job('B'),
      start('A'),
      { type: 'printer.maintain', id: 'P1', on: true },
      finish('A'),
    );
    const ended = lastOf(mended);
    mended.do({ ...start('B', 'S2'), anyway: true });
    expect(mended.refusal(undo(mended, ended))).toEqual({
      code: 'printerBusy',
      params: { printer: 'P1', job: 'B' },
    });
  });

  it("an end or printer.clear if the printer has printed again", () => {
    const play = shop().do(job('B'), start('A'), finish('A'));
    const finished = lastOf(play);
    play.do({ type: 'printer.clear', id: 'P1' });
    const cleared = lastOf(play);
    play.do(start('B', 'S2'), finish('B'));
    const changed = { code: 'changedSince', params: { kind: 'printer', id: 'P1' } };
    expect(play.refusal(undo(play, finished))).toEqual(changed);
    play.do({ type: 'printer.clear', id: 'P1' });
    expect(play.refusal(undo(play, cleared))).toEqual(changed);
  });

  it("a start on another colour if the required colour has since been reserved", () => {
    const red = { remainingMg: 100 * G };
    const play = shop().do(spool('S3', red, { colour: 'Red' }), job('B', { colour: 'Red' }));
    play.do({ ...start('B'), anyway: true });
    const started = lastOf(play);
    play.do(job('C', { colour: 'Red' }));
    expect(play.refusal(undo(play, started))).toMatchObject({ code: 'insufficientStock' });
  });

  it("a cancellation if other jobs have reserved the filament", () => {
    const play = shop().do(job('C', { spool: 'S1', copies: 9 }), { type: 'job.cancel', id: 'C' });
    const cancelled = lastOf(play);
    play.do(job('D', { spool: 'S1', copies: 5 }));
    expect(play.refusal(undo(play, cancelled))).toMatchObject({ code: 'insufficientFilament' });
    play.do({ type: 'job.edit', id: 'D', copies: 1 }, undo(play, cancelled));
    expect(play.job('C').status).toBe('Queued');
  });

  it("a failure if the job has since been cancelled", () => {
    const play = shop().do(job('B', { copies: 3 }), start('B'), start('B', 'S2', 'P2'));
    play.do({ type: 'job.fail', id: 'B', print: 'P-0001', retry: true });
    const failed = lastOf(play);
    play.do({ type: 'job.cancel', id: 'B' });
    expect(play.refusal(undo(play, failed))).toMatchObject({ code: 'over' });
  });

  it("a change to the copy count if more copies have since been printed", () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    play.do({ type: 'job.edit', id: 'B', copies: 1 });
    play.do(undo(play));
    const undone = lastOf(play);
    play.do({ ...start('B'), cleared: true }, finish('B'));
    expect(play.refusal(undo(play, undone))).toMatchObject({ code: 'changedSince' });
  });

  it.each([
    ['an abandoned copy if the job would be left with none', OVERDONE.noCopies, 'job'],
    ['an abandoned copy if the job already has the maximum', OVERDONE.tooManyCopies, 'job'],
    ['a reduction in copies that was already undone', OVERDONE.copiesTwice, 'job'],
    ['a weighing if the print would exceed its planned usage', OVERDONE.gramsBelowNothing, 'print'],
    ['a start if the print has since recorded usage on an earlier spool', OVERDONE.lessThanEarlier, 'print'],
  ])('%s', (_what, log, kind) => {
    const lastAnswer = (play: Play) => log.map((input) => play.pass(1_000).try(input)).at(-1);
    expect(lastAnswer(new Play())).toMatchObject({ refusal: { code: 'changedSince', params: { kind } } });
  });

  it("a spool change if the previous spool has been retired", () => {
    const play = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2' });
    const changed = lastOf(play);
    play.do({ type: 'spool.retire', id: 'S1' });
    expect(play.refusal(undo(play, changed))).toEqual({
      code: 'retired',
      params: { kind: 'spool', id: 'S1' },
    });
  });

  it("an archived job", () => {
    const play = shop().do(start('A'), finish('A'));
    const finished = lastOf(play);
    for (let made = 0; made <= RECENT_JOBS; made += 1)
      play.do(job(`X${made}`), { type: 'job.cancel', id: `X${made}` });
    expect(play.refusal(undo(play, finished))).toMatchObject({ code: 'notUndoable' });
  });
});
