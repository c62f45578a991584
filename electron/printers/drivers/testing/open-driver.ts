/** Opens a driver for a test, and gives it something to upload. */
import { Readable } from 'node:stream';
import { expect, onTestFinished } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { type Connect, type ConnectOptions, DriverError, type Upload } from '../driver.ts';
import { ReadingBuffer } from '../readings.ts';

export const CHUNKS = Array.from({ length: 4 }, (_, index) => Buffer.from(`G1 X${index}\n`.repeat(10_000)));
export const CONTENT = Buffer.concat(CHUNKS);
export const ignore = () => undefined;
export const DEFAULTS = {
  identity: null,
  fingerprint: null,
  loopbackOnly: true,
  onReport: ignore,
  onAlive: ignore,
  onLost: ignore,
};

export const eventually = <T>(read: () => T) => expect.poll(read, { interval: 5, timeout: 20_000 });

/** Resolves with the code of the `DriverError` that `call` rejects with, or null if it succeeds. */
export async function problemOf(call: Promise<unknown>) {
  try {
    await call;
    return null;
  } catch (error) {
    if (error instanceof DriverError) return error.code;
    throw error;
  }
}

export function testUpload(name: string, overrides: Partial<Upload> = {}): Upload {
  return {
    name,
    format: 'gcode',
    sizeBytes: CONTENT.length,
    open: () => Promise.resolve(Readable.from(CHUNKS)),
    onProgress: () => undefined,
    signal: new AbortController().signal,
    ...overrides,
  };
}

/** Connects until the test ends, and collects and validates what the driver reports. */
export async function openDriver(
  connect: Connect,
  { url, secret }: Pick<ConnectOptions, 'url' | 'secret'>,
  { holdMs, ...overrides }: Partial<ConnectOptions & { holdMs: number }> = {},
) {
  const lifetime = new AbortController();
  const reports: PrinterReport[] = [];
  const losses: DriverError[] = [];
  const readings = new ReadingBuffer((report) => reports.push(report));
  const timer = holdMs && setInterval(() => readings.flush(), holdMs);
  onTestFinished(() => {
    clearInterval(timer);
    lifetime.abort();
    for (const report of reports) PrinterReport.parse(report);
    expect(losses.length).toBeLessThanOrEqual(1);
  });
  const driver = await connect({
    ...DEFAULTS,
    url,
    secret,
    signal: lifetime.signal,
    onReport: (report) => reports.push(report),
    onLost: (error) => losses.push(error),
    pollMs: 10,
    ...(holdMs && { onReport: (report) => readings.add(report) }),
    ...overrides,
  });
  const reported = (expected: Partial<PrinterReport>) =>
    eventually(() => reports.at(-1)).toMatchObject(expected);
  return { driver, reports, losses, reported, disconnect: () => lifetime.abort() };
}
