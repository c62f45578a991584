/** The tests that every driver must pass against its simulated printer. */
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PrinterInfo, PrinterReport } from '../../../../shared/contract/printer-status.ts';
import type { Serve } from '../../simulator/server.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { type Connect, type ConnectOptions, DriverError, type Upload } from '../driver.ts';
import { startFaultyLink } from './faulty-link.ts';

export type ContractSubject = Readonly<{
  connect: Connect;
  serve: Serve;
  format: 'gcode' | 'bgcode' | '3mf';
  /** Whether the protocol reports an identity. */
  identity: boolean;
  /** Whether it remembers prints before the last one. */
  history: boolean;
  /** Set these to false if the protocol cannot pause, or has no authentication. */
  pauses?: boolean;
  authenticates?: boolean;
}>;

const CHUNKS = Array.from({ length: 4 }, (_, index) => Buffer.from(`G1 X${index}\n`.repeat(10_000)));
const CONTENT = Buffer.concat(CHUNKS);
/** For tests that must connect first and then run into the limit. */
const SHORT_TIMEOUT_MS = 400;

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
  overrides: Partial<ConnectOptions> = {},
) {
  const lifetime = new AbortController();
  const reports: PrinterReport[] = [];
  const losses: DriverError[] = [];
  onTestFinished(() => {
    lifetime.abort();
    for (const report of reports) PrinterReport.parse(report);
    expect(losses.length).toBeLessThanOrEqual(1);
  });
  const driver = await connect({
    url,
    secret,
    identity: null,
    fingerprint: null,
    loopbackOnly: true,
    signal: lifetime.signal,
    onReport: (report) => reports.push(report),
    onAlive: () => undefined,
    onLost: (error) => losses.push(error),
    pollMs: 10,
    ...overrides,
  });
  const reported = (expected: Partial<PrinterReport>) =>
    eventually(() => reports.at(-1)).toMatchObject(expected);
  return { driver, reports, losses, reported, disconnect: () => lifetime.abort() };
}

export function describeDriverContract(title: string, subject: ContractSubject): void {
  const { connect, serve, format } = subject;
  const extension = format === '3mf' ? 'gcode.3mf' : format;
  const name = `Corner_bracket-7k2m9x.${extension}`;
  const other = `other.${extension}`;
  const request = { name, plateIndex: 1, trays: [] };
  const upload = (overrides: Partial<Upload> = {}) => testUpload(name, { format, ...overrides });

  async function simulate() {
    const running = await servePrinter(serve, { tickMs: 0, printMs: 600_000 });
    onTestFinished(() => running.close());
    running.printer.store(other);
    return running;
  }

  async function connected() {
    const running = await simulate();
    return { running, printer: running.printer, ...(await openDriver(connect, running)) };
  }

  async function printing() {
    const session = await connected();
    await session.driver.upload(upload());
    await session.driver.start(request);
    await session.reported({ state: 'printing', file: name, outcome: null });
    session.printer.advance(300_000);
    await session.reported({ progress: 0.5 });
    return session;
  }

  /** A busy machine can miss the short limit while connecting, so the limit doubles until that succeeds. */
  async function behindLink(timeoutMs = SHORT_TIMEOUT_MS) {
    const { url, secret, printer } = await simulate();
    const link = await startFaultyLink(url);
    for (; ; timeoutMs *= 2) {
      const opening = openDriver(connect, { url: link.url, secret }, { timeoutMs });
      if (timeoutMs > 10_000 || (await problemOf(opening)) !== 'timeout')
        return { link, printer, ...(await opening) };
    }
  }

  describe(`${title}: connecting`, () => {
    it('reports before it resolves', async () => {
      const { driver, reports } = await connected();
      expect(reports[0]).toMatchObject({
        state: 'idle',
        problem: null,
        faults: [],
        file: null,
        outcome: null,
      });
      expect(reports[0]?.temperatures).toContainEqual({ heater: 'nozzle', actual: 23, target: 0 });
      expect(PrinterInfo.parse(driver.info).version).toContain('simulated');
    });

    it.skipIf(subject.authenticates === false)('tells a wrong key from a missing one', async () => {
      const { url } = await simulate();
      expect(await problemOf(openDriver(connect, { url, secret: 'mistaken' }))).toBe('wrongKey');
      expect(await problemOf(openDriver(connect, { url, secret: '' }))).toBe('keyMissing');
    });

    it('reports a printer that is switched off', async () => {
      const running = await simulate();
      await running.close();
      expect(await problemOf(openDriver(connect, running))).toBe('unreachable');
    });

    it('stays on loopback when told to', async () => {
      const { url, secret } = await simulate();
      const remote = { url: url.replace('127.0.0.1', '192.0.2.1'), secret };
      expect(await problemOf(openDriver(connect, remote))).toBe('loopbackOnly');
    });

    it.runIf(subject.identity)('refuses another printer without reporting its state', async () => {
      const { running, driver } = await connected();
      const { identity } = driver.info;
      await openDriver(connect, running, { identity });
      const reports: PrinterReport[] = [];
      const opening = openDriver(connect, await simulate(), {
        identity,
        onReport: (report) => reports.push(report),
      });
      expect(await problemOf(opening)).toBe('identityChanged');
      expect(reports).toEqual([]);
    });

    it('rejects pending and later calls once aborted, and reports no loss', async () => {
      const { driver, link, losses, disconnect } = await behindLink(60_000);
      link.fault = 'hang';
      const pending = problemOf(driver.status());
      disconnect();
      expect(await pending).not.toBeNull();
      link.fault = null;
      expect(await problemOf(driver.start({ ...request, name: other }))).not.toBeNull();
      expect(losses).toEqual([]);
    });
  });

  describe(`${title}: printing`, () => {
    it('uploads with progress, does not start, and deletes idempotently', async () => {
      const { driver, printer } = await connected();
      const sent: number[] = [];
      await driver.upload(upload({ onProgress: (bytes) => sent.push(bytes) }));
      expect(printer.files.get(name)?.sha1).toBe(createHash('sha1').update(CONTENT).digest('hex'));
      expect(sent.at(-1)).toBe(CONTENT.length);
      expect(printer.starts).toEqual([]);
      await driver.remove(name);
      await driver.remove(name);
      expect([...printer.files.keys()]).toEqual([other]);
    });

    it('replaces the file of an earlier upload', async () => {
      const { driver, printer } = await connected();
      printer.store(name, { sizeBytes: 1 });
      await driver.upload(upload());
      expect(printer.files.get(name)?.sizeBytes).toBe(CONTENT.length);
    });

    it('aborts an upload and stays usable', async () => {
      const { driver } = await connected();
      const abort = new AbortController();
      const open = () => Promise.resolve(new Readable({ read: () => abort.abort() }));
      expect(await problemOf(driver.upload(upload({ open, signal: abort.signal })))).not.toBeNull();
      expect((await driver.status()).state).toBe('idle');
    });

    it('follows a print to its end', async () => {
      const { printer, reported } = await printing();
      await reported({ remainingSeconds: 300 });
      printer.advance(300_000);
      await reported({ state: 'idle', file: name, outcome: 'done' });
      expect(printer.starts).toEqual([{ name, result: 'started' }]);
    });

    it.skipIf(subject.pauses === false)('pauses, resumes and cancels', async () => {
      const { driver, reported } = await printing();
      await driver.controls.pause?.();
      await reported({ state: 'paused', file: name, outcome: null });
      await driver.controls.resume?.();
      await reported({ state: 'printing' });
      await driver.controls.cancel();
      await reported({ state: 'idle', file: name, outcome: 'cancelled' });
    });

    it('sees at once a print that began at the printer, and its cancellation there', async () => {
      const { driver, printer, reported } = await connected();
      printer.start(other);
      expect(await driver.status()).toMatchObject({ state: 'printing', file: other });
      printer.cancel();
      await reported({ state: 'idle', file: other, outcome: 'cancelled' });
    });

    it('takes over a running print', async () => {
      const { running, disconnect } = await printing();
      disconnect();
      const { driver, reports, reported } = await openDriver(connect, running);
      expect(reports[0]).toMatchObject({ state: 'printing', file: name, progress: 0.5 });
      await driver.controls.cancel();
      await reported({ outcome: 'cancelled' });
    });

    it('reports a firmware error', async () => {
      const { printer, reports } = await printing();
      printer.halt();
      await eventually(() => reports.at(-1)?.faults.length).toBeGreaterThan(0);
      expect(reports.at(-1)?.state).toBeOneOf(['error', 'idle', 'offline']);
      expect(reports.at(-1)?.outcome).toBeOneOf(['failed', null]);
    });

    it('rejects a start of a missing file or on a busy printer', async () => {
      const { driver, printer } = await connected();
      expect(await problemOf(driver.start(request))).toBeOneOf(['fileMissing', 'refused']);
      printer.store(name);
      printer.start(other);
      expect(await problemOf(driver.start(request))).toBeOneOf(['busy', 'refused']);
      expect(printer.history).toHaveLength(1);
    });

    it.runIf(subject.history)('finds an earlier print', async () => {
      const { driver, printer, reported } = await printing();
      expect(await driver.findRun?.(other)).toBeNull();
      printer.finish();
      printer.start(other);
      await reported({ file: other });
      expect(await driver.findRun?.(name)).toMatchObject({ outcome: 'done' });
    });
  });

  describe(`${title}: bad input`, () => {
    it.each([
      ['hang', 'timeout'],
      ['drip', 'timeout'],
      ['garbage', 'badResponse'],
      ['malformed', 'badResponse'],
      ['endless', 'badResponse'],
      ['redirect', 'redirected'],
    ] as const)('gives a reason when connecting fails: %s', async (fault, code) => {
      const { url, secret } = await simulate();
      const link = await startFaultyLink(url, fault);
      const limit = code === 'timeout' ? { timeoutMs: 100 } : {};
      // To any other protocol, an HTTP response is garbage.
      const codes = url.startsWith('http') ? [code] : [code, 'badResponse', 'unreachable'];
      expect(await problemOf(openDriver(connect, { url: link.url, secret }, limit))).toBeOneOf(codes);
    });

    it.each(['hang', 'garbage', 'endless'] as const)('reports a lost connection: %s', async (fault) => {
      const { link, losses } = await behindLink();
      link.fault = fault;
      await eventually(() => losses).toEqual([expect.any(DriverError)]);
    });

    it('works over a slow link', async () => {
      const { driver, link, reported } = await behindLink(10_000);
      link.fault = 'slow';
      await driver.upload(upload());
      await driver.start(request);
      await reported({ state: 'printing', file: name });
    });

    it('neither repeats a start whose answer is lost nor calls it refused', async () => {
      const { driver, printer, link } = await behindLink();
      printer.subscribe(() => (link.fault = 'mute'));
      expect(await problemOf(driver.start({ ...request, name: other }))).toBeOneOf([
        'timeout',
        'unreachable',
      ]);
      expect(printer.starts.length).toBeLessThanOrEqual(1);
    });

    it('reports full storage', async () => {
      const { driver, printer } = await connected();
      printer.settings.capacityBytes = 0;
      expect(await problemOf(driver.upload(upload()))).toBe('storageFull');
      expect((await driver.status()).state).toBe('idle');
    });

    it('invents no ending after a power cut', async () => {
      const { running, printer, losses } = await printing();
      await running.close();
      await eventually(() => losses).toHaveLength(1);
      printer.reboot();
      const restarted = await servePrinter(serve, { printer, tickMs: 0 });
      onTestFinished(() => restarted.close());
      const { driver, reports } = await openDriver(connect, restarted);
      expect(reports[0]).toMatchObject({ state: 'idle', outcome: null });
      expect(await driver.findRun?.(name)).toBeOneOf(['interrupted', null, undefined]);
    });
  });
}
