/** The tests that every driver must pass, against its simulated printer and against real programs. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PrinterInfo, PrinterReport } from '#shared/contract/printer-status.ts';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import { lacks, type Manifest } from '#shared/drivers/manifest.ts';
import { type Session, Supervisor } from '../../connection/supervisor.ts';
import type { Serve } from '../../simulator/server.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { type Connect, type ConnectOptions, DriverError, type Upload } from '../driver.ts';
import { ReadingBuffer } from '../readings.ts';
import { startFaultyLink } from './faulty-link.ts';
import { type TestPrinter, sha1, simulatedTestPrinter } from './test-printer.ts';

type ContractSubject = Readonly<{
  connect: Connect;
  format: 'gcode' | 'bgcode' | '3mf';
  /** Whether the protocol reports an identity. */
  identity: boolean;
  /** The manifest's, unless this printer's firmware differs. */
  lacks: Manifest['lacks'];
  /** Set these to false if the protocol cannot pause, or has no authentication. */
  pauses?: boolean;
  authenticates?: boolean;
  /** Set these to false if it keeps all files in one folder, or cannot tell a cancel from a failure. */
  hasFolders?: boolean;
  tellsCancel?: boolean;
  /** Set this to false if it does not say that full storage is why an upload failed. */
  tellsFullStorage?: boolean;
  /** Set this to false if a printer whose firmware has halted no longer answers. */
  tellsHalt?: boolean;
  /** Set this to false if a download has to wait until the print has ended. */
  downloadsWhilePrinting?: boolean;
}>;

const CHUNKS = Array.from({ length: 4 }, (_, index) => Buffer.from(`G1 X${index}\n`.repeat(10_000)));
const CONTENT = Buffer.concat(CHUNKS);
/** For tests that must connect first and then run into the limit. */
const SHORT_TIMEOUT_MS = 400;
/** A printer that is silent for this long is shown as stale. */
const STALE_MS = 4000;
const ignore = () => undefined;
const DEFAULTS = {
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

/** The names and requests that the tests use. */
function fixtures({ format }: ContractSubject) {
  const extension = format === '3mf' ? 'gcode.3mf' : format;
  const name = `Corner_bracket-7k2m9x.${extension}`;
  const upload = (content: Buffer = CONTENT, overrides: Partial<Upload> = {}) => {
    const half = Math.floor(content.length / 2);
    const open = () => Promise.resolve(Readable.from([content.subarray(0, half), content.subarray(half)]));
    return testUpload(name, { format, sizeBytes: content.length, open, ...overrides });
  };
  return { name, other: `other.${extension}`, request: { name, plateIndex: 1, trays: [] }, upload };
}

/**
 * The part of the contract that any printer can be put through, simulated or real. Each test calls `open` once, for a
 * printer that is idle, without faults, stored files or recorded starts. It may remember its last print.
 */
export function describePrinterContract(
  title: string,
  subject: ContractSubject & Readonly<{ open: () => Promise<TestPrinter>; pollMs?: number }>,
): void {
  const { connect, open, pollMs = 10 } = subject;
  const { name, other, request, upload } = fixtures(subject);
  const hasHistory = !lacks(subject, 'history');
  const oneOf = <T>(...values: T[]) => expect.toBeOneOf(values) as T;
  const cancelled =
    subject.tellsCancel === false ? oneOf<'cancelled' | 'failed'>('cancelled', 'failed') : 'cancelled';
  const resultOf = (file: string) => (lacks(subject, 'namedResults') ? oneOf(file, null) : file);

  async function connected() {
    const printer = await open();
    return { printer, ...(await openDriver(connect, printer, { pollMs, holdMs: 5 * pollMs })) };
  }

  async function printing() {
    const session = await connected();
    await session.driver.upload(upload(session.printer.content));
    await session.driver.start(request);
    await session.reported({ state: 'printing', file: name, outcome: null });
    await session.printer.advance?.();
    await eventually(() => session.reports.at(-1)?.progress ?? 0).toBeGreaterThan(0);
    return session;
  }

  describe(`${title}: connecting`, () => {
    it('reports before it resolves', async () => {
      const { driver, reports } = await connected();
      expect(reports[0]).toMatchObject({ state: 'idle', problem: null, busyWith: null, faults: [] });
      expect(reports[0]?.temperatures.map(({ heater }) => heater)).toContain('nozzle');
      expect(PrinterInfo.parse(driver.info).version).toBeTruthy();
    });

    it.skipIf(subject.authenticates === false)('tells a wrong key from a missing one', async () => {
      const { url } = await open();
      expect(await problemOf(openDriver(connect, { url, secret: 'mistaken' }))).toBe('wrongKey');
      expect(await problemOf(openDriver(connect, { url, secret: '' }))).toBe('keyMissing');
    });

    it('hears from an idle printer before it would be stale', async () => {
      const { url, secret } = await open();
      const lifetime = new AbortController();
      onTestFinished(() => lifetime.abort());
      let heard = 0;
      // Not through `openDriver`, which shortens the driver's own interval.
      await connect({ ...DEFAULTS, url, secret, signal: lifetime.signal, onAlive: () => (heard += 1) });
      // Lets the answers to the opening requests arrive.
      await sleep(300);
      heard = 0;
      await expect.poll(() => heard, { interval: 20, timeout: STALE_MS }).toBeGreaterThan(0);
    });
  });

  describe(`${title}: printing`, () => {
    it('stores exactly the uploaded bytes, with progress, and does not start', async () => {
      const { driver, printer } = await connected();
      const { content } = printer;
      const sent: number[] = [];
      await driver.upload(upload(content, { onProgress: (bytes) => sent.push(bytes) }));
      expect(await printer.storedSha1(name)).toBe(sha1(content));
      expect(sent.at(-1)).toBe(content.length);
      expect(await printer.starts()).toEqual([]);
    });

    it.skipIf(lacks(subject, 'deletion'))('deletes one file, idempotently', async () => {
      const { driver, printer } = await connected();
      await printer.store(other, printer.content);
      await driver.upload(upload(printer.content));
      await driver.remove?.(name);
      await driver.remove?.(name);
      expect(await printer.storedSha1(name)).toBeNull();
      expect(await printer.storedSha1(other)).not.toBeNull();
    });

    it('replaces the file of an earlier upload', async () => {
      const { driver, printer } = await connected();
      await printer.store(name, Buffer.from('G28\n'));
      await driver.upload(upload(printer.content));
      expect(await printer.storedSha1(name)).toBe(sha1(printer.content));
    });

    it('aborts an upload and stays usable', async () => {
      const { driver } = await connected();
      const abort = new AbortController();
      const open = () => Promise.resolve(new Readable({ read: () => abort.abort() }));
      expect(await problemOf(driver.upload(upload(CONTENT, { open, signal: abort.signal })))).not.toBeNull();
      expect((await driver.status()).state).toBe('idle');
    });

    it('follows a print to its end', async () => {
      const { printer, reported } = await printing();
      await printer.finish();
      await reported({ state: 'idle', file: resultOf(name), outcome: 'done' });
      expect(await printer.starts()).toEqual([name]);
    });

    it.skipIf(subject.pauses === false)('pauses, resumes and cancels', async () => {
      const { driver, reported } = await printing();
      await driver.controls.pause?.();
      await reported({ state: 'paused', file: name, outcome: null });
      await driver.controls.resume?.();
      await reported({ state: 'printing' });
      await driver.controls.cancel();
      await reported({ state: 'idle', file: resultOf(name), outcome: cancelled });
    });

    it('sees at once a print that began at the printer, and its cancellation there', async () => {
      const { driver, printer, reported } = await connected();
      await printer.store(other, printer.content);
      await printer.start(other);
      expect(await driver.status()).toMatchObject({ state: 'printing', file: other });
      await printer.cancel();
      await reported({ state: 'idle', file: resultOf(other), outcome: cancelled });
    });

    it('takes over a running print', async () => {
      const { printer, disconnect } = await printing();
      disconnect();
      const { driver, reports, reported } = await openDriver(connect, printer, { pollMs });
      expect(reports[0]).toMatchObject({ state: 'printing', file: name });
      expect(reports[0]?.progress).toBeGreaterThan(0);
      await driver.controls.cancel();
      await reported({ outcome: cancelled });
    });

    it('reports a firmware error', async ({ skip }) => {
      const { printer, reports } = await printing();
      if (!printer.halt || subject.tellsHalt === false) return skip();
      await printer.halt();
      await eventually(() => reports.at(-1)?.faults.length).toBeGreaterThan(0);
      expect(reports.flatMap(latchingFaults)).not.toEqual([]);
      expect(reports.at(-1)?.state).toBeOneOf(['error', 'idle', 'offline']);
      expect(reports.at(-1)?.outcome).toBeOneOf(['failed', null]);
    });

    it('rejects a start of a missing file or on a busy printer', async () => {
      const { driver, printer } = await connected();
      const unanswered = lacks(subject, 'startAnswer') ? [null] : [];
      expect(await problemOf(driver.start(request))).toBeOneOf(['fileMissing', 'refused', ...unanswered]);
      // Lets a start without an answer arrive.
      expect((await driver.status()).state).toBe('idle');
      await printer.store(name, printer.content);
      await printer.store(other, printer.content);
      await printer.start(other);
      expect(await problemOf(driver.start(request))).toBeOneOf(['busy', 'refused']);
      expect(await printer.starts()).toEqual([other]);
    });

    it.runIf(hasHistory)('finds an earlier print', async () => {
      const { driver, printer, reported } = await connected();
      const once = `once-${other}`;
      expect(await driver.findRun?.(once)).toBeNull();
      for (const file of [once, other]) await printer.store(file, printer.content);
      await printer.start(once);
      await printer.finish();
      await printer.start(other);
      await reported({ file: other });
      expect(await driver.findRun?.(once)).toMatchObject({ outcome: 'done' });
    });
  });

  describe(`${title}: usage`, () => {
    const { signal } = new AbortController();

    it('never puts the position of a cancelled print before the last one that it reported', async ({
      skip,
    }) => {
      const { driver, printer, reported } = await printing();
      const { filePosition } = await driver.status();
      if (filePosition === null) return skip();
      expect(filePosition.sizeBytes).toBe(printer.content.length);
      await printer.cancel();
      await reported({ outcome: cancelled });
      expect((await driver.status()).filePosition?.byte).toBeGreaterThanOrEqual(
        Math.max(1, filePosition.byte),
      );
    });

    it.runIf(hasHistory)(
      'lists the prints that it missed, newest first, without the current one',
      async () => {
        const printer = await open();
        const fileName = `Tür #2 (50%+).${other.slice('other.'.length)}`;
        const outside = subject.hasFolders === false ? fileName : `Kunde Müller/${fileName}`;
        for (const file of [outside, other, name]) await printer.store(file, printer.content);
        await printer.start(outside);
        await printer.finish();
        await printer.start(other);
        await printer.advance?.();
        await printer.cancel();
        await printer.start(name);
        const { driver } = await openDriver(connect, printer, { pollMs });
        await eventually(() => driver.listRuns?.(2)).toMatchObject([
          { file: other, outcome: expect.stringMatching(/cancelled|failed/) as string },
          { file: outside, outcome: 'done', durationSeconds: expect.any(Number) as number },
        ]);
        const [newer, older] = (await driver.listRuns?.(2)) ?? [];
        expect(newer?.key).not.toBe(older?.key);
        expect(newer?.endedAgoMs).toBeLessThan(60_000);
        expect(await driver.listRuns?.(1)).toMatchObject([{ key: newer?.key }]);

        const sizeBytes = printer.content.length;
        if (driver.describeFile) expect(await driver.describeFile(outside)).toMatchObject({ sizeBytes });
        if (driver.download && subject.downloadsWhilePrinting === false) {
          expect(await problemOf(driver.download(outside, signal))).toBe('busy');
        } else if (driver.download) {
          const download = await driver.download(outside, signal);
          expect(download).toMatchObject({ fileName, sizeBytes });
          expect(sha1(await buffer(download.stream))).toBe(sha1(printer.content));
        }
        expect(await driver.status()).toMatchObject({ state: 'printing', file: name });
      },
    );

    it('says that a file is missing', async ({ skip }) => {
      const { driver } = await connected();
      const calls = [driver.download?.(other, signal), driver.describeFile?.(other)];
      const problems = await Promise.all(calls.flatMap((call) => (call ? [problemOf(call)] : [])));
      if (problems.length === 0) return skip();
      expect(new Set(problems)).toEqual(new Set(['fileMissing']));
    });
  });
}

/** The whole contract against a simulated printer, including what needs control of its clock, power or storage. */
export function describeDriverContract(
  title: string,
  subject: ContractSubject & Readonly<{ serve: Serve }>,
): void {
  const { connect, serve } = subject;
  const { name, other, request, upload } = fixtures(subject);

  async function serveEmpty() {
    const running = await servePrinter(serve, { tickMs: 0, printMs: 600_000 });
    onTestFinished(() => running.close());
    return running;
  }

  async function simulate() {
    const running = await serveEmpty();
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
        return { link, printer, timeoutMs, ...(await opening) };
    }
  }

  describePrinterContract(title, {
    ...subject,
    open: async () => simulatedTestPrinter(await serveEmpty(), CONTENT),
  });

  describe(`${title}: connecting`, () => {
    it('reports a printer that has never printed', async () => {
      const { driver, reports } = await connected();
      expect(reports[0]).toMatchObject({ file: null, outcome: null });
      expect(reports[0]?.temperatures).toContainEqual({ heater: 'nozzle', actual: 23, target: 0 });
      expect(driver.info.version).toContain('simulated');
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
    it('reports the progress and the remaining time, also after a takeover', async () => {
      const { running, printer, reported } = await printing();
      await reported({ remainingSeconds: 300 });
      expect((await openDriver(connect, running)).reports[0]).toMatchObject({ progress: 0.5 });
      expect(printer.starts).toEqual([{ name, result: 'started' }]);
    });
  });

  describe(`${title}: usage`, () => {
    it('gives no false zero for a print that was cancelled before it connected', async () => {
      const { running, printer, disconnect } = await printing();
      disconnect();
      printer.cancel();
      const [report] = (await openDriver(connect, running)).reports;
      const { elapsedSeconds, filamentUsedMm, filePosition } = report ?? expect.unreachable();
      expect([elapsedSeconds, filamentUsedMm, filePosition?.byte]).not.toContain(0);
    });
  });

  describe(`${title}: readings`, () => {
    it.each(['pause', 'cancel', 'loss', 'status'] as const)(
      'passes a held reading on before a %s',
      async (cause) => {
        const running = await simulate();
        const { url, secret, printer } = running;
        printer.start(other);
        printer.advance(240_000);
        const passed: { progress: number | null; state: string; isEvent: boolean }[] = [];
        let heard: PrinterReport | undefined;
        let session: Session | undefined;
        const supervisor = new Supervisor(
          (options) => {
            const onReport = (report: PrinterReport) => options.onReport((heard = report));
            return connect({ ...DEFAULTS, ...options, url, secret, pollMs: 10, onReport });
          },
          {
            report: ({ progress, state }, isEvent) => passed.push({ progress, state, isEvent }),
            connected: (opened) => (session = opened),
            alive: ignore,
            disconnected: () => passed.push({ progress: null, state: 'offline', isEvent: true }),
          },
        );
        onTestFinished(() => supervisor.stop());
        await eventually(() => session).toBeDefined();
        // Some printers send each figure in a message of its own.
        for (const progress of [0.5, 0.6]) {
          printer.advance(60_000);
          await eventually(() => heard?.progress).toBe(progress);
        }
        if (cause === 'status') await session?.driver.status();
        else {
          if (cause === 'loss') await running.close();
          else printer[cause]();
          await eventually(() => passed.at(-1)?.state).not.toBe('printing');
        }
        const reading = passed.find(({ progress }) => progress === 0.6);
        expect(reading).toEqual({ progress: 0.6, state: 'printing', isEvent: false });
      },
    );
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

    /** An upload that calls `midway` once, when half of the file has been read. */
    function uploadWith(midway: () => unknown) {
      let called: Promise<unknown> | undefined;
      async function* content() {
        yield* CHUNKS.slice(0, 2);
        await (called ??= Promise.resolve(midway()));
        yield* CHUNKS.slice(2);
      }
      return upload(CONTENT, { open: () => Promise.resolve(Readable.from(content())) });
    }

    it('keeps a printer that is silent while it receives a file', async () => {
      const { driver, link, printer, losses, timeoutMs } = await behindLink();
      await driver.upload(uploadWith(() => link.holdAnswers(3 * timeoutMs)));
      expect(await driver.status()).toMatchObject({ state: 'idle' });
      expect([printer.files.get(name)?.sizeBytes, losses]).toEqual([CONTENT.length, []]);
    });

    it('loses a printer that goes away while it receives a file', async () => {
      const { driver, link, losses } = await behindLink();
      await problemOf(driver.upload(uploadWith(() => (link.fault = 'hang'))));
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
        ...(lacks(subject, 'startAnswer') ? [null] : []),
      ]);
      expect(printer.starts.length).toBeLessThanOrEqual(1);
    });

    it.runIf(lacks(subject, 'deletion'))('sends no start that has become too old', async () => {
      const { driver, printer } = await connected();
      const ensureInTime = () => {
        throw new DriverError('timeout');
      };
      await driver.upload(upload());
      await problemOf(driver.start({ ...request, ensureInTime }));
      expect((await driver.status()).state).toBe('idle');
      expect(printer.starts).toEqual([]);
    });

    it('reports full storage', async () => {
      const { driver, printer } = await connected();
      printer.settings.capacityBytes = 0;
      const vague = subject.tellsFullStorage === false ? ['refused', 'fileDiffers'] : [];
      expect(await problemOf(driver.upload(upload()))).toBeOneOf(['storageFull', ...vague]);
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
