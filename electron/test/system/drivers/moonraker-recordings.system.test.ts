/** Runs the driver against a server that says only what the real Moonraker said. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocketServer } from 'ws';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { createHttpServer } from '../../../printers/simulator/server.ts';
import type { ConnectOptions, Driver } from '../../../printers/drivers/driver.ts';
import { openDriver, problemOf, testUpload } from '../../../printers/drivers/testing/open-driver.ts';
import { type RecordedLine, readRecording } from '../../../printers/drivers/testing/recordings.ts';
import type { RawStatus } from '../../../printers/drivers/moonraker/messages.ts';
import { connectMoonraker } from '../../../printers/drivers/moonraker/moonraker.ts';

const LINES = readRecording('moonraker');
const IDLE = readRecording('moonraker', '02');
const lineAt = (place: string) => LINES.find(({ source }) => source.replace(/-.*:/, ':') === place)!;
const statusIn = (line: RecordedLine) =>
  (line.body as { result?: { status?: RawStatus } } | undefined)?.result?.status;

/** HTTP requests are answered from `answers`, then as when idle. Klipper's objects are those last played. */
async function playback(answers: RecordedLine[] = [], options: Partial<ConnectOptions> = {}) {
  let status = structuredClone(statusIn(lineAt('02:5')));
  let subscription: Record<string, string[]> = {};
  /** The recording's client had subscribed to more fields than the driver does. */
  const subscribedOf = (changes: RawStatus = {}) =>
    Object.fromEntries(
      Object.entries(subscription).map(([name, fields]) => [
        name,
        Object.fromEntries(fields.map((field) => [field, changes[name]?.[field]])),
      ]),
    );
  const server = createHttpServer(({ method, url }) => {
    const line = [...answers, ...IDLE].find(
      ({ request }) => request?.method === method && request.path === url.pathname + url.search,
    );
    return { status: line?.status ?? 404, body: line?.body };
  });
  const sockets = new WebSocketServer({ server }).on('connection', (socket) => {
    socket.on('message', (data: Buffer) => {
      type Request = { id: number; method: string; params: { objects: typeof subscription } };
      const { id, method, params } = JSON.parse(data.toString()) as Request;
      if (method === 'printer.objects.subscribe') subscription = params.objects;
      socket.send(
        JSON.stringify({ id, ...(status ? { result: { status } } : (lineAt('10:17').body as object)) }),
      );
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const session = await openDriver(
    connectMoonraker,
    { url, secret: 'secret' },
    { pollMs: 3_600_000, ...options },
  );

  async function play(line: RecordedLine) {
    const { method, params, result } = (line.message ?? {}) as {
      method?: string;
      params?: RawStatus[];
      result?: { status?: RawStatus };
    };
    const changes = method === 'notify_status_update' ? params?.[0] : (result?.status ?? statusIn(line));
    for (const [name, values] of Object.entries(changes ?? {}))
      status = { ...status, [name]: { ...status?.[name], ...values } };
    if (method === 'notify_klippy_disconnected') status = undefined;
    const message =
      method === 'notify_status_update' ? { method, params: [subscribedOf(changes)] } : line.message;
    if (method?.startsWith('notify_'))
      for (const socket of sockets.clients) socket.send(JSON.stringify(message));
    if (line.request?.path.includes('history')) answers.unshift(line);
    await session.driver.status();
  }
  return { ...session, url, play };
}

function summary({ state, file, runId, outcome, progress, filamentUsedMm, faults, problem }: PrinterReport) {
  const ending = outcome && `${outcome} at ${progress?.toFixed(2) ?? '?'} after ${filamentUsedMm ?? '?'} mm`;
  return [state, file, runId, ending, faults[0]?.text, problem?.code].filter(Boolean).join(', ');
}

it('reports every recorded print', async () => {
  const { play, reports } = await playback();
  const story: Record<string, string[]> = {};
  let last = '';
  for (const line of LINES) {
    const from = reports.length;
    await play(line);
    for (const text of reports.slice(from).map(summary)) {
      if (text !== last) (story[line.source.split(':')[0]!] ??= []).push(text);
      last = text;
    }
  }
  expect(story).toMatchInlineSnapshot(`
    {
      "04-start-progress-finish": [
        "printing, short.gcode",
        "printing, short.gcode, 000001",
        "idle, short.gcode, 000001, done at 1.00 after 30 mm",
      ],
      "05-same-file-twice": [
        "printing, short.gcode",
        "printing, short.gcode, 000002",
        "idle, short.gcode, 000002, done at 1.00 after 30 mm",
      ],
      "06-pause-resume-cancel": [
        "printing, long.gcode",
        "printing, long.gcode, 000003",
        "paused, long.gcode, 000003",
        "printing, long.gcode, 000003",
        "idle, long.gcode, 000003, cancelled at 0.09 after 30 mm",
      ],
      "07-start-while-busy": [
        "printing, long.gcode",
        "printing, long.gcode, 000004",
        "paused, long.gcode, 000004",
        "printing, short.gcode",
        "printing, short.gcode, 000005",
        "idle, short.gcode, 000005, done at 1.00 after 30 mm",
      ],
      "08-gcode-error": [
        "printing, broken.gcode",
        "printing, broken.gcode, 000006",
        "idle, broken.gcode, 000006, failed at 0.39 after 20 mm, Requested temperature (999.0) out of range (0.0:280.0)",
      ],
      "09-firmware-shutdown": [
        "printing, long.gcode",
        "printing, long.gcode, 000007",
        "error, long.gcode, 000007, failed at 0.06 after 20 mm, MCU 'mcu' shutdown: ADC out of range",
        "offline, notReady",
        "idle",
      ],
      "10-klipper-disconnect": [
        "printing, long.gcode",
        "printing, long.gcode, 000008",
        "offline, notReady",
        "idle",
        "idle, short.gcode, done at 1.00 after 30 mm",
      ],
      "11-moonraker-restart": [
        "printing, long.gcode",
        "printing, long.gcode, 00000A",
        "idle, long.gcode, 00000A, done at 1.00 after 300 mm",
      ],
      "12-cancel-while-waiting": [
        "printing, wait.gcode",
        "printing, wait.gcode, 00000B",
        "idle, wait.gcode, 00000B, cancelled at 0.04 after 0 mm",
      ],
    }
  `);
});

it('describes the printer, and identifies it by host name', async () => {
  const { driver, url } = await playback();
  expect(driver.info).toMatchObject({ identity: 'printer', version: 'v0.10.0-31-gd5ee171' });
  expect(driver.camera).toEqual({ kind: 'mjpeg', url: `${url}/webcam/?action=stream` });
  expect(await problemOf(playback([], { identity: 'another' }))).toBe('identityChanged');
});

it('recognizes a wrong key', async () => {
  expect(await problemOf(playback([lineAt('01:3')]))).toBe('wrongKey');
});

const start = (name: string) => (driver: Driver) => driver.start({ name, plateIndex: 1, trays: [] });
const remove = (name: string) => (driver: Driver) => driver.remove!(name);
const upload =
  (name: string, sizeBytes = 1534) =>
  (driver: Driver) =>
    driver.upload(
      testUpload(name, { sizeBytes, open: () => Promise.resolve(Readable.from(Buffer.alloc(sizeBytes))) }),
    );

it.each([
  ['02:12', 'fileMissing', start('missing.gcode')],
  ['03:3', null, upload('short.gcode')],
  ['03:3', 'badResponse', upload('renamed.gcode')],
  ['03:3', 'fileDiffers', upload('short.gcode', 2000)],
  ['03:16', null, remove('cube.gcode')],
  ['04:2', null, start('short.gcode')],
  ['06:16', null, (driver: Driver) => driver.controls.pause!()],
  ['06:24', null, (driver: Driver) => driver.controls.resume!()],
  ['06:36', null, (driver: Driver) => driver.controls.cancel()],
  ['07:12', 'busy', start('short.gcode')],
  ['07:19', 'busy', upload('long.gcode')],
  ['07:20', 'busy', remove('long.gcode')],
  ['09:38', 'refused', start('short.gcode')],
  ['10:19', 'notReady', start('short.gcode')],
])('reads the answer at %s as %s', async (place, problem, call) => {
  const { driver } = await playback([lineAt(place)]);
  expect(await problemOf(call(driver))).toBe(problem);
});

it('finds the first run of each file in the history', async () => {
  const { driver } = await playback([lineAt('13:2')]);
  const runs = ['short', 'broken', 'wait', 'long', 'other'].map((name) => driver.findRun!(`${name}.gcode`));
  expect(await Promise.all(runs)).toEqual([
    { outcome: 'done', filamentUsedMm: 30 },
    { outcome: 'failed', filamentUsedMm: 20 },
    { outcome: 'cancelled', filamentUsedMm: 0 },
    { outcome: 'cancelled', filamentUsedMm: 30 },
    null,
  ]);
});
