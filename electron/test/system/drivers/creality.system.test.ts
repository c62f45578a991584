import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { recognise } from '#shared/domain/printers/identity.ts';
import { NO_MARKS } from '#shared/domain/machines/schema.ts';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { creality } from '#shared/drivers/creality.ts';
import { discoverSimulator } from '../../../printers/discovery/testing/discover.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { type SimulationOptions, servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import type { Driver } from '../../../printers/drivers/driver.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { connectCreality } from '../../../printers/drivers/creality/creality.ts';
import { serveCreality } from '../../../printers/drivers/creality/simulator/creality.ts';

/** Fails the test if the driver has sent anything that no source shows. */
const serve: typeof serveCreality = async (printer, options) => {
  const server = await serveCreality(printer, options);
  onTestFinished(() => expect(server.violations).toEqual([]));
  return server;
};

describeDriverContract('Creality', {
  connect: connectCreality,
  serve,
  format: 'gcode',
  identity: true,
  lacks: creality.lacks,
  authenticates: false,
  tellsFullStorage: false,
});

const NAME = 'part.gcode';
const start = (driver: Driver, ...slots: [tool: number, slot: number][]) =>
  driver.start({ name: NAME, plateIndex: 1, trays: slots.map(([tool, slot]) => ({ tool, slot })) });

/** @param loaded the slots that hold a spool */
async function connected(options: SimulationOptions = {}, loaded: readonly number[] = []) {
  const printer = new SimulatedPrinter({ printMs: 600_000 }, Date.now());
  for (const slot of loaded) printer.load(slot, newSpool('PLA', `#0000${String(slot).padStart(2, '0')}`));
  printer.store(NAME, { content: Buffer.from('M83\nT0\nG1 X1 E100\nT5\nG1 X2 E300\n') });
  const running = await servePrinter(serve, { printer, tickMs: 0, ...options });
  onTestFinished(() => running.close());
  return { running, ...running, ...(await openDriver(connectCreality, running)) };
}

describe('connecting', () => {
  it.each([
    ['K2 Plus', null],
    ['Hi', null],
    ['K1 Max', 'mjpeg'],
  ])('names a %s, and offers only a camera that it can read', async (model, kind) => {
    const { driver } = await connected({ model, camera: () => Buffer.from('ffd8ffd9', 'hex') });
    expect(driver.info).toMatchObject({ maker: 'Creality', model, version: '1.3.3.46-simulated' });
    expect(driver.camera?.kind ?? null).toBe(kind);
    expect(driver.hasUnsupportedCamera).toBe(kind === null);
    if (driver.camera?.kind !== 'mjpeg') return;
    const response = await fetch(driver.camera.url);
    expect(response.headers.get('content-type')).toMatch(/^multipart/);
    await response.body?.cancel();
  });

  it('takes the address that a slicer shows', async () => {
    const { port, searchParams } = new URL((await connected()).url);
    const url = normaliseAddress(
      creality.address,
      `http://127.0.0.1:${searchParams.get('http')}/?ws=${port}`,
    );
    const { driver } = await openDriver(connectCreality, { url: url ?? '', secret: '' });
    expect(driver.info.marks?.macs).toHaveLength(1);
    expect(normaliseAddress(creality.address, '192.168.1.50')).toBe('ws://192.168.1.50');
  });

  it('knows a printer again on Wi-Fi, and tells it from a namesake', async () => {
    const { running, server, driver } = await connected();
    server.settings.mac = 'FCEE11000001';
    const again = await openDriver(connectCreality, running, { identity: driver.info.identity });
    const [cable, wifi] = [driver, again.driver].map(({ info }) => ({
      ...info,
      marks: info.marks ?? NO_MARKS,
    }));
    assert(cable && wifi);
    expect(recognise(cable, wifi, [])).toBe('same');
    expect(recognise(cable, wifi, [wifi])).toBe('other');
  });

  it('prints on quiet firmware that tells only its history, and then offers no deletion', async () => {
    const { running, server, printer } = await connected();
    const answer = server.firmware.answer.bind(server.firmware);
    server.firmware.answer = (questions) => (questions.reqHistory ? answer(questions) : []);
    const { driver, reported, losses } = await openDriver(connectCreality, running);
    // Shortens the wait for the list.
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() * 20);
    onTestFinished(() => clock.mockRestore());
    await driver.upload(testUpload(NAME));
    expect(driver.remove).toBeUndefined();
    await start(driver);
    await reported({ state: 'printing', file: NAME });
    expect([printer.starts.length, losses]).toEqual([1, []]);
  });

  it('says that a further client is refused', async () => {
    const { running, server } = await connected();
    server.settings.maxClients = 1;
    await expect(openDriver(connectCreality, running)).rejects.toMatchObject({ code: 'refused' });
  });

  it('answers a heartbeat, and survives an odd field but not an unreadable frame', async () => {
    const { running, server } = await connected();
    const sent: string[] = [];
    const { reported, losses } = await openDriver(connectCreality, running, {
      onTraffic: (traffic) => 'ws' in traffic && traffic.ws === 'sent' && sent.push(String(traffic.message)),
    });
    server.send({ ModeCode: 'heart_beat' });
    server.send({ nozzleTemp: {}, bedTemp0: '41.5', err: 7, curFeedratePct: 'fast', historyList: [3] });
    await reported({ state: 'idle', speedPercent: null });
    await eventually(() => sent).toContain('ok');
    server.send('{"state":');
    await eventually(() => losses).toMatchObject([{ code: 'badResponse' }]);
  });

  it.runIf(process.platform === 'linux')('is found as Creality Print finds it', async () => {
    const { server } = await connected();
    expect(await discoverSimulator(server)).toMatchObject([{ kind: 'creality', url: 'ws://127.0.0.1' }]);
  });
});

describe('uploading', () => {
  it.each<[string, (content: Buffer) => Buffer | null, boolean]>([
    ['is lost', () => null, true],
    ['has one wrong byte', (content) => Buffer.from(content).fill('9', 5000, 5001), true],
    ['has grown', (content) => Buffer.concat([content, Buffer.from('G28\n')]), true],
    ['is cut short, and cannot be read back', (content) => content.subarray(1), false],
  ])('notices a file that %s', async (_, stores, servesFiles) => {
    const { driver, server } = await connected();
    Object.assign(server.settings, { stores, servesFiles });
    expect(await problemOf(driver.upload(testUpload('new.gcode')))).toBe('fileDiffers');
  });

  it('accepts a file that is stored in its multipart wrapper, or only listed', async () => {
    const { driver, server } = await connected({ model: 'Ender-3 V3 KE' });
    server.firmware.quirks.hasOldList = true;
    server.settings.stores = (_, body) => body;
    await driver.upload(testUpload('wrapped.gcode'));
    Object.assign(server.settings, { stores: (content: Buffer) => content, servesFiles: false });
    await driver.upload(testUpload('listed.gcode'));
  });

  it('claims no deletion that did not happen, and spares the file of a print', async () => {
    const { driver, server, printer } = await connected();
    printer.start(NAME);
    expect(await problemOf(driver.remove!(NAME))).toBe('busy');
    printer.cancel();
    await driver.status();
    server.firmware.quirks.ignoresDeletion = true;
    expect(await problemOf(driver.remove!(NAME))).toBe('noEffect');
  });
});

describe('starting', () => {
  it.each(['K1C', 'K2 Plus'])('feeds each tool from its slot, across boxes, on a %s', async (model) => {
    const { driver, printer, reported, reports } = await connected({ model }, [2, 7, 9]);
    expect(reports[0]?.trays.map(({ label }) => label).join()).toBe('1A,1B,1C,1D,2A,2B,2C,2D,Ext');
    expect(reports[0]?.trays[6]).toMatchObject({
      slot: 7,
      loaded: true,
      material: 'PLA',
      colourHex: '#000007',
    });
    await start(driver, [0, 7], [5, 2]);
    await reported({ state: 'printing', file: NAME });
    printer.advance(590_000);
    await reported({ toolSlots: [7, 2, 3, 4, 5, 2] });
    await eventually(() => reports.at(-1)?.trays.filter(({ feeding }) => feeding)).toMatchObject([
      { slot: 2 },
    ]);
    printer.finish();
    await reported({ outcome: 'done', filamentUsedMm: 400 });
    expect(printer.run?.usage.map(({ slot, mm }) => [slot, Math.round(mm)]).join(' ')).toBe('7,100 2,300');
  });

  it.each<[string, [number, number][]]>([
    ['no slots', []],
    ['an empty slot', [[0, 2]]],
    ['an empty holder', [[0, 5]]],
    ['a box that is not there', [[0, 6]]],
    ['a 17th tool', [[16, 1]]],
  ])('sends no start to a CFS for %s', async (_, slots) => {
    const { driver, printer } = await connected({ changer: 'cfs' }, [1]);
    expect(await problemOf(start(driver, ...slots))).toBe('trayMissing');
    await driver.status();
    expect(printer.starts).toEqual([]);
  });

  it('prints from the holder only alone, and while the CFS has nothing in the extruder', async () => {
    const { driver, printer, reported } = await connected({}, [1, 5]);
    expect(await problemOf(start(driver, [0, 5], [5, 1]))).toBe('trayMissing');
    printer.feeding = 1;
    expect(await problemOf(start(driver, [0, 5]))).toBe('trayMissing');
    printer.feeding = null;
    await start(driver, [0, 5]);
    await reported({ state: 'printing' });
    printer.finish();
    expect(new Set(printer.run?.usage.map(({ slot }) => slot))).toEqual(new Set([5]));
  });

  it('does not take the holder for slot 1A if the CFS is unplugged during a start', async () => {
    const { driver, printer, server } = await connected({}, [1, 5]);
    const starting = problemOf(start(driver, [0, 1]));
    server.send({ cfsConnect: 0 });
    expect(await starting).toBe('trayMissing');
    expect(printer.starts).toEqual([]);
  });

  it('sends no start without filament, or if the map was not taken', async () => {
    const plain = await connected();
    plain.printer.load(1, null);
    expect(await problemOf(start(plain.driver))).toBe('trayMissing');
    const { driver, printer, server } = await connected({}, [1, 3]);
    server.firmware.quirks.ignoresMap = true;
    expect(await problemOf(start(driver, [0, 3]))).toBe('refused');
    expect([...plain.printer.starts, ...printer.starts]).toEqual([]);
  });

  it('counts a start as sent if the printer then closes the socket, and as unsent if it did so before', async () => {
    const { running, driver, server, printer, losses } = await connected();
    server.settings.closesOnStart = true;
    await driver.start({ name: NAME, plateIndex: 1, trays: [], options: { calibration: 'on' } });
    await eventually(() => losses).toHaveLength(1);
    expect(await problemOf(start(driver))).toBe('notReady');
    const { reports } = await openDriver(connectCreality, running);
    expect(reports[0]).toMatchObject({ state: 'printing', file: NAME });
    expect([printer.starts.length, server.firmware.selfTest]).toEqual([1, 1]);
  });
});

describe('printing', () => {
  it('tells a failure from a stop by an error that comes later, and holds the printer', async () => {
    const { driver, printer, reports, reported } = await connected();
    printer.start(NAME);
    printer.advance(60_000);
    printer.halt();
    await reported({ state: 'error', outcome: 'failed' });
    expect(reports.at(-1)?.faults).toMatchObject([{ kind: 'temperature', code: '2564' }]);
    expect(reports.map(({ outcome }) => outcome)).not.toContain('cancelled');
    expect(await driver.findRun?.(NAME)).toMatchObject({ outcome: 'failed' });
    expect(await problemOf(start(driver))).toBe('notReady');
  });

  it('reports a run-out', async () => {
    const { printer, reported } = await connected({}, [1]);
    printer.start(NAME);
    printer.runOut(1);
    await reported({ state: 'paused', faults: [{ kind: 'runout', code: '', text: '' }] });
  });

  it('follows the CFS to another spool of the same filament', async () => {
    const { driver, printer, reported, reports } = await connected({}, [1, 2]);
    printer.load(4, newSpool('PLA', '#000002'));
    printer.usesBackups = true;
    printer.slots[1]!.remainingMm = 50;
    await start(driver, [0, 2], [5, 1]);
    await reported({ state: 'printing' });
    printer.advance(590_000);
    await eventually(() => reports.at(-1)?.toolSlots[0]).toBe(4);
    expect(reports.at(-1)).toMatchObject({ state: 'printing', faults: [] });
    expect(reports.at(-1)?.trays[1]).toMatchObject({ loaded: false, material: null });
  });

  it('finds the first run of a file, with its length, after a restart', async () => {
    const { running, printer } = await connected();
    printer.start(NAME);
    printer.finish();
    printer.start(NAME);
    printer.reboot();
    const { driver } = await openDriver(connectCreality, running);
    expect(await driver.findRun?.(NAME)).toEqual({ outcome: 'done', filamentUsedMm: 400 });
    expect(await driver.listRuns?.(5)).toMatchObject([{ outcome: 'interrupted' }, { outcome: 'done' }]);
  });

  it('sets the light and the speed, and cools down', async () => {
    const { driver, printer } = await connected({ model: 'K2 Pro' });
    printer.heat('bed', 60);
    await driver.controls['set-light']?.({ on: false });
    await driver.controls['set-speed']?.({ percent: 125 });
    await driver.controls['cool-down']?.();
    expect([printer.light, printer.speed, printer.bed.target]).toEqual([false, 1.25, 0]);
  });
});
