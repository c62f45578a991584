/** What each model can be told, and how. The commands follow Bambu Studio and Bambuddy. */
import type { FilamentUnit, PrinterReport } from '#shared/contract/printer-status.ts';
import { type Controls, DriverError } from '../driver.ts';
import { heatCommands } from '../gcode.ts';
import { amount, bitsOf, type Print } from './messages.ts';
import type { Request } from './session.ts';
import { placeOfUnit, traysOf } from './trays.ts';

/** Silent, standard, sport and ludicrous, in percent. */
const SPEEDS = [50, 100, 124, 166];

/** From Bambu Lab's specifications, in °C. An X1's bed reaches 120 only on 110 V. The first match applies. */
const HEATERS = [
  { models: /^A1 mini/, nozzleC: 300, bedC: 80 },
  { models: /^[AP]1/, nozzleC: 300, bedC: 100 },
  { models: /^X1E/, nozzleC: 320, bedC: 110 },
  { models: /^(X1|P[23])/, nozzleC: 300, bedC: 110 },
  { models: /^X2/, nozzleC: 300, bedC: 120 },
  { models: /^H[23]/, nozzleC: 350, bedC: 120 },
];
/** The limits for an unknown model: the lowest that any model has. */
const UNKNOWN_MODEL = { nozzleC: 300, bedC: 80 };

const AMS = 1;
const AMS_LITE = 2;
const AMS_2_PRO = 3;
const AMS_HT = 4;
const AMS_LITE_OF_A2L = 5;
const MAX_DRYING_C = new Map([
  [AMS_2_PRO, 65],
  [AMS_HT, 85],
]);
/** The models that cannot be told to dry. A P1 answers "success" and does nothing (Bambuddy, issue 2533). */
const DRIES_ONLY_BY_HAND = /^[AP]1/;
/** The values of `dry_sf_reason` that a person can do something about. */
const DRYING_OBSTACLES = new Map([
  [1, 'Not enough power for another AMS'],
  [3, 'Unload the filament first'],
  [8, 'Plug in the power adapter of the AMS'],
]);

function unitsOf(status: Print, model: string): FilamentUnit[] {
  return (status.ams?.ams ?? []).flatMap(({ id, info, humidity = 0, humidity_raw, dry_time }) => {
    const place = placeOfUnit(status, id);
    const kind = info === undefined ? (model.startsWith('A') ? AMS_LITE : AMS) : bitsOf(info, 0, 4);
    // An AMS lite is open, and its figures are constants.
    if (place === null || kind === AMS_LITE || kind === AMS_LITE_OF_A2L) return [];
    // The first AMS measures only a level.
    const percent = kind === AMS ? null : amount(humidity_raw);
    return {
      id,
      ...place,
      humidityPercent: percent !== null && percent <= 100 ? percent : null,
      humidityLevel: [1, 2, 3, 4, 5].includes(humidity) ? 6 - humidity : null,
      dryingSeconds: amount(dry_time, 60),
      maxDryingC: DRIES_ONLY_BY_HAND.test(model) ? null : (MAX_DRYING_C.get(kind) ?? null),
    };
  });
}

/** The part of a report that the controls need. */
export function settingsOf(
  status: Print,
  model: string,
): Pick<PrinterReport, 'units' | 'speedPercent' | 'light' | 'limits'> {
  const { nozzleC, bedC } = HEATERS.find(({ models }) => models.test(model)) ?? UNKNOWN_MODEL;
  const mode = status.lights_report?.find(({ node }) => node === 'chamber_light')?.mode;
  return {
    units: unitsOf(status, model).sort((a, b) => a.id - b.id),
    speedPercent: SPEEDS[(status.spd_lvl ?? 0) - 1] ?? null,
    light: mode === undefined ? null : mode !== 'off',
    limits: { nozzleC, bedC, speeds: SPEEDS },
  };
}

type Printer = Readonly<{
  status: () => Print;
  report: () => PrinterReport;
  send: (body: Request['body'], section?: 'system') => Promise<void>;
}>;

/** The firmware has no emergency stop, and cannot be restarted. */
export function controlsOf({ status, report, send }: Printer): Controls {
  const gcode = (lines: readonly string[]) => send({ command: 'gcode_line', param: `${lines.join('\n')}\n` });
  const hasTwoNozzles = () => report().nozzles.some(({ side }) => side !== null);
  const canDry = () => report().units.some(({ maxDryingC }) => maxDryingC !== null);
  const drying = (unit: number, fields: object) =>
    send({
      command: 'ams_filament_drying',
      ams_id: unit,
      humidity: 0,
      rotate_tray: false,
      close_power_conflict: false,
      ...fields,
    });

  const dry: Controls['dry'] = async ({ unit, celsius, hours }) => {
    // The printer would accept the command, and ignore it (Bambuddy, issue 971).
    const reasons = status().ams?.ams?.find(({ id }) => id === unit)?.dry_sf_reason ?? [];
    const [obstacle] = reasons.flatMap((reason) => DRYING_OBSTACLES.get(reason ?? 0) ?? []);
    if (obstacle !== undefined) throw new DriverError('refused', obstacle);
    const slots = placeOfUnit(status(), unit)?.slots ?? [];
    // The printer refuses a command that names no filament.
    const filament = traysOf(status()).find(
      ({ slot, material }) => material && slots.includes(slot),
    )?.material;
    await drying(unit, {
      mode: 1,
      temp: celsius,
      duration: hours,
      cooling_temp: 20,
      filament: filament ?? 'PLA',
    });
  };
  const stopDrying: Controls['stop-drying'] = ({ unit }) =>
    drying(unit, { mode: 0, temp: 0, duration: 0, cooling_temp: 0, filament: '' });

  const setLight: Controls['set-light'] = async ({ on }) => {
    // An H2 has two chamber lights.
    const nodes = status().lights_report?.filter(({ node }) => node?.startsWith('chamber_light')) ?? [];
    const flashing = { led_on_time: 500, led_off_time: 500, loop_times: 0, interval_time: 0 };
    await Promise.all(
      nodes.map(({ node }) =>
        send({ command: 'ledctrl', led_node: node, led_mode: on ? 'on' : 'off', ...flashing }, 'system'),
      ),
    );
  };

  return {
    pause: () => send({ command: 'pause', param: '' }),
    resume: () => send({ command: 'resume', param: '' }),
    cancel: () => send({ command: 'stop', param: '' }),
    'skip-objects': ({ objects }) => send({ command: 'skip_objects', obj_list: objects.map(Number) }),
    'set-speed': ({ percent }) =>
      send({ command: 'print_speed', param: String(SPEEDS.indexOf(percent) + 1) }),
    preheat: (targets) => gcode(heatCommands(targets, hasTwoNozzles() ? 'T0' : '')),
    'cool-down': () =>
      gcode([
        ...(hasTwoNozzles() ? ['M104 T0 S0', 'M104 T1 S0'] : ['M104 S0']),
        'M140 S0',
        ...(report().temperatures.some(({ heater, target }) => heater === 'chamber' && target)
          ? ['M141 S0']
          : []),
      ]),
    // `G28` with an axis skips parking, and can drive the bed into the head (Bambuddy, issue 1052).
    home: () => gcode(['G28']),
    get 'set-light'() {
      return report().light === null ? undefined : setLight;
    },
    get dry() {
      return canDry() ? dry : undefined;
    },
    get 'stop-drying'() {
      return canDry() ? stopDrying : undefined;
    },
  };
}
