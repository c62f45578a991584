import { Readable } from 'node:stream';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { connectOctoPrint } from '../../../printers/drivers/octoprint/octoprint.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';
import { describePrinterContract } from '../../../printers/drivers/testing/printer-contract.ts';
import { MARLIN_SNIPPET, printFiveCopies } from '../../support/night.ts';
import { until } from '../../support/until.ts';
import { printWithFailover } from '../failover.ts';
import { printThroughOutage } from '../outside.ts';
import { managePrograms } from '../program.ts';
import { startOctoPrint, UUID } from './octoprint.ts';

const programs = managePrograms();
let octoprint: Awaited<ReturnType<typeof startOctoPrint>>;
beforeAll(async () => {
  octoprint = await startOctoPrint(programs);
});

describePrinterContract('OctoPrint', {
  connect: connectOctoPrint,
  open: () => octoprint.open(),
  pollMs: 200,
  format: 'gcode',
  identity: true,
  lacks: MANIFESTS.octoprint.lacks,
});

const START = { name: 'part.gcode', plateIndex: 1, trays: [] };
const containing = (text: string) => expect.stringContaining(text) as string;

async function connected() {
  const printer = await octoprint.open();
  const connect = () => openDriver(connectOctoPrint, printer, { pollMs: 300 });
  await printer.store(START.name, printer.content);
  return { printer, ...(await connect()), firstReport: async () => (await connect()).reports[0] };
}

async function printing() {
  const session = await connected();
  await session.driver.start(START);
  await session.reported({ state: 'printing' });
  const before = session.reports.length;
  /** The first report with an outcome, which is the one that is recorded. */
  const ending = () =>
    until('an ending', () => session.reports.slice(before).find(({ outcome }) => outcome !== null));
  return { ...session, ending };
}

describe('OctoPrint', () => {
  it.each([
    ['annotated.gcode', null],
    ['truncated.gcode', 'fileDiffers'],
    ['garbled.gcode', 'fileDiffers'],
  ])('judges the upload %s, which a plugin changes: %s', async (name, code) => {
    const { driver, printer } = await connected();
    // Large enough to be read back in two parts.
    const content = Buffer.from(`G1 X1 E1 ; ${'wall'.repeat(250)}\n`.repeat(1100));
    const open = () => Promise.resolve(Readable.from([content]));
    expect(await problemOf(driver.upload(testUpload(name, { open, sizeBytes: content.length })))).toBe(code);
    expect((await printer.storedSha1(name)) !== null).toBe(code === null);
  });

  it('is busy while someone waits for the bed, also for a new connection', async () => {
    const { driver, printer, reported, firstReport } = await connected();
    await octoprint.send('M190 S50', 'M140 S0');
    const heating = { state: 'busy', busyWith: { kind: 'heating', text: 'M190 S50' } } as const;
    await reported(heating);
    expect(await firstReport()).toMatchObject(heating);
    expect(await problemOf(driver.start(START))).toBe('busy');
    await reported({ state: 'idle', busyWith: null });
    expect(await printer.starts()).toEqual([]);
  });

  it('accepts a start while the firmware is busy, as the simulated one does', async () => {
    const { printer, reported } = await connected();
    await octoprint.send('G4 S3');
    await octoprint.api('POST', `/files/local/${START.name}`, { command: 'select', print: true });
    expect(await octoprint.api('GET', '/job')).toMatchObject({ state: 'Starting' });
    await reported({ state: 'printing' });
    expect(await printer.starts()).toEqual([START.name]);
  });

  it('is busy while the firmware asks a question', async () => {
    const { reported } = await connected();
    const actions = ['prompt_begin Purge more?', 'prompt_button Yes', 'prompt_show'];
    await octoprint.send(...actions.map((action) => `!!DEBUG:action_custom ${action}`));
    await reported({ state: 'busy', busyWith: { kind: 'question', text: 'Purge more?' } });
    await octoprint.send('M876 S0');
    await reported({ state: 'idle' });
  });

  it.each([
    ['is closed', () => octoprint.api('POST', '/connection', { command: 'disconnect' })],
    ['vanishes', () => octoprint.send('!!DEBUG:drop_connection', 'M105')],
  ])('is off if the port %s while the printer is idle', async (_, close) => {
    const { driver, reported, firstReport } = await connected();
    await close();
    await reported({ state: 'off', faults: [] });
    expect(await firstReport()).toMatchObject({ state: 'off', faults: [] });
    expect(await problemOf(driver.start(START))).toBe('switchedOff');
  });

  it("reports a complaint about a file's last line with the outcome, also to a new connection", async () => {
    const { printer, driver, reports, firstReport } = await connected();
    const name = 'complaint.gcode';
    await printer.store(
      name,
      Buffer.from('G4 P1500\nM400\n!!DEBUG:send echo:Unknown command: "EJECT_PART"\n'),
    );
    await driver.start({ ...START, name });
    const ending = await until('the end', () =>
      reports.find(({ file, outcome }) => file === name && outcome),
    );
    const expected = { outcome: 'done', complaints: [{ command: 'EJECT_PART' }] };
    expect(ending).toMatchObject(expected);
    expect(await firstReport()).toMatchObject(expected);
  });

  it('fails a print whose port vanishes', async () => {
    const { ending } = await printing();
    await octoprint.send('!!DEBUG:drop_connection');
    expect(await ending()).toMatchObject({
      state: 'error',
      outcome: 'failed',
      faults: [{ text: containing('Serial') }],
    });
  });

  it('fails a print that a firmware error cancels, with the reason', async () => {
    const cancelOnErrors = async (cancel: boolean) => {
      await octoprint.api('POST', '/settings', { serial: { disconnectOnErrors: !cancel } });
      // The setting is read on connecting.
      await octoprint.api('POST', '/connection', { command: 'disconnect' });
    };
    await cancelOnErrors(true);
    onTestFinished(() => cancelOnErrors(false));
    const { ending, firstReport, reported } = await printing();
    await octoprint.send('!!DEBUG:send Error:Probing Failed');
    const failed = { outcome: 'failed', faults: [{ text: 'Probing Failed' }] };
    expect(await ending()).toMatchObject(failed);
    await reported({ state: 'idle' });
    expect(await firstReport()).toMatchObject(failed);
  });

  it('follows the printer profile, and reports the free space', async () => {
    const { reports } = await connected();
    const edit = (extruder: object) =>
      octoprint.api('PATCH', '/printerprofiles/_default', { profile: { extruder } });
    expect(reports[0]).toMatchObject({ nozzles: [{ diameterUm: 400 }], trays: [] });
    expect(reports[0]?.storage?.freeBytes).toBeGreaterThan(0);
    await edit({
      count: 2,
      nozzleDiameter: 0.6,
      sharedNozzle: true,
      offsets: [
        [0, 0],
        [0, 0],
      ],
    });
    onTestFinished(async () => {
      await edit({ count: 1, nozzleDiameter: 0.4, offsets: [[0, 0]] });
    });
    await eventually(() => reports.at(-1)).toMatchObject({
      nozzles: [{ diameterUm: 600 }],
      trays: [{ nozzles: [0] }, { nozzles: [0] }],
    });
  });
});

describe('usage', () => {
  it('shows a restart as the same run with its position going back, and the flow', async () => {
    const { driver, reports, reported } = await printing();
    const before = reports.length;
    const byte = () => reports.at(-1)?.filePosition?.byte ?? 0;
    await octoprint.send('M221 S90');
    // The firmware keeps its flow, and later tests' prints would rightly be booked with it.
    onTestFinished(async () => {
      await octoprint.send('M221 S100');
    });
    await until('some progress', () => byte() > 400);
    await driver.controls.pause?.();
    await reported({ state: 'paused', flow: 0.9 });
    const reached = byte();
    await octoprint.api('POST', '/job', { command: 'restart' });
    await until('the restart', () => reports.at(-1)?.state === 'printing' && byte() < reached);
    expect(reports.slice(before).filter(({ file, outcome }) => file !== START.name || outcome)).toEqual([]);
  });

  it('knows how long a print ran that was cancelled before it connected', async () => {
    const { printer, driver, reports, ending, firstReport } = await printing();
    await until('three seconds', () => (reports.at(-1)?.elapsedSeconds ?? 0) >= 3);
    await printer.cancel();
    const seconds = expect.closeTo((await ending()).elapsedSeconds ?? 0, -0.5) as number;
    await eventually(() => driver.listRuns?.(1)).toMatchObject([
      { outcome: 'cancelled', durationSeconds: seconds },
    ]);
    expect(await firstReport()).toMatchObject({
      outcome: 'cancelled',
      elapsedSeconds: seconds,
      filePosition: null,
    });
  });
});

it('counts outside prints, also through an outage', async () => {
  const content = Buffer.from(`G91\nG1 F60\n${'G1 X1 E0.5\n'.repeat(200)}M220 S100\n`);
  await printThroughOutage('octoprint', await octoprint.open(), content, 298);
});

it('finishes a print although its owner is killed', async () => {
  await printWithFailover('octoprint', await octoprint.open());
});

it('prints five copies in a row, although the ejection leaves the bed on', async () => {
  const printer = await octoprint.open();
  onTestFinished(async () => {
    await octoprint.send('M140 S0');
  });
  await printFiveCopies('octoprint', printer, MARLIN_SNIPPET);
});

it('is identified by the id that it announces', async () => {
  expect((await connected()).driver.info.identity).toBe(UUID);
});

describe('controls', () => {
  it('heats, cools down, homes and sets the speed', async () => {
    const { driver, reports, reported } = await connected();
    // OctoPrint may go on listing a second nozzle that its profile no longer has.
    const targets = () => [0, -1].map((n) => reports.at(-1)?.temperatures.at(n)?.target);
    await driver.controls.preheat?.({ nozzleC: 40, bedC: 30 });
    await eventually(targets).toEqual([40, 30]);
    await driver.controls['cool-down']?.();
    await eventually(targets).toEqual([0, 0]);
    await driver.controls.home?.({ plateClear: true });
    for (const percent of [150, 100]) {
      await driver.controls['set-speed']?.({ percent });
      await reported({ speedPercent: percent });
    }
    expect(driver.controls['skip-objects']).toBeUndefined();
  });

  it('stops a print at once, and connects to the same port again', async () => {
    const { driver, reported, ending } = await printing();
    await driver.controls['emergency-stop']?.();
    expect(await ending()).toMatchObject({ outcome: 'failed' });
    await reported({ state: 'error' });
    await driver.controls['restart-firmware']?.();
    await reported({ state: 'idle', faults: [] });
  });
});
