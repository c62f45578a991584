import { describe, expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '../../../simulator/printer.ts';
import { servePrinter } from '../../../simulator/simulated-printers.ts';
import { readRecording, type RecordedLine } from '../../testing/recordings.ts';
import { Detail } from '../messages.ts';
import { toReport } from '../status.ts';
import { simulate } from '../testing/session.ts';
import { serveFlashForge } from './flashforge.ts';
import { needsExternalFixtures } from '../../../../test/support/external-fixtures.ts';

type Answer = Readonly<{ code: number; detail?: Record<string, unknown> }>;

const LOGIN = { serialNumber: 'SNEXAMPLE0001', checkCode: '12345678' };
const OPTIONS = { identity: LOGIN.serialNumber, secret: LOGIN.checkCode, tickMs: 0 };

async function send(url: string, { path, headers = {}, json, form }: NonNullable<RecordedLine['request']>) {
  const upload = new FormData();
  for (const [field, name] of Object.entries(form ?? {}))
    upload.set(field, new Blob(['G1 X10 E10\n']), typeof name === 'string' ? name : name.filename);
  const body = form ? upload : JSON.stringify(json);
  const response = await fetch(new URL(path, url), { method: 'POST', headers, body });
  expect(response.status).toBe(200);
  return (await response.json()) as Answer;
}

const JOB = { fileName: 'a.gcode', levelingBeforePrint: true };
const STATION = { flowCalibration: false, useMatlStation: false, gcodeToolCnt: 0, materialMappings: [] };
const pause = (args: object) => ({ payload: { cmd: 'jobCtl_cmd', args: { action: 'pause', ...args } } });

it.each([
  ['3.1.3', '/deleteGcode', { fileName: 'a.gcode' }],
  ['3.1.3', '/detail', { verbose: true }],
  ['3.1.3', '/control', { payload: { cmd: 'reboot_cmd', args: {} } }],
  ['3.1.3', '/control', pause({})],
  ['3.1.3', '/control', pause({ jobID: '', force: true })],
  ['3.1.3', '/printGcode', JOB],
  ['3.1.3', '/printGcode', { ...JOB, ...STATION, useMatlStation: true }],
  ['3.1.2', '/printGcode', { ...JOB, ...STATION }],
])('with firmware %s, refuses and notes %s %j', async (version, path, fields) => {
  const running = await servePrinter(
    (printer, all) => serveFlashForge(printer, { ...all, version }),
    OPTIONS,
  );
  onTestFinished(() => running.close());
  running.printer.store('a.gcode');
  const { code } = await send(running.url, { method: 'POST', path, json: { ...LOGIN, ...fields } });
  expect([code, running.server.violations.length, running.printer.starts]).toEqual([-1, 1, []]);
});

// It was recorded from another project's emulator, whose error codes are not the firmware's.
describe('the recording of an AD5X', needsExternalFixtures('printers/flashforge-emulator'), () => {
  const essentials = (detail: unknown) => {
    const { state, file, outcome, toolMapping, nozzles, trays } = toReport(Detail.parse(detail));
    return { state, file, outcome, toolMapping, nozzles, trays: trays.map(({ feeding, ...tray }) => tray) };
  };

  it('gets the same answers from the simulator', async () => {
    const printer = new SimulatedPrinter({ prepareMs: 1000 });
    printer.slots = [newSpool('PLA', '#4da3ff'), newSpool('PETG', '#ff8a3d')];
    const { url } = await simulate({ ...OPTIONS, printer });
    const states = [];
    for (const { request, body, source } of readRecording('flashforge-emulator')) {
      const recorded = body as Answer;
      if (recorded.detail?.status === 'printing') printer.advance(21_000);
      if (recorded.detail?.status === 'completed') printer.finish();
      const { code, detail } = await send(url, request!);
      expect(code === 0, source).toBe(recorded.code === 0);
      if (recorded.detail === undefined) continue;
      for (const [field, value] of Object.entries(detail ?? {}))
        expect(typeof value, `${source} ${field}`).toBe(typeof recorded.detail[field]);
      expect(essentials(detail), source).toEqual(essentials(recorded.detail));
      states.push(essentials(detail).outcome ?? essentials(detail).state);
    }
    expect(states).toEqual(['idle', 'busy', 'printing', 'paused', 'done', 'idle']);
  });
});
