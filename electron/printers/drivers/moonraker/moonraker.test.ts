import { describe, expect, it, onTestFinished } from 'vitest';
import { serveMoonraker } from './simulator/moonraker.ts';
import { type SimulationOptions, servePrinter } from '../../simulator/simulated-printers.ts';
import { describeDriverContract, openDriver, problemOf, testUpload } from '../testing/contract.ts';
import { cameraOf, connectMoonraker } from './moonraker.ts';

describeDriverContract('Moonraker', {
  connect: connectMoonraker,
  serve: serveMoonraker,
  format: 'gcode',
  identity: true,
  history: true,
});

/** Connects without polling, so every report after the first must be pushed. */
async function connected(options: SimulationOptions = {}) {
  const running = await servePrinter(serveMoonraker, { tickMs: 0, ...options });
  onTestFinished(() => running.close());
  running.printer.store('a.gcode');
  return { ...running, ...(await openDriver(connectMoonraker, running, { pollMs: 3_600_000 })) };
}

describe('Moonraker', () => {
  it('needs no key as a trusted client', async () => {
    const { driver, identity } = await connected({ secret: '' });
    expect(driver.info).toMatchObject({ identity, nozzleUm: 400 });
  });

  it('subscribes again after Klipper restarts', async () => {
    const { server, printer, reported, losses } = await connected();
    server.stopKlipper();
    await reported({ state: 'offline', problem: { code: 'notReady', detail: '' } });
    server.startKlipper();
    await reported({ state: 'idle' });
    printer.start('a.gcode');
    printer.advance(15_000);
    await reported({ state: 'printing', layer: 25, layers: 100, filamentUsedMm: 250 });
    expect(losses).toEqual([]);
  });

  it('does not take the progress of a print that was cancelled unseen for zero', async () => {
    const { printer, url, secret } = await connected();
    printer.start('a.gcode');
    printer.advance(15_000);
    printer.cancel();
    const { reports } = await openDriver(connectMoonraker, { url, secret });
    expect(reports[0]).toMatchObject({
      outcome: 'cancelled',
      runId: '000001',
      progress: null,
      filamentUsedMm: 250,
    });
  });

  it('keeps reporting while a cancel waits for the heaters', async () => {
    const { driver, printer, reported } = await connected({ prepareMs: 1000 });
    printer.start('a.gcode');
    const cancelling = driver.controls.cancel();
    expect((await driver.status()).state).toBe('printing');
    printer.advance(1000);
    await cancelling;
    await reported({ outcome: 'cancelled' });
  });

  it('tells a run-out from an ordinary pause', async () => {
    const { driver, printer } = await connected();
    const runout = { kind: 'runout', code: '', text: '' } as const;
    printer.start('a.gcode');
    printer.pause(runout);
    expect(await driver.status()).toMatchObject({ state: 'paused', faults: [runout] });
    printer.resume();
    printer.pause();
    expect(await driver.status()).toMatchObject({ state: 'paused', faults: [] });
  });

  it('uploads only G-code', async () => {
    const { driver } = await connected();
    expect(await problemOf(driver.upload(testUpload('a.bgcode', { format: 'bgcode' })))).toBe(
      'unsupportedFile',
    );
  });

  it.each([
    ['mjpegstreamer', { kind: 'mjpeg', url: 'http://voron.local/webcam/stream' }],
    ['webrtc-camerastreamer', { kind: 'snapshot', url: 'http://voron.local:8080/snapshot' }],
  ])('locates a %s camera', (service, source) => {
    const webcam = {
      enabled: true,
      service,
      stream_url: '/webcam/stream',
      snapshot_url: 'http://127.0.0.1:8080/snapshot',
    };
    expect(cameraOf([webcam], new URL('http://voron.local:7125'))).toEqual(source);
  });
});
