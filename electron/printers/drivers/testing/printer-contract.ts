/** The part of the driver contract that runs against real programs too. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PrinterInfo } from '#shared/contract/printer-status.ts';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import { lacks, type Manifest } from '#shared/drivers/manifest.ts';
import type { Connect, Upload } from '../driver.ts';
import { CONTENT, DEFAULTS, eventually, openDriver, problemOf, testUpload } from './open-driver.ts';
import { type TestPrinter, sha1 } from './test-printer.ts';

export type ContractSubject = Readonly<{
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

/** A printer that is silent for this long is shown as stale. */
const STALE_MS = 4000;

/** The names and requests that the tests use. */
export function fixtures({ format }: ContractSubject) {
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
 * Each test calls `open` once, for a printer that is idle, without faults, stored files or recorded starts. It may
 * remember its last print.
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
