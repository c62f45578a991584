import { expect, it, onTestFinished } from 'vitest';
import { storeUpload } from '../../simulator/server.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { openDriver } from '../testing/open-driver.ts';
import { Job } from './messages.ts';
import { connectOctoPrint } from './octoprint.ts';
import { serveOctoPrint } from './simulator/octoprint.ts';
import { Tracker } from './tracker.ts';

const GCODE = Buffer.from(`M83\n${'M486 S0\nG1 E100\nM486 S1\nG1 E100\n'.repeat(5)}`);

async function printing(printMs = 60_000) {
  const running = await servePrinter(serveOctoPrint, { tickMs: 0, printMs });
  onTestFinished(() => running.close());
  storeUpload(running.printer, 'a.gcode', GCODE);
  running.printer.start('a.gcode');
  const connect = () => openDriver(connectOctoPrint, running);
  return { printer: running.printer, connect, ...(await connect()) };
}

it('keeps the flow and the cancelled objects in the result', async () => {
  const { printer, reported } = await printing();
  printer.setFlow(0.9);
  printer.skipObject('1');
  await reported({ flow: 0.9, skipped: ['1'] });
  printer.finish();
  await reported({ outcome: 'done', flow: 0.9, skipped: ['1'] });
  printer.start('a.gcode');
  await reported({ outcome: null, flow: 0.9, skipped: [] });
});

it.each([
  [600_000, 540],
  [6_000_000, null],
])('times an unseen cancel of a %i ms print as far as the chart reaches', async (printMs, elapsedSeconds) => {
  const { printer, disconnect, connect } = await printing(printMs);
  disconnect();
  printer.advance(printMs * 0.9);
  printer.pause();
  printer.advance(60_000);
  printer.cancel();
  printer.advance(62 * 3_600_000);
  const { driver, reports } = await connect();
  expect(reports[0]).toMatchObject({ outcome: 'cancelled', elapsedSeconds, progress: null });
  expect(await driver.listRuns?.(5)).toMatchObject([
    { outcome: 'cancelled', durationSeconds: elapsedSeconds && elapsedSeconds + 60 },
  ]);
});

it('gives the lengths from the analysis', async () => {
  expect(await (await printing()).driver.describeFile?.('a.gcode')).toMatchObject({
    estimateSeconds: 60,
    filaments: [{ tool: 0, lengthMm: 1000, weightMg: null }],
  });
});

const newTracker = () =>
  new Tracker({
    lastPrint: () => Promise.resolve({ success: true, date: 1, printTime: 1 }),
    cancellingError: () => Promise.resolve(null),
  });
const job = (state: string, origin = 'local') =>
  Job.parse({ state, job: { file: { path: 'a.gco', origin } } });

it.each([
  [['Send: N4 M221 S95*12'], 0.95, []],
  [['>>> M221 T1 S50', 'Send: M221', 'Send: M221 S0'], null, []],
  [['Recv: echo:E0 Flow: 104%'], 1.04, []],
  [['Send: M221 S95', 'Recv: start'], null, []],
  [['Send: M486 P1', 'Send: M486 P2', 'Send: M486 U1', 'Send: M486 S7', 'Send: M486 C'], null, ['2', '7']],
  [['Recv: // Excluding object CUBE_ID_0'], null, ['CUBE_ID_0']],
  [['Send: M486 P1', 'Changing monitoring state from "Paused" to "Starting"'], null, []],
])('reads %j in the terminal', async (lines, flow, skipped) => {
  const tracker = newTracker();
  for (const line of lines) tracker.terminal.read(line);
  await tracker.read(job('Printing'), null);
  expect(tracker.report).toMatchObject({ flow, skipped });
});

it("does not judge a print from the printer's card by a file of the same name", async () => {
  const tracker = newTracker();
  await tracker.read(job('Printing from SD', 'sdcard'), null);
  await tracker.read(job('Operational', 'sdcard'), null);
  expect(tracker.report.outcome).toBe('cancelled');
});
