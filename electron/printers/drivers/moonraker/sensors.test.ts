import { describe, expect, it } from 'vitest';
import { Equipment } from './changers/equipment.ts';
import type { RawStatus } from './messages.ts';
import { SteadyReading } from './sensors.ts';

const EMPTY = { enabled: true, filament_detected: false };
const FULL = { enabled: true, filament_detected: true };
const PASSIVE = { ...EMPTY, pause_on_runout: false };
const DUAL = { extruder1: {} };
const USED = { print_stats: { state: 'cancelled' } };
const switches = (sensors: RawStatus) =>
  Object.fromEntries(
    Object.entries(sensors).map(([name, sensor]) => [`filament_switch_sensor ${name}`, sensor]),
  );
const motion = (extruder: string) => ({ 'filament_motion_sensor encoder': { ...EMPTY, extruder } });

/** Each object stands for both its status and its configuration. */
it.each<[string, RawStatus, number[]]>([
  ['an empty switch', switches({ sentinel: EMPTY }), [0]],
  ['a loaded one', switches({ runout: FULL }), []],
  ['a disabled one', switches({ runout: { ...EMPTY, enabled: false } }), []],
  ['one that says nothing', switches({ runout: { enabled: true } }), []],
  ['either of two in a row', switches({ entry: EMPTY, toolhead: FULL }), [0]],
  ['a lone one on the second port', switches({ e1_sensor: EMPTY }), [0]],
  ['the sensor of a missing extruder', switches({ e0_sensor: FULL, e1_sensor: EMPTY }), []],
  ['sensors named after tools', { ...DUAL, ...switches({ T0_runout: FULL, T1_runout: EMPTY }) }, [1]],
  ['sensors named after extruders', { ...DUAL, ...switches({ extruder: FULL, extruder1: EMPTY }) }, [1]],
  ['one sensor each', { ...DUAL, ...switches({ right: EMPTY, left: FULL }) }, [1]],
  ['sensors counted from 1', { ...DUAL, ...switches({ sensor1: EMPTY, sensor2: FULL }) }, [0]],
  ['a button', switches({ unload_button: EMPTY }), []],
  ['a switch that does nothing', switches({ Toolhead: PASSIVE }), []],
  ['one that runs a macro', switches({ Toolhead: { ...PASSIVE, runout_gcode: '\nM600' } }), [0]],
  ['one that only a macro reads', switches({ filament_sensor: PASSIVE }), [0]],
  [
    'a motion sensor that has yet to see a move',
    { toolhead: { position: [0, 0, 0, 0] }, ...motion('extruder') },
    [],
  ],
  ['a motion sensor after a print', { ...USED, ...DUAL, ...motion('extruder1') }, [1]],
  ['one whose print was cleared', { toolhead: { position: [0, 0, 9, 812] }, ...motion('extruder') }, [0]],
  ['a width sensor', { hall_filament_width_sensor: EMPTY }, [0]],
  ['the toolhead of a CFS', { box: {}, ...switches({ filament_sensor: EMPTY }) }, []],
  ['that of an MMU', { mmu: { ttg_map: [0], gate_status: [1] }, ...switches({ toolhead: EMPTY }) }, []],
])('reads %s', async (_, status, tools) => {
  const settings = Object.fromEntries(
    Object.entries(status).map(([name, fields]) => [name.toLowerCase(), fields]),
  );
  const equipment = await Equipment.of(settings, Object.keys(status), () => Promise.resolve(null));
  expect(equipment.emptyTools({ print_stats: { state: 'standby' }, ...status })).toEqual(tools);
});

describe('a steady reading', () => {
  /** Returns the seconds at which the tool counts as loaded. */
  function loadedSeconds(isEmpty: (second: number) => boolean) {
    const reading = new SteadyReading();
    return Array.from({ length: 300 }, (_, second) => second).filter((second) => {
      reading.note(isEmpty(second) ? [0] : [], second * 1000);
      return reading.emptyTools(second * 1000).length === 0;
    });
  }

  it('is empty at once, and loaded 10 s after the last wiggle', () => {
    expect(loadedSeconds((second) => [2, 3, 5, 7].includes(second)).slice(0, 3)).toEqual([0, 1, 18]);
  });

  it('stays empty while the sensor flaps', () => {
    expect(loadedSeconds((second) => second % 6 < 3)).toEqual([]);
  });

  it('is deceived only once by a sensor that flaps slowly', () => {
    expect(loadedSeconds((second) => second % 30 < 5).at(-1)).toBe(29);
  });
});
