import { buffer } from 'node:stream/consumers';
import { zipSync } from 'fflate';
import { describe, expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { storeUpload } from '../../../printers/simulator/server.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import type { ConnectOptions, Driver } from '../../../printers/drivers/driver.ts';
import { openDriver, problemOf, testUpload } from '../../../printers/drivers/testing/open-driver.ts';
import { connectBambu } from '../../../printers/drivers/bambu/bambu.ts';
import { placesOf } from '../../../printers/drivers/bambu/locate.ts';
import { serveBambu } from '../../../printers/drivers/bambu/simulator/bambu.ts';

const layers = (tool: number) =>
  `T${tool}\n${'; CHANGE_LAYER\n; start printing object, unique label id: 42\nG1 X1 E100\n'.repeat(5)}`;
const GCODE = Buffer.from(`M83\n${layers(0)}${layers(2)}`);
const CONTENT = Buffer.from(zipSync({ 'Metadata/plate_2.gcode': GCODE }));
const SIGN = { name: 'Tür sign 100%', content: CONTENT, plate: 2, slots: [3, undefined, 1] };
const OTHER = Buffer.from('another file');

async function connected(model = 'P1S', options: Partial<ConnectOptions> = {}) {
  const printer = new SimulatedPrinter();
  printer.slots = ['#ffffff', '#000000', '#000000', '#ff0000', '#00ff00'].map((hex) => newSpool('PLA', hex));
  const running = await servePrinter(serveBambu, { tickMs: 0, model, printer });
  onTestFinished(() => running.close());
  const join = async () => (await openDriver(connectBambu, running, options)).driver;
  return { printer, ...running.server, join, driver: await join() };
}

async function open(driver: Driver, name = SIGN.name, signal = new AbortController().signal) {
  await driver.status();
  return driver.download!(name, signal);
}
const read = async (driver: Driver, name?: string) => buffer((await open(driver, name)).stream);

describe.each(['P1S', 'X1 Carbon', 'H2D'])('a print from Bambu Studio on a %s', (model) => {
  it.each(['lan', 'cloud'] as const)('is followed and fetched, by %s', async (via) => {
    const { printer, firmware, driver, join } = await connected(model);
    for (const name of [
      `${SIGN.name} v2.gcode.3mf`,
      via === 'lan' ? `cache/${SIGN.name}.3mf` : `${SIGN.name}.gcode.3mf`,
    ])
      storeUpload(printer, name, OTHER);
    firmware.printFromStudio({ ...SIGN, via });
    printer.advance(20_000);
    printer.skipObject('42');
    const facts = {
      file: SIGN.name,
      plateIndex: 2,
      toolSlots: [3, null, 1],
      skipped: ['42'],
      layer: printer.run?.layer,
    };
    const report = await driver.status();
    expect(report).toMatchObject({ state: 'printing', ...facts });
    expect(await read(driver)).toEqual(CONTENT);

    const late = await join();
    expect(await late.status()).toMatchObject({ file: SIGN.name, runId: report.runId });
    expect(await read(late)).toEqual(CONTENT);
    printer.cancel();
    expect(await driver.status()).toMatchObject({ outcome: 'cancelled', runId: report.runId, ...facts });
    expect(await read(driver)).toEqual(CONTENT);
  });

  it('follows a backup tray, and then a change of tool', async () => {
    const { printer, firmware, driver } = await connected(model);
    printer.usesBackups = true;
    printer.slots[2]!.remainingMm = 200;
    firmware.printFromStudio(SIGN);
    const seen = [];
    for (const ms of [6000, 18_000, 30_000]) {
      printer.advance(ms);
      const { trays, toolSlots } = await driver.status();
      seen.push([trays.find(({ feeding }) => feeding)?.slot, toolSlots[0]]);
    }
    expect(seen).toEqual([
      [3, 3],
      [2, 2],
      [1, 2],
    ]);
  });

  it('is told from the last print of the same file', async () => {
    const { printer, firmware, driver } = await connected(model);
    const print = { ...SIGN, via: model === 'P1S' ? 'cloud' : 'lan' } as const;
    firmware.printFromStudio(print);
    printer.skipObject('42');
    printer.finish();
    const first = await driver.status();
    printer.settings.prepareMs = 1000;
    firmware.printFromStudio(print);
    expect(await driver.status()).toMatchObject({ state: 'busy', progress: 0, layer: 0, skipped: [] });
    expect(await problemOf(open(driver))).toBe('busy');
    printer.advance(1000);
    expect([null, first.runId]).not.toContain((await driver.status()).runId);
  });
});

describe('Bambu Lab: downloads', () => {
  it('do not take a file on the card for one in the internal storage', async () => {
    const { printer, firmware, driver } = await connected('H2D');
    storeUpload(printer, `${SIGN.name}.gcode.3mf`, OTHER);
    firmware.printFromStudio({ ...SIGN, via: 'internal' });
    expect(await problemOf(open(driver))).toBe('fileMissing');
  });

  it('take the copy that a printer is set to keep', () => {
    const run = { command: { url: 'brtc://emmc/a.gcode.3mf' }, origin: {} };
    expect(placesOf('a', run, { cfg: '80000' }).flat()).toContain('/cache/a.gcode.3mf');
  });

  it.each([
    ['a b', ['a_b.gcode.3mf'], 'a_b.gcode.3mf'],
    ['a b', ['a_b.gcode.3mf', 'model/a b.3mf'], 'a b.3mf'],
    ['a.gcode', ['a.gcode'], 'a.gcode'],
    ['cache/a', ['cache/a.3mf'], 'fileMissing'],
    ['a', ['a 2.3mf', 'cache/aa.3mf'], 'fileMissing'],
    ['a', ['a.3mf', 'cache/a.3mf'], 'fileMissing'],
    ['a\r\nDELE b', ['b'], 'fileMissing'],
  ])('of %j, among %j, end as %s', async (name, files, result) => {
    const { printer, driver } = await connected();
    for (const file of files) storeUpload(printer, file, Buffer.from(file));
    const download = open(driver, name);
    expect((await problemOf(download)) ?? (await download).fileName).toBe(result);
  });

  it.each([
    [{ finalReply: null }, null],
    [{ unknownCommands: ['SIZE'] }, null],
    [{ clearDataOnly: true }, null],
    [{ lostBytes: 1 }, 'fileDiffers'],
    [{ locksPrint: true }, 'busy'],
    [{ maxSessions: 0 }, 'busy'],
  ])('with %j end as %s', async (quirks, problem) => {
    const { firmware, printer, driver, ftp } = await connected('A1', { timeoutMs: 4000 });
    Object.assign(ftp, quirks);
    firmware.printFromStudio({ ...SIGN, via: 'cloud' });
    printer.advance(10_000);
    expect(await problemOf(read(driver))).toBe(problem);
  });

  it('give way to an upload, and free their session when abandoned', async () => {
    const { printer, driver, ftp } = await connected();
    const content = Buffer.alloc(1_000_000, 'abcdefg');
    storeUpload(printer, 'big.3mf', content);
    const { stream } = await open(driver, 'big');
    expect(await problemOf(open(driver, 'big'))).toBe('busy');
    ftp.maxSessions = 1;
    const upload = driver.upload(testUpload('new.gcode.3mf', { format: '3mf' }));
    expect(await problemOf(driver.download!('big', new AbortController().signal))).toBe('busy');
    await upload;
    expect(await problemOf(buffer(stream))).toBe('busy');

    ftp.maxSessions = Infinity;
    const abort = new AbortController();
    const aborted = await open(driver, 'big', abort.signal);
    abort.abort();
    expect(await problemOf(buffer(aborted.stream))).toBe('unreachable');
    (await open(driver, 'big')).stream.destroy();
    expect((await read(driver, 'big')).equals(content)).toBe(true);
  });
});
