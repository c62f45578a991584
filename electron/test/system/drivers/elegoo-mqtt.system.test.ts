import { Readable } from 'node:stream';
import { connectAsync } from 'mqtt';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { discoverSimulator } from '../../../printers/discovery/testing/discover.ts';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { type ConnectOptions, DriverError } from '../../../printers/drivers/driver.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { startFaultyLink } from '../../../printers/drivers/testing/faulty-link.ts';
import { sha1 } from '../../../printers/drivers/testing/test-printer.ts';
import { connectElegooMqtt } from '../../../printers/drivers/elegoo-mqtt/elegoo-mqtt.ts';
import { Pacer, type Priority } from '../../../printers/drivers/elegoo-mqtt/pacer.ts';
import {
  type ElegooMqttOptions,
  serveElegooMqtt,
} from '../../../printers/drivers/elegoo-mqtt/simulator/elegoo-mqtt.ts';

const NAME = 'part.gcode';
const START = { name: NAME, plateIndex: 1, trays: [] };
const TWO_TOOLS = Buffer.from(`M83\nT0\n${'G1 X1 E7\n'.repeat(20)}T2\n${'G1 X2 E9\n'.repeat(20)}`);

const uploadOf = (content: Buffer) =>
  testUpload(NAME, { sizeBytes: content.length, open: () => Promise.resolve(Readable.from([content])) });

async function simulate(options: Partial<ElegooMqttOptions> = {}, printer = new SimulatedPrinter()) {
  const running = await servePrinter(serveElegooMqtt, { tickMs: 0, printer, ...options });
  onTestFinished(() => running.close());
  printer.store(NAME);
  const { firmware, web } = running.server;
  const sent = (method: number) => firmware.requests.filter((request) => request.method === method);
  const open = (overrides?: Partial<ConnectOptions>) => openDriver(connectElegooMqtt, running, overrides);
  return { ...running, firmware, web, sent, open };
}

async function connected(...args: Parameters<typeof simulate>) {
  const simulated = await simulate(...args);
  onTestFinished(() => expect(simulated.firmware.violations).toEqual([]));
  return { ...simulated, ...(await simulated.open()) };
}

function withCanvas() {
  const printer = new SimulatedPrinter();
  printer.slots = [newSpool('PLA', '#ffffff'), null, newSpool('PETG', '#ff0000'), newSpool('PLA', '#000000')];
  return printer;
}

/** Another program, which has logged in and registered. */
async function otherClient(
  { url, secret, identity }: Awaited<ReturnType<typeof simulate>>,
  clientId: string,
) {
  const client = await connectAsync(url, {
    clientId,
    username: 'elegoo',
    password: secret,
    reconnectPeriod: 0,
  });
  onTestFinished(() => client.endAsync(true));
  const received: unknown[] = [];
  client.on(
    'message',
    (topic, payload) => topic.endsWith('api_response') && received.push(JSON.parse(String(payload))),
  );
  const publish = (topic: string, message: object) =>
    client.publishAsync(`elegoo/${identity}/${topic}`, JSON.stringify(message), { qos: 1 });
  await client.subscribeAsync(`elegoo/${identity}/${clientId}/api_response`);
  await publish('api_register', { client_id: clientId, request_id: 'request' });
  return { client, received, send: (message: object) => publish(`${clientId}/api_request`, message) };
}

function useFakeTimers(
  ...toFake: ('Date' | 'performance' | 'setTimeout' | 'clearTimeout' | 'setInterval' | 'clearInterval')[]
) {
  vi.useFakeTimers({ toFake });
  onTestFinished(() => void vi.useRealTimers());
}

describe('connecting', () => {
  it('is found by a search', async () => {
    const { server, identity } = await simulate({ name: 'Left' });
    expect(await discoverSimulator(server)).toEqual([
      { kind: 'elegoo-mqtt', url: 'mqtt://127.0.0.1', name: 'Left', serial: identity },
    ]);
  });

  it('identifies a printer without an access code, and finds its camera', async () => {
    const { driver, identity } = await connected(
      { secret: '', camera: () => Buffer.from('picture') },
      withCanvas(),
    );
    expect(driver.info).toMatchObject({ identity, maker: 'Elegoo', model: 'Centauri Carbon 2', slots: 4 });
    const { headers, body } = await fetch(driver.camera?.kind === 'mjpeg' ? driver.camera.url : '');
    await body?.cancel();
    expect(headers.get('content-type')).toContain('multipart/x-mixed-replace');
    expect((await connected()).driver.camera).toBeNull();
  });

  it('asks by UDP if the web server does not tell the serial number, and then goes by the one that it has', async () => {
    const { web, open, url, identity } = await simulate();
    web.onlyUploads = true;
    expect((await open()).driver.info.identity).toBe(identity);
    expect(await problemOf(open({ identity: 'ANOTHER' }))).toBe('identityChanged');
    expect(await problemOf(open({ secret: 'mistaken' }))).toBe('wrongKey');
    const withoutUdp = url.replace(/discovery=\d+/, 'discovery=9');
    expect(await problemOf(open({ url: withoutUdp }))).toBe('badResponse');
    expect(await problemOf(open({ url: withoutUdp, identity }))).toBeNull();
  });

  it('prints on a printer that does not tell its attributes', async () => {
    const { firmware, open } = await simulate();
    firmware.refusals.set(1001, 1001);
    const { driver, reported } = await open();
    expect([driver.info.version, driver.remove]).toEqual([null, undefined]);
    await driver.start(START);
    await reported({ file: NAME });
  });

  it('sends no start that has become too old', async () => {
    const { driver, sent } = await connected();
    const ensureInTime = () => {
      throw new DriverError('timeout');
    };
    expect([await problemOf(driver.start({ ...START, ensureInTime })), sent(1020)]).toEqual(['timeout', []]);
  });

  it('leaves a printer that floods it', async () => {
    const { printer, losses } = await connected();
    useFakeTimers('performance');
    for (let count = 0; count < 1100; count++) printer.setLight(!printer.light);
    await eventually(() => losses).toMatchObject([{ code: 'badResponse' }]);
  });

  it('says that LAN Only is off', async () => {
    expect(await problemOf((await simulate({ lanOnly: false })).open())).toBe('lanMode');
  });

  it('says that the printer has too many clients, and frees its own place when it leaves', async () => {
    const simulated = await simulate();
    for (const id of ['1_PC_1', '1_PC_2', '1_PC_3']) await otherClient(simulated, id);
    const { disconnect } = await simulated.open();
    expect(await problemOf(simulated.open())).toBe('tooManyClients');
    disconnect();
    const slicer = await otherClient(simulated, '1_PC_4');
    await slicer.send({ type: 'PING' });
    await eventually(() => slicer.received).toEqual([{ type: 'PONG' }]);
  });

  it('takes no further place each time that its connection breaks', async () => {
    const { open, url } = await simulate();
    for (let count = 0; count < 5; count++) {
      const link = await startFaultyLink(url);
      const { disconnect } = await open({ url: link.url });
      link.fault = 'garbage';
      disconnect();
    }
  });

  it('stays registered for minutes', async () => {
    useFakeTimers('Date', 'setInterval', 'clearInterval');
    const { driver } = await connected();
    for (let seconds = 0; seconds < 180; seconds += 30) {
      vi.advanceTimersByTime(30_000);
      expect((await driver.status()).state).toBe('idle');
    }
  });
});

describe('requests', () => {
  it('go out 2 s apart, a cancel first, and equal reads as one', async () => {
    useFakeTimers('performance', 'setTimeout', 'clearTimeout');
    const pacer = new Pacer(2000);
    const sent: string[] = [];
    const run = (name: string, priority: Priority, key: number | null = null) =>
      pacer.run(priority, key, () => {
        sent.push(`${name} ${performance.now()}`);
        return Promise.resolve({ name });
      });
    const results = Promise.all([
      run('file', 'background'),
      run('history', 'background'),
      run('poll', 'background', 1002),
      run('light', 'setting'),
      run('status', 'status', 1002),
      run('cancel', 'print'),
    ]);
    vi.advanceTimersByTime(60_000);
    expect(sent).toEqual(['file 0', 'cancel 2000', 'light 4000', 'poll 6000', 'history 8000']);
    expect((await results)[4]).toEqual({ name: 'poll' });
  });

  it('read the status and the Canvas anew, although no delta has arrived', async () => {
    const { driver, printer, firmware } = await connected({}, withCanvas());
    firmware.losses.deltas = Infinity;
    printer.load(2, newSpool('ABS', '#00ff00'));
    printer.start(NAME);
    const { state, file, trays } = await driver.status();
    expect([state, file, trays[1]?.material]).toEqual(['printing', NAME, 'ABS']);
  });

  it('settle an ending before the reads that are waiting', async () => {
    const { driver, printer, reported } = await connected();
    printer.start(NAME);
    await reported({ state: 'printing' });
    let described = 0;
    for (let count = 0; count < 1000; count++)
      driver.describeFile!(NAME).then(
        () => described++,
        () => undefined,
      );
    printer.finish();
    await reported({ state: 'idle', outcome: 'done' });
    expect(described).toBeLessThan(1000);
  });

  it('read again if an answer is dropped, and give up on a printer that has stopped answering', async () => {
    const { open, firmware } = await simulate();
    const { driver, losses } = await open({ timeoutMs: 1000 });
    firmware.losses.answers = 1;
    expect((await driver.status()).state).toBe('idle');
    firmware.losses.answers = Infinity;
    await eventually(() => losses).toMatchObject([{ code: 'timeout' }]);
  });

  it('do not include a start that has waited too long, or that a print at the panel has overtaken', async () => {
    const { driver, printer, sent } = await connected();
    const now = performance.now.bind(performance);
    // While the clock stands still, the start must wait for its turn after the status.
    const askedAt = now();
    const clock = vi.spyOn(performance, 'now').mockReturnValue(askedAt);
    onTestFinished(() => clock.mockRestore());
    const late = [driver.status(), problemOf(driver.start(START))] as const;
    clock.mockImplementation(() => now() + 60_000);
    expect((await Promise.all(late))[1]).toBe('busy');
    printer.start(NAME);
    await driver.status();
    expect(await problemOf(driver.start(START))).toBe('busy');
    expect(sent(1020)).toEqual([]);
  });
});

describe('files', () => {
  const large = Buffer.alloc(2.5 * 1024 * 1024, `;${'x'.repeat(1000)}\n`);

  it('sends a large file in chunks on one connection', async () => {
    const { driver, printer } = await connected();
    const sent: number[] = [];
    await driver.upload({ ...uploadOf(large), onProgress: (bytes) => sent.push(bytes / 2 ** 20) });
    expect(sent).toEqual([1, 2, 2.5]);
    expect(printer.files.get(NAME)?.sha1).toBe(sha1(large));
  });

  it.each(['noticed', 'unnoticed'] as const)('finds damage that the printer has %s', async (damage) => {
    const { driver, web } = await connected();
    web.damage = damage;
    expect(await problemOf(driver.upload(uploadOf(TWO_TOOLS)))).toBe('fileDiffers');
  });

  it.each([
    ['01.03.02.51', false],
    ['02.00.02.00', false],
    ['02.01.00.00', true],
    ['03.00.00.00', true],
  ])('can delete on firmware %s: %s', async (version, canDelete) => {
    expect((await connected({ version })).driver.remove !== undefined).toBe(canDelete);
  });

  it('does not delete the file of a print, nor pass over a file that stays', async () => {
    const { driver, printer, reported } = await connected();
    printer.start(NAME);
    await reported({ state: 'printing', file: NAME, layers: printer.files.get(NAME)!.layers });
    expect(await problemOf(driver.remove!(NAME))).toBe('busy');
    expect(printer.run?.state).toBe('printing');

    for (let count = 0; count < 250; count++) printer.store(`${count}.gcode`);
    printer.remove = () => 'inUse';
    expect(await problemOf(driver.remove!('249.gcode'))).toBe('refused');
    expect(await problemOf(driver.remove!('250.gcode'))).toBeNull();
  });
});

describe('starting', () => {
  it('feeds each tool from its tray, and says which one feeds', async () => {
    const { driver, printer, reports, reported, sent } = await connected({}, withCanvas());
    expect(reports[0]).toMatchObject({
      toolMapping: 'mapped',
      trays: [
        { slot: 1, label: 'A1', loaded: true, material: 'PLA', colourHex: '#ffffff', feeding: false },
        { slot: 2, loaded: false, material: null },
        { slot: 3, material: 'PETG' },
        { slot: 4, label: 'A4' },
      ],
    });
    await driver.upload(uploadOf(TWO_TOOLS));
    const trays = [
      { tool: 0, slot: 4 },
      { tool: 2, slot: 1 },
    ];
    await driver.start({ ...START, trays });
    await reported({ state: 'printing' });
    printer.advance(15_000);
    await eventually(() => reports.at(-1)?.trays.find(({ feeding }) => feeding)?.slot).toBe(4);
    printer.finish();
    expect(printer.run?.usage).toMatchObject(trays);
    const config = { delay_video: false, printer_check: true, print_layout: 'A', bedlevel_force: false };
    expect(sent(1020)).toMatchObject([{ params: { config } }]);
  });

  it.each([
    ['no tray', []],
    ['an emptied tray, which still names its filament', [{ tool: 0, slot: 3 }]],
    ['a tray that does not exist', [{ tool: 0, slot: 5 }]],
  ])('refuses %s, which the printer would accept', async (_, trays) => {
    const { driver, printer } = await connected({}, withCanvas());
    printer.load(3, null);
    expect((await driver.status()).trays[2]).toMatchObject({
      loaded: false,
      material: null,
      colourHex: null,
    });
    expect(await problemOf(driver.start({ ...START, trays }))).toBe('trayMissing');
    expect(printer.starts).toEqual([]);
  });

  it.each([
    [1001, null],
    [1009, 'trayMissing'],
    [9999, 'trayMissing'],
  ])('starts after the error %i about the Canvas only if that means there is none', async (code, problem) => {
    const { firmware, open } = await simulate();
    firmware.refusals.set(2005, code);
    expect(await problemOf((await open()).driver.start(START))).toBe(problem);
  });

  it.each([
    [109, 'trayMissing'],
    [1026, 'notReady'],
    [4711, 'refused'],
  ])('explains the refusal %i', async (code, problem) => {
    const { firmware, driver } = await connected();
    firmware.refusals.set(1020, code).set(1036, 1001);
    expect(await problemOf(driver.start(START))).toBe(problem);
    expect(await driver.findRun!(NAME)).toBeNull();
  });

  it('has one spool holder without a Canvas, and sends the shop’s options', async () => {
    const { driver, reports, sent } = await connected();
    expect(reports[0]).toMatchObject({
      toolMapping: 'fixed',
      trays: [{ slot: 1, external: true, loaded: true }],
    });
    expect(await problemOf(driver.start({ ...START, trays: [{ tool: 0, slot: 1 }] }))).toBe('trayMissing');
    await driver.start({ ...START, options: { bedLevelling: 'off', plateSide: 'smooth', timelapse: 'on' } });
    const config = { delay_video: true, printer_check: false, print_layout: 'B', slot_map: [] };
    expect(sent(1020)).toMatchObject([{ params: { config } }]);
  });

  it('heats, cools and switches the light', async () => {
    const { driver, printer, reported } = await connected();
    await driver.controls.preheat!({ nozzleC: undefined, bedC: 60 });
    expect([printer.nozzle.target, printer.bed.target]).toEqual([0, 60]);
    await driver.controls['cool-down']!();
    await driver.controls['set-light']!({ on: false });
    await reported({ light: false });
    expect(printer.bed.target).toBe(0);
  });
});

describe('the simulator', () => {
  it.each([
    { id: 1, method: 1007, params: {} },
    { id: 1, method: 1022 },
    { id: 1, method: 1029, params: { brightness: 255 } },
    { id: 1, method: 1020, params: { storage_media: 'local', filename: NAME, config: { slot_map: [] } } },
  ])('fails on %j', async (request) => {
    const simulated = await simulate();
    await (await otherClient(simulated, '1_PC_1')).send(request);
    expect(simulated.firmware.violations).toHaveLength(1);
    expect(simulated.printer.halted).toBe(true);
  });

  it('drops its answers after a burst, and those to a client that sends no PING', async () => {
    useFakeTimers('Date');
    const { send, received } = await otherClient(await simulate({ tickMs: 3_600_000 }), '1_PC_1');
    for (const [id, waitMs] of [0, 0, 0, 3000, 3000, 60_000].entries()) {
      vi.advanceTimersByTime(waitMs);
      await send({ id, method: 1001, params: {} });
    }
    await send({ type: 'PING' });
    expect(received).toMatchObject([{ id: 0 }, { id: 1 }, { id: 4 }]);
  });
});
