/** Reads objects as the changers' sources write them, including what the simulated ones never say. */
import { describe, expect, it } from 'vitest';
import { OFFLINE_REPORT, PrinterReport } from '#shared/contract/printer-status.ts';
import type { RawStatus } from '../messages.ts';
import { Equipment } from './equipment.ts';

async function read(status: RawStatus, dictionary: string | null = null, base: Partial<PrinterReport> = {}) {
  const equipment = await Equipment.of({}, Object.keys(status), () => Promise.resolve(dictionary));
  // Klipper sends only the fields that were asked for.
  const asked = Object.entries(equipment.withFields({})).map(
    ([name, fields]) =>
      [name, Object.fromEntries(fields.map((field) => [field, status[name]?.[field] ?? null]))] as const,
  );
  const raw = Object.fromEntries(asked);
  const report = PrinterReport.parse(equipment.describe(raw, { ...OFFLINE_REPORT, state: 'idle', ...base }));
  return { ...report, changer: equipment.changer(raw) };
}

const T0_FROM_SLOT_2 = [{ tool: 0, slot: 2 }];

describe('Happy Hare', () => {
  const mmu = { ttg_map: [0, 1, 2, 3], gate_status: [1, 2, -1, 7] };

  it('reads named colours and unknown states', async () => {
    const { trays } = await read({
      mmu: {
        ...mmu,
        gate_material: ['PLA', 'unknown', 'ABS'],
        gate_color: ['indigo', '', 'FF8000cc', 'red'],
        gate_color_rgb: [
          [0.294, 0, 0.51],
          [0, 0, 0],
        ],
      },
    });
    expect(trays).toMatchObject([
      { loaded: true, material: 'PLA', colourHex: '#4b0082', feeding: null },
      { loaded: true, material: null, colourHex: null },
      { loaded: null, material: 'ABS', colourHex: '#ff8000' },
      { loaded: null, material: null, colourHex: expect.stringMatching(/^#[d-f]/) as string },
    ]);
  });

  it('follows the gate rather than the tool, as after an endless spool took over', async () => {
    const feeding = async (filament: string) =>
      (await read({ mmu: { ...mmu, tool: 0, gate: 1, filament } })).trays.map((tray) => tray.feeding);
    expect(await feeding('Loaded')).toEqual([false, true, false, false]);
    expect(await feeding('Unloaded')).toEqual([false, false, false, false]);
    expect(await feeding('Unknown')).toEqual([false, null, false, false]);
  });

  it('keeps the start macro from replacing the map', async () => {
    const { changer } = await read({ mmu, 'gcode_macro _MMU_SOFTWARE_VARS': { automap_strategy: 'color' } });
    expect(changer?.commands(T0_FROM_SLOT_2)).toEqual([
      'MMU_TTG_MAP TOOL=0 GATE=1',
      'MMU_SLICER_TOOL_MAP SKIP_AUTOMAP=1',
    ]);
  });

  it('reports as many gates as fit', async () => {
    const gates = Array.from({ length: 48 }, () => 1);
    expect((await read({ mmu: { ttg_map: gates, gate_status: gates } })).trays).toHaveLength(40);
  });
});

describe('AFC', () => {
  it('reads lanes of each kind in its own order, with their extruders and lists of tools', async () => {
    const { trays, changer } = await read({
      extruder1: {},
      'AFC_lane b': { prep: false, load: true, map: [], material: 'PLA', spool_id: 3 },
      'AFC_stepper a': { prep: true, load: true, map: ['T0', 'T1'], extruder: 'extruder1', spool_id: '12' },
      AFC: { lanes: ['a', 'b'], multiple_tool_mapping: true },
    });
    expect(trays).toMatchObject([
      { label: 'a', loaded: true, nozzles: [1], tag: 'spoolman:12' },
      { label: 'b', loaded: false, nozzles: null, tag: null, material: null },
    ]);
    expect([0, 1, 2].map((tool) => changer?.slotOf(tool))).toEqual([1, 1, null]);
    expect(changer?.commands([0, 1].map((tool) => ({ tool, slot: 2 })))).toHaveLength(2);
  });

  it.each(['x\nM112', 'x MAP=T3', 'x;', 'x"', 'x#'])('puts no lane named %j into G-code', async (name) => {
    const { changer } = await read({
      AFC: { lanes: ['a', name] },
      'AFC_lane a': {},
      [`AFC_lane ${name}`]: {},
    });
    expect(() => changer?.commands(T0_FROM_SLOT_2)).toThrow('refused: Invalid name of lane 2');
  });

  it.each([
    ['warning', 'Blade is worn', ['lane2 failed to load']],
    ['error', 'lane2 failed to load', ['lane2 failed to load']],
    ['error', 'An older error', ['An older error', 'lane2 failed to load']],
  ])('keeps the console’s error beside the %s “%s”', async (type, message, texts) => {
    const AFC = { lanes: ['a'], error_state: true, message: { type, message } };
    const faults = [{ kind: 'other', code: '', text: 'lane2 failed to load' } as const];
    const report = await read({ AFC, 'AFC_lane a': {} }, null, { state: 'paused', faults });
    expect(report.faults.map(({ text }) => text)).toEqual(texts);
  });

  it('is idle after an error, which the next start clears', async () => {
    const AFC = { lanes: ['a'], current_state: 'Error', error_state: true };
    expect(await read({ AFC, 'AFC_lane a': {} })).toMatchObject({ state: 'idle', faults: [] });
  });
});

describe('Snapmaker U1', () => {
  it('is preferred to the AFC that it imitates, and reports its current nozzle', async () => {
    const report = await read({
      AFC: { lanes: ['E0'] },
      'AFC_lane E0': {},
      extruder: { nozzle_diameter: 0.6 },
      print_task_config: {
        filament_exist: [true],
        filament_type: ['NONE'],
        filament_color_rgba: ['FFFFFFFF'],
        extruder_map_table: [0],
      },
    });
    expect(report).toMatchObject({
      nozzles: [{ diameterUm: 600 }],
      trays: [{ label: 'Head 1', loaded: true, material: null, colourHex: null }],
    });
  });
});

describe('QIDI Box', () => {
  const box = (variables: object) => ({
    save_variables: { variables: { box_count: 1, ...variables } },
    'box_stepper slot0': { runout_button: 0 },
  });

  it('reads old and new values side by side, and shows an unknown one as given', async () => {
    const { trays } = await read(
      {
        ...box({
          filament_slot0: 1,
          color_slot0: 2,
          filament_slot1: 57,
          color_slot1: 99,
          filament_slot2: 'X1',
          color_slot2: ['AABBCC', 'DDEEFF'],
          filament_slot3: 'X2',
        }),
        multi_color_controller: { box: { box0_filament_info_2_filament_type: 'ASA' } },
      },
      '[fila1]\r\nfilament    = PLA Rapido\r\ntype = PLA\r\n\r\n[colordict]\r\n#2 = x\r\n2    = #060606\r\n',
    );
    expect(trays).toMatchObject([
      { label: '1A', loaded: true, material: 'PLA Rapido', colourHex: '#060606' },
      { loaded: null, material: '57', colourHex: null },
      { material: 'ASA', colourHex: '#aabbcc' },
      { material: 'X2', colourHex: null },
    ]);
  });

  it('works without its dictionary, and with a second box', async () => {
    const { trays } = await read(box({ box_count: 2, filament_slot4: 1 }));
    expect([trays.length, trays[4]]).toMatchObject([8, { label: '2A', material: '1' }]);
  });
});

it.each<[RawStatus, string]>([
  [{ mmu: { ttg_map: [0], gate_status: [1], action: 'Juggling' } }, 'Juggling'],
  [{ mmu: { ttg_map: [0], gate_status: [1], action: 'Idle', reason_for_pause: 'Jam' } }, 'Jam'],
  [{ AFC: { lanes: ['a'], current_state: 'Juggling' }, 'AFC_lane a': {} }, 'Juggling'],
  [
    {
      print_task_config: { filament_exist: [true], extruder_map_table: [0] },
      machine_state_manager: { main_state: 42 },
    },
    '42',
  ],
])('is busy with %j', async (status, text) => {
  expect(await read(status)).toMatchObject({ state: 'busy', busyWith: { text } });
});

it.each<RawStatus>([
  { mmu: {} },
  { mmu: { gate_status: 'many', ttg_map: 4 } },
  { AFC: { lanes: { a: 1 } } },
  { AFC: { lanes: ['without-object'] } },
  { print_task_config: { filament_exist: 1 } },
  { save_variables: { variables: { box_count: 1 } } },
  { save_variables: { variables: { box_count: 0 } }, 'box_stepper slot0': {} },
  { save_variables: { variables: 'none' }, 'box_stepper slot0': {} },
  { 'extruder_stepper belted': {} },
])('has fixed tools and no trays with %j', async (status) => {
  expect(await read(status)).toMatchObject({ state: 'idle', toolMapping: 'fixed', trays: [] });
});
