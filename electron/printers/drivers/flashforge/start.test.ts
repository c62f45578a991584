import { describe, expect, it } from 'vitest';
import { flashforge } from '#shared/drivers/flashforge.ts';
import { type Run, trackRun } from '../../print-loop/runs.ts';
import { newSpool } from '../../simulator/printer.ts';
import { DriverError } from '../driver.ts';
import { eventually, openDriver, problemOf } from '../testing/open-driver.ts';
import { connectFlashForge } from './flashforge.ts';
import { connected, loadedStation, uploadOf } from './testing/session.ts';

const request = (...slots: number[]) => ({
  name: 'a.gcode',
  plateIndex: 1,
  trays: slots.map((slot, tool) => ({ tool, slot })),
});
/** The driver then knows only what a test lets it read. */
const UNPOLLED = { pollMs: 3_600_000 };

describe('the material station', () => {
  const station = (options = {}) => connected({ printer: loadedStation(), ...options });

  it.each(['upload', 'start'])('feeds the chosen slots if it follows the map of the %s', async (mapsAt) => {
    const { driver, printer } = await station({ mapsAt });
    await driver.upload(uploadOf(request(4, 2)));
    await driver.start(request(4, 2));
    printer.advance(60_000);
    expect((await driver.status()).trays).toMatchObject([
      { slot: 1, loaded: true, material: 'PLA', colourHex: '#ffffff', feeding: false },
      { slot: 2, material: 'PETG', feeding: false },
      { slot: 3, loaded: false, material: null },
      { slot: 4, colourHex: '#ff0000', feeding: true },
    ]);
    printer.finish();
    expect(printer.run?.usage.map(({ slot, mm }) => [slot, Math.round(mm)])).toEqual([
      [4, 30],
      [2, 70],
    ]);
  });

  it('starts only with the slots that it knows to have sent with the file', async () => {
    const { driver, printer, url, secret } = await station({ mapsAt: 'upload' });
    await driver.upload(uploadOf(request(4, 2)));
    expect(await problemOf(driver.start(request(1, 2)))).toBe('refused');
    const later = await openDriver(connectFlashForge, { url, secret });
    expect(await problemOf(later.driver.start(request(4, 2)))).toBe('refused');
    expect(printer.starts).toEqual([]);
    await driver.upload(uploadOf(request(1, 2)));
    await driver.start(request(1, 2));
    expect(printer.toolMap.slice(0, 2)).toEqual([1, 2]);
  });

  it.each([
    ['an empty slot', request(1, 3), 'trayMissing'],
    ['a slot that it lacks', request(5), 'trayMissing'],
    ['no map', request(), 'trayMissing'],
    ['a fifth tool', request(1, 2, 4, 1, 2), 'trayMissing'],
  ])('sends nothing for %s', async (_, job, code) => {
    const { driver, printer } = await station();
    expect(await problemOf(driver.upload(uploadOf(job)))).toBe(code);
    expect(await problemOf(driver.start(job))).toBe(code);
    expect([printer.files.size, printer.starts.length]).toEqual([0, 0]);
  });

  it('does not start if a spool or the station was removed after the upload', async () => {
    const { driver, printer, server } = await station();
    await driver.upload(uploadOf(request(4, 2)));
    server.firmware.hasStation = false;
    expect(await problemOf(driver.start(request(4, 2)))).toBe('trayMissing');
    server.firmware.hasStation = true;
    printer.load(2, null);
    expect(await problemOf(driver.start(request(4, 2)))).toBe('trayMissing');
    expect((await driver.status()).trays[1]).toMatchObject({
      loaded: false,
      material: null,
      colourHex: null,
    });
    expect(printer.starts).toEqual([]);
  });

  it('gives way to the spool holder when it is unplugged', async () => {
    const { driver, printer, reports } = await connected({ model: 'AD5X', changer: 'none' });
    expect(reports[0]).toMatchObject({ toolMapping: 'fixed', trays: [{ external: true, loaded: false }] });
    expect(await problemOf(driver.upload(uploadOf(request())))).toBe('trayMissing');
    printer.load(1, newSpool('TPU', '#00ff00'));
    await driver.upload(uploadOf(request()));
    await driver.start(request());
    expect(printer.starts).toMatchObject([{ result: 'started' }]);
  });

  it('is told what a slot holds, and does not guess it', async () => {
    const { driver, printer, reports } = await station();
    printer.describe(1, { material: '?' });
    expect(await problemOf(driver.upload(uploadOf(request(1))))).toBe('trayMissing');
    const setting = { slot: 1, material: 'ABS', colourHex: '#0000ff', nozzleC: null };
    expect(await problemOf(driver.setTray!({ ...setting, material: 'PEEK' }))).toBe('refused');
    await driver.setTray!(setting);
    await eventually(() => reports.at(-1)?.trays[0]).toMatchObject({ material: 'ABS', colourHex: '#0000ff' });
  });
});

describe('a result on the screen', () => {
  async function afterPrint(ending: 'finish' | 'cancel' = 'finish') {
    const session = await connected({}, UNPOLLED);
    const { driver, printer, server } = session;
    for (const name of ['old.gcode', 'theirs.gcode']) printer.store(name);
    printer.start('old.gcode');
    printer[ending]();
    await driver.upload(uploadOf(request()));
    const dismissals = () => server.requests.filter((name) => name === 'stateCtrl_cmd').length;
    const started = () => printer.starts.map(({ name }) => name).slice(1);
    return { ...session, dismissals, started };
  }

  it.each(['finish', 'cancel'] as const)('stays until the next start: %s', async (ending) => {
    const { driver, dismissals, started } = await afterPrint(ending);
    expect(await driver.status()).toMatchObject({ state: 'idle', file: 'old.gcode' });
    expect(dismissals()).toBe(0);
    await driver.start(request());
    expect([dismissals(), started()]).toEqual([1, ['a.gcode']]);
  });

  it.each([
    ['finish', 'filament'],
    ['finish', 'heating'],
    ['cancel', 'calibrating'],
  ] as const)('is not taken for a new print during a task: %s, %s', async (ending, task) => {
    const { driver, printer } = await afterPrint(ending);
    const result = await driver.status();
    printer.occupy(task);
    const during = [await driver.status(), await driver.status()];
    expect(during).toMatchObject([{ state: 'busy' }, { state: 'busy' }]);
    printer.release();
    const reports = [result, ...during, await driver.status()];
    const run = reports.reduce<Run | null>((last, report) => trackRun(last, report, flashforge), null);
    expect(run).toMatchObject({ number: 1, outcome: result.outcome });
  });

  it('is not taken for a new print by a computer that connects during a task', async () => {
    const { printer, url, secret } = await afterPrint();
    printer.occupy('filament');
    const { driver } = await openDriver(connectFlashForge, { url, secret }, UNPOLLED);
    expect(await driver.status()).toMatchObject({ state: 'busy', file: null });
  });

  it('does not hide the next print of the same file while it heats', async () => {
    const { driver, server } = await afterPrint();
    await driver.start({ ...request(), name: 'old.gcode' });
    server.overrides = { status: 'heating', printProgress: 1 };
    expect(await driver.status()).toMatchObject({ state: 'busy', file: 'old.gcode', outcome: null });
  });

  it('is not dismissed again if a person has done that', async () => {
    const { driver, server, dismissals, started } = await afterPrint();
    server.firmware.dismiss();
    await driver.start(request());
    expect([dismissals(), started()]).toEqual([0, ['a.gcode']]);
  });

  it('is reported and kept if the caller has not seen it', async () => {
    const { driver, printer, reports, dismissals } = await afterPrint();
    printer.start('theirs.gcode');
    printer.finish();
    expect(await problemOf(driver.start(request()))).toBe('busy');
    expect(reports.at(-1)).toMatchObject({ file: 'theirs.gcode', outcome: 'done' });
    expect(dismissals()).toBe(0);
  });

  it('is kept if the start cannot follow', async () => {
    const { driver, printer, dismissals, started } = await afterPrint();
    const ensureInTime = () => {
      throw new DriverError('timeout');
    };
    expect(await problemOf(driver.start({ ...request(), ensureInTime }))).toBe('notReady');
    expect(await problemOf(driver.start(request(1)))).toBe('trayMissing');
    printer.halt();
    expect(await problemOf(driver.start(request()))).toBe('notReady');
    expect([dismissals(), started()]).toEqual([0, []]);
  });

  it('is waited for while it closes', async () => {
    const { driver, printer, server, dismissals, started } = await afterPrint();
    server.firmware.dismissMs = 1000;
    const starting = driver.start(request());
    await eventually(() => server.requests.slice(-2)).toEqual(['stateCtrl_cmd', '/detail']);
    printer.advance(1000);
    await starting;
    expect([dismissals(), started()]).toEqual([1, ['a.gcode']]);
  });

  it('is followed by no start if another print begins as it closes', async () => {
    const { driver, printer, server, started } = await afterPrint();
    server.firmware.dismiss = () => void printer.start('theirs.gcode');
    expect(await problemOf(driver.start(request()))).toBe('busy');
    expect(started()).toEqual(['theirs.gcode']);
  });
});

it('knows that nothing began if the printer goes away before the start is sent', async () => {
  const { driver, printer } = await connected({}, UNPOLLED);
  printer.setNetwork(false);
  expect(await problemOf(driver.start(request()))).toBe('notReady');
});

it('does not call a start refused if the printer drops the connection on it', async () => {
  const { driver, printer } = await connected({}, UNPOLLED);
  printer.store('a.gcode');
  printer.subscribe((event) => event === 'started' && printer.setNetwork(false));
  expect(await problemOf(driver.start(request()))).toBe('unreachable');
  expect(printer.starts).toMatchObject([{ result: 'started' }]);
});
