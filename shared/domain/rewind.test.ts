/** What was said of a print by mistake, and what taking it back gives; right after it: `apply.property.test.ts`. */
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
/** Takes back what was done last, or `id`. */
const undo = (play: Play, id = lastOf(play)) => ({ type: 'activity.undo', id }) as const;

describe('a change of spool', () => {
  const toS2 = { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 } as const;
  const bookedSince = { code: 'changedSince', params: { kind: 'print', id: 'P-0001' } };
  const ended = () => {
    const play = shop().do(start('A'), toS2);
    const change = undo(play);
    return { play: play.do(finish('A')), change };
  };

  it('is not taken back once the print has ended, which was booked on the new spool', () => {
    const { play, change } = ended();
    expect(play.refusal(change)).toEqual(bookedSince);
  });

  it('is taken back after that end is', () => {
    const { play, change } = ended();
    play.do(undo(play), change, finish('A'));
    expect([play.spool('S1').remainingMg, play.spool('S2').remainingMg]).toEqual([900 * G, 1_000 * G]);
  });

  it('is taken back only after a weighing that was booked on the print is', () => {
    const play = shop().do({ type: 'job.edit', id: 'A', estimateSeconds: 3_600 }, start('A'), toS2);
    const change = undo(play);
    play.pass(1_800_000).do({ type: 'spool.weigh', id: 'S2', remainingMg: 950 * G });
    expect(play.refusal(change)).toEqual(bookedSince);
    play.do(undo(play), change);
  });

  it('keeps an end that was taken back from being booked again on the spool of before', () => {
    const play = shop().do(start('A'), finish('A'));
    play.do(undo(play));
    const endAgain = undo(play);
    expect(play.do(toS2).refusal(endAgain)).toEqual(bookedSince);
    play.do(undo(play), endAgain);
  });
});

describe('taken back', () => {
  it('a start gives the job its place in the queue and the spool its shelf', () => {
    const play = shop().do(start('A', 'S2'));
    play.do(undo(play));
    expect(play.job('A')).toMatchObject({ status: 'Queued', running: 0 });
    expect(play.printer('P1')).toMatchObject({ print: null, state: 'ready', loaded: [] });
    expect(play.spool('S2')).toMatchObject({ location: 'Shelf', remainingMg: 1_000 * G, reservedMg: 0 });
    // It never began, and its id is not given again.
    expect(play.print('P-0001')).toMatchObject({ outcome: 'cancelled', usedMg: 0 });
    play.do(start('A'));
    expect(play.printer('P1').print).toBe('P-0002');
  });

  it('an end lets the print go on that never ended, with its grams back on the spool', () => {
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

  it('another spool gives way to the one before', () => {
    const play = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 40 * G });
    play.do(undo(play));
    expect(play.print('P-0001')).toMatchObject({ spool: 'S1', earlier: [], plannedMg: 100 * G });
    expect(play.printer('P1').loaded).toEqual(['S1']);
    expect(play.spool('S2')).toMatchObject({ location: 'Shelf', reservedMg: 0 });
  });

  it('an end of one copy leaves what became of the others since', () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    play.do({ type: 'job.finish', id: 'B', print: 'P-0001' });
    const first = lastOf(play);
    play.do(finish('B'));
    expect(play.job('B')).toMatchObject({ status: 'Done', done: 2 });
    play.do(undo(play, first));
    expect(play.job('B')).toMatchObject({ status: 'Running', done: 1, running: 1, completedAt: null });
  });

  it('a print goes on with what it was to take, whatever the job says by now', () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    const finished = lastOf(play);
    play.do({ type: 'job.edit', id: 'B', weightMg: 10 * G }, undo(play, finished));
    expect(play.print('P-0001').plannedMg).toBe(100 * G);
  });

  it('an edit that ended a job lets it go on', () => {
    const play = shop().do(job('B', { copies: 5 }), start('B'), finish('B'));
    play.do({ type: 'job.edit', id: 'B', copies: 1 });
    expect(play.job('B').status).toBe('Done');
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Queued', copies: 5, done: 1, completedAt: null });
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Done', copies: 1 });
  });

  it('a start leaves a spool where it was carried since, or retired', () => {
    const play = shop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, start('A', 'S2'));
    const started = lastOf(play);
    play.do({ type: 'spool.retire', id: 'S1' }, undo(play, started));
    expect(play.printer('P1').loaded).toEqual([]);
    expect(play.spool('S1')).toMatchObject({ retired: true, printer: null });
  });

  it('a start leaves the job with the print that did begin', () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), start('B', 'S2', 'P2'));
    play.do(undo(play));
    expect(play.job('B')).toMatchObject({ status: 'Running', print: 'P-0001' });
  });

  it('a cancelled job waits again, though there was too little for it alone', () => {
    const play = shop().do(job('B', { spool: 'S1' }), { type: 'spool.weigh', id: 'S1', remainingMg: 50 * G });
    play.do({ type: 'job.cancel', id: 'A' }, { type: 'job.cancel', id: 'B' });
    play.do(undo(play));
    expect(play.job('B').status).toBe('Queued');
  });

  it('a cancelled job stays on the screens that is the oldest of many', () => {
    const play = new Play().do(spool('S1'));
    const jobs = Array.from({ length: RECENT_JOBS + 50 }, (_, n) => `J${n}`);
    for (const id of jobs) play.do(job(id, { weightMg: 1 }));
    play.do({ type: 'batch', commands: jobs.map((id) => ({ type: 'job.cancel', id })) });
    const oldest = jobs.findIndex((id) => play.jobs.has(id));
    play.do(undo(play, String(1 + jobs.length + 1 + oldest)));
    expect(play.jobs.get(jobs[oldest] ?? '')).toMatchObject({ status: 'Queued' });
  });

  it('a plate is not clear, unless something is printed on it by now', () => {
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

describe('is not taken back', () => {
  it('what was changed since, and an end where the next print runs', () => {
    const play = shop().do(job('B'), start('A'), finish('A'));
    const finished = lastOf(play);
    play.do({ type: 'spool.weigh', id: 'S1', remainingMg: 700 * G });
    expect(play.refusal(undo(play, finished))).toEqual({
      code: 'changedSince',
      params: { kind: 'spool', id: 'S1' },
    });
    // In maintenance a printer's state says nothing of its prints.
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

  it('an end, or a clear plate, once something else was printed there', () => {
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

  it('a start on another colour, once what the job asks for was promised to others', () => {
    const red = { remainingMg: 100 * G };
    const play = shop().do(spool('S3', red, { colour: 'Red' }), job('B', { colour: 'Red' }));
    play.do({ ...start('B'), anyway: true });
    const started = lastOf(play);
    play.do(job('C', { colour: 'Red' }));
    expect(play.refusal(undo(play, started))).toMatchObject({ code: 'insufficientStock' });
  });

  it('a cancelled job whose grams were promised to others', () => {
    const play = shop().do(job('C', { spool: 'S1', copies: 9 }), { type: 'job.cancel', id: 'C' });
    const cancelled = lastOf(play);
    play.do(job('D', { spool: 'S1', copies: 5 }));
    expect(play.refusal(undo(play, cancelled))).toMatchObject({ code: 'insufficientFilament' });
    play.do({ type: 'job.edit', id: 'D', copies: 1 }, undo(play, cancelled));
    expect(play.job('C').status).toBe('Queued');
  });

  it('a copy of a job that was cancelled meanwhile', () => {
    const play = shop().do(job('B', { copies: 3 }), start('B'), start('B', 'S2', 'P2'));
    play.do({ type: 'job.fail', id: 'B', print: 'P-0001', retry: true });
    const failed = lastOf(play);
    play.do({ type: 'job.cancel', id: 'B' });
    expect(play.refusal(undo(play, failed))).toMatchObject({ code: 'over' });
  });

  it('fewer copies, once more were printed', () => {
    const play = shop().do(job('B', { copies: 2 }), start('B'), finish('B'));
    play.do({ type: 'job.edit', id: 'B', copies: 1 });
    play.do(undo(play));
    const undone = lastOf(play);
    play.do({ ...start('B'), cleared: true }, finish('B'));
    expect(play.refusal(undo(play, undone))).toMatchObject({ code: 'changedSince' });
  });

  it.each([
    ['a copy that was given up, from a job that would have none', OVERDONE.noCopies, 'job'],
    ['a copy that was given up, to a job that has as many as there can be', OVERDONE.tooManyCopies, 'job'],
    ['fewer copies, a second time', OVERDONE.copiesTwice, 'job'],
    ['a weighing that would book more on a print than that is to take', OVERDONE.gramsBelowNothing, 'print'],
    ['a start, from a print whose earlier spool has given grams since', OVERDONE.lessThanEarlier, 'print'],
  ])('%s', (_what, log, kind) => {
    const lastAnswer = (play: Play) => log.map((input) => play.pass(1_000).try(input)).at(-1);
    expect(lastAnswer(new Play())).toMatchObject({ refusal: { code: 'changedSince', params: { kind } } });
  });

  it('another spool, once the one before was thrown away', () => {
    const play = shop().do(start('A'), { type: 'job.changeSpool', id: 'A', spool: 'S2' });
    const changed = lastOf(play);
    play.do({ type: 'spool.retire', id: 'S1' });
    expect(play.refusal(undo(play, changed))).toEqual({
      code: 'retired',
      params: { kind: 'spool', id: 'S1' },
    });
  });

  it('what is in the archive', () => {
    const play = shop().do(start('A'), finish('A'));
    const finished = lastOf(play);
    for (let made = 0; made <= RECENT_JOBS; made += 1)
      play.do(job(`X${made}`), { type: 'job.cancel', id: `X${made}` });
    expect(play.refusal(undo(play, finished))).toMatchObject({ code: 'notUndoable' });
  });
});
