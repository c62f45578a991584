import { describe, expect, it, onTestFinished } from 'vitest';
import { serveBambu } from './simulator/bambu.ts';
import { Firmware } from './simulator/firmware.ts';
import { newSpool, SimulatedPrinter } from '../../simulator/printer.ts';
import { servePrinter, type SimulationOptions } from '../../simulator/simulated-printers.ts';
import { describeDriverContract, openDriver, problemOf, testUpload } from '../testing/contract.ts';
import { hasRecordings, readRecording } from '../testing/recordings.ts';
import { connectBambu } from './bambu.ts';
import { Message } from './messages.ts';
import { amsMapping, traysOf } from './trays.ts';

describeDriverContract('Bambu Lab', {
  connect: connectBambu,
  serve: serveBambu,
  format: '3mf',
  identity: true,
  history: false,
});

const START = { name: 'part.gcode.3mf', plateIndex: 1, trays: [] };
const RED = { label: 'A3', material: 'PLA', colourHex: '#ff0000', profileId: 'GFA00' };

async function connected(quirks: Partial<Firmware> = {}, options: SimulationOptions = {}) {
  const running = await servePrinter(serveBambu, { tickMs: 0, ...options });
  onTestFinished(() => running.close());
  running.printer.store(START.name);
  const firmware = Object.assign(running.server.firmware, quirks);
  return { ...running, firmware, ...(await openDriver(connectBambu, running)) };
}

describe('Bambu Lab: quirks', () => {
  it('waits out a slow start without repeating it', async () => {
    const { driver, printer, firmware, reported } = await connected({ slowStartMs: 210_000 });
    printer.store('old.3mf');
    printer.start('old.3mf');
    printer.finish();
    await reported({ outcome: 'done' });
    await driver.start(START);
    printer.advance(209_000);
    expect(await driver.status()).toMatchObject({ file: 'old.3mf', outcome: 'done' });
    printer.advance(1000);
    await reported({ state: 'printing', file: START.name });
    expect(firmware.projects).toHaveLength(1);
  });

  it('does not abort the print of a busy A1 mini', async () => {
    const { driver, printer, reported } = await connected({}, { model: 'A1 mini' });
    printer.start(START.name);
    await reported({ state: 'printing' });
    expect(await problemOf(driver.start(START))).toBe('busy');
    expect(printer.run?.state).toBe('printing');
  });

  it('reports that Developer Mode is off until a command succeeds', async () => {
    const { driver, firmware, reports, reported } = await connected({ developerMode: false });
    expect(reports[0]?.problem?.code).toBe('developerMode');
    expect(await problemOf(driver.start(START))).toBe('developerMode');
    firmware.developerMode = true;
    await driver.start(START);
    await reported({ state: 'printing', problem: null });
  });

  it('starts only with a mapping to loaded trays', async () => {
    const { driver, printer, firmware } = await connected();
    printer.load(3, newSpool('PLA', '#ff0000', { profileId: 'GFA00' }));
    expect((await driver.status()).trays[2]).toMatchObject(RED);
    for (const trays of [[], [{ tool: 0, slot: 1 }], [{ tool: 0, slot: 9 }]])
      expect(await problemOf(driver.start({ ...START, trays }))).toBe('trayMissing');
    await driver.start({ ...START, trays: [{ tool: 1, slot: 3 }] });
    expect(firmware.projects).toMatchObject([{ use_ams: true, ams_mapping: [-1, 2] }]);
    expect(printer.toolMap).toEqual([undefined, 3]);
  });

  it('refuses plain G-code', async () => {
    const { driver } = await connected();
    expect(await problemOf(driver.upload(testUpload('part.gcode')))).toBe('unsupportedFile');
  });

  it('reassembles camera images, stops when told to, and rejects anything but JPEG', async () => {
    let image = Buffer.alloc(100_000, 'ffd8aa', 'hex');
    const { camera } = (await connected({}, { camera: () => image })).driver;
    if (camera?.kind !== 'frames') throw new Error('There is no camera.');
    const readOne = async () => {
      const abort = new AbortController();
      const frames = [];
      for await (const frame of camera.open(abort.signal)) {
        frames.push(frame);
        abort.abort();
      }
      return frames[0]!;
    };
    expect(image.equals(await readOne())).toBe(true);
    image = Buffer.from('not a picture');
    expect(await problemOf(readOne())).toBe('badResponse');
  });
});

describe.skipIf(!hasRecordings('bambu'))('Bambu Lab: captures', () => {
  type Capture = Record<'info' | 'print', Record<string, unknown>>;
  const combine = (messages: object[]) => Object.assign({}, ...messages) as Capture;
  const read = (name: string) => combine(readRecording('bambu', name));
  const statusOf = (name: string) => Message.parse(read(name)).print!;
  const heaters = (...names: string[]) => names.map((heater) => ({ heater }));
  const locked = { code: 'developerMode' };

  it.each([
    [
      'a1-idle',
      'A1',
      5,
      { state: 'idle', file: null, outcome: null, temperatures: heaters('nozzle', 'bed') },
    ],
    ['a1mini', 'A1 mini', 5, { state: 'idle', problem: null }],
    ['p1p-failed', 'P1P', 5, { state: 'idle', outcome: 'cancelled', progress: null, remainingSeconds: null }],
    ['p1p-finish', 'P1P', 1, { state: 'idle', outcome: 'done', file: 'part', trays: [{ material: 'PETG' }] }],
    [
      'x1c',
      'X1 Carbon',
      14,
      { outcome: 'done', problem: locked, temperatures: heaters('nozzle', 'bed', 'chamber') },
    ],
    ['p2s', 'P2S', 5, { state: 'printing', file: 'part', progress: 0.64, remainingSeconds: 3720 }],
    ['h2c', 'H2C', 6, { state: 'idle', outcome: 'cancelled', faults: [] }],
    [
      'h2d-running-2ams',
      'H2D',
      10,
      { temperatures: [{ actual: 245, target: 245 }, { actual: 47 }, ...heaters('bed', 'chamber')] },
    ],
    ['h2d-running-external', 'H2D', 20, { state: 'printing', progress: 0.58 }],
  ])('reads %s', async (name, model, slots, report) => {
    const { driver, reports } = await connected({ capture: read(name) });
    expect(driver.info).toMatchObject({ model, slots, nozzleUm: 400 });
    expect(driver.camera !== null).toBe(/^[AP]1/.test(model));
    expect(reports[0]).toMatchObject(report);
  });

  it.each([
    ['p2s', 'A4', 3],
    ['x1c', 'B3', 6],
    ['h2d-running-2ams', 'B4', 7],
    ['h2d-running-external', 'Ext-R', -1],
  ])('reproduces the mapping that %s reports', (name, label, flatId) => {
    const { slot } = traysOf(statusOf(name)).find((tray) => tray.label === label)!;
    const mapping = amsMapping(statusOf(name), [{ tool: 0, slot }]);
    expect(mapping).toMatchObject({ use_ams: flatId >= 0, ams_mapping: [flatId] });
    expect(mapping.ams_mapping2.map(({ ams_id, slot_id }) => ams_id * 256 + slot_id)).toEqual(
      read(name).print.mapping,
    );
  });

  it('addresses an AMS HT by its unit', () => {
    expect(traysOf(statusOf('x1c'))[12]).toMatchObject({ label: 'HT-A', material: 'PA-CF' });
    expect(amsMapping(statusOf('x1c'), [{ tool: 0, slot: 13 }]).ams_mapping).toEqual([128]);
  });

  /** Such as `.print.ams.ams[].id: string`. */
  function shapeOf(value: unknown, path = ''): string[] {
    if (Array.isArray(value)) return value.flatMap((item) => shapeOf(item, `${path}[]`));
    if (typeof value !== 'object' || value === null) return [`${path}: ${typeof value}`];
    return Object.entries(value).flatMap(([key, item]) => shapeOf(item, `${path}.${key}`));
  }

  it.each([
    ['a1mini', 'reboot'],
    ['p1p-finish', 'finish'],
    ['p1p-failed', 'cancel'],
  ] as const)('simulates %s', (name, action) => {
    const printer = new SimulatedPrinter();
    printer.store('part');
    printer.start('part');
    printer.advance(10_000);
    printer[action]();
    const sent: object[] = [];
    const trays = traysOf(statusOf(name));
    printer.slots = trays.map(({ material, colourHex, profileId, tag }) =>
      newSpool(material!, colourHex!, { profileId: profileId!, ...(tag && { tag }) }),
    );
    printer.feeding = trays.find(({ feeding }) => feeding)?.slot ?? null;
    const options = { port: 0, secret: '', identity: '', name: '', camera: () => new Uint8Array() };
    new Firmware(printer, options, (message) => sent.push(message)).receive(
      JSON.stringify({ info: { command: 'get_version' }, pushing: { command: 'pushall' } }),
    );
    const [simulated, real] = [combine(sent), read(name)];
    expect(shapeOf(read('p1p-finish').info)).toEqual(expect.arrayContaining(shapeOf(simulated.info)));
    expect(shapeOf(real.print)).toEqual(expect.arrayContaining(shapeOf(simulated.print)));
    for (const key of [
      'gcode_state',
      'gcode_file',
      'subtask_name',
      'mc_percent',
      'print_error',
      'chamber_temper',
      'msg',
    ])
      expect(simulated.print[key], key).toBe(real.print[key]);
    expect(traysOf(Message.parse(simulated).print!)).toEqual(trays);
  });
});
