import { describe, expect, it } from 'vitest';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { problemOf, testUpload } from '../testing/open-driver.ts';
import { connectToPlayback } from '../testing/playback.ts';
import { readRecording } from '../testing/recordings.ts';
import { Push } from './messages.ts';
import { connectOctoPrint } from './octoprint.ts';
import { Tracker } from './tracker.ts';

const summary = ({ state, file, outcome }: PrinterReport) =>
  [state, file?.replace('.gcode', ''), outcome].filter(Boolean).join(' ');
const changes = (reports: PrinterReport[]) =>
  reports.map(summary).filter((text, index, all) => text !== all[index - 1]);

describe.each(['octoprint/1.11', 'octoprint/2.0rc'])('the driver and the recordings of %s', (folder) => {
  const read = (name: string) => readRecording(folder, name);
  const idle = [...read('01-auth'), ...read('02-idle')].filter((line) => line.status !== 403).reverse();
  const connect = (name: string) => connectToPlayback(connectOctoPrint, () => [...read(name), ...idle]);

  it('describes an idle printer', async () => {
    const driver = await connectToPlayback(connectOctoPrint, () => idle);
    expect(driver).toMatchObject({ info: { model: null, nozzleUm: 400, slots: 1 }, camera: null });
    expect((await driver.status()).temperatures).toEqual([
      { heater: 'nozzle', actual: 21.3, target: 0 },
      { heater: 'bed', actual: 21.3, target: 0 },
    ]);
  });

  it('reports a wrong key', () => expect(connect('01-auth')).rejects.toMatchObject({ code: 'wrongKey' }));

  it.each([
    ['02-idle', false, ['off', 'idle']],
    ['04-start-progress-finish', false, ['printing short', 'idle short done']],
    ['05-same-file-twice', false, ['idle short done', 'printing short', 'idle short done']],
    ['08-firmware-error', true, ['error long failed', 'idle long failed']],
    ['09-disconnect', true, ['off long failed']],
    ['10-server-restart', false, ['printing lost', 'off']],
  ])('follows %s by polling', async (name, inMidPrint, expected) => {
    let ahead = inMidPrint ? read('06-pause-resume-cancel') : [];
    const driver = await connectToPlayback(connectOctoPrint, () => [...ahead, ...idle]);
    const lines = read(name).filter((line) => line.status !== undefined);
    const reports = [];
    for (const [index, { request }] of lines.entries()) {
      ahead = lines.slice(index);
      if (request?.method === 'GET' && request.path === '/api/job') reports.push(await driver.status());
    }
    expect(changes(reports)).toEqual(expected);
  });

  it('recognises a cancel that happened before it connected', async () => {
    const lines = [...read('06-pause-resume-cancel').reverse(), ...idle];
    const driver = await connectToPlayback(connectOctoPrint, () => lines);
    expect(summary(await driver.status())).toBe('idle long cancelled');
    expect(await driver.findRun!('long.gcode')).toMatchObject({ outcome: 'cancelled' });
  });

  /** Stands in for each poll that a push would cause with the pushed values. */
  async function followPushes(name: string) {
    const tracker = new Tracker({
      lastPrint: () => Promise.resolve(null),
      cancellingError: () => Promise.resolve(null),
    });
    const reports = [];
    for (const line of read(name).filter(({ ws }) => ws === 'received')) {
      const { current, event } = Push.parse(line.message);
      if (event) tracker.event(event);
      if (!current) continue;
      if (!tracker.push(current))
        await tracker.read({ ...current, state: current.state.text, error: null }, null);
      reports.push(tracker.report);
    }
    return reports;
  }

  it('keeps the progress of a cancelled print', async () => {
    const reports = await followPushes('06-pause-resume-cancel');
    expect(changes(reports.filter(({ state }) => state !== 'busy')).slice(-3)).toEqual([
      'paused long',
      'printing long',
      'idle long cancelled',
    ]);
    const byte = folder.endsWith('1.11') ? 1862 : 1640;
    expect(reports.at(-1)).toMatchObject({
      progress: byte / 13_542,
      filePosition: { byte, sizeBytes: 13_542 },
    });
  });

  it("takes the firmware's message from its event", async () => {
    const report = (await followPushes('08-firmware-error')).find(({ state }) => state === 'error');
    expect(report).toMatchObject({ outcome: 'failed', faults: [{ kind: 'temperature' }] });
    expect(report?.faults[0]?.text).toMatch(/^Thermal Runaway/);
  });

  it.each([
    ['02-idle', 'missing.gcode', 'fileMissing'],
    ['07-start-while-busy', 'short.gcode', 'busy'],
    ['08-firmware-error', 'short.gcode', 'notReady'],
  ])('explains the refused start in %s', async (recording, name, code) => {
    const driver = await connect(recording);
    await expect(driver.start({ name, plateIndex: 1, trays: [] })).rejects.toMatchObject({ code });
  });

  it.each([
    ['11-history', 'short.gcode', { outcome: 'done', filamentUsedMm: null }],
    ['09-disconnect', 'long.gcode', { outcome: 'failed', filamentUsedMm: null }],
    ['10-server-restart', 'lost.gcode', null],
  ])('looks up the print in %s', async (recording, name, expected) => {
    expect(await (await connect(recording)).findRun!(name)).toEqual(expected);
  });

  it('lists the last print of each file', async () => {
    const runs = await (await connect('11-history')).listRuns!(10);
    expect(runs).toMatchObject([
      { file: 'long.gcode', outcome: 'failed', durationSeconds: null },
      { file: 'short.gcode', outcome: 'done', durationSeconds: 3, successes: expect.any(Number) as number },
    ]);
  });

  it.each<readonly [string, string | null]>([
    ['short.gcode', null],
    // The recorded size is that of other content.
    ['cube.gcode', 'fileDiffers'],
    ...(folder === 'octoprint/1.11' ? [] : [['new.gcode', null] as const]),
    ['x.bgcode', 'unsupportedFile'],
    ['Würfel #1 (a&b).gcode', 'badResponse'],
  ])('reads the answer to uploading %s', async (name, code) => {
    const lines = read('03-upload').filter(({ request }) => JSON.stringify(request ?? '').includes(name));
    const driver = await connectToPlayback(connectOctoPrint, () => [...lines, ...idle]);
    expect(await problemOf(driver.upload(testUpload(name)))).toBe(code);
  });
});
