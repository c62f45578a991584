/** Racks of hotends, and models and units that the driver does not know. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import type { StartRequest } from '../driver.ts';
import { openDriver } from '../testing/open-driver.ts';
import { connectBambu } from './bambu.ts';
import { nozzlesOf } from './machine.ts';
import { Message } from './messages.ts';
import { modelOf, unknownPartOf } from './models.ts';
import { nozzleMapping } from './rack.ts';
import { serveBambu } from './simulator/bambu.ts';
import { amsMapping, commandedSlots, traysOf } from './trays.ts';

const START = { name: 'part.gcode.3mf', plateIndex: 1 };
const RED = { material: 'PLA', colourHex: '#ff0000', remainingMm: 300_000 };
const statusOf = (print: object) => Message.parse({ print }).print!;

async function connected(model: string, slots: number) {
  const running = await servePrinter(serveBambu, { tickMs: 0, model });
  onTestFinished(() => running.close());
  running.printer.slots = Array.from({ length: slots }, () => RED);
  running.printer.store(START.name);
  return { ...running, ...running.server, ...(await openDriver(connectBambu, running)) };
}

describe('an H3C or P3C', () => {
  it.each([
    ['H3C', 18, 9, '3H-9', 36, { ams_id: 32, slot_id: 8 }],
    ['H3C', 18, 10, 'Ext-1', -1, { ams_id: 255, slot_id: 0 }],
    ['H3C', 18, 18, 'Ext-9', -1, { ams_id: 247, slot_id: 0 }],
    ['P3C', 14, 2, '3P-2', 38, { ams_id: 33, slot_id: 1 }],
    ['P3C', 14, 14, 'Ext-7', -1, { ams_id: 249, slot_id: 0 }],
  ])('%s with %i slots prints from slot %i, %s', async (model, slots, slot, label, flatId, address) => {
    const { driver, printer, firmware, reported } = await connected(model, slots);
    const { trays, unknownPart } = await driver.status();
    expect([trays.length, trays[slot - 1]?.label, unknownPart]).toEqual([slots, label, undefined]);
    await driver.start({ ...START, trays: [{ tool: 0, slot }] });
    await reported({ state: 'printing', toolSlots: [slot] });
    expect(printer.toolMap).toEqual([slot]);
    expect(firmware.projects).toMatchObject([
      { use_ams: flatId >= 0, ams_mapping: [flatId], ams_mapping2: [address] },
    ]);
  });

  /** Both of the first two trays hold a spool, but only the first has been loaded into its hotend. */
  const p3c = (unit: number) =>
    statusOf({
      ams: {
        ams: [{ id: unit, info: '2007', tray: [0, 1].map((id) => ({ id, tray_type: 'PLA' })) }],
        tray_exist_bits: (3n << 37n).toString(16),
      },
      vir_slot: [253, 254, 255].map((id) => ({ id })),
      device: {
        nozzle: {
          info: [
            { id: 16, diameter: 0.4, snow: unit << 8 },
            { id: 17, diameter: 0.6, snow: 0xfeff },
          ],
        },
      },
    });

  it.each([33, 36])('goes by the kind of unit %i, and not by its id', (unit) => {
    expect(amsMapping(p3c(unit), [{ tool: 0, slot: 1 }])).toMatchObject({
      ams_mapping: [37],
      ams_mapping2: [{ ams_id: unit, slot_id: 0 }],
    });
  });

  it('does not print from a spool that has not been loaded into its hotend', () => {
    expect(
      traysOf(p3c(33))
        .map(({ loaded }) => loaded)
        .slice(0, 2),
    ).toEqual([true, false]);
    expect(() => amsMapping(p3c(33), [{ tool: 0, slot: 2 }])).toThrow('trayMissing');
  });

  it('gives each tray and each input the size of its own hotend', () => {
    const nozzles = nozzlesOf(p3c(33));
    const sizesOf = (name: string) =>
      traysOf(p3c(33))
        .find(({ label }) => label === name)
        ?.nozzles?.map((index) => nozzles[index]?.diameterUm);
    expect(['3P-1', '3P-2', 'Ext-1', 'Ext-2'].map(sizesOf)).toEqual([[400], [600], [400], [600]]);
  });
});

describe('an H2C', () => {
  type Need = NonNullable<StartRequest['filaments']>[number];
  const need = (tool: number, fields: Partial<Need> = {}): Need => ({
    tool,
    side: 'right',
    nozzleUm: 400,
    colourHex: null,
    ...fields,
  });
  const group = (number: number, flow = 'Standard') => ({ hotend: { group: number, flow } });
  const rack = (tar_id?: number) =>
    statusOf({
      device: {
        nozzle: {
          tar_id,
          info: [
            { id: 0, diameter: 0.4, type: 'HS01' },
            { id: 1, diameter: 0.4, type: 'HS01' },
            { id: 16, diameter: 0.6, type: 'HS01' },
            { id: 17, diameter: 0.4, type: 'HH01' },
            { id: 18, diameter: 0.4, type: 'HS01', color_m: '00FF00FF' },
          ],
        },
      },
    });

  it('is told its hotends, and can use a size that is only in its rack', async () => {
    const { driver, firmware } = await connected('H2C', 7);
    const { nozzles, trays } = await driver.status();
    expect(trays[4]?.nozzles?.map((index) => nozzles[index]?.diameterUm)).toEqual([400, 200, 600]);
    await driver.start({
      ...START,
      trays: [
        { tool: 0, slot: 1 },
        { tool: 2, slot: 5 },
      ],
      filaments: [need(0, { side: 'left' }), need(2, { nozzleUm: 600 })],
    });
    expect(firmware.projects[0]?.nozzle_mapping).toEqual([1, -1, 18, ...Array<number>(29).fill(-1)]);
    expect(firmware.printsInTheAir).toBe(0);
  });

  it.each([
    ['the mounted hotend', [need(0)], [20]],
    ['one that last held the colour', [need(0, { colourHex: '#00ff00' })], [18]],
    ['one of the right flow', [need(0, group(0, 'High Flow'))], [17]],
    ['one for each group', [need(0, group(0)), need(1, group(1)), need(2, group(0))], [20, 18, 20]],
    ['none for the fixed hotend alone', [need(0, { side: 'left' })], undefined],
    ['none if it is not known which filaments share one', [need(0), need(1)], undefined],
  ])('takes %s', (_, needs, hotends) => {
    expect(nozzleMapping(rack(20), needs).nozzle_mapping?.slice(0, needs.length)).toEqual(hotends);
  });

  it('does not guess where the mounted hotend belongs', () => {
    expect(nozzleMapping(rack(), [need(0, group(0))]).nozzle_mapping?.[0]).toBe(18);
  });

  it('refuses a plate that needs more hotends of a kind than it has', () => {
    const needs = [0, 1, 2].map((tool) => need(tool, group(tool)));
    expect(() => nozzleMapping(rack(20), needs)).toThrow('hotendMissing');
  });
});

it('reads the AMS HT in a start from the printer’s screen', () => {
  const status = statusOf({ ams: { ams: [{ id: 0 }, { id: 128 }] } });
  expect(commandedSlots(status, statusOf({ ams_mapping: [512, 1] }))).toEqual([5, 2]);
});

it('tells an X1 that names nothing by its board', () => {
  const { info } = Message.parse({ info: { module: [{ name: 'ota' }, { name: 'ap', hw_ver: 'AP05' }] } });
  expect([modelOf('proxy', info), modelOf('00W123', info)]).toEqual(['X1 Carbon', 'X1']);
});

describe('unknown hardware', () => {
  it('follows a print on a model that it does not know, and says so', async () => {
    const { printer, reported } = await connected('Z9', 1);
    printer.start(START.name);
    await reported({ state: 'printing', problem: null, unknownPart: 'model' });
  });

  it.each([
    [{ id: 0, info: '1003' }, undefined],
    [{ id: 0, info: '1009' }, 'changer'],
    [{ id: 64 }, 'changer'],
  ])('judges the unit %o', (unit, part) => {
    const status = statusOf({ ams: { ams: [{ ...unit, tray: [{ id: 0, tray_type: 'PLA' }] }] } });
    expect(unknownPartOf('P2S', status).unknownPart).toBe(part);
    expect(traysOf(status)[0]?.material).toBe('PLA');
  });
});
