import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import type { Dial } from '../connection/supervisor.ts';
import { Recorder } from './recorder.ts';
import { formatStates, parseRecording, replay } from './testing/replay.ts';

const OPTIONS = {
  seconds: 60,
  driver: 'prusalink',
  model: 'Prusa MK4',
  secret: '',
  url: 'http://mk4',
  identity: null,
};
const callbacks = () => ({
  signal: new AbortController().signal,
  onReport: vi.fn(),
  onAlive: vi.fn(),
  onLost: vi.fn(),
});

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

async function connect() {
  const recorder = new Recorder();
  const status = vi.fn(() => Promise.resolve(OFFLINE_REPORT));
  const dial = vi.fn<Dial>(() => Promise.resolve({ info: {}, status } as unknown as Driver));
  await recorder.tap(dial)(callbacks());
  const [options] = dial.mock.calls[0] ?? expect.unreachable();
  const say = (n: number, padding = '') =>
    options.onTraffic?.({ ws: 'received', message: JSON.stringify({ n }) + padding });
  const report = (state: PrinterReport['state']) => options.onReport({ ...OFFLINE_REPORT, state });
  report('idle');
  return { recorder, dial, status, signal: options.signal, say, report };
}
const said = (text: string) => [...text.matchAll(/"n":(\d+)/g)].map(([, n]) => Number(n));

it("has the opening, the printer's return and the recorded time, and leaves the connection alone", async () => {
  const { recorder, dial, status, signal, say, report } = await connect();
  say(1);
  vi.advanceTimersByTime(5_000);
  say(2);
  report('off');
  say(3);
  report('idle');
  say(4);
  const { text } = recorder.start(OPTIONS);
  say(5);
  vi.advanceTimersByTime(60_000);
  say(6);
  expect(said(await text)).toEqual([1, 3, 5]);
  expect([dial.mock.calls.length, status.mock.calls.length, signal.aborted]).toEqual([1, 1, false]);
});

it('ends at its size limit', async () => {
  const { recorder, say } = await connect();
  const { text } = recorder.start(OPTIONS);
  for (let n = 0; n < 20; n++) say(n, ' '.repeat(1_000_000));
  expect(said(await text)).toHaveLength(11);
  expect(parseRecording(await text).at(-1)?.note).toMatch(/size limit/);
});

it('records a printer whose answer the driver cannot read', async () => {
  const recorder = new Recorder();
  const dial = recorder.tap(({ onTraffic }) => {
    onTraffic?.({
      request: { method: 'GET', path: '/api/version' },
      ms: 1,
      status: 200,
      body: Buffer.from('{"api": NaN}'),
    });
    return Promise.reject(new DriverError('badResponse'));
  });
  await dial(callbacks()).catch(() => undefined);
  const recording = recorder.start(OPTIONS);
  await dial(callbacks()).catch(() => undefined);
  recording.stop();
  const text = await recording.text;
  const lines = parseRecording(text);
  expect(lines[0]).toMatchObject({ model: 'Prusa MK4' });
  expect(lines.flatMap(({ body }) => body ?? [])).toEqual(['{"api": NaN}', '{"api": NaN}']);
  vi.useRealTimers();
  expect(formatStates(await replay(text))).toEqual(['no connection: badResponse']);
});
