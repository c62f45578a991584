/** Each driver's controls, judged by what its simulated printer then does. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { zipSync } from 'fflate';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { resetSpeed } from '../../../printers/print-loop/speed.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { storeUpload } from '../../../printers/simulator/server.ts';
import {
  type SimulationOptions,
  startSimulatedPrinter,
} from '../../../printers/simulator/simulated-printers.ts';
import { DRIVERS } from '../../../printers/drivers/drivers.ts';
import { findFittings } from '../../../printers/drivers/moonraker/fittings.ts';
import { excludeCommand } from '../../../printers/drivers/moonraker/objects.ts';
import { eventually, openDriver } from '../../../printers/drivers/testing/open-driver.ts';

/** Only the Pi has a camera, and controls. */
const PI = { camera: () => new Uint8Array() };

async function connected(kind: DriverKind, options: SimulationOptions = kind === 'prusalink' ? PI : {}) {
  const printer = new SimulatedPrinter();
  printer.slots = Array.from({ length: kind === 'bambu' ? 5 : 1 }, () => newSpool('PETG', '#000000'));
  const running = await startSimulatedPrinter(kind, { tickMs: 0, printer, ...options });
  onTestFinished(() => running.close());
  const session = await openDriver(DRIVERS.get(kind)!.connect, running);
  return { printer, controls: session.driver.controls, ...session };
}

const plateOf = (label: (name: string) => string) =>
  Buffer.from(
    ['M83', label('1'), 'G1 X10 Y10 E50', 'G1 X20 Y30 E50', label('2'), 'G1 X50 Y50 E300', ''].join('\n'),
  );
const GCODE = plateOf((name) => `EXCLUDE_OBJECT_START NAME=${name}`);
const PROJECT = Buffer.from(
  zipSync({ 'Metadata/plate_1.gcode': plateOf((id) => `; start printing object, unique label id: ${id}`) }),
);

describe.each(['moonraker', 'octoprint', 'prusalink', 'bambu'] as const)('%s', (kind) => {
  it('preheats, changes one heater, cools down and homes', async () => {
    const { printer, controls, reports } = await connected(kind);
    const targets = () => reports.at(-1)?.temperatures.map(({ target }) => target);
    await controls.preheat?.({ nozzleC: 215, bedC: 60 });
    printer.advance(60_000);
    expect([printer.nozzle.actual, printer.bed.actual]).toEqual([215, 60]);
    await controls.preheat?.({ nozzleC: undefined, bedC: 0 });
    await eventually(targets).toEqual([215, 0]);
    await controls['cool-down']?.();
    await eventually(targets).toEqual([0, 0]);
    await controls.home?.({ plateClear: true });
    expect(printer.homings).toBe(1);
  });

  it('sets the speed, and resets it between prints', async () => {
    const { printer, driver, controls, reported } = await connected(kind);
    printer.store('a.gcode');
    printer.start('a.gcode');
    await controls['set-speed']?.({ percent: 50 });
    printer.advance(printer.settings.printMs);
    expect(printer.run?.progress).toBe(0.5);
    await reported({ speedPercent: 50 });
    printer.finish();
    await resetSpeed(driver, await driver.status());
    expect(printer.speed).toBe(1);
  });
});

it.each(['moonraker', 'octoprint', 'bambu'] as const)(
  '%s skips an object, which uses no filament',
  async (kind) => {
    const { printer, driver, controls, reported } = await connected(kind);
    const name = kind === 'bambu' ? 'a.gcode.3mf' : 'a.gcode';
    storeUpload(printer, name, kind === 'bambu' ? PROJECT : GCODE);
    printer.start(name);
    await reported({ state: 'printing' });
    if (driver.layout)
      expect((await driver.layout()).objects).toMatchObject([
        {
          id: '1',
          outline: [
            [10, 10],
            [20, 10],
            [20, 30],
            [10, 30],
          ],
        },
        { id: '2' },
      ]);
    await controls['skip-objects']?.({ objects: ['2'] });
    await reported({ skipped: ['2'] });
    printer.finish();
    expect(printer.run?.filamentUsedMm).toBe(100);
  },
);

describe.each(['moonraker', 'octoprint'] as const)('%s', (kind) => {
  it('stops while a command runs, and restarts', async () => {
    const { printer, controls, reported } = await connected(kind);
    printer.heat('bed', 60);
    printer.occupy('heating');
    await controls['emergency-stop']?.();
    expect([printer.halted, printer.bed.target]).toEqual([true, 0]);
    await reported({ state: 'error' });
    printer.task = null;
    await controls['restart-firmware']?.();
    await reported({ state: 'idle', faults: [] });
  });
});

it.each(['moonraker', 'bambu'] as const)('%s switches the light', async (kind) => {
  const { printer, controls, reported } = await connected(kind);
  await reported({ light: true });
  await controls['set-light']?.({ on: false });
  expect(printer.light).toBe(false);
  await reported({ light: false });
});

it("offers nothing more on Prusa's Buddy firmware", async () => {
  expect(Object.keys((await connected('prusalink', {})).controls)).toEqual(['pause', 'resume', 'cancel']);
});

describe('Bambu Lab', () => {
  it('reports humidity, and dries in an AMS 2 Pro', async () => {
    const { controls, reported } = await connected('bambu', { model: 'P2S' });
    const unit = {
      id: 0,
      label: 'AMS A',
      slots: [1, 2, 3, 4],
      humidityPercent: 24,
      humidityLevel: 2,
      maxDryingC: 65,
    };
    await controls.dry?.({ unit: 0, celsius: 65, hours: 2 });
    await reported({ units: [{ ...unit, dryingSeconds: 7200 }] });
    await controls['stop-drying']?.({ unit: 0 });
    await reported({ units: [{ ...unit, dryingSeconds: 0 }] });
  });

  it.each([
    ['A1 mini', 80, 0],
    ['P1S', 100, 1],
  ])('knows the bed of the %s, which cannot be told to dry', async (model, bedC, units) => {
    const { controls, reports } = await connected('bambu', { model });
    expect([reports[0]?.limits.bedC, reports[0]?.units.length, controls.dry]).toEqual([
      bedC,
      units,
      undefined,
    ]);
  });
});

describe('Klipper', () => {
  it('takes its limits from the weakest extruder, and has no bed unless it lists one', () => {
    const settings = { extruder: { max_temp: 300 }, extruder1: { max_temp: 260 } };
    expect(findFittings(settings, [], ['extruder', 'extruder1']).limits).toMatchObject({
      nozzleC: 255,
      bedC: 0,
    });
  });

  it.each([
    [['output_pin beeper', 'neopixel sb_leds', 'led _light', 'output_pin psu_enabled'], undefined],
    [['neopixel toolhead_light', 'output_pin LED'], 'SET_PIN PIN=LED VALUE=255'],
    [
      ['output_pin LED', 'neopixel chamber_leds'],
      'SET_LED LED=chamber_leds RED=1 GREEN=1 BLUE=1 WHITE=1 SYNC=0',
    ],
  ])('finds the light among %j', (objects, command) => {
    const { light } = findFittings({ 'output_pin led': { scale: 255 } }, objects, ['extruder']);
    expect(light?.command(true)).toBe(command);
  });

  it("keeps an object's name within its parameter", () => {
    expect(excludeCommand('A" RESET=1 \\')).toBe('EXCLUDE_OBJECT NAME="A\\" RESET=1 \\\\"');
    for (const name of ['A\nM104 S300', 'A\rG28', ''])
      expect(() => excludeCommand(name)).toThrow('unknownObject');
  });
});
