import { describe, expect, it } from 'vitest';
import { RECENT_JOBS } from '../state/archive-append.ts';
import { inQueueOrder } from './queue.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const G = 1_000;
const shop = () =>
  new ShopFixture().do(printer('P1'), printer('P2'), spool('S1'), spool('S2', {}, { colour: 'Red' }));
const code = (refusal: unknown) => (refusal as { code?: string }).code;
const start = (id: string, on: string, from: string) =>
  ({ type: 'job.start', id, printer: on, spool: from, cleared: true }) as const;

describe('a job without an assigned spool', () => {
  it('keeps its filament from later jobs that are assigned to a spool', () => {
    const fixture = shop().do(job('A', { copies: 12 }), job('B', { colour: 'BLACK', weightMg: 800 * G }));
    expect(code(fixture.refusal(job('C', { spool: 'S2', weightMg: 1 })))).toBe('insufficientFilament');
  });

  it('must specify a material', () => {
    expect(shop().refusal(job('A', { material: null }))).toEqual({ code: 'noMaterial', params: {} });
  });

  it('moves its reservation to the spool it starts on, if that has enough unreserved', () => {
    const fixture = shop().do(job('A', { spool: 'S1', weightMg: 950 * G }), job('B', { copies: 2 }));
    expect(fixture.refusal(start('B', 'P1', 'S1'))).toEqual({
      code: 'insufficientFilament',
      params: { spool: 'S1', availableMg: 50 * G, requiredMg: 100 * G },
    });
    fixture.do(start('B', 'P1', 'S2'));
    expect(fixture.spool('S2')).toMatchObject({
      reservedMg: 100 * G,
      printingMg: 100 * G,
      printer: 'P1',
      slot: 1,
    });
  });

  it('starts on a suitable loaded spool by default', () => {
    const fixture = shop().do(
      job('A', { colour: 'Red' }),
      { type: 'printer.edit', id: 'P1', slots: 1 },
      { type: 'spool.move', id: 'S1', printer: 'P1' },
    );
    expect(fixture.refusal({ type: 'job.start', id: 'A', printer: 'P1' })).toEqual({
      code: 'choiceRequired',
      params: { job: 'A', detail: 'spool' },
    });
    fixture.do({ type: 'spool.move', id: 'S2', printer: 'P1', slot: 1, replace: true });
    fixture.do({ type: 'job.start', id: 'A', printer: 'P1' });
    expect(fixture.print('P-0001')).toMatchObject({ job: 'A', printer: 'P1', spool: 'S2', operator: 'Ada' });
  });
});

describe('copies', () => {
  it('can print in parallel, and the last one completes the job', () => {
    const fixture = shop().do(job('A', { copies: 3 }), start('A', 'P1', 'S1'), {
      ...start('A', 'P2', 'S2'),
      anyway: true,
    });
    expect(fixture.job('A')).toMatchObject({ status: 'Running', running: 2, done: 0 });
    expect(fixture.refusal({ type: 'job.finish', id: 'A' })).toEqual({
      code: 'choiceRequired',
      params: { job: 'A', detail: 'print' },
    });
    fixture.do({ type: 'job.finish', id: 'A', print: 'P-0001' }, { type: 'job.finish', id: 'A' });
    expect(fixture.job('A')).toMatchObject({ status: 'Queued', running: 0, done: 2, completedAt: null });
    fixture.do(start('A', 'P1', 'S1'), { type: 'job.finish', id: 'A', usedMg: 120 * G });
    expect(fixture.job('A')).toMatchObject({ status: 'Done', done: 3 });
    expect(fixture.spool('S1')).toMatchObject({ remainingMg: 780 * G, reservedMg: 0, printingMg: 0 });
  });

  it('can be retried or abandoned after a failure', () => {
    const fixture = shop().do(job('A', { copies: 2 }), start('A', 'P1', 'S1'));
    fixture.do({ type: 'job.fail', id: 'A', usedMg: 30 * G });
    expect(fixture.job('A')).toMatchObject({ status: 'Queued', copies: 2, failed: 1 });
    expect(fixture.print('P-0001')).toMatchObject({ outcome: 'failed', usedMg: 30 * G });
    fixture.do(start('A', 'P1', 'S1'), { type: 'job.fail', id: 'A', retry: false });
    expect(fixture.job('A')).toMatchObject({ status: 'Queued', copies: 1, failed: 2 });
    fixture.do(start('A', 'P1', 'S1'), { type: 'job.fail', id: 'A', retry: false });
    expect(fixture.job('A')).toMatchObject({ status: 'Cancelled', copies: 1, done: 0, failed: 3 });
  });

  it('can be edited, but not below the number done or printing', () => {
    const fixture = shop().do(job('A', { copies: 3 }), start('A', 'P1', 'S1'), {
      type: 'job.finish',
      id: 'A',
    });
    fixture.do(start('A', 'P1', 'S1'));
    expect(fixture.refusal({ type: 'job.edit', id: 'A', copies: 1 })).toEqual({
      code: 'tooFewCopies',
      params: { job: 'A', copies: 2 },
    });
    fixture.do({ type: 'job.edit', id: 'A', copies: 2 }, { type: 'job.finish', id: 'A' });
    expect(fixture.job('A')).toMatchObject({ status: 'Done', done: 2, copies: 2 });
    const stopped = shop().do(job('B', { copies: 3 }), start('B', 'P1', 'S1'), {
      type: 'job.finish',
      id: 'B',
    });
    expect(stopped.do({ type: 'job.edit', id: 'B', copies: 1 }).job('B').status).toBe('Done');
  });

  it('are cancelled with the job, recording the given usage', () => {
    const fixture = shop().do(job('A', { copies: 3 }), start('A', 'P1', 'S1'), {
      ...start('A', 'P2', 'S2'),
      anyway: true,
    });
    const cancel = { type: 'job.cancel', id: 'A' } as const;
    expect(code(fixture.refusal({ ...cancel, used: [{ print: 'P-0009', usedMg: 1 }] }))).toBe('notOfJob');
    fixture.do({ ...cancel, used: [{ print: 'P-0002', usedMg: 40 * G }] });
    expect([fixture.print('P-0001').usedMg, fixture.print('P-0002').usedMg]).toEqual([0, 40 * G]);
    expect(fixture.job('A')).toMatchObject({ status: 'Cancelled', running: 0 });
    expect(fixture.printer('P1')).toMatchObject({ print: null, state: 'plate' });
    expect([...fixture.spools.values()].every(({ reservedMg }) => reservedMg === 0)).toBe(true);
  });
});

describe('job.edit', () => {
  it('locks requirements but not descriptions while a copy is printing', () => {
    const fixture = shop().do(job('A', { copies: 2 }), start('A', 'P1', 'S1'));
    for (const change of [{ weightMg: 1 }, { material: 'PETG' }, { spool: 'S2' }, { tags: ['dry'] }])
      expect(code(fixture.refusal({ type: 'job.edit', id: 'A', ...change }))).toBe('running');
    fixture.do({
      type: 'job.edit',
      id: 'A',
      note: 'for Bob',
      customer: 'Bob',
      priority: 2,
      estimateSeconds: 60,
    });
  });

  it('moves the reservation when the spool or colour changes', () => {
    const fixture = shop().do(job('A', { copies: 5 }));
    fixture.do({ type: 'job.edit', id: 'A', spool: 'S1' });
    expect(fixture.spool('S1').reservedMg).toBe(500 * G);
    fixture.do({ type: 'job.edit', id: 'A', spool: null, colour: 'Red' });
    expect(fixture.spool('S1').reservedMg).toBe(0);
    expect(fixture.job('A').materials).toMatchObject([{ spool: null, colour: 'Red', colourRequired: true }]);
  });

  it('can reduce the reservation on an overbooked spool', () => {
    const fixture = shop().do(job('A', { spool: 'S1', copies: 5 }), {
      type: 'spool.weigh',
      id: 'S1',
      remainingMg: 50 * G,
    });
    fixture.do({ type: 'job.edit', id: 'A', copies: 3 });
    expect(fixture.spool('S1').reservedMg).toBe(300 * G);
    expect(code(fixture.refusal({ type: 'job.edit', id: 'A', copies: 4 }))).toBe('insufficientFilament');
  });

  it('changes only the descriptions of an archived job', () => {
    const fixture = shop().do(job('A'), { type: 'job.cancel', id: 'A' });
    for (let n = 0; n < RECENT_JOBS + 3; n++)
      fixture.do(job(`B${n}`, { weightMg: 1 }), { type: 'job.cancel', id: `B${n}` });
    expect(fixture.jobs.has('A')).toBe(false);
    expect(fixture.archive.jobs.get('A')).toMatchObject({ status: 'Cancelled' });
    expect(code(fixture.refusal(job('A')))).toBe('duplicateId');
    fixture.do({ type: 'job.edit', id: 'A', note: 'the customer called' });
    expect(fixture.job('A').note).toBe('the customer called');
    expect(code(fixture.refusal({ type: 'job.edit', id: 'A', weightMg: 5 }))).toBe('jobEnded');
    expect(code(fixture.refusal({ type: 'job.start', id: 'A' }))).toBe('invalidTransition');
  });
});

describe('job.repeat', () => {
  it('copies the inputs of the original job', () => {
    const fixture = shop().do(job('A', { copies: 2, nozzleUm: 600, note: 'x' }), {
      type: 'job.cancel',
      id: 'A',
    });
    fixture.do({ type: 'job.repeat', id: 'B', job: 'A' });
    expect(fixture.job('B')).toMatchObject({
      copies: 2,
      nozzleUm: 600,
      note: 'x',
      status: 'Queued',
      done: 0,
      failed: 0,
    });
  });

  it('falls back to matching filament and any printer if the originals are retired', () => {
    const fixture = shop().do(job('A', { spool: 'S1', printer: 'P1' }), { type: 'job.cancel', id: 'A' });
    fixture.do(spool('S3'), { type: 'spool.retire', id: 'S1' }, { type: 'printer.retire', id: 'P1' });
    fixture.do({ type: 'job.repeat', id: 'B', job: 'A' });
    expect(fixture.job('B')).toMatchObject({ spool: null, printer: null, material: 'PLA', colour: 'Black' });
  });
});

describe('the queue', () => {
  const order = (fixture: ShopFixture) =>
    [...fixture.jobs.values()]
      .sort(inQueueOrder)
      .map(({ id }) => id)
      .join('');
  const queue = () =>
    new ShopFixture().do(
      spool('S1'),
      job('A', { weightMg: 1 }),
      job('B', { weightMg: 1, priority: 1 }),
      job('C', { weightMg: 1, dueAt: 9_000 }),
      job('D', { weightMg: 1, dueAt: 5_000 }),
      job('E', { weightMg: 1 }),
    );

  it('sorts by priority, then due date, then creation order', () => {
    expect(order(queue())).toBe('BDCAE');
    expect(order(queue().do({ type: 'job.edit', id: 'E', dueAt: 7_000, priority: 1 }))).toBe('EBDCA');
  });

  it('moves a job before another or to the end without changing its due date', () => {
    const fixture = queue().do({ type: 'job.move', id: 'E', before: 'D' });
    expect(order(fixture)).toBe('BEDCA');
    expect(fixture.job('E').dueAt).toBeNull();
    expect(order(fixture.do({ type: 'job.move', id: 'A', before: 'B' }))).toBe('ABEDC');
    expect(order(fixture.do({ type: 'job.move', id: 'E', before: null }))).toBe('ABDCE');
    expect(order(fixture.do({ type: 'job.move', id: 'E', before: 'E' }))).toBe('ABDCE');
  });

  it('supports any number of moves to the same position', () => {
    const fixture = queue();
    for (let n = 0; n < 60; n++) fixture.do({ type: 'job.move', id: n % 2 === 0 ? 'A' : 'E', before: 'C' });
    expect(order(fixture)).toBe('BDAEC');
    const moves = Array.from({ length: fixture.archive.activity.length }, (_, n) =>
      fixture.archive.activity.at(n),
    );
    const changeCounts = moves
      .filter((activity) => activity?.action === 'job.move')
      .map((activity) => activity?.changes.length);
    expect(Math.max(...changeCounts.map((count) => count ?? 0))).toBe(1);
  });

  it('does not start a job on hold', () => {
    const fixture = shop().do(job('A'), { type: 'job.hold', id: 'A', held: true });
    expect(fixture.refusal(start('A', 'P1', 'S1'))).toEqual({ code: 'held', params: { job: 'A' } });
    fixture.do({ type: 'job.hold', id: 'A', held: false }, start('A', 'P1', 'S1'));
  });
});
