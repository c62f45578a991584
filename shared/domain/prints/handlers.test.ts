import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../lib/time.ts';
import { MAX_SPOOL_CHANGES } from '../printers/continue-print.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';
import { spoolChange, spoolChanges, STARTED } from '../testing/spool-changes.ts';

const G = 1_000;
const shop = (more: object = {}) =>
  new ShopFixture().do(
    printer('P1', { slots: 2, nozzlesUm: [400], ...more }),
    printer('P2'),
    spool('S1'),
    spool('S2'),
  );
const code = (refusal: unknown) => (refusal as { code?: string }).code;
const start = (id: string, from = 'S1', on = 'P1') =>
  ({ type: 'job.start', id, printer: on, spool: from }) as const;

describe('job.start', () => {
  it('reports all blockers at once', () => {
    const fixture = shop({ plate: 'PEI', tags: ['dry'], heightMm: 200, materials: ['PLA'] });
    fixture.do(job('X'), start('X'), { type: 'job.finish', id: 'X' }, spool('S3', {}, { material: 'PETG' }));
    fixture.do(
      job('A', { nozzleUm: 600, plate: 'glass', heightMm: 250, tags: ['Dry', 'enclosed'], colour: 'black' }),
    );
    expect(fixture.refusal(start('A', 'S3'))).toEqual({
      code: 'doesNotFit',
      params: {
        job: 'A',
        printer: 'P1',
        reasons: [
          { code: 'plate' },
          { code: 'nozzle', wantsUm: 600, hasUm: [400] },
          { code: 'volume', axis: 'height', wantsMm: 250, hasMm: 200 },
          { code: 'plateType', wants: 'glass', has: 'PEI' },
          { code: 'tag', wants: 'enclosed' },
          { code: 'material', wants: 'PLA', has: 'PETG' },
          { code: 'notAllowed', material: 'PETG' },
        ],
      },
    });
    expect(fixture.try({ ...start('A'), cleared: true, anyway: true }).ok).toBe(false);
    fixture.do({ type: 'job.edit', id: 'A', heightMm: null }, { ...start('A'), cleared: true, anyway: true });
  });

  it('requires a clear plate, which the operator can confirm in the command', () => {
    const fixture = shop().do(job('A', { copies: 3 }), start('A'), { type: 'job.finish', id: 'A' });
    expect(fixture.printer('P1').state).toBe('plate');
    expect(code(fixture.refusal(start('A')))).toBe('doesNotFit');
    fixture.do(
      { ...start('A'), cleared: true },
      { type: 'job.finish', id: 'A' },
      { type: 'printer.clear', id: 'P1' },
    );
    fixture.do(start('A'));
    expect(code(fixture.refusal({ type: 'printer.clear', id: 'P1' }))).toBe('plateClear');
  });

  it('is refused on a printer that is in maintenance, busy or retired', () => {
    const fixture = shop().do(job('A', { copies: 3 }), { type: 'printer.maintain', id: 'P1', on: true });
    expect(code(fixture.refusal({ ...start('A'), cleared: true }))).toBe('doesNotFit');
    fixture.do({ type: 'printer.maintain', id: 'P1', on: false }, start('A'));
    expect(fixture.refusal({ ...start('A', 'S2'), anyway: true })).toEqual({
      code: 'printerBusy',
      params: { printer: 'P1', job: 'A' },
    });
    fixture.do({ type: 'spool.retire', id: 'S2' }, { type: 'printer.retire', id: 'P2' });
    expect(code(fixture.refusal({ ...start('A', 'S1', 'P2'), anyway: true }))).toBe('retired');
  });

  it('enforces the assigned printer and spool', () => {
    const fixture = shop().do(job('A', { printer: 'P1', spool: 'S1' }));
    expect(fixture.refusal(start('A', 'S1', 'P2'))).toMatchObject({
      code: 'notOfJob',
      params: { kind: 'printer' },
    });
    expect(fixture.refusal(start('A', 'S2'))).toMatchObject({ code: 'notOfJob', params: { kind: 'spool' } });
    fixture.do({ type: 'job.start', id: 'A' });
  });

  it('loads the spool into a free slot, or else replaces the one in the last slot', () => {
    const fixture = shop().do(spool('S3'), job('A', { copies: 9 }));
    for (const from of ['S1', 'S2', 'S3'])
      fixture.do({ ...start('A', from), cleared: true }, { type: 'job.finish', id: 'A' });
    expect(fixture.printer('P1').loaded).toEqual(['S1', 'S3']);
    expect(fixture.spool('S2')).toMatchObject({ printer: null, slot: null, location: '' });
  });

  it('warns about a spool that is printing elsewhere and does not move it', () => {
    const fixture = shop().do(job('A', { copies: 2 }), start('A'));
    expect(fixture.refusal(start('A', 'S1', 'P2'))).toMatchObject({
      params: { reasons: [{ code: 'spoolElsewhere', printer: 'P1' }] },
    });
    fixture.do({ ...start('A', 'S1', 'P2'), anyway: true });
    expect(fixture.spool('S1')).toMatchObject({ printer: 'P1', printingMg: 200 * G });
  });
});

describe('job.changeSpool', () => {
  it('reserves the remainder on the new spool and deducts usage from each', () => {
    const fixture = shop().do(job('A', { weightMg: 300 * G }), { ...start('A'), cleared: true });
    fixture.do({ type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 120 * G });
    expect(fixture.spool('S1')).toMatchObject({
      remainingMg: 880 * G,
      reservedMg: 0,
      printingMg: 0,
      printer: null,
    });
    expect(fixture.spool('S2')).toMatchObject({
      reservedMg: 180 * G,
      printingMg: 180 * G,
      printer: 'P1',
      slot: 1,
    });
    fixture.do({ type: 'job.finish', id: 'A' });
    expect(fixture.spool('S2').remainingMg).toBe(820 * G);
    expect(fixture.print('P-0001')).toMatchObject({
      spool: 'S2',
      usedMg: 300 * G,
      earlier: [{ spool: 'S1', usedMg: 120 * G }],
    });
  });

  it('requires enough unreserved filament on the new spool', () => {
    const fixture = shop().do(
      job('A', { weightMg: 300 * G }),
      start('A'),
      job('B', { spool: 'S2', weightMg: 900 * G }),
    );
    expect(fixture.refusal({ type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 100 * G })).toMatchObject(
      {
        code: 'insufficientFilament',
        params: { spool: 'S2', availableMg: 100 * G, requiredMg: 200 * G },
      },
    );
    expect(fixture.spool('S1').printingMg).toBe(300 * G);
  });

  it('requires a print id if several copies are running', () => {
    const fixture = shop().do(job('A', { copies: 2 }), start('A'), start('A', 'S2', 'P2'), spool('S3'));
    expect(code(fixture.refusal({ type: 'job.changeSpool', id: 'A', spool: 'S3' }))).toBe('choiceRequired');
    expect(code(fixture.refusal({ type: 'job.fail', id: 'A' }))).toBe('choiceRequired');
    fixture.do({ type: 'job.changeSpool', id: 'A', spool: 'S3', print: 'P-0002', usedMg: 0 });
    expect(fixture.spool('S3')).toMatchObject({ printer: 'P2', printingMg: 100 * G });
  });
});

describe('spools', () => {
  it('can be weighed with or without the reel', () => {
    const fixture = shop().do({ type: 'spool.edit', id: 'S1', emptyReelMg: 250 * G });
    fixture.do({ type: 'spool.weigh', id: 'S1', grossMg: 700 * G, note: 'kitchen scale' });
    expect(fixture.spool('S1').remainingMg).toBe(450 * G);
    expect(fixture.archive.activity.at(fixture.archive.activity.length - 1)).toMatchObject({
      note: 'kitchen scale',
    });
    expect(code(fixture.refusal({ type: 'spool.weigh', id: 'S1', grossMg: 249 * G }))).toBe(
      'belowEmptyWeight',
    );
    expect(code(fixture.refusal({ type: 'spool.weigh', id: 'S2', grossMg: 700 * G }))).toBe('reelUnknown');
    expect(code(fixture.refusal({ type: 'spool.weigh', id: 'S1' }))).toBe('oneWeight');
    expect(code(fixture.refusal({ type: 'spool.weigh', id: 'S1', grossMg: 1, remainingMg: 1 }))).toBe(
      'oneWeight',
    );
    fixture.do({ type: 'filament.edit', id: 'F-0001', emptyReelMg: 200 * G });
    fixture.do({ type: 'spool.weigh', id: 'S2', grossMg: 700 * G });
    expect(fixture.spool('S2').remainingMg).toBe(500 * G);
  });

  it('can be created in bulk', () => {
    const fixture = new ShopFixture();
    const answer = fixture.try({ ...spool('x', { count: 12, location: 'Shelf 2' }), id: undefined } as never);
    expect(answer).toMatchObject({ ok: true, id: 'S-0001' });
    expect(answer.ok && answer.ids).toHaveLength(12);
    expect([...fixture.spools.values()].every(({ location }) => location === 'Shelf 2')).toBe(true);
    expect(fixture.filaments.get('F-0001')?.spools).toBe(12);
    expect(fixture.refusal(spool('x', { count: 2 }))).toEqual({ code: 'oneId', params: { count: 2 } });
  });

  it('move between slots and shelves, but not into an occupied slot', () => {
    const fixture = shop();
    const move = (id: string, printer: string | null, slot: number | null, location = '') =>
      ({ type: 'spool.move', id, printer, slot, location }) as const;
    fixture.do(move('S1', 'P1', 2));
    expect(fixture.printer('P1').loaded).toEqual([null, 'S1']);
    expect(fixture.refusal(move('S2', 'P1', 2))).toEqual({
      code: 'slotTaken',
      params: { printer: 'P1', slot: 2, spool: 'S1' },
    });
    expect(code(fixture.refusal(move('S2', 'P1', 3)))).toBe('noSuchSlot');
    fixture.do(move('S2', 'P1', 1), move('S1', null, null, 'Dry box'));
    expect(fixture.printer('P1').loaded).toEqual(['S2']);
    expect(fixture.spool('S1')).toMatchObject({ printer: null, location: 'Dry box' });
    fixture.do(job('A'), start('A', 'S2'));
    expect(fixture.refusal(move('S2', null, null))).toEqual({
      code: 'printing',
      params: { kind: 'spool', id: 'S2' },
    });
  });

  it('can be restored only if their filament is active', () => {
    const fixture = new ShopFixture().do(
      spool('S1'),
      { type: 'spool.retire', id: 'S1' },
      { type: 'filament.retire', id: 'F-0001' },
    );
    expect(code(fixture.refusal({ type: 'spool.restore', id: 'S1' }))).toBe('retired');
    fixture.do(spool('S9'));
    expect(code(fixture.refusal({ type: 'filament.restore', id: 'F-0001' }))).toBe('duplicateProduct');
    fixture.do({ type: 'spool.retire', id: 'S9' }, { type: 'filament.retire', id: 'F-0002' });
    fixture.do({ type: 'filament.restore', id: 'F-0001' }, { type: 'spool.restore', id: 'S1' });
    expect(fixture.filaments.get('F-0001')?.spools).toBe(1);
  });
});

describe('when filament runs short', () => {
  it('starts a job with an existing reservation if the spool has enough for one copy', () => {
    const fixture = new ShopFixture().do(printer('P1'), spool('S1'), job('A', { copies: 10 }));
    fixture.do({ type: 'spool.weigh', id: 'S1', remainingMg: 999_900 });
    fixture.do(start('A'), { type: 'job.finish', id: 'A' });
    expect(fixture.spool('S1').remainingMg).toBe(899_900);
  });

  it('retries a copy on matching filament if its spool was retired', () => {
    const fixture = new ShopFixture().do(
      printer('P1'),
      spool('S1'),
      spool('S2'),
      job('A', { spool: 'S1' }),
      start('A'),
    );
    fixture.do(
      { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 },
      { type: 'spool.retire', id: 'S1' },
    );
    fixture.do({ type: 'job.fail', id: 'A' });
    expect(fixture.job('A')).toMatchObject({ spool: null, material: 'PLA', colour: 'Black' });
    expect(fixture.spool('S1').reservedMg).toBe(0);
  });
});

describe('a running job whose assigned spool was retired', () => {
  const withRetiredSpool = () =>
    new ShopFixture().do(
      printer('P1'),
      spool('S1'),
      spool('S2'),
      job('A', { spool: 'S1' }),
      start('A'),
      { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 0 },
      { type: 'spool.retire', id: 'S1' },
    );
  const addCopy = { type: 'job.edit', id: 'A', copies: 2 } as const;

  it('accepts more copies only after the spool is restored', () => {
    const fixture = withRetiredSpool();
    expect(fixture.refusal(addCopy)).toEqual({ code: 'retired', params: { kind: 'spool', id: 'S1' } });
    fixture.do({ type: 'spool.restore', id: 'S1' }, addCopy);
    expect(fixture.spool('S1').reservedMg).toBe(100 * G);
  });

  it('leaves nothing reserved on the retired spool when it is retried', () => {
    const fixture = withRetiredSpool();
    fixture.try(addCopy);
    fixture.do({ type: 'job.fail', id: 'A' });
    expect(fixture.spool('S1').reservedMg).toBe(0);
    expect(fixture.job('A').materials).toMatchObject([{ spool: null, material: 'PLA' }]);
  });
});

describe('undo', () => {
  const lastActivityId = (fixture: ShopFixture) => String(fixture.archive.activity.length);

  it('restores the edited fields and is itself logged', () => {
    const fixture = shop().do({ type: 'printer.edit', id: 'P1', note: 'Hot end swapped', tags: ['dry'] });
    fixture.do({ type: 'activity.undo', id: lastActivityId(fixture) });
    expect(fixture.printer('P1')).toMatchObject({ note: '', tags: [] });
    expect(fixture.archive.activity.get(lastActivityId(fixture))).toMatchObject({
      action: 'activity.undo',
      undoes: '5',
      changes: [{ table: 'printers', id: 'P1', before: { tags: ['dry'] }, after: { tags: [] } }],
    });
    fixture.do({ type: 'activity.undo', id: lastActivityId(fixture) });
    expect(fixture.printer('P1').note).toBe('Hot end swapped');
  });

  it('is refused after a later change, or for an unknown activity', () => {
    const fixture = shop().do({ type: 'spool.edit', id: 'S1', lot: 'A' });
    const edit = lastActivityId(fixture);
    fixture.do({ type: 'spool.edit', id: 'S1', lot: 'B' });
    expect(fixture.refusal({ type: 'activity.undo', id: edit })).toEqual({
      code: 'changedSince',
      params: { kind: 'spool', id: 'S1' },
    });
    expect(code(fixture.refusal({ type: 'activity.undo', id: '9999' }))).toBe('notFound');
  });

  it('does not put a finished job on hold', () => {
    const fixture = shop().do(
      job('A'),
      { type: 'job.hold', id: 'A', held: true },
      { type: 'job.hold', id: 'A', held: false },
    );
    const release = lastActivityId(fixture);
    fixture.do(start('A'), { type: 'job.finish', id: 'A' });
    expect(code(fixture.refusal({ type: 'activity.undo', id: release }))).toBe('jobEnded');
  });

  it('is refused if the slot has since been taken, like a manual move', () => {
    const fixture = shop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 });
    fixture.do({ type: 'spool.move', id: 'S1', location: 'Shelf' });
    const move = lastActivityId(fixture);
    fixture.do({ type: 'spool.move', id: 'S2', printer: 'P1', slot: 1 });
    expect(code(fixture.refusal({ type: 'activity.undo', id: move }))).toBe('slotTaken');
  });
});

describe('weighing during a print', () => {
  const weigh = (grams: number, id = 'S1') => ({ type: 'spool.weigh', id, remainingMg: grams * G }) as const;
  /** A 100 g, ten-hour job, six hours in. */
  const printing = () =>
    new ShopFixture()
      .do(printer('P1'), printer('P2'), spool('S1'), spool('S2'), job('A', { estimateSeconds: 36_000 }))
      .do(start('A'))
      .advance(6 * HOUR_MS);
  const grams = (fixture: ShopFixture, id = 'S1') => {
    const { remainingMg, reservedMg, printingMg } = fixture.spool(id);
    return [remainingMg, reservedMg, printingMg].map((mg) => Math.round(mg / G));
  };

  it('records usage that finishing does not deduct again', () => {
    const fixture = printing().do(weigh(940));
    expect(grams(fixture)).toEqual([940, 40, 40]);
    fixture.do({ type: 'job.finish', id: 'A' });
    expect(grams(fixture)).toEqual([900, 0, 0]);
    expect(fixture.print('P-0001')).toMatchObject({ usedMg: 100 * G });
  });

  it('counts towards the total usage that the operator reports', () => {
    const fixture = printing().do(weigh(940), { type: 'job.fail', id: 'A', usedMg: 70 * G });
    expect(grams(fixture)[0]).toBe(930);
    expect(fixture.print('P-0001')).toMatchObject({ usedMg: 70 * G });
    const weighedLast = printing().do(weigh(945), { type: 'job.fail', id: 'A', usedMg: 50 * G });
    expect(grams(weighedLast)[0]).toBe(945);
  });

  it('attributes no more to the print than it could have used so far', () => {
    const fixture = printing().do(weigh(700));
    expect(grams(fixture)).toEqual([700, 40, 40]);
    // A higher weight reduces the print's recorded usage.
    expect(grams(fixture.do(weigh(730)))).toEqual([730, 70, 70]);
    // A weight that the print cannot explain shows that the record was wrong, and the print's time decides.
    expect(grams(fixture.do(weigh(800)))).toEqual([800, 40, 40]);
    expect(grams(fixture.do({ type: 'job.finish', id: 'A' }))[0]).toBe(760);
    const weighedAtStart = printing()
      .advance(-6 * HOUR_MS)
      .do(weigh(900), { type: 'job.finish', id: 'A' });
    expect(grams(weighedAtStart)[0]).toBe(800);
  });

  it('is followed by a spool change that reserves the remainder based on reported usage', () => {
    const change = { type: 'job.changeSpool', id: 'A', spool: 'S2' } as const;
    const fixture = printing().do(weigh(940), { ...change, usedMg: 70 * G });
    expect([grams(fixture), grams(fixture, 'S2')]).toEqual([
      [930, 0, 0],
      [1000, 30, 30],
    ]);
    const empty = printing().do(weigh(0), { ...change, usedMg: 40 * G });
    expect([grams(empty), grams(empty, 'S2')]).toEqual([
      [0, 0, 0],
      [1000, 60, 60],
    ]);
  });

  it('can be undone with its usage while the print still uses that spool', () => {
    const change = { type: 'job.changeSpool', id: 'A', spool: 'S2', usedMg: 60 * G } as const;
    const fixture = printing().do(weigh(940), change);
    const { length } = fixture.archive.activity;
    const undo = (id: number) => ({ type: 'activity.undo', id: String(id) }) as const;
    fixture.do(undo(length));
    expect([grams(fixture), grams(fixture, 'S2')]).toEqual([
      [940, 40, 40],
      [1000, 0, 0],
    ]);
    fixture.do(undo(length - 1));
    expect(grams(fixture)).toEqual([1000, 100, 100]);
  });

  it('does not block undoing the start', () => {
    const fixture = printing();
    const { length } = fixture.archive.activity;
    fixture.do(weigh(940), { type: 'activity.undo', id: String(length) });
    expect(grams(fixture)).toEqual([940, 0, 0]);
    expect(fixture.job('A')).toMatchObject({ status: 'Queued', running: 0 });
  });

  it('counts each print that shares the spool by its time, and nothing without an estimate', () => {
    const two = printing().do(job('B'), { ...start('B', 'S1', 'P2'), anyway: true }, weigh(940));
    expect(grams(two)).toEqual([940, 140, 140]);
    const noEstimate = shop().do(job('A'), start('A'), weigh(940));
    expect(grams(noEstimate)).toEqual([940, 100, 100]);
  });
});

it('refuses to change to a spool that another printer is using', () => {
  const fixture = shop().do(job('A'), start('A'), job('B'), start('B', 'S2', 'P2'));
  expect(fixture.refusal({ type: 'job.changeSpool', id: 'A', spool: 'S2' })).toEqual({
    code: 'printing',
    params: { kind: 'spool', id: 'S2' },
  });
});

it('limits the spool changes of a print, which can still be finished', () => {
  const fixture = new ShopFixture().do(...STARTED, ...spoolChanges(MAX_SPOOL_CHANGES));
  expect(fixture.refusal(spoolChange(MAX_SPOOL_CHANGES + 1))).toEqual({
    code: 'tooManySpoolChanges',
    params: { job: 'J', changes: 32 },
  });
  expect(fixture.try({ type: 'job.finish', id: 'J' })).toMatchObject({ ok: true });
});
