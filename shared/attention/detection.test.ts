import { beforeEach, expect, it } from 'vitest';
import {
  NO_CONNECTION_STATUS,
  OFFLINE_REPORT,
  type PrinterStatus,
  type Watch,
} from '../contract/printer-status.ts';
import { clearPlate, reportsOf } from '../domain/testing/connected.ts';
import { automaticShop, dispatch } from '../domain/testing/dispatch.ts';
import { fileId } from '../domain/testing/files.ts';
import { order } from '../domain/testing/orders.ts';
import type { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { formatItem } from './messages.ts';
import { printerItems } from './printers.ts';

const ALARM = { type: 'print.alarm', print: 'P-0001', seenBy: 'detector', photoAt: null } as const;
const DISMISS = { type: 'print.dismissAlarm', id: 'P-0001' } as const;
const faults = [{ kind: 'attention', code: '', text: '', finding: 'spaghetti' } as const];
const watch = (state: Watch['state']) => ({ watch: { state, detectorProblem: null, everySeconds: 30 } });

let shop: ShopFixture;
const report = () => reportsOf(shop, 'P1');

/** The items, given the statuses of P1 and P2. */
function items(...statuses: Partial<PrinterStatus>[]) {
  const base = { ...OFFLINE_REPORT, ...NO_CONNECTION_STATUS, owner: null, updatedAt: 0, stale: false };
  const entries = statuses.map((fields, n) => {
    const printer = `P${n + 1}`;
    return [printer, { ...base, printer, state: 'printing', ...fields } satisfies PrinterStatus] as const;
  });
  return printerItems(shop, new Map(entries), null, shop.now);
}
const kinds = (status: Partial<PrinterStatus> = {}) => items(status).map(({ kind }) => kind);

beforeEach(() => {
  shop = automaticShop('P1').do(order('O', [{ fileId: fileId('Würfel 2.gcode'), quantity: 2 }]));
  shop.do(dispatch(shop, 'J-0001')).do(report().advance('starting')).do(report().advance('printing'));
});

it('is one item with the pause that it has caused, and ends with its answer', () => {
  shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true }, ALARM);
  expect(items({})).toMatchObject([
    { kind: 'alarm', severity: 'trouble', stage: 'printing', resumes: false },
  ]);
  expect(items({ state: 'paused' })).toMatchObject([{ kind: 'alarm', stage: 'paused', resumes: true }]);
  shop.do(DISMISS);
  expect([kinds(), kinds({ state: 'paused' })]).toEqual([[], ['paused']]);
});

it('does not resume a print that a person has paused', () => {
  shop.do(ALARM);
  expect(items({ state: 'paused' })).toMatchObject([{ kind: 'alarm', resumes: false }, { kind: 'paused' }]);
});

it('does not take a later pause for a change of filament for its own', () => {
  shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true }, ALARM);
  const paused = items({ state: 'paused', faults: [{ kind: 'filament', code: '', text: '' }] });
  expect(paused).toMatchObject([{ kind: 'alarm', resumes: false }, { kind: 'paused' }]);
});

it('says that the printer did not pause, and leaves a later pause to whoever made it', () => {
  shop.do({ type: 'printer.edit', id: 'P1', pauseOnAlarm: true }, ALARM);
  shop.do({ type: 'print.notePause', print: 'P-0001', pause: 'failed' });
  expect(items({}).map((item) => formatItem(ENGLISH, item).detail)).toEqual([
    expect.stringContaining('could not be paused'),
  ]);
  expect(items({ state: 'paused' })).toMatchObject([{ stage: 'paused', resumes: false }, { kind: 'paused' }]);
});

it("is the same item for a printer's own finding, before and after it is recorded", () => {
  const before = items({ state: 'paused', faults });
  expect(before).toMatchObject([{ kind: 'alarm', finding: 'spaghetti', resumes: true }]);
  shop.do({ ...ALARM, seenBy: 'printer', finding: 'spaghetti' });
  expect(items({ state: 'paused', faults })).toEqual(before);
  shop.do({ type: 'print.fail', id: 'P-0001' });
  expect(kinds({ state: 'paused', faults })).toEqual([]);
});

it('shows an alarm that could not be recorded', () => {
  expect(kinds(watch('alarm'))).toEqual(['alarm']);
});

it('shows the alarm of a print that the records lack, and names no other print', () => {
  const unrecorded = { kind: 'alarm', severity: 'trouble', action: 'openPrinter', print: null };
  expect(items({ ...watch('alarm'), file: 'next.gcode' })).toMatchObject([unrecorded]);
  shop.do(report().end('done'));
  expect(items(watch('alarm'))).toMatchObject([unrecorded]);
});

it("asks about a finished print's parts for as long as they are not counted", () => {
  shop.do(ALARM).do(report().end('done'));
  expect(kinds({ state: 'idle' })).toEqual(['alarm', 'plate']);
  shop.do(clearPlate(shop, 'P1'));
  expect(items({ state: 'idle' })).toMatchObject([{ kind: 'alarm', severity: 'task', stage: 'finished' }]);
  shop.do(DISMISS);
  expect(kinds({ state: 'idle' })).toEqual([]);
});

it('still asks about the parts once their printer is retired', () => {
  shop.do(ALARM).do(report().end('done')).do({ type: 'printer.retire', id: 'P1' });
  expect(kinds({ state: 'idle' })).toEqual(['alarm']);
});

it('has one item for a dead detector, and offers the light for a dark camera', () => {
  const texts = items(watch('detector'), watch('detector')).map((item) => formatItem(ENGLISH, item));
  expect(texts).toMatchObject([
    { title: 'Failure detector not working', detail: expect.stringMatching(/P1.*P2/) as string },
  ]);
  expect(items({ ...watch('dark'), controls: ['set-light'], light: false }, watch('dark'))).toMatchObject([
    { id: 'unwatched/dark', action: 'lightOn', lights: ['P1'], printers: [{ id: 'P1' }, { id: 'P2' }] },
  ]);
  expect(kinds({ ...watch('dark'), stale: true })).toEqual([]);
});
