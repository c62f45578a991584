import { expect, it, onTestFinished } from 'vitest';
import type { Capability, Manifest } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, MANIFESTS } from '#shared/drivers/manifests.ts';
import { startSimulatedPrinter } from '../../../printers/simulator/simulated-printers.ts';
import { DRIVERS } from '../../../printers/drivers/drivers.ts';
import {
  eventually,
  openDriver,
  problemOf,
  testUpload,
} from '../../../printers/drivers/testing/open-driver.ts';

it.each(DRIVER_KINDS)('%s lacks exactly what its manifest says', async (kind) => {
  const { traits, lacks = [] }: Manifest = MANIFESTS[kind];
  const { connect } = DRIVERS.get(kind) ?? expect.unreachable();
  const running = await startSimulatedPrinter(kind, { tickMs: 0 });
  onTestFinished(() => running.close());
  const { printer } = running;
  const [format = 'gcode'] = traits.formats;
  const name = format === '3mf' ? 'part.gcode.3mf' : `part.${format}`;
  const { driver, reported, disconnect } = await openDriver(connect, running);

  // The printer finds fault with the start only when it arrives, so no check beforehand can pass for an answer.
  await driver.upload(testUpload(name, { format }));
  const start = printer.start.bind(printer);
  printer.start = () => start('missing');
  const refusal = await problemOf(driver.start({ name, plateIndex: 1, trays: [] }));
  await eventually(() => printer.starts).not.toEqual([]);
  printer.start = start;

  const runIds = new Set<string | null>();
  for (let run = 0; run < 2; run++) {
    printer.advance(60_000);
    await driver.start({ name, plateIndex: 1, trays: [] });
    await reported({ state: 'printing', file: name });
    printer.advance(1000);
    runIds.add((await driver.status()).runId);
    printer.finish();
    await reported({ state: 'idle', outcome: 'done' });
  }
  const found = await driver.findRun?.(name);
  const hasHistory = Boolean(found) && (await driver.listRuns?.(1))?.[0]?.file === name;
  disconnect();

  // A person can clear the history, so a name that comes from there does not count.
  printer.history.length = 0;
  const later = await openDriver(connect, running);
  const isNamed = later.reports[0]?.file === name;
  await later.driver.remove?.(name);
  const has: Record<Capability, boolean> = {
    deletion: !printer.files.has(name),
    runIds: runIds.size === 2 && !runIds.has(null),
    namedResults: isNamed,
    startAnswer: refusal === 'fileMissing' || refusal === 'refused',
    history: hasHistory,
  };
  expect(new Set(lacks)).toEqual(new Set(Object.entries(has).flatMap(([key, is]) => (is ? [] : key))));
  // A `remove` that does nothing would pass for a withdrawal.
  expect(later.driver.remove !== undefined).toBe(has.deletion);
});
