import { expect, it } from 'vitest';
import { PrinterReport } from '../../../../shared/contract/printer-status.ts';
import { Message } from './messages.ts';
import { StatusTracker } from './status.ts';

const CANCEL = 0x0300400c;
const tray = (id: string) => ({ id, tray_type: 'PLA', tray_color: 'FF0000FF' });
const RUNNING = {
  msg: 0,
  gcode_state: 'RUNNING',
  subtask_name: 'a.3mf',
  mc_percent: 40,
  print_error: 0,
  ams: { ams: [{ id: '0', tray: ['0', '1', '2', '3'].map(tray) }] },
};
const FAILED = { gcode_state: 'FAILED', mc_percent: 0 };

function after(...deltas: object[]) {
  const tracker = new StatusTracker();
  for (const print of [RUNNING, ...deltas])
    tracker.update(Message.parse({ print: { msg: 1, ...print } }).print!);
  return PrinterReport.parse(tracker.report());
}

it('merges trays by id, and empties a tray reported with only its id', () => {
  const changed = [{ id: '1' }, { id: '2', tray_type: 'ABS' }, { id: '3', remain: 5 }];
  const { trays } = after({ ams: { ams: [{ id: '0', tray: changed }] } }, { ams: { tray_now: '2' } });
  expect(trays.map(({ material }) => material)).toEqual(['PLA', null, 'ABS', 'PLA']);
  expect(after({ ams: { tray_exist_bits: 'e' } }).trays[0]?.material).toBeNull();
});

it.each([
  ['no code', [FAILED], 'cancelled'],
  ['a brief cancel code', [{ print_error: CANCEL }, { print_error: 5 }, FAILED], 'cancelled'],
  ['a cancel code in fail_reason', [{ ...FAILED, fail_reason: String(CANCEL) }], 'cancelled'],
  ['an error that was then dismissed', [{ ...FAILED, print_error: 5 }, { print_error: 0 }], 'failed'],
  [
    'an earlier cancelled run',
    [{ ...FAILED, print_error: CANCEL }, RUNNING, { ...FAILED, print_error: 5 }],
    'failed',
  ],
])('reads FAILED with %s', (_, deltas, outcome) => {
  expect(after(...deltas)).toMatchObject({ state: 'idle', file: 'a.3mf', outcome, progress: 0.4 });
});

it("credits neither the last print's ending nor its progress to a slow start", () => {
  const accepted = [{ gcode_state: 'FINISH', mc_percent: 100 }, { subtask_name: 'b.3mf' }];
  expect(after(...accepted)).toMatchObject({ file: 'a.3mf', outcome: 'done' });
  const preparing = [...accepted, { gcode_state: 'PREPARE' }];
  expect(after(...preparing)).toMatchObject({ state: 'busy', file: 'b.3mf', outcome: null });
  expect(after(...preparing, { gcode_state: 'FAILED' }, {})).toMatchObject({ file: 'b.3mf', progress: 0 });
});

it('describes errors until they are cleared', () => {
  const errors = {
    print_error: 0x07018011,
    hms: [
      { attr: 0x05000100, code: 0x20009 },
      { attr: 1, code: 0x40001 },
    ],
  };
  expect(after(errors).faults).toEqual([
    { kind: 'runout', code: '0701-8011', text: '' },
    { kind: 'other', code: '0500-0100-0002-0009', text: '' },
  ]);
  expect(after(errors, { print_error: 0, hms: [] }).faults).toEqual([]);
});

it('recognises a rejected signature', () => {
  expect(after({ hms: [{ attr: 0x05000500, code: 0x10007 }] })).toMatchObject({
    problem: { code: 'developerMode' },
    faults: [],
  });
});

it('survives absurd values, and treats an unknown state as busy', () => {
  const absurd = {
    mc_percent: 900,
    layer_num: -1,
    mc_remaining_time: 1e308,
    ams: 3,
    fun: 'x',
    bed_temper: 'hot',
  };
  expect(after(absurd)).toMatchObject({ progress: 1, layer: null, remainingSeconds: null, temperatures: [] });
  expect(after({ gcode_state: 'INIT' }).state).toBe('busy');
});
