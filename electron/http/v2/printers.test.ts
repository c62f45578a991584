import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { call, serveSolo, type TestServer } from '../../test/support/http.ts';

let server: TestServer;
const send = (method: string, path: string, body?: object) => call(server, method, `/api/v2${path}`, body);

beforeAll(async () => {
  server = await serveSolo();
  for (const id of ['live', 'manual'])
    await server.solo.execute({ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S' });
  server.solo.printers.set('live', { state: 'printing', progress: 0.5 });
  server.solo.setMode('readOnly');
});
afterAll(() => server.http.close());

it.each([
  ['GET', '/printer-statuses', 200, { items: [{ printer: 'live' }] }],
  ['GET', '/printers/live/status', 200, { state: 'printing', progress: 0.5 }],
  ['GET', '/printers/live/temperatures', 200, { items: [] }],
  ['GET', '/printers/manual/status', 200, { state: 'offline', problem: { code: 'notConnected' } }],
  ['GET', '/printers/missing/status', 404, { code: 'notFound' }],
  ['GET', '/printers/live/recording', 404, { code: 'noRecording' }],
  ['GET', '/printers/live/recording/file', 404, { code: 'noRecording' }],
  ['POST', '/printers/live/pause', 204, ''],
  ['POST', '/printers/manual/cancel', 409, { code: 'notConnected' }],
])('answers %s %s with %i in a read-only shop', async (method, path, status, body) => {
  expect(await send(method, path)).toMatchObject({ status, body });
});

it.each([
  { url: 'http://ada:hunter2@voron' },
  { url: 'file:///hunter2' },
  { secret: 'hunter2\r\nHost: x' },
  { cameraUrl: 'http://cam:70000/?pwd=hunter2' },
  { kind: 'duet' },
  { traits: { formats: ['3mf'], uniqueIdentity: false } },
])('refuses a connection with %j without repeating it', async (fields) => {
  const save = vi.spyOn(server.solo.printers.handlers, 'setConnection');
  const { status, body } = await send('PUT', '/printers/live/connection', {
    kind: 'moonraker',
    url: 'voron',
    ...fields,
  });
  expect([status, save.mock.calls]).toEqual([400, []]);
  expect(JSON.stringify(body)).not.toContain('hunter2');
});

it.each([null, { id: 'old', ageMs: 60_000, type: 'image/jpeg' as const, bytes: Buffer.of(0xff) }])(
  'answers 502 without a recent picture',
  async (frame) => {
    server.solo.printers.set('live', { camera: true });
    vi.spyOn(server.solo.printers.handlers, 'cameraView').mockResolvedValueOnce({ frame, problem: null });
    expect(await send('GET', '/printers/live/camera')).toMatchObject({
      status: 502,
      body: { code: 'noPicture' },
    });
  },
);
