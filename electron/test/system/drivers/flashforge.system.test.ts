import { describe, expect, it, onTestFinished } from 'vitest';
import { flashforge } from '#shared/drivers/flashforge.ts';
import { readHttpCamera } from '../../../printers/cameras/http-camera.ts';
import { discoverSimulator } from '../../../printers/discovery/testing/discover.ts';
import { cameraPicture } from '../../../printers/simulator/camera.ts';
import { SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { readAnnouncement } from '../../../printers/drivers/flashforge/discovery.ts';
import { connectFlashForge } from '../../../printers/drivers/flashforge/flashforge.ts';
import { connected, serveStrictly, simulate } from '../../../printers/drivers/flashforge/testing/session.ts';

const START = { name: 'a.gcode', plateIndex: 1, trays: [] };

describeDriverContract('FlashForge', {
  connect: connectFlashForge,
  serve: serveStrictly,
  format: 'gcode',
  identity: true,
  lacks: flashforge.lacks,
});

describe('connecting', () => {
  it.each([
    ['Adventurer 5M', 1],
    ['Adventurer 5M Pro', 1],
    ['AD5X', 4],
  ])('learns the serial number and the model of an %s, whatever its name', async (model, slots) => {
    const { driver, identity } = await connected({ model, name: 'Creator 5 Pro' });
    expect(driver.info).toMatchObject({ identity, model, slots, maker: 'FlashForge', nozzleUm: 400 });
  });

  it('asks for the serial number only if the printer does not tell it', async () => {
    const { url, secret, identity } = await simulate();
    const silent = { url: url.replace(/discovery=\d+/, 'discovery=9'), secret };
    expect(await problemOf(openDriver(connectFlashForge, silent))).toBe('serialMissing');
    expect((await openDriver(connectFlashForge, silent, { identity })).driver.info.identity).toBe(identity);
  });

  it('blames the access code if the serial number is right', async () => {
    const { url, identity } = await simulate();
    const opening = openDriver(connectFlashForge, { url, secret: 'mistaken' }, { identity });
    expect(await problemOf(opening)).toBe('wrongKey');
  });

  it('says that LAN mode is off, also if that happens later', async () => {
    const { server, losses, url, secret } = await connected();
    server.isInLanMode = false;
    await eventually(() => losses).toMatchObject([{ code: 'lanMode' }]);
    expect(await problemOf(openDriver(connectFlashForge, { url, secret }))).toBe('lanMode');
  });

  it('names a model that it does not support', async () => {
    const opening = connected({ model: 'Creator 5' });
    await expect(opening).rejects.toMatchObject({ code: 'unsupportedModel', detail: 'Creator 5' });
  });

  it.runIf(process.platform === 'linux')('is found once, with its serial number', async () => {
    const { server, identity } = await simulate({ name: 'Werkstatt Süd' });
    expect(await discoverSimulator(server)).toEqual([
      { kind: 'flashforge', url: 'http://127.0.0.1', name: 'Werkstatt Süd', serial: identity },
    ]);
  });

  it('ignores the answers of older models and of other devices', () => {
    for (const bytes of [Buffer.alloc(0), Buffer.alloc(140, 'A'), Buffer.alloc(276), Buffer.alloc(276, 0xff)])
      expect(readAnnouncement(bytes)).toBeNull();
  });
});

describe('uploading', () => {
  it('sends nothing that does not fit, and asks for space before it runs out', async () => {
    const { driver, printer, server, reported } = await connected();
    printer.settings.capacityBytes = 1000;
    await reported({ state: 'idle', problem: { code: 'storageFull', detail: '' } });
    expect(await problemOf(driver.upload(testUpload(START.name)))).toBe('storageFull');
    expect(server.requests).not.toContain('/uploadGcode');
    printer.settings.capacityBytes = 1e9;
    await reported({ problem: null, storage: { state: 'ready', freeBytes: 1e9 } });
  });

  it('notices that a confirmed upload was not stored', async () => {
    const { driver, printer } = await connected();
    printer.store = () => 'stored';
    expect(await problemOf(driver.upload(testUpload(START.name)))).toBe('fileDiffers');
  });

  it('goes by the confirmation alone if the printer does not list its files', async () => {
    const { driver, server } = await connected();
    server.listsFiles = false;
    expect(await problemOf(driver.upload(testUpload(START.name)))).toBeNull();
  });

  it('takes a refusal with HTTP 200 for one', async () => {
    const { driver, printer } = await connected();
    printer.store('b.gcode');
    printer.start('b.gcode');
    expect(await problemOf(driver.upload(testUpload(START.name)))).toBe('busy');
  });

  it.each(['2.7.9', '3.1.2', '3.1.3', '3.1.10', '5.0.1'])('prints with firmware %s', async (version) => {
    const { driver, server } = await connected({ model: 'Adventurer 5M', version });
    await driver.upload(testUpload(START.name));
    await driver.start(START);
    expect(server.firmware.jobs).toMatchObject([{ levelingBeforePrint: true }]);
  });
});

it('leaves out levelling if the shop says so', async () => {
  const { driver, printer, server } = await connected();
  printer.store(START.name);
  await driver.start({ ...START, options: { bedLevelling: 'off' } });
  expect(server.firmware.jobs).toMatchObject([{ levelingBeforePrint: false }]);
});

it('switches the light of the only model that has one', async () => {
  const { driver, reported } = await connected();
  await driver.controls['set-light']?.({ on: false });
  await reported({ light: false });
  expect((await connected({ model: 'AD5X' })).driver.controls['set-light']).toBeUndefined();
});

it('shows the camera at the address of the printer, while it is on', async () => {
  const picture = cameraPicture(new SimulatedPrinter(), '#ff0000');
  const { driver, server, url } = await connected({ camera: () => picture });
  const address = driver.camera?.kind === 'mjpeg' ? driver.camera.url : '';
  const abort = new AbortController();
  onTestFinished(() => abort.abort());
  const frames = readHttpCamera(address, null, { loopbackOnly: true, configuredUrl: url }, abort.signal);
  expect((await frames.next()).value).toHaveLength(picture.length);
  await frames.return(null);

  server.overrides = { cameraStreamUrl: 'http://192.0.2.7:8080/?action=stream' };
  await driver.status();
  expect(driver.camera).toEqual({ kind: 'mjpeg', url: 'http://127.0.0.1:8080/?action=stream' });
  server.overrides = { cameraStreamUrl: '' };
  await driver.status();
  expect(driver.camera).toBeNull();
});
