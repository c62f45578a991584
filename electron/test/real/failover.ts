/** One whole print on a real program, through three built workstations. */
import { expect } from 'vitest';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { type TestPrinter, sha1 } from '../../printers/drivers/testing/test-printer.ts';
import { PATIENT, openPrinterShop } from '../support/printer-shop.ts';

const SLICER_COMMENTS = Buffer.from('\n; filament used [g] = 3\n; filament_type = PLA\n');

/** Kills the printer's owner in mid-print. `printer` must be idle and print G-code. Call it inside a test. */
export async function printWithFailover(kind: DriverKind, printer: TestPrinter): Promise<void> {
  const { shop, running, connect, expectStatus, expectRecord, ownerOf, printFile } = await openPrinterShop();
  const id = await connect(kind, printer.url, printer.secret);
  await expectStatus(id, { state: 'idle', simulated: false });

  const content = Buffer.concat([printer.content, SLICER_COMMENTS]);
  const { job, expectEnding } = await printFile(id, content);
  await expect.poll(() => printer.starts(), PATIENT).toHaveLength(1);
  const [name] = (await printer.starts()) as [string];
  expect(await printer.storedSha1(name)).toBe(sha1(content));
  await printer.advance?.();

  await shop.kill(await ownerOf(id));
  const owner: unknown = expect.toBeOneOf(running().map((number) => shop.id(number)));
  await expectStatus(id, { state: 'printing', file: name, stale: false, owner });

  await printer.finish();
  await expectEnding('done');
  await expectRecord(`/jobs/${job}`, { done: 1, running: 0 });
  await expect.poll(() => printer.storedSha1(name), PATIENT).toBeNull();
  expect(await printer.starts()).toEqual([name]);
}
