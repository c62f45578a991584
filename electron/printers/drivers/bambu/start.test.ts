import { describe, expect, it, onTestFinished } from 'vitest';
import type { StartChoices } from '#shared/drivers/start-options.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { openDriver } from '../testing/open-driver.ts';
import { connectBambu } from './bambu.ts';
import { serveBambu } from './simulator/bambu.ts';
import { projectFile } from './start.ts';

const START = { name: 'part.gcode.3mf', plateIndex: 1, trays: [] };

describe('start options', () => {
  const sent = (model: string | null, options?: StartChoices) =>
    projectFile({ ...START, options }, model, {});

  it.each([
    ['X1 Carbon', 1, 1, 0, true, true],
    ['X1E', 1, 1, 0, true, true],
    ['P1S', 1, 0, 0, true, false],
    ['A1 mini', 1, 1, 0, true, false],
    ['A2L', 2, 2, 0, false, false],
    ['P2S', 2, 2, 0, false, false],
    ['H2S', 2, 2, 0, true, false],
    ['H2D', 2, 2, 2, true, false],
    ['H2D Pro', 2, 2, 2, true, false],
    ['H2C', 2, 2, 2, true, false],
    ['X2D', 2, 2, 2, false, false],
    ['H3C', 2, 2, 2, false, false],
    ['P3C', 2, 2, 2, false, false],
    ['Z9', 1, 1, 0, false, false],
    [null, 1, 1, 0, false, false],
  ])('sends the defaults of model %s', (model, bed, flow, offset, vibration, inspection) => {
    expect(sent(model)).toMatchObject({
      auto_bed_leveling: bed,
      bed_leveling: bed === 1,
      bed_levelling: bed === 1,
      extrude_cali_flag: flow,
      flow_cali: flow === 1,
      nozzle_offset_cali: offset,
      vibration_cali: vibration,
      layer_inspect: inspection,
      timelapse: false,
    });
  });

  it('sends what the shop has chosen', () => {
    const options = {
      bedLevelling: 'off',
      flowCalibration: 'on',
      vibrationCalibration: 'off',
      nozzleOffsetCalibration: 'on',
      firstLayerInspection: 'on',
      timelapse: 'on',
    };
    expect(sent('H2D', options)).toMatchObject({
      auto_bed_leveling: 0,
      bed_leveling: false,
      bed_levelling: false,
      extrude_cali_flag: 1,
      flow_cali: true,
      nozzle_offset_cali: 1,
      vibration_cali: false,
      layer_inspect: true,
      timelapse: true,
    });
  });

  it('uses the default for a choice that the model or this version lacks', () => {
    // A printer without the automatic mode reads only the flag, and would not level at all.
    const options = { bedLevelling: 'auto', nozzleOffsetCalibration: 'on', flowCalibration: 'twice' };
    expect(sent('A1', options)).toMatchObject({
      bed_leveling: true,
      nozzle_offset_cali: 0,
      extrude_cali_flag: 1,
    });
  });
});

async function connected(model: string) {
  const running = await servePrinter(serveBambu, { tickMs: 0, model });
  onTestFinished(() => running.close());
  running.printer.store(START.name);
  return { ...running, ...running.server, ...(await openDriver(connectBambu, running)) };
}

it('takes the defaults from the model that the printer reports', async () => {
  const { driver, firmware } = await connected('P2S');
  await driver.start({ ...START, options: { timelapse: 'on' } });
  expect(firmware.projects).toMatchObject([{ extrude_cali_flag: 2, vibration_cali: false, timelapse: true }]);
});

it('reaches an overloaded printer once with each command, although it acknowledges none', async () => {
  const { driver, printer, firmware, reported, losses } = await connected('P1S');
  firmware.overloaded = true;
  await driver.start(START);
  await reported({ state: 'printing' });
  // Some MQTT clients stall after 20 unacknowledged messages.
  for (let round = 0; round < 15; round++) {
    await driver.controls.pause!();
    expect(printer.run?.state).toBe('paused');
    await driver.controls.resume!();
  }
  await driver.controls.cancel();
  expect(await driver.status()).toMatchObject({ outcome: 'cancelled' });
  expect([firmware.projects.length, losses]).toEqual([1, []]);
});
