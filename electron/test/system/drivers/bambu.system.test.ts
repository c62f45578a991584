import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { serveBambu } from '../../../printers/drivers/bambu/simulator/bambu.ts';
import { Firmware } from '../../../printers/drivers/bambu/simulator/firmware.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { servePrinter, type SimulationOptions } from '../../../printers/simulator/simulated-printers.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { readRecording } from '../../../printers/drivers/testing/recordings.ts';
import { connectBambu } from '../../../printers/drivers/bambu/bambu.ts';
import { Message } from '../../../printers/drivers/bambu/messages.ts';
import { StatusTracker } from '../../../printers/drivers/bambu/status.ts';
import { amsMapping, traysOf } from '../../../printers/drivers/bambu/trays.ts';
import { needsExternalFixtures } from '../../support/external-fixtures.ts';

describeDriverContract('Bambu Lab', {
  connect: connectBambu,
  serve: serveBambu,
  format: '3mf',
  identity: true,
  lacks: MANIFESTS.bambu.lacks,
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

  it.each([
    ['P1S', 2],
    ['P1S', 5],
    ['H2D', 5],
    ['H2D', 6],
    ['H2D', 7],
  ])('sets the filament of a tray without a tag (%s, slot %i)', async (model, slot) => {
    const printer = new SimulatedPrinter();
    printer.slots = Array.from({ length: model === 'H2D' ? 7 : 5 }, (_, index) =>
      newSpool('PLA', '#ff0000', index === 0 ? { tag: 'A'.repeat(32) } : {}),
    );
    const { driver } = await connected({}, { model, printer });
    const setting = { slot, material: 'PETG-GF', colourHex: '#00aa11', nozzleC: null };
    await driver.setTray?.(setting);
    const changed = (await driver.status()).trays.filter(({ material }) => material !== 'PLA');
    expect(changed).toMatchObject([{ slot, material: 'PETG', colourHex: '#00aa11', profileId: 'GFG99' }]);
    for (const refused of [{ slot: 1 }, { material: 'PEEK' }])
      await expect(driver.setTray?.({ ...setting, ...refused })).rejects.toMatchObject({ code: 'refused' });
  });

  it('does not read clear filament as black', () => {
    const [tray] = traysOf({ vt_tray: { id: 254, tray_type: 'PETG', tray_color: '00000000' } });
    expect(tray).toMatchObject({ material: 'PETG', colourHex: null });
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

  it('starts without asking for the whole status again', async () => {
    const { driver, printer, firmware } = await connected();
    printer.occupy('homing', 1);
    expect(await driver.status()).toMatchObject({ state: 'busy', busyWith: { kind: 'homing' } });
    expect(await problemOf(driver.start(START))).toBe('busy');
    printer.advance(1);
    await driver.status();
    await driver.start(START);
    expect(firmware.pushAlls).toBe(1);
  });

  it('reports a failure that only an HMS entry explains, without a further message', async () => {
    const { printer, reported, reports } = await connected();
    printer.start(START.name);
    printer.fail({ kind: 'other', code: '0300-0200-0001-0001', text: '' });
    await reported({ state: 'idle', outcome: 'failed' });
    expect(reports.find(({ outcome }) => outcome !== null)?.faults).toMatchObject([
      { kind: 'temperature', code: '0300-0200-0001-0001' },
    ]);
  });

  it("hears from a quiet printer, and does not take a broker's answers for those of a printing one", async () => {
    const [idle, hung] = await Promise.all([connected(), connected()]);
    hung.printer.start(START.name);
    const heardIdle = vi.fn();
    const heardHung = vi.fn();
    await openDriver(connectBambu, hung, { onAlive: heardHung });
    await openDriver(connectBambu, idle, { onAlive: heardIdle });
    const requests = vi.spyOn(idle.firmware, 'receive');
    vi.spyOn(hung.firmware, 'receive').mockReturnValue();
    for (const heard of [heardIdle, heardHung]) heard.mockClear();
    await eventually(() => heardIdle.mock.calls.length).toBeGreaterThan(0);
    expect(requests).not.toHaveBeenCalled();
    expect(heardHung).not.toHaveBeenCalled();
  });

  it.each([
    ['P1S', 1, 'Ext', 0, [-1], [255, 0]],
    ['X1 Carbon', 7, 'B3', 0, [6], [1, 2]],
    ['A1', 5, 'Ext', 0, [-1], [255, 0]],
    ['A2L', 2, 'Lite-2', 0, [1], [16, 1]],
    ['H2D', 2, 'A2', 1, [1], [0, 1]],
    ['H2D', 5, 'HT-A', 0, [128], [128, 0]],
    ['H2D', 6, 'Ext-L', 1, [-1], [254, 0]],
  ])('feeds a %s from slot %i', async (model, slot, label, nozzle, ams_mapping, [ams_id, slot_id]) => {
    const printer = new SimulatedPrinter();
    printer.load(slot, newSpool('PETG', '#00ff00', { tag: 'AB12' }));
    printer.fitNozzle(nozzle, 600);
    const { driver, firmware } = await connected({}, { model, printer });
    await driver.start({ ...START, trays: [{ tool: 0, slot }] });
    expect(firmware.projects).toMatchObject([{ ams_mapping, ams_mapping2: [{ ams_id, slot_id }] }]);
    printer.advance(1000);
    expect(printer.run?.usage).toMatchObject([{ slot, nozzleUm: 600 }]);
    const { trays, nozzles } = await driver.status();
    expect(trays.filter(({ feeding }) => feeding)).toMatchObject([
      { slot, label, material: 'PETG', tag: 'AB12', nozzles: [nozzle] },
    ]);
    expect(nozzles[nozzle]?.diameterUm).toBe(600);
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

describe('Bambu Lab: uploads', () => {
  const FILE = testUpload('new.gcode.3mf', { format: '3mf' });
  const BROKEN = '426 Failure reading network stream.';

  it.each([
    [{ finalReply: BROKEN }, null],
    [{ finalReply: '451 Local error.' }, null],
    [{ finalReply: null }, null],
    [{ unknownCommands: ['SIZE', 'LIST'] }, null],
    [{ unknownCommands: ['SIZE'], finalReply: BROKEN }, null],
    [{ lostBytes: 1 }, 'fileDiffers'],
    [{ lostBytes: 1, finalReply: BROKEN }, 'fileDiffers'],
    [{ lostBytes: 1, finalReply: null }, 'fileDiffers'],
    [{ lostBytes: 1, finalReply: '552 Quota exceeded.' }, 'storageFull'],
    [{ lostBytes: 1, finalReply: '553 Not allowed.' }, 'refused'],
    [{ lostBytes: 1, unknownCommands: ['SIZE'] }, 'fileDiffers'],
    [{ unknownCommands: ['SIZE', 'LIST'], finalReply: BROKEN }, 'fileDiffers'],
    [{ clearDataOnly: true }, 'timeout'],
  ])('with %j end as %s', async (quirks, problem) => {
    const running = await connected();
    Object.assign(running.server.ftp, quirks);
    const { finalReply, clearDataOnly } = running.server.ftp;
    const limit = finalReply === null || clearDataOnly ? { timeoutMs: 2000 } : {};
    const { driver } = await openDriver(connectBambu, running, limit);
    expect(await problemOf(driver.upload(FILE))).toBe(problem);
  });

  it('do not wait out the time limit for a reply, and reach an A1 that takes only unencrypted data', async () => {
    const running = await connected({}, { model: 'A1' });
    Object.assign(running.server.ftp, { clearDataOnly: true, finalReply: null });
    const { driver } = await openDriver(connectBambu, running, { timeoutMs: 6000 });
    const begin = performance.now();
    await driver.upload(FILE);
    expect(performance.now() - begin).toBeLessThan(6000);
    expect(running.printer.files.get(FILE.name)?.sizeBytes).toBe(FILE.sizeBytes);
  });

  it('are not tried without a memory card', async () => {
    const { driver, printer, reports } = await connected({}, { hasStorage: false });
    expect(reports[0]?.storage?.state).toBe('missing');
    const open = vi.fn(FILE.open);
    expect(await problemOf(driver.upload({ ...FILE, open }))).toBe('storageMissing');
    expect(open).not.toHaveBeenCalled();
    printer.settings.hasStorage = true;
    printer.advance(1);
    await driver.status();
    await driver.upload(FILE);
  });
});

describe('Bambu Lab: captures', needsExternalFixtures('printers/bambu'), () => {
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
    ['p1p-failed', 'P1P', 5, { state: 'idle', outcome: 'failed', progress: null, remainingSeconds: null }],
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
    expect(driver.camera?.kind).toBe(/^[AP]1/.test(model) ? 'frames' : 'rtsp');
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

  it.each([
    ['p2s', { runId: '6456', plateIndex: 1, toolSlots: [4], layer: 170 }],
    ['h2d-running-external', { runId: '100000023', toolSlots: [20] }],
    ['h2c', { toolSlots: [null, null, 1, 2], layer: null, layers: 332, progress: null }],
    ['x1c', { toolSlots: [7], layer: 480 }],
    ['p1p-failed', { runId: null, plateIndex: null, toolSlots: [], layer: 1, layers: 70 }],
  ])('reads the run of %s', (name, facts) => {
    expect(edited(name)).toMatchObject(facts);
  });

  /** The report for a capture in whose text each pair of strings has been swapped in. */
  function edited(name: string, ...edits: (readonly [string, string])[]) {
    let text = JSON.stringify(read(name));
    for (const [from, to] of edits) {
      expect(text).toContain(from);
      text = text.replace(from, to);
    }
    const tracker = new StatusTracker();
    tracker.update(Message.parse(JSON.parse(text)).print!, 0);
    return { ...tracker.report(0), status: tracker.status };
  }

  // One character for each slot: whether it is loaded, whether it has a tag, and the nozzle that it feeds.
  it.each([
    ['a1-idle', 'ready', 'stainless_steel', '1111?', '00000', '00000', undefined],
    ['a1mini', 'ready', 'stainless_steel', '1111?', '11110', '00000', undefined],
    ['p1p-failed', 'ready', 'hardened_steel', '1111?', '00000', '00000', 'A1'],
    ['p1p-finish', 'ready', 'stainless_steel', '?', '0', '0', 'Ext'],
    ['p2s', 'ready', 'HS01', '1111?', '11000', '00000', 'A4'],
    ['x1c', 'ready', 'HX01', '1111111101111?', '11111111011110', '00000000000000', undefined],
    [
      'h2c',
      'missing',
      'right HS01,left HS01,right null,right null',
      '0000??',
      '000000',
      '0,2,3'.repeat(4) + '10,2,3',
      undefined,
    ],
    ['h2d-running-2ams', 'ready', 'right HS01,left HS01', '11111111??', '1111111100', '1111000010', 'B4'],
    [
      'h2d-running-external',
      'missing',
      'right HS01,left HS01',
      '101101111101110111??',
      '00000101010010000000',
      '11111111111111110010',
      'Ext-R',
    ],
  ])("reads the machine's state of %s", (name, state, fitted, loaded, tags, feeds, feeding) => {
    const { storage, nozzles, trays, busyWith } = edited(name);
    expect({ storage, busyWith }).toMatchObject({ storage: { state }, busyWith: null });
    expect(nozzles.map(({ side, type }) => `${side ?? ''} ${type}`.trim()).join()).toBe(fitted);
    expect(nozzles.slice(0, 2).every(({ diameterUm }) => diameterUm === 400)).toBe(true);
    expect(trays.map((tray) => (tray.loaded === null ? '?' : Number(tray.loaded))).join('')).toBe(loaded);
    expect(trays.map(({ tag }) => Number(tag !== null)).join('')).toBe(tags);
    expect(trays.map((tray) => String(tray.nozzles)).join('')).toBe(feeds);
    expect(trays.filter((tray) => tray.feeding !== false).map(({ label }) => label)).toEqual(
      feeding ? [feeding] : [],
    );
  });

  it('sees that an AMS HT is empty, although it describes a spool', () => {
    const { trays, status } = edited('h2d-running-external', ['exist_bits":"3bbed', 'exist_bits":"2bbed']);
    expect(trays.slice(16, 18)).toMatchObject([
      { label: 'HT-A', loaded: false, material: null },
      { label: 'HT-B', loaded: true, material: 'PETG' },
    ]);
    expect(() => amsMapping(status, [{ tool: 0, slot: 17 }])).toThrow('trayMissing');
  });

  it("reads an A2L's AMS lite", () => {
    const { trays, status } = edited(
      'a1mini',
      ['"id":"0","info"', '"id":"16","info"'],
      ['"tray_exist_bits":"f"', '"tray_exist_bits":"f000000"'],
    );
    expect(trays.filter(({ loaded, material }) => loaded && material)).toHaveLength(4);
    expect(amsMapping(status, [{ tool: 0, slot: 4 }])).toEqual({
      use_ams: true,
      ams_mapping: [3],
      ams_mapping2: [{ ams_id: 16, slot_id: 3 }],
    });
  });

  it('follows the active extruder, and lets a track switch feed both', () => {
    const { trays } = edited(
      'h2d-running-2ams',
      ['"info":"2103"', '"info":"2E03"'],
      ['"snow":65279', '"snow":2'],
      ['],"state":2}', '],"state":18}'],
    );
    expect(trays.filter(({ feeding }) => feeding)).toMatchObject([{ label: 'A3', nozzles: [0, 1] }]);
  });

  it.each([
    ['p2s', '"nozzle_diameter":"0.4"', [600]],
    ['p2s', '"diameter":0.4', [600]],
    ['h2d-running-2ams', '"diameter":0.4,"id":1', [400, 600]],
  ])('sees a changed nozzle in %s, from %s', (name, field, diameters) => {
    const { nozzles } = edited(name, [field, field.replace('0.4', '0.6')]);
    expect(nozzles.map(({ diameterUm }) => diameterUm)).toEqual(diameters);
  });

  it('knows the side of each unit, even if the extruders are not listed', () => {
    const { nozzles, trays } = edited('h2d-running-2ams', ['"device":', '"other":']);
    expect(nozzles.map(({ side }) => side)).toEqual(['right', 'left']);
    expect(trays.map((tray) => String(tray.nozzles)).join('')).toBe('1111000010');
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
    const simulated = combine(sent);
    const real = read(name);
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
