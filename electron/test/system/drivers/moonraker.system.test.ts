import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { serveMoonraker } from '../../../printers/drivers/moonraker/simulator/moonraker.ts';
import { newSpool } from '../../../printers/simulator/printer.ts';
import { type SimulationOptions, servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import { openDriver, problemOf, testUpload } from '../../../printers/drivers/testing/open-driver.ts';
import { cameraOf, connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';

describeDriverContract('Moonraker', {
  connect: connectMoonraker,
  serve: serveMoonraker,
  format: 'gcode',
  identity: true,
  lacks: MANIFESTS.moonraker.lacks,
});

/** Connects without polling, so every report after the first must follow from something pushed. */
async function connected(options: SimulationOptions = {}) {
  const running = await servePrinter(serveMoonraker, { tickMs: 0, ...options });
  onTestFinished(() => running.close());
  running.printer.store('a.gcode');
  return { ...running, ...(await openDriver(connectMoonraker, running, { pollMs: 3_600_000 })) };
}

describe('the console', () => {
  const START = { name: 'a.gcode', plateIndex: 1, trays: [] };

  /** Resumes after a run-out without loading filament, at which Mainsail's macro shows a prompt. */
  async function resumedTooEarly() {
    const session = await connected();
    const { printer, driver, reported } = session;
    printer.start('a.gcode');
    printer.advance(15_000);
    printer.runOut();
    printer.advance(60_000);
    await reported({ state: 'paused', emptyTools: [0] });
    return { ...session, refusal: await driver.controls.resume?.().catch((error: unknown) => error) };
  }

  it('gives the reason for a resume that a macro aborts', async () => {
    expect((await resumedTooEarly()).refusal).toMatchObject({
      code: 'refused',
      detail: expect.stringMatching(/^Resume aborted.*detects no filament/) as string,
    });
  });

  it('takes a pause for a run-out also once filament has been loaded', async () => {
    const { printer, driver } = await resumedTooEarly();
    printer.load(1, newSpool('PLA', '#ffffff'));
    expect((await driver.status()).faults).toMatchObject([{ kind: 'runout' }]);
  });

  it("ignores a cancelled print's prompt, also after a reconnect, and closes it before the next", async () => {
    const session = await resumedTooEarly();
    const { printer, driver, reported } = session;
    await driver.controls.cancel();
    await reported({ state: 'idle', outcome: 'cancelled' });
    const next = await openDriver(connectMoonraker, session);
    expect(next.reports[0]).toMatchObject({ state: 'idle', outcome: 'cancelled' });
    const said: string[] = [];
    printer.machine.listen((text) => said.push(text));
    await next.driver.start(START);
    expect(said).toContain('// action:prompt_end');
  });

  it('reports a prompt that came after the print, until it is closed', async () => {
    const session = await connected();
    const { printer } = session;
    printer.start('a.gcode');
    printer.cancel();
    printer.advance(5000);
    printer.occupy('question');
    const { driver, reports, reported } = await openDriver(connectMoonraker, session);
    expect(reports[0]?.busyWith?.kind).toBe('question');
    await driver.controls['close-prompt']?.();
    await reported({ state: 'idle' });
  });

  it('gives the reason for a control that a macro declines', async () => {
    const { server, driver } = await connected();
    server.macros.set('G28', 'RESPOND TYPE=error MSG="Close the door first"');
    await expect(driver.controls.home?.({ plateClear: true })).rejects.toMatchObject({
      code: 'refused',
      detail: 'Close the door first',
    });
  });

  it("does not take the file's unknown commands for the refusal of a control", async () => {
    const { printer, driver } = await connected();
    const sending = driver.controls['set-speed']?.({ percent: 90 });
    printer.machine.say('// Unknown command:"M900"');
    await expect(sending).resolves.toBeUndefined();
  });
});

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

  it('reports a print that an error cancelled as failed, from the first report on', async () => {
    const { server, printer, driver, reports, reported, url, secret } = await connected();
    const failed = { outcome: 'failed', faults: [{ text: 'Move out of range' }] };
    server.settings.cancelsOnError = true;
    printer.start('a.gcode');
    printer.fail();
    await reported({ outcome: 'failed' });
    expect(reports.find(({ outcome }) => outcome !== null)).toMatchObject(failed);
    printer.advance(600_000);
    expect((await openDriver(connectMoonraker, { url, secret })).reports[0]).toMatchObject(failed);
    expect(await driver.findRun?.('a.gcode')).toMatchObject({
      outcome: 'failed',
      fault: 'Move out of range',
    });
  });

  it('does not take a reprint for the ending of an upload', async () => {
    const { printer, driver } = await connected();
    printer.start('a.gcode');
    printer.cancel();
    printer.start('a.gcode');
    printer.finish();
    expect(await driver.findRun?.('a.gcode')).toMatchObject({ outcome: 'cancelled' });
  });

  it('loses no cancellation to a print that follows at once', async () => {
    const { printer, reports, reported } = await connected();
    printer.store('b.gcode');
    printer.start('a.gcode');
    printer.cancel();
    printer.start('b.gcode');
    await reported({ file: 'b.gcode' });
    expect(reports).toContainEqual(expect.objectContaining({ file: 'a.gcode', outcome: 'cancelled' }));
  });

  it('tells why a print failed although the cancel macro switches the printer off', async () => {
    const { server, printer, reports, reported } = await connected();
    server.settings.cancelsOnError = true;
    printer.start('a.gcode');
    printer.fail();
    printer.setPower(false);
    await reported({ state: 'off', outcome: 'failed', faults: [] });
    expect(reports.find(({ outcome }) => outcome !== null)?.faults).toMatchObject([
      { text: 'Move out of range' },
    ]);
  });

  it('sends no start to a printer that is heating, paused or off', async () => {
    const { driver, printer, reported } = await connected();
    const start = () => problemOf(driver.start({ name: 'a.gcode', plateIndex: 1, trays: [] }));
    printer.occupy('heating', 1000);
    await reported({ state: 'busy', busyWith: { kind: 'heating', text: '' } });
    expect(await start()).toBe('busy');
    printer.advance(1000);
    printer.setPower(false);
    await reported({ state: 'off' });
    expect(await start()).toBe('switchedOff');
    printer.setPower(true);
    await reported({ state: 'idle' });
    printer.start('a.gcode');
    printer.pause();
    await reported({ state: 'paused' });
    expect(await start()).toBe('busy');
    expect(printer.starts).toHaveLength(1);
  });

  it('fails a print that loses its power', async () => {
    const { printer, reported } = await connected();
    printer.start('a.gcode');
    printer.setPower(false);
    await reported({ state: 'error', file: 'a.gcode', outcome: 'failed' });
  });

  it('finds no ending and no shutdown in the history if the host lost its power too', async () => {
    const { printer, url, secret } = await connected();
    printer.start('a.gcode');
    printer.setMains(false);
    printer.setMains(true);
    const { driver } = await vi.waitFor(() => openDriver(connectMoonraker, { url, secret }));
    expect([await driver.findRun?.('a.gcode'), driver.lastShutdown]).toEqual(['interrupted', undefined]);
  });

  it('reports an emergency stop until the firmware restarts', async () => {
    const { url, secret, reported } = await connected();
    const post = (path: string) => fetch(url + path, { method: 'POST', headers: { 'x-api-key': secret } });
    expect(await (await post('/printer/emergency_stop')).json()).toEqual({ result: 'ok' });
    await reported({
      state: 'error',
      faults: [{ kind: 'firmware', code: '', text: 'Shutdown due to webhooks request' }],
    });
    await post('/printer/firmware_restart');
    await reported({ state: 'idle', faults: [] });
  });

  it('reports the free space', async () => {
    const { driver, printer } = await connected();
    await driver.upload(testUpload('b.gcode'));
    expect((await driver.status()).storage).toEqual({ state: 'ready', freeBytes: printer.freeBytes });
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
