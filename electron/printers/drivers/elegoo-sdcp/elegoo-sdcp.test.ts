import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { elegooSdcp } from '#shared/drivers/elegoo-sdcp.ts';
import { newSpool, SimulatedPrinter } from '../../simulator/printer.ts';
import type { SimulationOptions } from '../../simulator/simulated-printers.ts';
import type { ConnectOptions, Driver } from '../driver.ts';
import { eventually, openDriver, problemOf, testUpload } from '../testing/open-driver.ts';
import { serveElegooSdcp } from './simulator/elegoo-sdcp.ts';
import { connectAtOnce, simulate } from './testing/simulate.ts';

const START = { name: 'part.gcode', plateIndex: 1, trays: [] };
const { signal } = new AbortController();

const uploadOf = (content: Buffer) =>
  testUpload(START.name, {
    sizeBytes: content.length,
    open: () => Promise.resolve(Readable.from([content])),
  });

/** Also collects what the driver sends on the socket. */
async function connect(
  target: Pick<ConnectOptions, 'url' | 'secret'>,
  overrides: Partial<ConnectOptions> = {},
) {
  const sent: { Cmd: number; MainboardID: string }[] = [];
  const session = await openDriver(connectAtOnce, target, {
    onTraffic(traffic) {
      if ('ws' in traffic && traffic.ws === 'sent')
        sent.push((JSON.parse(String(traffic.message)) as { Data: (typeof sent)[number] }).Data);
    },
    ...overrides,
  });
  return { ...session, sent, count: (cmd: number) => sent.filter(({ Cmd }) => Cmd === cmd).length };
}

async function connected(options: SimulationOptions = {}, overrides: Partial<ConnectOptions> = {}) {
  const running = await simulate(options);
  running.printer.store(START.name);
  const { printer, server } = running;
  return { running, printer, firmware: server.firmware, ...(await connect(running, overrides)) };
}

async function otherClient(url: string) {
  const socket = new WebSocket(new URL('/websocket', url)).on('error', () => undefined);
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  return socket;
}

describe('connecting', () => {
  async function paused() {
    const running = await simulate();
    running.printer.store(START.name);
    running.printer.start(START.name);
    running.printer.pause();
    return running;
  }

  it('asks a paused printer for its id by a search', async () => {
    const running = await paused();
    const { answer } = running.server.responders![0]!;
    const udp = createSocket('udp4', (query, { port, address }) => udp.send(answer(query)!, port, address));
    onTestFinished(() => void udp.close());
    await once(udp.bind(0, '127.0.0.1'), 'listening');
    const { sent, reports } = await connect({
      ...running,
      url: `${running.url}&discovery=${udp.address().port}`,
    });
    expect(sent[0]?.MainboardID).toBe(running.identity);
    expect(reports[0]).toMatchObject({ state: 'paused', file: START.name });
  });

  it('reaches a paused printer that answers no search, and still tells it from another', async () => {
    const running = await paused();
    const target = { ...running, url: `${running.url}&discovery=9` };
    const [{ driver, sent }, other] = await Promise.all([
      connect(target),
      problemOf(connect(target, { identity: 'another' })),
    ]);
    expect([sent[0]?.MainboardID, driver.info.identity]).toEqual(['', running.identity]);
    expect(other).toBe('identityChanged');
  });

  it('says that five clients are connected, and takes one place only', async () => {
    const running = await simulate();
    await Promise.all([1, 2, 3, 4].map(() => otherClient(running.url)));
    const { driver, disconnect, losses } = await connect(running);
    expect(await problemOf(connect(running))).toBe('tooManyClients');
    await driver.upload(testUpload(START.name));
    await driver.start(START);
    expect(losses).toEqual([]);
    disconnect();
    await eventually(() => problemOf(connect(running))).toBeNull();
  });

  it('refuses a resin printer', async () => {
    expect(await problemOf(connect(await simulate({ model: 'Saturn 4 Ultra' })))).toBe('unsupportedModel');
  });

  it('reads frames with digits in front', async () => {
    const { firmware, printer, reported } = await connected();
    firmware.quirks.prefixesFrames = true;
    printer.start(START.name);
    await reported({ state: 'printing' });
  });

  it('has the camera switched on only when asked to, and once', async () => {
    const { driver, firmware, count } = await connected({ camera: () => Buffer.from('picture') });
    const { url, switchOn } = driver.camera as { url: string; switchOn: () => Promise<unknown> };
    firmware.quirks.cameraIsOff = true;
    expect([(await fetch(url)).status, count(386)]).toEqual([503, 0]);
    await Promise.all([switchOn(), switchOn()]);
    expect([(await fetch(url)).status, count(386)]).toEqual([200, 1]);
    expect((await connected()).driver.camera).toBeNull();
  });
});

describe('files', () => {
  it.each([1, 2 ** 20, 2 ** 21 + 1])('uploads %i bytes in pieces, and fetches them again', async (size) => {
    const { driver } = await connected();
    const content = Buffer.alloc(size, `;${'abcdefg'.repeat(999)}\n`);
    await driver.upload(uploadOf(content));
    expect(content.equals(await buffer((await driver.download!(START.name, signal)).stream))).toBe(true);
  });

  it.each(['', '?http=9'])('uploads to the socket’s port if the address ends in "%s"', async (query) => {
    const running = await simulate();
    const { driver } = await connect({ ...running, url: running.url.replace(/\?.*/, query) });
    await driver.upload(testUpload(START.name));
    expect(running.printer.files.has(START.name)).toBe(true);
  });

  it('uploads to the socket’s port if the web page’s does not know the path', async () => {
    const page = createServer((request, response) =>
      request.resume().on('end', () => response.writeHead(404).end()),
    );
    onTestFinished(() => void page.close());
    await once(page.listen(0, '127.0.0.1'), 'listening');
    const running = await simulate();
    const url = running.url.replace(/\?.*/, `?http=${(page.address() as AddressInfo).port}`);
    await (await connect({ ...running, url })).driver.upload(testUpload(START.name));
    expect(running.printer.files.has(START.name)).toBe(true);
  });

  it('waits for the printer’s check, and reports a file that fails it', async () => {
    const { driver, firmware, printer, reported } = await connected();
    Object.assign(firmware.quirks, { checkMs: 5000, damagesUploads: true });
    const uploading = problemOf(driver.upload(testUpload('new.gcode')));
    await reported({ state: 'busy' });
    printer.advance(5000);
    expect(await uploading).toBe('fileDiffers');
  });

  it('does not take a file that is still there for deleted', async () => {
    const { driver, printer, count } = await connected();
    vi.spyOn(printer, 'remove').mockReturnValue('inUse');
    expect(await problemOf(driver.remove!(START.name))).toBe('refused');
    printer.start(START.name);
    expect([await problemOf(driver.remove!(START.name)), count(259)]).toEqual(['busy', 1]);
  });
});

describe('starting', () => {
  it('sends all six fields, and keeps the side of the plate unless told otherwise', async () => {
    const { driver, firmware, printer } = await connected();
    firmware.plate = 1;
    await driver.start(START);
    printer.finish();
    await driver.start({
      ...START,
      options: { bedLevelling: 'off', plateSide: 'textured', timelapse: 'on' },
    });
    const common = { Filename: START.name, StartLayer: 0, slot_map: [] };
    expect(firmware.starts).toEqual([
      { ...common, Calibration_switch: 1, PrintPlatformType: 1, Tlp_Switch: 0 },
      { ...common, Calibration_switch: 0, PrintPlatformType: 0, Tlp_Switch: 1 },
    ]);
  });

  it('sends no start to a printer that is in use, nor a map to one without a Canvas', async () => {
    const { driver, printer, count } = await connected();
    expect(await problemOf(driver.start({ ...START, trays: [{ tool: 0, slot: 2 }] }))).toBe('trayMissing');
    printer.occupy('calibrating');
    expect(await problemOf(driver.start(START))).toBe('busy');
    expect([count(128), count(324)]).toEqual([0, 0]);
  });

  it('does not call a start refused when the printer drops the socket on it', async () => {
    const { driver, printer } = await connected();
    printer.subscribe((event) => event === 'started' && printer.setNetwork(false));
    expect(await problemOf(driver.start(START))).toBe('unreachable');
    expect(printer.starts).toEqual([{ name: START.name, result: 'started' }]);
  });
});

describe('a Canvas', () => {
  function withCanvas() {
    const printer = new SimulatedPrinter({}, Date.now());
    printer.slots = [
      newSpool('PLA', '#ffffff'),
      null,
      newSpool('PETG', '#ff0000'),
      newSpool('PLA', '#000000'),
    ];
    return connected({ printer }, { pollMs: 60_000 });
  }

  it('reports a run-out if the tray that fed is empty when a pause begins', async () => {
    const { driver, printer } = await withCanvas();
    const faults = async () => (await driver.status()).faults.map(({ kind }) => kind);
    await driver.upload(uploadOf(Buffer.from(`M83\nT0\n${'G1 E7\n'.repeat(50)}`)));
    await driver.start({ ...START, trays: [{ tool: 0, slot: 4 }] });
    printer.advance(5000);
    await faults();
    printer.load(1, null);
    printer.pause();
    expect(await faults()).toEqual([]);
    printer.load(4, null);
    expect(await faults()).toEqual([]);

    printer.load(4, newSpool('PLA', '#000000'));
    printer.resume();
    printer.advance(5000);
    await faults();
    printer.runOut(4);
    printer.advance(5000);
    expect(await faults()).toEqual(['runout']);
    printer.load(4, newSpool('PLA', '#000000'));
    expect(await faults()).toEqual(['runout']);
    printer.resume();
    expect(await faults()).toEqual([]);
  });

  it('prints each tool from its tray', async () => {
    const { driver, printer } = await withCanvas();
    await driver.upload(uploadOf(Buffer.from('M83\nT0\nG1 E7\nT2\nG1 E9\n')));
    await driver.start({
      ...START,
      trays: [
        { tool: 0, slot: 4 },
        { tool: 2, slot: 3 },
      ],
    });
    printer.finish();
    expect(printer.run?.usage).toMatchObject([
      { tool: 0, slot: 4 },
      { tool: 2, slot: 3 },
    ]);
    const { trays, toolMapping } = await driver.status();
    expect(trays.map(({ material }) => material)).toEqual(['PLA', null, 'PETG', 'PLA']);
    expect([toolMapping, trays.find(({ feeding }) => feeding)?.slot, driver.info.slots]).toEqual([
      'mapped',
      3,
      4,
    ]);
  });

  it('refuses a tray that has just been emptied, one that it lacks, and a start without a map', async () => {
    const { driver, printer, count } = await withCanvas();
    printer.load(1, null);
    for (const trays of [[{ tool: 0, slot: 1 }], [{ tool: 0, slot: 5 }], []])
      expect(await problemOf(driver.start({ ...START, trays }))).toBe('trayMissing');
    expect(count(128)).toBe(0);
  });
});

describe('the history', () => {
  it('names a print that ended unseen, and asks only once', async () => {
    const running = await simulate();
    const { printer } = running;
    printer.store(START.name);
    printer.start(START.name);
    printer.advance(150_000);
    printer.cancel();
    const { driver, reports, count } = await connect(running);
    expect(reports[0]).toMatchObject({ file: START.name, outcome: 'cancelled', progress: 0.25, layer: 25 });
    await driver.status();
    expect(count(320)).toBe(1);
  });

  it('finds the first run of a file among 50, by the printer’s own clock', async () => {
    const { driver, printer } = await connected({ printer: new SimulatedPrinter({}, 2e12) });
    printer.start(START.name);
    expect(await driver.findRun!(START.name)).toBeNull();
    printer.cancel();
    for (let run = 0; run < 49; run++) if (printer.start(START.name) === 'started') printer.advance(60_000);
    printer.advance(5000);
    expect(await driver.findRun!(START.name)).toMatchObject({ outcome: 'cancelled' });
    const runs = await driver.listRuns!(1000);
    expect([runs.length, runs[0]]).toMatchObject([50, { endedAgoMs: 5000, durationSeconds: 60 }]);
  });

  it('tells a print that a power cut ended from one that is running', async () => {
    const { driver, printer } = await connected();
    printer.start(START.name);
    printer.resetFirmware();
    expect(await driver.findRun!(START.name)).toBe('interrupted');
  });

  it.each<[number, (driver: Driver) => Promise<unknown>]>([
    [131, (driver) => driver.controls.resume!()],
    [320, (driver) => driver.listRuns!(1)],
  ])('repeats command %i after a lost answer, because the firmware has it', async (cmd, call) => {
    const { driver, firmware, printer } = await connected({}, { pollMs: 60_000 });
    printer.start(START.name);
    printer.pause();
    await driver.listRuns!(1);
    firmware.quirks.ignores = cmd;
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const lost = problemOf(call(driver));
    vi.advanceTimersByTime(10_000);
    vi.useRealTimers();
    expect(await lost).toBe('timeout');
    await driver.status();
    delete firmware.quirks.ignores;
    expect(await problemOf(call(driver))).toBeNull();
  });

  it('does not repeat a command that the firmware ignores, and stays connected', async () => {
    const { driver, firmware, count, losses } = await connected({}, { pollMs: 60_000 });
    firmware.quirks.ignores = 320;
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const listing = problemOf(driver.listRuns!(1));
    vi.advanceTimersByTime(10_000);
    vi.useRealTimers();
    expect(await listing).toBe('timeout');
    expect(await problemOf(driver.listRuns!(1))).toBe('notReady');
    expect([(await driver.status()).state, count(320), losses]).toEqual(['idle', 1, []]);
  });
});

describe('the simulated printer', () => {
  const SIX = { Filename: 'a', StartLayer: 0, Calibration_switch: 0, PrintPlatformType: 0, Tlp_Switch: 0 };

  it.each([
    ['an unknown command', 999, {}],
    ['a start without a map', 128, SIX],
    ['a start with a partial map', 128, { ...SIX, slot_map: [{ tray_id: 1 }] }],
    ['a pause with a payload', 129, { Now: 1 }],
    ['a deletion without a path', 259, { FileList: ['a'] }],
    ['a question about a Canvas on old firmware', 324, {}],
  ])('crashes in mid-print on %s', async (_, Cmd, Data) => {
    const { url, printer, server } = await simulate({}, serveElegooSdcp);
    printer.store('a');
    printer.start('a');
    const socket = await otherClient(url);
    socket.send(
      JSON.stringify({ Id: '', Data: { Cmd, Data, RequestID: '1', MainboardID: '', TimeStamp: 1, From: 1 } }),
    );
    await new Promise((resolve) => socket.on('close', resolve));
    expect([server.violations.length, printer.history[0]?.state]).toEqual([1, 'interrupted']);
  });
});

it('accepts an address that begins with http://', async () => {
  const { url, secret } = await simulate({});
  const address = normaliseAddress(elegooSdcp.address, url.replace('ws:', 'http:')) ?? '';
  expect((await connect({ url: address, secret })).reports[0]).toMatchObject({ state: 'idle' });
});
