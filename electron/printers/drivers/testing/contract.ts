/** The tests that every driver must pass against its simulated printer. */
import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { type Session, Supervisor } from '../../connection/supervisor.ts';
import type { Serve } from '../../simulator/server.ts';
import { servePrinter } from '../../simulator/simulated-printers.ts';
import { DriverError } from '../driver.ts';
import { startFaultyLink } from './faulty-link.ts';
import { CHUNKS, CONTENT, DEFAULTS, eventually, ignore, openDriver, problemOf } from './open-driver.ts';
import { type ContractSubject, describePrinterContract, fixtures } from './printer-contract.ts';
import { simulatedTestPrinter } from './test-printer.ts';

/** For tests that must connect first and then run into the limit. */
const SHORT_TIMEOUT_MS = 400;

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
