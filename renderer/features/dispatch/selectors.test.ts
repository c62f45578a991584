import { expect, it } from 'vitest';
import type { PrinterStatus } from '../../../shared/contract/printer-status.ts';
import { printerWait } from '../../../shared/dispatch/planner.ts';
import { automaticShop } from '../../../shared/domain/testing/dispatch.ts';
import { livePrinter } from '../../store/live/live-state.ts';
import { clearCommand, toPlanInput } from './selectors.ts';

const statuses = new Map([['P1', { state: 'idle', stale: false, problem: null } as PrinterStatus]]);

it('trusts a confirmation even if this device has the wrong time', () => {
  const input = toPlanInput({ tables: automaticShop('P1'), statuses }, 9e12);
  expect(printerWait(input, input.shop.printers.get('P1')!)).toBeNull();
});

it('offers to confirm a clear plate again only after the confirmation was voided', () => {
  const shop = automaticShop('P1');
  const offered = () => clearCommand(livePrinter({ tables: shop, statuses }, shop.printer('P1')), shop);
  expect(offered()).toBeNull();
  shop.do({ type: 'settings.edit', printerControl: false }, { type: 'settings.edit', printerControl: true });
  expect(offered()).toEqual({ type: 'printer.clear', id: 'P1', after: null, resume: false });
  shop.do(offered()!);
  expect(offered()).toBeNull();
});
