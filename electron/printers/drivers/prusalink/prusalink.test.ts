import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type PrusaLinkOptions, servePrusaLink } from './simulator/prusalink.ts';
import type { Serve } from '../../simulator/server.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { describeDriverContract, openDriver, problemOf, testUpload } from '../testing/contract.ts';
import { connectToPlayback } from '../testing/playback.ts';
import { hasRecordings, readRecording } from '../testing/recordings.ts';
import { connectPrusaLink } from './prusalink.ts';

const serve =
  (variant: Partial<PrusaLinkOptions>): Serve =>
  (printer, options) =>
    servePrusaLink(printer, { ...options, ...variant });

const subject = { connect: connectPrusaLink, identity: true, history: false };
describeDriverContract('PrusaLink on Buddy, with a key', {
  ...subject,
  format: 'bgcode',
  serve: servePrusaLink,
});
describeDriverContract('PrusaLink on a Pi, with digest', {
  ...subject,
  format: 'gcode',
  serve: serve({ board: 'pi', apiKey: false }),
});

async function connected(variant: Partial<PrusaLinkOptions> = {}) {
  const running = await servePrinter(serve(variant), { tickMs: 0 });
  onTestFinished(() => running.close());
  return {
    running,
    printer: running.printer,
    ...(await openDriver(connectPrusaLink, running, { pollMs: 3_600_000 })),
  };
}

describe('PrusaLink', () => {
  it("uploads and starts once although Buddy's nonces expire", async () => {
    const { driver, printer } = await connected({ apiKey: false });
    const open = vi.fn(testUpload('a.gcode').open);
    printer.advance(6000);
    await driver.upload(testUpload('a.gcode', { open }));
    printer.advance(6000);
    await driver.start({ name: 'a.gcode', plateIndex: 1, trays: [] });
    expect(open).toHaveBeenCalledOnce();
    expect(printer.starts).toEqual([{ name: 'a.gcode', result: 'started' }]);
  });

  it('holds other requests back during an upload', async () => {
    const { driver, printer } = await connected();
    let removal: Promise<void> | undefined;
    const open = async () => {
      removal = driver.remove('a.gcode');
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

describe.runIf(hasRecordings('prusalink'))('PrusaLink and the captures', () => {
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
      faults: [],
    });
  });

  it("reports the long name of Buddy's job", async () => {
    // Only the job was captured, so the other answers are the Pi's.
    const driver = await connectToPlayback(connectPrusaLink, () => readRecording('prusalink-gpl'));
    expect((await driver.status()).file).toMatch(/\.bgcode$/);
  });
});
