import { expect, it } from 'vitest';
import { type AttentionItem, itemBase } from '#shared/attention/item.ts';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PrinterReport,
  unknownTray,
} from '#shared/contract/printer-status.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import type { LivePrinter } from '../../../store/live/live-state.ts';
import {
  formatAlerts,
  formatFailure,
  formatTask,
  formatTrayContent,
  formatTrayDetails,
} from './format-live.ts';

function failedPrinter(report: Partial<PrinterReport>): LivePrinter {
  const shop = new ShopFixture();
  shop.do(printer('P'), connect('P'));
  const record = shop.printer('P');
  const failure = { job: 'J', code: 'printFailed', detail: '0500-C010' } as const;
  const source = { printer: 'P', owner: 'a', updatedAt: 0, stale: false };
  return {
    printer: { ...record, connection: { ...record.connection!, failure } },
    print: undefined,
    status: { ...OFFLINE_REPORT, ...NO_CONNECTION_STATUS, ...source, ...report },
  };
}

it('gives the reason for a failure once the printer no longer does', () => {
  const faults = [{ kind: 'other' as const, code: '0500-C010', text: '' }];
  expect(formatFailure(ENGLISH, failedPrinter({ faults }))).toBe('The print of J failed.');
  expect(formatFailure(ENGLISH, failedPrinter({}))).toContain('0500-C010');
});

it('raises an alert for a question, but not for other use of the printer', () => {
  const describe = (busyWith: PrinterReport['busyWith']) => {
    const live = failedPrinter({ state: 'busy', busyWith });
    return [formatAlerts(ENGLISH, live), formatTask(ENGLISH, live)];
  };
  expect(describe({ kind: 'question', text: '' })).toEqual([['Waiting for an answer at the printer.'], null]);
  expect(describe({ kind: 'other', text: 'WARP' })).toEqual([[], expect.stringContaining('WARP')]);
});

it('asks for a memory card even if the printer has another problem', () => {
  const storage = { state: 'missing', freeBytes: null } as const;
  const alerts = (code: 'developerMode' | 'storageMissing') =>
    formatAlerts(ENGLISH, failedPrinter({ state: 'idle', problem: { code, detail: '' }, storage }));
  expect(alerts('developerMode')).toEqual([
    expect.stringContaining('Developer'),
    ...alerts('storageMissing'),
  ]);
  expect(alerts('storageMissing')).toEqual([expect.stringContaining('memory card')]);
});

it('calls a tray empty only if the printer does', () => {
  const content = (loaded: boolean | null) => formatTrayContent(ENGLISH, { ...unknownTray(1, 'A1'), loaded });
  expect([false, true, null].map(content)).toEqual(['Empty', 'Loaded', 'Unknown']);
});

it('names the nozzles of a tray that cannot feed them all', () => {
  const all = (['right', 'left'] as const).map((side) => ({ diameterUm: 400, type: null, side }));
  const details = (nozzles: number[]) =>
    formatTrayDetails(ENGLISH, { ...unknownTray(1, 'A1'), nozzles }, all);
  expect([details([1]), details([0, 1])]).toEqual(['Feeds nozzle: left', '']);
});

it("leaves a camera's finding to the alarm that names it, but not another finding", () => {
  const faults = [
    { kind: 'attention', code: '0C00-8042', text: '', finding: 'spaghetti' },
    { kind: 'attention', code: '0500-806E', text: '', finding: 'objectOnBed' },
  ] as const;
  const alarm: AttentionItem = {
    ...itemBase('alarm', 'trouble', { type: 'printer', id: 'P', name: 'P' }),
    action: 'answerAlarm',
    print: { id: 'P-0001', name: 'Lamp', job: null, customer: '' },
    finding: 'spaghetti',
    stage: 'paused',
    resumes: true,
  };
  const live = failedPrinter({ state: 'paused', faults: [...faults] });
  expect(formatAlerts(ENGLISH, live)).toHaveLength(2);
  expect(formatAlerts(ENGLISH, live, [alarm])).toEqual([expect.stringContaining('0500-806E')]);
});
