import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import {
  type OctoPrintOptions,
  serveOctoPrint,
} from '../../../printers/drivers/octoprint/simulator/octoprint.ts';
import { servePrinter } from '../../../printers/simulator/simulated-printers.ts';
import { describeDriverContract } from '../../../printers/drivers/testing/contract.ts';
import { openDriver, problemOf, testUpload } from '../../../printers/drivers/testing/open-driver.ts';
import { cameraOf, connectOctoPrint } from '../../../printers/drivers/octoprint/octoprint.ts';

const subject = {
  connect: connectOctoPrint,
  format: 'gcode',
  identity: true,
  lacks: MANIFESTS.octoprint.lacks,
} as const;
describeDriverContract('OctoPrint 1.11', { ...subject, serve: serveOctoPrint });
describeDriverContract('OctoPrint 2.0 without its socket', {
  ...subject,
  serve: (printer, options) => serveOctoPrint(printer, { ...options, version: '2.0.0rc3', push: false }),
});

async function connected(variant: Partial<OctoPrintOptions> = {}) {
  const running = await servePrinter(
    (printer, options) => serveOctoPrint(printer, { ...options, ...variant }),
    { tickMs: 0 },
  );
  onTestFinished(() => running.close());
  running.printer.store('a.gcode');
  return { running, printer: running.printer, ...(await openDriver(connectOctoPrint, running)) };
}

const START = { name: 'a.gcode', plateIndex: 1, trays: [] };

it('follows a print although the job goes on saying "Starting"', async () => {
  const { printer, driver } = await connected({ version: '2.0.0rc3', push: false, staysStarting: true });
  printer.start('a.gcode');
  printer.advance(15_000);
  expect(await driver.status()).toMatchObject({ state: 'printing', file: 'a.gcode', outcome: null });
  printer.finish();
  expect(await driver.status()).toMatchObject({ file: 'a.gcode', outcome: 'done' });
});

describe('the terminal', () => {
  it("gives a print's last complaint with its outcome", async () => {
    const { printer, reports, reported } = await connected();
    printer.start('a.gcode');
    printer.advance(15_000);
    await reported({ state: 'printing' });
    printer.machine.type('EJECT_PART');
    printer.finish();
    await reported({ outcome: 'done' });
    expect(reports.find(({ outcome }) => outcome === 'done')?.complaints).toMatchObject([
      { command: 'EJECT_PART' },
    ]);
  });

  it.each([
    ['its complaint', ['EJECT_PRAT'], 0, [{ command: 'EJECT_PRAT' }]],
    ["no earlier print's complaint", ['EJECT_PRAT', 'G28'], 0, []],
    ['no verdict once its end has left the terminal', ['EJECT_PRAT'], 300, null],
  ])('gives, for a print that ended before the connection, %s', async (_, endings, later, complaints) => {
    const { running, printer } = await connected();
    for (const command of endings) {
      printer.start('a.gcode');
      printer.advance(15_000);
      printer.machine.type(command);
      printer.finish();
    }
    for (let line = 0; line < later; line++) printer.machine.say('echo:Unknown command: "TYPED"');
    const { driver } = await openDriver(connectOctoPrint, running);
    expect(await driver.status()).toMatchObject({ outcome: 'done', complaints });
  });

  it('gives the reason for a control that the firmware refuses', async () => {
    const { printer, driver } = await connected();
    const { machine } = printer;
    printer.firmware = {
      ...printer.firmware,
      run(_, line) {
        machine.say(line, true);
        machine.say('!! Close the door first');
        return undefined;
      },
    };
    await expect(driver.controls.home?.({ plateClear: true })).rejects.toMatchObject({
      code: 'refused',
      detail: 'Close the door first',
    });
  });

  it('shows a prompt that can be closed without an answer', async () => {
    const { printer, driver, reported } = await connected();
    expect(driver.controls['close-prompt']).toBeUndefined();
    for (const action of ['begin Purge?', 'button Yes', 'show'])
      printer.machine.say(`//action:prompt_${action}`);
    printer.advance(0);
    await reported({ state: 'busy', busyWith: { kind: 'question', text: 'Purge?' } });
    await driver.controls['close-prompt']?.();
    expect((await driver.status()).state).toBe('idle');
  });
});

describe.each(['1.11.8', '2.0.0rc3'] as const)('OctoPrint %s', (version) => {
  /** Large enough to be read back in two parts. */
  const gcode = `; part\nM104 S210\n${`G1 X1 E1 ; ${'wall'.repeat(250)}\n`.repeat(1100)}G1 X2\nM104 S0\n`;

  it.each<[string, string | null, (text: string) => string]>([
    ['unchanged', null, (text) => text],
    [
      'given more commands',
      null,
      (text) => `M117 Hello\n${text.replaceAll('G1 X2', '@Object a\nG1 X2')}M300\n`,
    ],
    ['stripped of comments', null, (text) => text.replace(/ ?;.*/g, '')],
    ['given other line endings', null, (text) => text.replaceAll('\n', '\r\n')],
    ['cut short', 'fileDiffers', (text) => text.slice(0, 5000)],
    ['cut after its last move', 'fileDiffers', (text) => text.replace('M104 S0\n', '')],
    ['changed in one byte', 'fileDiffers', (text) => text.replace('S210', 'S290')],
    [
      'given comments and another temperature',
      'fileDiffers',
      (text) => `; a\n${text.replace('S210', 'S290')}`,
    ],
    ['spliced with another', 'fileDiffers', (text) => `${text}G1 X9 E1\nM104 S0\n`],
    ['emptied', 'fileDiffers', () => ''],
  ])('judges an upload that was %s: %s', async (_, code, change) => {
    const preprocess = (content: Buffer) => Buffer.from(change(content.toString()));
    const { driver, printer } = await connected({ version, preprocess });
    const open = () => Promise.resolve(Readable.from([Buffer.from(gcode)]));
    expect(await problemOf(driver.upload(testUpload('b.gcode', { open, sizeBytes: gcode.length })))).toBe(
      code,
    );
    expect(printer.files.has('b.gcode')).toBe(code === null);
  });

  it('is busy from the first report while someone uses the printer, and sends no start', async () => {
    const { running, printer } = await connected({ version });
    printer.occupy('heating', 1000);
    const { driver, reports, reported } = await openDriver(connectOctoPrint, running);
    expect(reports[0]).toMatchObject({ state: 'busy', busyWith: { kind: 'heating' } });
    expect(await problemOf(driver.start(START))).toBe('busy');
    printer.advance(1000);
    await reported({ state: 'idle', busyWith: null });
    expect(printer.starts).toEqual([]);
  });

  it('is off if the power goes while it is idle, also for the next owner', async () => {
    const { running, driver, printer, reported } = await connected({ version });
    printer.setPower(false);
    await reported({ state: 'off', faults: [] });
    expect(await problemOf(driver.start(START))).toBe('switchedOff');
    expect((await openDriver(connectOctoPrint, running)).reports[0]).toMatchObject({ state: 'off' });
  });

  it('fails a print if the power goes', async () => {
    const { printer, reported } = await connected({ version });
    printer.start('a.gcode');
    await reported({ state: 'printing' });
    printer.setPower(false);
    const text = expect.stringContaining('SerialException') as string;
    await reported({ state: 'error', outcome: 'failed', faults: [{ kind: 'other', code: '', text }] });
  });

  it.each([true, false])('fails a print that an error cancelled (socket: %s)', async (push) => {
    const { running, printer, reports, reported } = await connected({ version, push });
    printer.start('a.gcode');
    await reported({ state: 'printing' });
    printer.fail({ kind: 'firmware', code: '', text: 'Probing failed' });
    await reported({ state: 'idle' });
    const failed = { outcome: 'failed', faults: [{ text: 'Probing failed' }] };
    expect(reports.find(({ outcome }) => outcome !== null)).toMatchObject(failed);
    expect((await openDriver(connectOctoPrint, running)).reports[0]).toMatchObject(failed);
    printer.start('a.gcode');
    await reported({ state: 'printing', faults: [] });
    printer.cancel();
    await reported({ outcome: 'cancelled', faults: [] });
  });
});

describe('OctoPrint', () => {
  it('gives the reason for a failure that happened before it connected', async () => {
    const { running, printer } = await connected();
    printer.start('a.gcode');
    printer.halt();
    const { driver } = await openDriver(connectOctoPrint, running);
    expect(await driver.findRun?.('a.gcode')).toMatchObject({ outcome: 'failed', fault: 'Thermal runaway' });
  });

  it('follows the profile and the free space', async () => {
    const { printer, reports, reported } = await connected({ push: false });
    expect(reports[0]).toMatchObject({ nozzles: [{ diameterUm: 400 }], trays: [], toolMapping: 'fixed' });
    printer.nozzles = [{ diameterUm: 600 }, { diameterUm: 600 }];
    printer.settings.capacityBytes = 5000;
    await reported({ storage: { state: 'ready', freeBytes: 4000 } });
    await expect
      .poll(() => reports.at(-1))
      .toMatchObject({
        nozzles: [{ diameterUm: 600 }, { diameterUm: 600 }],
        trays: [
          { slot: 1, label: 'T0', nozzles: [0], loaded: null },
          { slot: 2, label: 'T1', nozzles: [1] },
        ],
      });
  });

  it('reports pushed changes without waiting for a poll', async () => {
    const running = await servePrinter(serveOctoPrint, { tickMs: 0, printMs: 1000 });
    onTestFinished(() => running.close());
    const { printer } = running;
    const { reported } = await openDriver(connectOctoPrint, running, { pollMs: 3_600_000 });
    printer.store('a.gcode');
    printer.start('a.gcode');
    await reported({ state: 'printing' });
    printer.advance(250);
    await reported({ progress: 0.25 });
    printer.halt();
    await reported({ state: 'error', file: 'a.gcode', outcome: 'failed', progress: 0.25 });
  });

  it.each([
    ['/webcam/?action=stream', { kind: 'mjpeg', url: 'http://octopi/webcam/?action=stream' }],
    ['webrtc://octopi/camera', { kind: 'snapshot', url: 'http://octopi:8080/still' }],
    ['/hls/stream.m3u8', { kind: 'snapshot', url: 'http://octopi:8080/still' }],
  ])('finds the camera if the stream is %s', (streamUrl, expected) => {
    const webcam = { webcamEnabled: true, streamUrl, snapshotUrl: 'http://127.0.0.1:8080/still' };
    expect(cameraOf(webcam, new URL('http://octopi/'))).toEqual(expected);
  });
});
