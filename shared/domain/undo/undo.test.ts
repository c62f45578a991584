import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { job, ShopFixture, printer, spool } from '../testing/shop-fixture.ts';

const newShop = () => new ShopFixture().do(printer('P1', { slots: 2 }), spool('S1'), spool('S2'), job('J1'));
const load = (id: string, slot: number) => ({ type: 'spool.move', id, printer: 'P1', slot }) as const;
const start = { type: 'job.start', id: 'J1', printer: 'P1', spool: 'S1' } as const;
const undo = (id: string | string[]) => ({ type: 'activity.undo', id }) as const;
const changedSince = (kind: string, id: string) => ({ code: 'changedSince', params: { kind, id } });

/** Runs the commands and returns their activities' ids, newest first. */
function run(shop: ShopFixture, ...commands: readonly CommandInput[]): string[] {
  const begin = shop.archive.activity.length;
  const end = shop.do(...commands).archive.activity.length;
  return Array.from({ length: end - begin }, (_, n) => String(end - n));
}

function runAndUndo(shop: ShopFixture, ...commands: readonly CommandInput[]): void {
  const ids = run(shop, ...commands);
  expect(shop.try(undo(ids))).toMatchObject({ ids, conflicts: [] });
}

it('returns the range of the activities that a command, a batch or an undo list logged', () => {
  const shop = newShop();
  expect(shop.try(load('S1', 1))).toMatchObject({ activityRange: [4, 5] });
  expect(shop.try(load('S1', 1))).toEqual({ ok: true, id: 'S1' });
  const commands = [load('S1', 1), load('S2', 2), { type: 'job.hold', id: 'J1', held: true }] as const;
  expect(shop.try({ type: 'batch', commands })).toMatchObject({ activityRange: [5, 7] });
  expect(shop.try(undo(['7', '99', '6']))).toMatchObject({ ids: ['7', '6'], activityRange: [7, 9] });
});

describe('undoing a retirement', () => {
  it('puts a spool back into its slot, once', () => {
    const shop = newShop().do(load('S1', 2));
    runAndUndo(shop, { type: 'spool.retire', id: 'S1' });
    expect(shop.spool('S1')).toMatchObject({ retired: false, printer: 'P1', slot: 2 });
    expect(shop.refusal(undo('6'))).toEqual(changedSince('spool', 'S1'));
  });

  it('reloads the spools of a printer', () => {
    const shop = newShop().do(load('S1', 1), load('S2', 2));
    runAndUndo(shop, { type: 'printer.retire', id: 'P1' });
    expect(shop.printer('P1')).toMatchObject({ retired: false, loaded: ['S1', 'S2'] });
  });
});

describe('undoing a create', () => {
  it('is refused for a printer that has had a spool loaded since', () => {
    const shop = new ShopFixture().do(printer('P1'), spool('S1'), load('S1', 1));
    expect(shop.refusal(undo('1'))).toEqual(changedSince('printer', 'P1'));
  });

  it('retires the record, and the filament that was created with a spool', () => {
    const shop = new ShopFixture();
    runAndUndo(shop, printer('P1'), spool('S1'));
    for (const record of [shop.printer('P1'), shop.spool('S1'), shop.filaments.get('F-0001')])
      expect(record).toMatchObject({ retired: true });
  });

  it('keeps a filament that has other spools', () => {
    const shop = new ShopFixture().do(spool('S1'), spool('S2'), undo('1'));
    expect(shop.filaments.get('F-0001')).toMatchObject({ retired: false, spools: 1 });
  });

  it('cancels a new or repeated job', () => {
    const shop = newShop();
    runAndUndo(shop, job('J2'), { type: 'job.repeat', id: 'J3', job: 'J1' });
    expect([shop.job('J2').status, shop.job('J3').status]).toEqual(['Cancelled', 'Cancelled']);
  });

  it('is refused once the job has been started', () => {
    const shop = newShop().do(start);
    expect(shop.refusal(undo('4'))).toEqual(changedSince('job', 'J1'));
    shop.do({ type: 'job.fail', id: 'J1' });
    expect(shop.refusal(undo('4'))).toEqual(changedSince('job', 'J1'));
  });
});

describe('undoing a list', () => {
  it('restores the earlier state and records one activity for each', () => {
    const shop = newShop().do(load('S1', 1));
    const records = () => [shop.spool('S1'), shop.spool('S2'), shop.printer('P1'), shop.job('J1')];
    const before = records();
    const ids = run(
      shop,
      { type: 'spool.move', id: 'S1', location: 'Shelf B' },
      load('S2', 1),
      { type: 'spool.weigh', id: 'S2', remainingMg: 500_000 },
      { type: 'spool.weigh', id: 'S2', remainingMg: 400_000 },
      { type: 'printer.maintain', id: 'P1', on: true },
      { type: 'job.edit', id: 'J1', copies: 2, dueAt: 5 },
      { type: 'job.hold', id: 'J1', held: true },
    );
    const undos = run(shop, undo(ids));
    expect(records()).toEqual(before);
    expect(undos.map((id) => shop.archive.activity.get(id)?.undoes)).toEqual(ids.toReversed());
  });

  it('reports each conflict and leaves no part of that activity undone', () => {
    const shop = newShop().do(load('S1', 1));
    shop.do({ type: 'spool.retire', id: 'S1' }, load('S2', 1));
    expect(shop.try(undo(['99', '6', '4']))).toMatchObject({
      ids: ['4'],
      conflicts: [
        { activity: '99', refusal: { code: 'notFound' } },
        { activity: '6', refusal: { code: 'slotTaken' } },
      ],
    });
    expect(shop.spool('S1').retired).toBe(true);
  });

  it('undoes a start and then the records it used', () => {
    const shop = new ShopFixture().do(printer('P1'));
    runAndUndo(shop, spool('S1'), job('J1'), start);
    expect(shop.spool('S1')).toMatchObject({ retired: true, remainingMg: 1_000_000 });
  });

  it('does not cancel a job while another copy is printing', () => {
    const shop = new ShopFixture().do(printer('P1'), printer('P2'), spool('S1'), spool('S2'));
    const ids = run(shop, job('J1', { copies: 2 }), start);
    shop.do({ ...start, printer: 'P2', spool: 'S2' });
    expect(shop.try(undo(ids))).toMatchObject({
      conflicts: [{ activity: '5', refusal: changedSince('job', 'J1') }],
    });
    expect(shop.job('J1')).toMatchObject({ status: 'Running', running: 1 });
  });
});
