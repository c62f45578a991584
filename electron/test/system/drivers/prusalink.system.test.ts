import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import {
  type PrusaLinkOptions,
  type PrusaLinkServer,
  servePrusaLink,
} from '../../../printers/drivers/prusalink/simulator/prusalink.ts';
import { type Serve, storeUpload } from '../../../printers/simulator/server.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { connectToPlayback } from '../../../printers/drivers/testing/playback.ts';
import { readRecording } from '../../../printers/drivers/testing/recordings.ts';
import type { ConnectOptions, Driver } from '../../../printers/drivers/driver.ts';
import { connectPrusaLink } from '../../../printers/drivers/prusalink/prusalink.ts';
import { DESCRIPTION, PICTURE, SLICED } from '../../../printers/drivers/prusalink/testing/sliced.ts';
import { needsExternalFixtures } from '../../support/external-fixtures.ts';

const serve =
  (variant: Partial<PrusaLinkOptions>): Serve<PrusaLinkServer> =>
  (printer, options) =>
    servePrusaLink(printer, { ...options, ...variant });

const subject = { connect: connectPrusaLink, identity: true, lacks: MANIFESTS.prusalink.lacks };
describeDriverContract('PrusaLink on Buddy, with a key', {
  ...subject,
  format: 'bgcode',
  tellsHalt: false,
  serve: servePrusaLink,
});
describeDriverContract('PrusaLink on a Pi, with digest', {
  ...subject,
  format: 'gcode',
  serve: serve({ board: 'pi', apiKey: false }),
});

async function connected(variant: Partial<PrusaLinkOptions> = {}, options: Partial<ConnectOptions> = {}) {
  const running = await servePrinter(serve(variant), { tickMs: 0 });
  onTestFinished(() => running.close());
  return {
    running,
    printer: running.printer,
    ...(await openDriver(connectPrusaLink, running, { pollMs: 3_600_000, ...options })),
  };
}

const START = { name: 'a.gcode', plateIndex: 1, trays: [] };

describe('PrusaLink', () => {
  it("uploads and starts once although Buddy's nonces expire", async () => {
    const uploads: unknown[] = [];
    const { driver, printer } = await connected(
      { apiKey: false },
      {
        onTraffic: (traffic) => 'request' in traffic && traffic.request.file && uploads.push(traffic.status),
      },
    );
    printer.advance(6000);
    await driver.upload(testUpload('a.gcode'));
    printer.advance(6000);
    await driver.start(START);
    expect(uploads).toEqual([201]);
    expect(printer.starts).toEqual([{ name: 'a.gcode', result: 'started' }]);
  });

  it('holds other requests back during an upload', async () => {
    const { driver, printer } = await connected();
    let removal: Promise<void> | undefined;
    const open = async () => {
      removal ??= driver.remove!('a.gcode');
      await new Promise((resolve) => setTimeout(resolve, 30));
      return testUpload('a.gcode').open();
    };
    await driver.upload(testUpload('a.gcode', { open }));
    await removal;
    expect(printer.files.size).toBe(0);
  });

  it('does not upload to another printer that took the address between polls', async () => {
    const { running, driver, losses } = await connected();
    await running.close();
    const other = await servePrinter(servePrusaLink, {
      port: Number(new URL(running.url).port),
      secret: running.secret,
    });
    onTestFinished(() => other.close());
    expect(await problemOf(driver.upload(testUpload('a.gcode')))).toBe('identityChanged');
    expect(losses).toMatchObject([{ code: 'identityChanged' }]);
  });

  it('is heard from during an upload that makes no progress', async () => {
    const body = new Readable({ read: () => undefined });
    const onAlive = vi.fn();
    const { driver } = await connected({}, { onAlive });
    const open = vi.fn(() => Promise.resolve(body));
    const abort = new AbortController();
    const uploading = problemOf(driver.upload(testUpload('a.gcode', { open, signal: abort.signal })));
    await eventually(() => open).toHaveBeenCalled();
    onAlive.mockClear();
    await eventually(() => onAlive).toHaveBeenCalled();
    abort.abort();
    await uploading;
  });

  it('needs fewer than two requests for each poll of a print, and still notices changes', async () => {
    const paths: string[] = [];
    const { printer, reported } = await connected(
      {},
      { pollMs: 1, onTraffic: (traffic) => 'request' in traffic && paths.push(traffic.request.path) },
    );
    printer.store('a.gcode');
    printer.start('a.gcode');
    await reported({ state: 'printing' });
    paths.length = 0;
    printer.fitNozzle(0, 600);
    printer.load(5, null);
    printer.settings.hasStorage = false;
    await reported({
      nozzles: [{ diameterUm: 600, type: null, side: null }],
      storage: { state: 'missing', freeBytes: null },
      toolMapping: 'fixed',
      trays: expect.objectContaining({ length: 5 }) as never,
    });
    await eventually(() => paths.length).toBeGreaterThan(40);
    expect(paths.filter((path) => path === '/api/v1/status').length).toBeGreaterThan(paths.length / 2);
  });

  it('connects without a USB drive, and uploads once there is one', async () => {
    const { running, printer } = await connected();
    printer.settings.hasStorage = false;
    const { driver, reports } = await openDriver(connectPrusaLink, running);
    expect(reports[0]).toMatchObject({ state: 'idle', storage: { state: 'missing' } });
    expect(await problemOf(driver.upload(testUpload('a.gcode')))).toBe('storageMissing');
    printer.settings.hasStorage = true;
    await driver.upload(testUpload('a.gcode'));
  });

  it.each([
    ['buddy', 'shorter', (content: Buffer) => content.subarray(1)],
    ['buddy', 'altered', (content: Buffer) => Buffer.from(content).fill(0, 100, 200)],
    ['pi', 'altered', (content: Buffer) => Buffer.from(content).fill(0, 100, 200)],
  ] as const)('deletes a file that %s has stored %s', async (board, _, damage) => {
    const { driver, printer } = await connected({ board });
    const store = printer.store.bind(printer);
    vi.spyOn(printer, 'store').mockImplementation((name, details) => {
      const content = damage(details!.content!);
      return store(name, { content, sizeBytes: content.length });
    });
    expect(await problemOf(driver.upload(testUpload('a.gcode')))).toBe('fileDiffers');
    expect(printer.files.size).toBe(0);
  });

  it('repeats the start of a new file that the printer does not know yet', async () => {
    const { driver, printer } = await connected();
    await driver.upload(testUpload('a.gcode'));
    vi.spyOn(printer, 'start').mockReturnValueOnce('fileMissing');
    await driver.start(START);
    expect(printer.history).toHaveLength(1);
  });

  it('waits until a Pi no longer shows a result, during which it refuses starts', async () => {
    const { driver, printer, running } = await connected({ board: 'pi' });
    printer.store('other.gcode');
    printer.start('other.gcode');
    printer.finish();
    const timer = setTimeout(() => running.printer.advance(12_000), 500);
    onTestFinished(() => clearTimeout(timer));
    await driver.upload(testUpload('a.gcode'));
    await driver.start(START);
    expect(printer.active?.file.name).toBe('a.gcode');
  });

  it('sends no binary G-code to a Pi', async () => {
    const { driver } = await connected({ board: 'pi' });
    expect(await problemOf(driver.upload(testUpload('a.bgcode', { format: 'bgcode' })))).toBe(
      'unsupportedFile',
    );
  });

  it('offers no resume after a run-out, which must be continued at the printer', async () => {
    const { driver, printer } = await connected();
    await driver.upload(testUpload('a.gcode'));
    await driver.start(START);
    printer.advance(6000);
    await driver.status();
    printer.runOut();
    expect(await driver.status()).toMatchObject({ faults: [{ kind: 'attention' }] });
    expect(driver.controls.resume).toBeUndefined();
    await driver.controls.cancel();
    await driver.status();
    expect(driver.controls.resume).toBeDefined();
  });

  it('can cancel a question, but not resume it', async () => {
    const { driver, running, printer } = await connected();
    await driver.upload(testUpload('a.gcode'));
    running.server.askBeforePrinting();
    await driver.start(START);
    expect(await driver.status()).toMatchObject({ busyWith: { kind: 'question' }, file: 'a.gcode' });
    expect(driver.controls.resume).toBeUndefined();
    expect(await driver.findRun?.('a.gcode')).toBeNull();
    await driver.controls.cancel();
    expect(await driver.status()).toMatchObject({ state: 'idle', outcome: null });
    expect(await driver.findRun?.('a.gcode')).toBe('declined');
    expect(printer.history).toEqual([]);
  });

  it("reads a Pi's camera until it is told to stop", async () => {
    const picture = Buffer.from([0xff, 0xd8, 0xff, 0xd9]);
    const { camera } = (await connected({ camera: () => picture, apiKey: false })).driver;
    assert(camera?.kind === 'frames');
    const viewer = new AbortController();
    const frames = [];
    for await (const frame of camera.open(viewer.signal)) {
      frames.push(frame);
      viewer.abort();
    }
    expect(frames).toEqual([picture]);
  });
});

describe('a print that began at the printer', () => {
  const NAME = 'Tür #2_PLA,PETG.gcode';
  const open = (driver: Driver, name = NAME) => driver.download!(name, new AbortController().signal);
  const read = async (driver: Driver) => buffer((await open(driver)).stream);

  async function printing(variant: Partial<PrusaLinkOptions> = {}) {
    const session = await connected(variant);
    const { printer, driver } = session;
    storeUpload(printer, NAME, Buffer.from('another file'));
    storeUpload(printer, `orders/${NAME}`, SLICED);
    printer.start(`orders/${NAME}`);
    printer.advance(6000);
    expect(await driver.status()).toMatchObject({ file: NAME, flow: 0.95, elapsedSeconds: 6 });
    return session;
  }

  it.each([
    ['buddy', { sizeBytes: SLICED.length, estimateSeconds: null, filaments: [] }],
    ['pi', DESCRIPTION],
  ] as const)('is described and fetched from its folder (%s)', async (board, description) => {
    const { driver, printer } = await printing({ board, apiKey: false });
    const info = await driver.describeFile!(NAME);
    expect(info).toMatchObject(description);
    expect(await info.thumbnail?.()).toEqual(PICTURE);
    printer.advance(6000);
    expect(await read(driver)).toEqual(SLICED);
  });

  it('is fetched after its end if Buddy hides it until then', async () => {
    const { driver, printer } = await printing({ locksPrint: true });
    expect(await problemOf(open(driver))).toBe('busy');
    printer.finish();
    await driver.status();
    expect(await read(driver)).toEqual(SLICED);
  });

  it('is not confused with a file that has taken its place', async () => {
    const { driver, printer } = await printing();
    printer.finish();
    await driver.status();
    storeUpload(printer, `orders/${NAME}`, Buffer.from('sliced again'));
    expect(await problemOf(open(driver))).toBe('fileMissing');
    printer.remove(`orders/${NAME}`);
    storeUpload(printer, 'orders/Tür #2 for another.gcode', SLICED);
    expect(await problemOf(open(driver))).toBe('fileMissing');
    expect(await problemOf(driver.describeFile!('../../version'))).toBe('fileMissing');
  });

  it('is watched during a download, which gives way to an upload', async () => {
    const { driver, printer } = await printing();
    const { stream } = await open(driver);
    printer.setFlow(1.1);
    expect((await driver.status()).flow).toBe(1.1);
    const upload = driver.upload(testUpload('a.gcode'));
    expect(await problemOf(open(driver))).toBe('busy');
    await upload;
    expect(await problemOf(buffer(stream))).toBe('busy');
  });
});

describe('a Pi that started while its printer was switched off', () => {
  it('stays connected without a serial number, and checks it once the printer answers', async () => {
    const serial = { current: undefined as string | undefined };
    const running = await servePrinter(
      (printer, options) =>
        servePrusaLink(printer, {
          ...options,
          board: 'pi',
          get identity() {
            return serial.current!;
          },
        }),
      { tickMs: 0 },
    );
    onTestFinished(() => running.close());
    running.printer.setPower(false);
    const { reports, losses } = await openDriver(connectPrusaLink, running, { identity: 'OURS' });
    serial.current = 'OTHER';
    running.printer.setPower(true);
    await eventually(() => losses).toMatchObject([{ code: 'identityChanged' }]);
    expect(reports.map(({ state }) => state)).toEqual(['off']);
  });
});

describe('PrusaLink and the captures', needsExternalFixtures('printers/prusalink'), () => {
  it('reads an idle XL', async () => {
    const driver = await connectToPlayback(connectPrusaLink, () => readRecording('prusalink').reverse());
    expect(driver).toMatchObject({
      info: { identity: '<SERIAL>', nozzleUm: 400, model: null },
      camera: null,
    });
    expect(await driver.status()).toMatchObject({
      state: 'idle',
      file: null,
      temperatures: [{ actual: 20 }, { actual: 19.6 }],
    });
  });

  it('reports a wrong password', async () => {
    expect(await problemOf(connectToPlayback(connectPrusaLink, () => readRecording('prusalink')))).toBe(
      'wrongKey',
    );
  });

  it('reads a printing MK3S', async () => {
    const driver = await connectToPlayback(connectPrusaLink, () => readRecording('prusalink-gpl', 'mk3s'));
    expect(driver).toMatchObject({ info: { model: 'MK3S' }, camera: null });
    expect(await driver.status()).toMatchObject({
      state: 'printing',
      runId: '113',
      remainingSeconds: 26_040,
      flow: 0.95,
      faults: [],
    });
    // It prints from the SD card, which the Pi cannot read.
    const file = (await driver.status()).file!;
    expect(await driver.describeFile?.(file)).toMatchObject({ estimateSeconds: 26_160, thumbnail: null });
    expect(await problemOf(driver.download!(file, new AbortController().signal))).toBe('fileMissing');
  });

  it("reports the long name of Buddy's job", async () => {
    // Only the job was captured, so the other answers are the Pi's.
    const driver = await connectToPlayback(connectPrusaLink, () => readRecording('prusalink-gpl'));
    expect((await driver.status()).file).toMatch(/\.bgcode$/);
  });
});
