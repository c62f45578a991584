import { describe, expect, it } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { Message } from './messages.ts';
import { infoOf, StatusTracker } from './status.ts';
import { amsMapping } from './trays.ts';

const EPOCH = 1_700_000_000;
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
const IDLE = { ...RUNNING, gcode_state: 'IDLE', subtask_name: '', stg_cur: 0, print_type: 'idle' };
const FAILED = { gcode_state: 'FAILED', mc_percent: 0 };

/** Applies deltas to `first`. A number lets that many seconds pass. */
function track(first: object, ...steps: (object | number)[]) {
  const tracker = new StatusTracker();
  let now = 0;
  for (const step of [first, ...steps]) {
    if (typeof step === 'number') now += step * 1000;
    else {
      const print = Message.parse({ print: { msg: 1, ...step } }).print!;
      tracker[print.command ? 'noteStart' : 'update'](print, now, EPOCH * 1000 + now);
    }
  }
  return PrinterReport.parse(tracker.report(now));
}
const after = (...steps: (object | number)[]) => track(RUNNING, ...steps);

it('takes an empty extruder for an empty holder only without an AMS, which loads it itself', () => {
  const alone = { ...IDLE, ams: { ams: [] } };
  expect(track({ ...alone, hw_switch_state: 0 }).emptyTools).toEqual([0]);
  expect(track({ ...alone, hw_switch_state: 1 }).emptyTools).toEqual([]);
  expect(track(alone).emptyTools).toEqual([]);
  expect(track({ ...IDLE, hw_switch_state: 0 }).emptyTools).toEqual([]);
});

it('merges trays by id, and empties a tray reported with only its id', () => {
  const changed = [{ id: '1' }, { id: '2', tray_type: 'ABS' }, { id: '3', remain: 5 }];
  const { trays } = after({ ams: { ams: [{ id: '0', tray: changed }] } }, { ams: { tray_now: '2' } });
  expect(trays.map(({ material }) => material)).toEqual(['PLA', null, 'ABS', 'PLA']);
  expect(after({ ams: { tray_exist_bits: 'e' } }).trays[0]?.material).toBeNull();
});

describe('FAILED', () => {
  const hms = (...codes: string[]) => ({
    hms: codes.map((code) => {
      const digits = code.replaceAll('-', '');
      return { attr: parseInt(digits.slice(0, 8), 16), code: parseInt(digits.slice(8), 16) };
    }),
  });
  const HEATER = '0300-0200-0001-0001';
  const SERIOUS = '0500-0600-0002-0070';
  const MINOR = '0300-2E00-0003-0001';
  const CARD = { print_error: 0x0500c010 };
  const RUNOUT = { gcode_state: 'PAUSE', print_error: 0x07008011 };
  const CLEARED = { print_error: 0, hms: [] };

  it.each([
    ['no code', [FAILED]],
    ['a brief cancel code', [{ print_error: CANCEL }, { print_error: 5 }, FAILED]],
    ['a cancel code in fail_reason', [{ ...FAILED, fail_reason: String(CANCEL) }]],
    ['a late cancel code after a run-out', [RUNOUT, 60, FAILED, 1, { print_error: CANCEL }]],
    ['a cancel code and a serious entry', [hms(SERIOUS), { ...FAILED, print_error: CANCEL }]],
    ['a cancel code among the HMS entries', [{ ...FAILED, ...hms('0500-0000-0000-400E') }]],
    ['a minor entry from earlier on', [hms(MINOR), 60, FAILED]],
    ['an entry that is only information', [{ ...FAILED, ...hms('0300-0200-0004-0001') }]],
    ['a run-out that was resumed', [RUNOUT, { gcode_state: 'RUNNING', ...CLEARED }, FAILED]],
    ['an error that was cleared long before', [CARD, CLEARED, 60, FAILED]],
    ['an error long afterwards', [FAILED, 60, CARD]],
  ])('is a cancellation with %s', (_, steps) => {
    expect(after(...steps, 3)).toMatchObject({
      state: 'idle',
      file: 'a.3mf',
      outcome: 'cancelled',
      progress: 0.4,
    });
  });

  it('is a cancellation with a serious entry that is older than the print', () => {
    expect(track({ ...IDLE, ...hms(SERIOUS) }, RUNNING, FAILED, 3).outcome).toBe('cancelled');
  });

  it.each([
    ['an unknown error', [{ ...FAILED, print_error: 0x7a001234 }], '7A00-1234'],
    ['an error that was then dismissed', [{ ...FAILED, ...CARD }, CLEARED], '0500-C010'],
    ['an error just before', [CARD, 1, { ...FAILED, ...CLEARED }], '0500-C010'],
    ['an error just after', [FAILED, 2, CARD], '0500-C010'],
    ['an error in fail_reason', [{ fail_reason: String(0x0500c010) }, FAILED], '0500-C010'],
    ['an error that had paused it', [RUNOUT, 600, FAILED], '0700-8011'],
    ['a fatal entry', [{ ...FAILED, ...hms(MINOR, SERIOUS, HEATER) }], HEATER],
    ['a serious entry from earlier on', [hms(SERIOUS), 60, FAILED], SERIOUS],
    ['a minor entry at that moment', [FAILED, 1, hms(MINOR), CLEARED], MINOR],
    ['an entry of unknown severity', [{ ...FAILED, ...hms('0300-0200-0009-0001') }], '0300-0200-0009-0001'],
    ['an entry and then IDLE', [hms(HEATER), FAILED, 1, { gcode_state: 'IDLE' }], HEATER],
    [
      'an earlier cancelled run',
      [{ ...FAILED, print_error: CANCEL }, RUNNING, { ...FAILED, ...CARD }],
      '0500-C010',
    ],
    [
      "the last run's fail_reason",
      [{ ...FAILED, fail_reason: String(CANCEL) }, RUNNING, { ...FAILED, ...hms(HEATER) }],
      HEATER,
    ],
  ])('is a failure with %s', (_, steps, code) => {
    const report = after(...steps, 3);
    expect(report).toMatchObject({ state: 'idle', file: 'a.3mf', outcome: 'failed', progress: 0.4 });
    expect(report.faults[0]?.code).toBe(code);
  });

  it('has no outcome while a code may yet come', () => {
    expect(after(FAILED, 2)).toMatchObject({ state: 'busy', file: 'a.3mf', outcome: null });
    expect(after({ ...FAILED, ...CARD }).outcome).toBe('failed');
    expect(after({ ...FAILED, print_error: CANCEL }).outcome).toBe('cancelled');
  });

  it('is not taken for a cancellation if nobody saw the print end', () => {
    expect(track({ ...RUNNING, ...FAILED })).toMatchObject({ state: 'idle', outcome: 'failed', faults: [] });
    expect(track({ ...RUNNING, ...FAILED, fail_reason: String(CANCEL) }).outcome).toBe('cancelled');
  });

  it('stops showing a dismissed reason', () => {
    expect(after({ ...FAILED, ...CARD }, CLEARED, 60)).toMatchObject({ outcome: 'failed', faults: [] });
  });
});

describe('outside a print', () => {
  it.each([
    [{ stg_cur: 13 }, 'homing', ''],
    [{ stg_cur: 7 }, 'heating', ''],
    [{ stg_cur: 25 }, 'calibrating', ''],
    [{ stg_cur: 200 }, 'other', 'stg_cur 200'],
    [{ ams_status: 0x0103 }, 'filament', ''],
    [{ ams_status: 0x0200 }, 'filament', ''],
    [{ ams_status: 0x3000 }, 'other', 'ams_status 12288'],
    [{ ams: { tray_reading_bits: '4' } }, 'filament', ''],
    [{ upgrade_state: { status: 'FLASHING' } }, 'other', 'FLASHING'],
    [{ upgrade_state: { status: 'NEW', dis_state: 2 } }, 'other', 'NEW'],
    [{ gcode_state: 'INIT' }, 'other', 'INIT'],
  ])('%j is busy', (delta, kind, text) => {
    const busy = { state: 'busy', busyWith: { kind, text }, file: null };
    expect(track(IDLE, delta)).toMatchObject(busy);
    expect(track({ ...IDLE, ...delta })).toMatchObject(busy);
  });

  it('ignores the stage in which a print was stopped, but not the next', () => {
    const stopped = [{ stg_cur: 13 }, { ...FAILED, print_error: CANCEL }];
    expect(after(...stopped).state).toBe('idle');
    expect(track({ ...IDLE, ...FAILED, stg_cur: 13 }).state).toBe('idle');
    expect(after(...stopped, { stg_cur: 24 })).toMatchObject({ state: 'busy', outcome: 'cancelled' });
  });

  it.each([
    { gcode_file: '/usr/etc/print/auto_cali_for_user.gcode' },
    { subtask_name: 'auto_cali_for_user_param.gcode' },
    { print_type: 'system' },
  ])('a calibration with %j is not a print', (marker) => {
    const steps = [{ gcode_state: 'FINISH' }, { gcode_state: 'RUNNING', ...marker }];
    const noRun = { file: null, outcome: null, progress: null };
    expect(after(...steps)).toMatchObject({ state: 'busy', busyWith: { kind: 'calibrating' }, ...noRun });
    const next = [...steps, { gcode_state: 'FINISH' }, { subtask_name: 'b.3mf' }];
    expect(after(...next)).toMatchObject({ state: 'idle', ...noRun });
    expect(after(...next, { gcode_state: 'RUNNING' })).toMatchObject({ state: 'printing', file: 'b.3mf' });
    expect(track({ ...RUNNING, gcode_state: 'FINISH', ...marker })).toMatchObject(noRun);
  });

  it('a calibration that prints lines is a print, because it occupies the plate', () => {
    const lines = { gcode_state: 'RUNNING', gcode_file: '/usr/etc/print/auto_filament_cali.gcode' };
    expect(track(IDLE, lines).state).toBe('printing');
  });
});

it.each([
  [{}, undefined],
  [{ sdcard: false, home_flag: 0x100 }, 'missing'],
  [{ sdcard: 'NO_SDCARD' }, 'missing'],
  [{ aux: '2000004' }, 'missing'],
  [{ sdcard: 1, home_flag: 0 }, 'ready'],
  [{ home_flag: -0x3f00 }, 'ready'],
  [{ sdcard: true, home_flag: 0x200 }, 'unusable'],
  [{ sdcard: false, aux: '2003004' }, 'unusable'],
])('reads the storage from %j', (delta, state) => {
  expect(after(delta).storage?.state).toBe(state);
});

describe('trays', () => {
  const unit = (id: number, ...trays: string[]) => ({ id: String(id), tray: trays.map(tray) });
  const full = (ams: object) => ({ ...IDLE, ams, vt_tray: { id: '254' } });
  const slots = ({ trays }: PrinterReport) => trays.map(({ slot, label }) => `${slot} ${label}`);
  const loaded = ({ trays }: PrinterReport) => trays.map((reported) => reported.loaded);

  it('tells an undescribed spool from none, and forgets the tag of the spool before', () => {
    const tagged = { id: '0', tray: [{ ...tray('0'), tray_uuid: 'AB' }] };
    const first = full({ ams: [tagged], tray_exist_bits: '1' });
    expect(track(first).trays[0]?.tag).toBe('AB');
    expect(
      track(first, { ams: { ams: [{ id: '0', tray: [{ id: '0' }] }] } }).trays.slice(0, 2),
    ).toMatchObject([{ loaded: true, material: null, tag: null }, { loaded: false }]);
  });

  it.each([
    ['3', 59],
    ['1', 4],
  ])('doubts that trays %s emptied at once, until the printer has stayed on', (bits, seconds) => {
    const first = full({ ams: [unit(0, '0', '1')], tray_exist_bits: bits, power_on_flag: false });
    const emptied = { ams: { tray_exist_bits: '0' } };
    expect(track(first, emptied, seconds, emptied).trays).toEqual(track(first).trays);
    expect(loaded(track(first, emptied, seconds, emptied, 1))).not.toContain(true);
    expect(loaded(track(first, { ams: { ...emptied.ams, power_on_flag: true } }))).not.toContain(true);
  });

  it('keeps the other slots in place while a unit is unplugged', () => {
    const both = full({ ams: [unit(128, '0'), unit(129, '0')], ams_exist_bits: '30' });
    const plugged = ['1 HT-A', '2 HT-B', '3 Ext'];
    const delta = { ams: { ams_exist_bits: '20' } };
    const status = full({ ams: [unit(129, '0')] });
    for (const step of [delta, status]) expect(slots(track(both, step))).toEqual(plugged.slice(1));
    expect(slots(track(both, delta, { ams: { ams_exist_bits: '30' } }))).toEqual(plugged);
    expect(slots(track(both, status, both))).toEqual(plugged);
  });

  it('does not take a tray of the second unit for one of the first during a change', () => {
    const feeding = (snow: number) =>
      track({
        ...full({ ams: [unit(0, '1'), unit(1, '1')], tray_now: '1' }),
        device: { extruder: { info: [{ id: 0, snow }] } },
      })
        .trays.filter((reported) => reported.feeding)
        .map(({ label }) => label);
    expect([feeding(0x101), feeding(0xffff)]).toEqual([['B2'], []]);
  });

  it('shows an unknown unit as it is, after the known slots, and does not map it', () => {
    const print = full({ ams: [unit(64, '0', '8'), unit(128, '0')], tray_exist_bits: '10000' });
    expect(slots(track(print))).toEqual(['1 HT-A', '2 Ext', '3 AMS 64-1', '4 AMS 64-9']);
    expect(track(print).trays[2]).toMatchObject({ loaded: null, material: 'PLA', external: false });
    const status = Message.parse({ print }).print!;
    expect(() => amsMapping(status, [{ tool: 0, slot: 3 }])).toThrow('trayMissing: AMS 64-1');
  });
});

it('names an unknown model as the printer does', () => {
  const version = { module: [{ name: 'ota', project_name: 'Z9' }] };
  expect(infoOf({ identity: 'ZZZ', fingerprint: '' }, version, {}).model).toBe('Z9');
});

it("credits neither the last print's ending nor its progress to a slow start", () => {
  const accepted = [{ gcode_state: 'FINISH', mc_percent: 100 }, { subtask_name: 'b.3mf' }];
  expect(after(...accepted)).toMatchObject({ file: 'a.3mf', outcome: 'done' });
  const preparing = [...accepted, { gcode_state: 'PREPARE' }];
  expect(after(...preparing)).toMatchObject({ state: 'busy', file: 'b.3mf', outcome: null });
  expect(after(...preparing, { gcode_state: 'FAILED' }, {}, 3)).toMatchObject({ file: 'b.3mf', progress: 0 });
});

describe('a run', () => {
  const LAST = { ...RUNNING, mc_percent: 100, layer_num: 80, total_layer_num: 80, s_obj: [7], task_id: '11' };
  const next = (...steps: (object | number)[]) => track(LAST, { gcode_state: 'FINISH' }, ...steps);
  const GO = { gcode_state: 'RUNNING' };
  const STOP = { gcode_state: 'FAILED', print_error: CANCEL };
  const start = (fields: object) => ({ command: 'project_file', subtask_name: 'b', ...fields });

  it.each([[[GO]], [[{ gcode_state: 'PREPARE' }, GO, STOP]], [[STOP]]])(
    'gets nothing that is left over from the last after %j',
    (steps) => {
      expect(next(...steps)).toMatchObject({ runId: null, progress: 0, layer: 0, layers: null, skipped: [] });
    },
  );

  it('takes each value once it has changed, and keeps it when the print stops', () => {
    const steps = [GO, { task_id: '12', mc_percent: 3 }, { layer_num: 2 }];
    const facts = { runId: '12', progress: 0.03, layer: 2, layers: 80, skipped: ['7'] };
    expect(next(...steps)).toMatchObject(facts);
    const reset = { ...STOP, mc_percent: 0, layer_num: 0, total_layer_num: 0, s_obj: [], task_id: '0' };
    expect(next(...steps, reset, { task_id: '13', layer_num: 9 })).toMatchObject(facts);
  });

  it('has no position if it is first seen while it may be preparing', () => {
    expect(track({ ...LAST, stg_cur: 2 })).toMatchObject({ progress: null, layer: null });
    expect(track({ ...LAST, stg_cur: 4, mc_percent: 9 }, { layer_num: 81 })).toMatchObject({ layer: 81 });
    expect(track({ ...LAST, gcode_state: 'PAUSE', stg_cur: 16, mc_percent: 9 }).layer).toBe(80);
  });

  it('goes on through a state that is not known', () => {
    const steps = [{ layer_num: 5 }, { gcode_state: 'INIT' }, GO];
    expect(after(...steps)).toMatchObject({ progress: 0.4, layer: 5 });
  });

  it("does not appear under the last one's name, if its own comes late", () => {
    expect(next(start({}), GO).file).toBeNull();
    expect(next(start({ param: 'plate_3.gcode' }), GO, { subtask_name: 'b' })).toMatchObject({
      file: 'b',
      plateIndex: 3,
    });
    const plate2 = { ...LAST, gcode_state: 'FINISH', subtask_name: 'Box - Plate 2' };
    expect(track(plate2, { ...GO, gcode_file: '/data/Metadata/plate_1.gcode' }).file).toBeNull();
  });

  it('takes nothing from a start that came to nothing', () => {
    const lost = start({ param: 'plate_3.gcode', ams_mapping: [1] });
    const own = { plateIndex: null, toolSlots: [] };
    expect(next(lost, { ...GO, subtask_name: 'c' })).toMatchObject({ file: 'c', ...own });
    expect(next(lost, GO, { layer_num: 1 })).toMatchObject({ file: 'a.3mf', ...own });
    expect(next(lost, 400, { ...GO, subtask_name: 'b' })).toMatchObject(own);
  });

  it.each([
    [{ ams_mapping: [-1, 3, 0] }, [null, 4, 1]],
    [{ ams_mapping: [254] }, [5]],
    [{ ams_mapping: [0], use_ams: false }, [5]],
    [{ ams_mapping: '', use_ams: false }, [5]],
    [{ ams_mapping: [-1], ams_mapping2: [{ ams_id: 254, slot_id: 0 }] }, [5]],
    [{ ams_mapping: [40] }, []],
  ])('reads its slots from %j, before or after the state', (fields, toolSlots) => {
    const first = { ...IDLE, vt_tray: { id: '254' } };
    const begun = { ...GO, subtask_name: 'b' };
    expect(track(first, start(fields), begun).toolSlots).toEqual(toolSlots);
    expect(track(first, begun, start(fields)).toolSlots).toEqual(toolSlots);
  });

  it('is named after its file if it has no title, and never after a plate', () => {
    const untitled = { ...GO, gcode_file: '/data/Metadata/plate_2.gcode' };
    expect(track(IDLE, untitled)).toMatchObject({ file: null, plateIndex: 2 });
    const command = start({ subtask_name: '', url: 'file:///userdata/model/history/Hook.gcode.3mf' });
    expect(track(IDLE, command, untitled).file).toBe('Hook.gcode.3mf');
  });

  it("does not give test lines the last part's name", () => {
    const lines = { ...GO, gcode_file: '/usr/etc/print/auto_filament_cali.gcode' };
    expect(next(lines).file).toBe('auto_filament_cali.gcode');
  });

  it('believes a start time that fits the progress, and counts on only as the print moves', () => {
    const began = (seconds: number) => ({
      ...RUNNING,
      mc_remaining_time: 90,
      gcode_start_time: EPOCH - seconds,
    });
    expect(track(began(3600), 5, {}).elapsedSeconds).toBe(3600);
    expect(track(began(3600), 5, { gcode_state: 'FINISH' }, 900, {}).elapsedSeconds).toBe(3605);
    for (const seconds of [-60, 8 * 3600]) expect(track(began(seconds)).elapsedSeconds).toBeNull();
    expect(track({ ...began(3600), gcode_state: 'FINISH' }).elapsedSeconds).toBeNull();
  });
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
    { kind: 'runout', code: '0701-8011', text: 'The spool is empty.' },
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

it('survives absurd values', () => {
  const absurd = {
    mc_percent: 900,
    layer_num: -1,
    mc_remaining_time: 1e308,
    ams: 3,
    fun: 'x',
    bed_temper: 'hot',
  };
  expect(after(absurd)).toMatchObject({ progress: 1, layer: null, remainingSeconds: null, temperatures: [] });
});
