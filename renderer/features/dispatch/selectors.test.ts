import { expect, it } from 'vitest';
import { OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { automaticShop } from '#shared/domain/testing/dispatch.ts';
import { livePrinter } from '../../store/live/live-state.ts';
import { clearCommand, isReadyAfter, printOnPlate } from './selectors.ts';

const statuses = new Map([['P1', { ...OFFLINE_REPORT, state: 'idle', stale: false } as PrinterStatus]]);

it('offers to confirm a clear plate again only after the confirmation was voided', () => {
  const shop = automaticShop('P1');
  const offered = () => clearCommand(livePrinter({ tables: shop, statuses }, shop.printer('P1')), shop);
  expect(offered()).toBeNull();
  shop.do({ type: 'settings.edit', printerControl: false }, { type: 'settings.edit', printerControl: true });
  expect(offered()).toEqual({ type: 'printer.clear', id: 'P1', after: null, resume: false });
  shop.do(offered()!);
  expect(offered()).toBeNull();
});

it('knows whether clearing the plate lets a print start', () => {
  const shop = automaticShop('P1');
  const isReady = (step: 'clear', id = 'P1') =>
    isReadyAfter(step, livePrinter({ tables: shop, statuses }, shop.printer(id)), shop);
  expect([isReady('clear'), isReady('clear', 'P2')]).toEqual([true, false]);
  shop.do({
    type: 'printer.fault',
    printer: 'P1',
    fault: { kind: 'firmware', code: '', text: 'M112' },
    run: null,
    source: 'report',
  });
  expect(isReady('clear')).toBe(false);
});

it('finds the outside print on the plate, although an earlier one is recorded after it', () => {
  const file = 'orders/lid.gcode';
  const shop = automaticShop('P1');
  const generation = shop.printer('P1').connection?.generation ?? 0;
  const run = { type: 'printer.run', printer: 'P1', generation, runId: '2', file } as const;
  const missed = { file: 'missed.gcode', runId: '1', startedAt: shop.now, endedAt: shop.now + 30_000 };
  shop.advance(60_000);
  shop.do({ ...run, shows: 'run' });
  shop.advance(60_000);
  shop.do({ ...run, shows: 'result', outcome: 'done' });
  shop.do({ type: 'printer.pastRun', printer: 'P1', historyKey: '1', outcome: 'failed', ...missed });
  expect(shop.prints.size).toBe(2);
  expect(printOnPlate(shop, shop.printer('P1'))?.outside?.file).toBe(file);
});
