import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { eventually } from '../../testing/open-driver.ts';
import { type RecordedLine, readRecording } from '../../testing/recordings.ts';
import { servePrinter } from '../../../simulator/simulated-printers.ts';
import { expectRecordedAnswer } from '../../../simulator/testing/replay.ts';
import { serveOctoPrint } from './octoprint.ts';

const NOT_SIMULATED = /appkeys|^GET \/api\/(connection|files\/local\?)/;
const VARYING = /^body\.(text|hash|prints\.last\.(date|printTime)|progress\.\w+|temperature\.\w+\.\w+)$/;
/** The real server has no estimate in the first seconds and analysed nothing, and the recordings leave out the plugins' settings. */
const IGNORED = /printTimeLeft|gcodeAnalysis|^body\.plugins$/;

const stateOf = ({ body }: RecordedLine) => (body as { state?: unknown } | undefined)?.state;
const eventOf = (message: unknown) =>
  (message as { event?: { type: string } } | undefined)?.event?.type ?? '';
const printEvents = (messages: unknown[]) => messages.map(eventOf).filter((type) => /^Print[A-Z]/.test(type));

it('the simulated OctoPrint accepts a start while the firmware is busy, and prints afterwards', async () => {
  const running = await servePrinter(serveOctoPrint, { tickMs: 0, secret: '' });
  onTestFinished(() => running.close());
  const { url, printer } = running;
  printer.store('a.gcode');
  printer.occupy('heating', 1000);
  const body = JSON.stringify({ command: 'select', print: true });
  expect((await fetch(`${url}/api/files/local/a.gcode`, { method: 'POST', body })).status).toBe(204);
  expect(await (await fetch(`${url}/api/job`)).json()).toMatchObject({ state: 'Starting' });
  printer.advance(1000);
  expect(printer.active?.file.name).toBe('a.gcode');
});

it.each([
  ['octoprint/1.11', '1.11.8'],
  ['octoprint/2.0rc', '2.0.0rc3'],
] as const)('the simulated OctoPrint behaves as recorded in %s', async (folder, version) => {
  const running = await servePrinter((printer, options) => serveOctoPrint(printer, { ...options, version }), {
    tickMs: 0,
    name: '',
  });
  onTestFinished(() => running.close());
  const { url, secret, printer } = running;
  const post = (path: string, json: object) =>
    fetch(url + path, { method: 'POST', headers: { 'x-api-key': secret }, body: JSON.stringify(json) });
  const disconnect = () => post('/api/connection', { command: 'disconnect' });
  await disconnect();

  const { session } = (await (await post('/api/login', { passive: true })).json()) as { session: string };
  const pushed: unknown[] = [];
  const socket = new WebSocket(`${url}/sockjs/websocket`).on('message', (data: Buffer) =>
    pushed.push(JSON.parse(data.toString())),
  );
  await once(socket, 'open');
  socket.send(JSON.stringify({ auth: `_api:${session}` }));
  await eventually(() => pushed).toHaveLength(2);

  const lines = readRecording(folder);
  for (const line of lines) {
    if (eventOf(line.message) === 'PrintDone') printer.finish();
    if (line.note === 'firmware fails')
      printer.halt({
        kind: 'temperature',
        code: '',
        text: 'Thermal Runaway, system stopped! Heater_ID: bed - Printer halted. kill() called!',
      });
    if (line.note === 'OctoPrint dies') {
      await eventually(() => printEvents(pushed)).toEqual(printEvents(lines.map(({ message }) => message)));
      printer.reboot();
      // The reboot has closed the connections that `fetch` keeps.
      await expect.poll(disconnect).toMatchObject({ status: 204 });
    }
    const { request, status } = line;
    if (
      !request ||
      NOT_SIMULATED.test(`${request.method} ${request.path}`) ||
      request.headers?.['X-OctoPrint-Api-Version']
    )
      continue;
    // The simulation pauses and cancels at once.
    if (stateOf(line) === 'Pausing' || stateOf(line) === 'Cancelling') continue;
    const varying = status === 403 || status === 404 ? /^body\.error$/ : VARYING;
    await expectRecordedAnswer(running, line, {
      varying,
      ignored: IGNORED,
      required: /^body\.(prints|hash|state|progress|temperature)$/,
    });
  }
});
