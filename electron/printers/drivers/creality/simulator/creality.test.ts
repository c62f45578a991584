import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { newSpool, SimulatedPrinter } from '../../../simulator/printer.ts';
import { servePrinter } from '../../../simulator/simulated-printers.ts';
import { eventually } from '../../testing/open-driver.ts';
import { readRecording } from '../../testing/recordings.ts';
import { serveCreality } from './creality.ts';
import { needsExternalFixtures } from '../../../../test/support/external-fixtures.ts';

type Frame = Record<string, unknown>;
const PRINT = { opGcodeFile: 'printprt:/mnt/UDISK/printer_data/gcodes/benchy.gcode' };

/** The printer of the capture. */
async function connect() {
  const printer = new SimulatedPrinter({}, Date.now());
  for (const slot of [1, 2, 3, 4]) printer.load(slot, newSpool('PLA', '#ffffff'));
  for (const name of ['earlier.gcode', 'benchy.gcode']) printer.store(name);
  printer.start('earlier.gcode');
  printer.finish();
  printer.reboot();
  const running = await servePrinter(serveCreality, { printer, model: 'K2 Pro', tickMs: 0 });
  onTestFinished(() => running.close());
  const frames: Frame[] = [];
  const socket = new WebSocket(running.url).on('error', () => undefined);
  socket.on('message', (data: Buffer) => frames.push(JSON.parse(data.toString()) as Frame));
  await once(socket, 'open');
  return { ...running, frames, send: (frame: unknown) => socket.send(JSON.stringify(frame)) };
}

/** The path and type of every value. */
const shapeOf = (value: unknown, path = ''): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, item]) =>
        shapeOf(item, `${path}.${Array.isArray(value) ? '' : key}`),
      )
    : [`${path}: ${typeof value}`];

describe('given the requests of the capture', needsExternalFixtures('printers/creality'), () => {
  async function replay() {
    const { frames, send, server } = await connect();
    const lines = readRecording('creality');
    for (const { ws, message } of lines) if (ws === 'sent') send(message);
    await eventually(() => frames.filter((frame) => 'boxsInfo' in frame)).toHaveLength(2);
    expect(server.violations).toEqual([]);
    return {
      ours: frames,
      real: lines.flatMap(({ ws, message }) => (ws === 'received' ? [message as Frame] : [])),
    };
  }

  it('sends only fields that the real printer sends, with the same types', async () => {
    const { ours, real } = await replay();
    const known = new Set(shapeOf(real));
    expect(shapeOf(ours).filter((field) => !known.has(field))).toEqual([]);
  });

  it('changes the same values in the same order', async () => {
    const { ours, real } = await replay();
    const story = (frames: Frame[]) =>
      frames.flatMap(({ state, printProgress, printFileName, materialStatus, historyList, boxsInfo }) => {
        const finished = (historyList as Frame[] | undefined)?.map(({ printfinish }) => printfinish);
        const enable = (boxsInfo as Frame | undefined)?.enable;
        const values = { printProgress, printFileName, materialStatus, state, finished, enable };
        return Object.entries(values).filter(([, value]) => value !== undefined);
      });
    // The capture ends at 1%.
    expect(story(ours)).toEqual(story(real).slice(0, -1));
  });
});

it('prints air and reports success after a plain start with a CFS', async () => {
  const { printer, frames, send } = await connect();
  send({ method: 'set', params: PRINT });
  await eventually(() => printer.active).not.toBeNull();
  printer.advance(1000);
  await eventually(() => frames).toContainEqual({ state: 2 });
  expect(printer.run?.filamentUsedMm).toBe(0);
});

it.each([
  { method: 'set', params: { resume: 1 } },
  { method: 'set', params: { ...PRINT, extra: 1 } },
  { method: 'set', params: { multiColorPrint: { gcode: '/a.gcode' } } },
  { method: 'get', params: { status: 1 } },
  { method: 'set', params: { pause: '1' } },
])('fails on %j', async (frame) => {
  const { printer, server, send } = await connect();
  send(frame);
  await eventually(() => server.violations).toEqual([JSON.stringify(frame)]);
  expect(printer.halted).toBe(true);
});
