/** Records a simulated printer through its real driver. */
import { expect, onTestFinished } from 'vitest';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import { DRIVERS } from '../../drivers/drivers.ts';
import { eventually, testUpload } from '../../drivers/testing/open-driver.ts';
import type { Traffic } from '../../drivers/traffic.ts';
import { type SimulationOptions, startSimulatedPrinter } from '../../simulator/simulated-printers.ts';
import { Recorder } from '../recorder.ts';

/** @param intercept returns what the recorder gets in place of each piece of traffic */
export async function connectRecorder(
  kind: DriverKind,
  options: SimulationOptions = {},
  intercept = (traffic: Traffic): readonly Traffic[] => [traffic],
) {
  const running = await startSimulatedPrinter(kind, { tickMs: 0, printMs: 600_000, ...options });
  const { url, secret, printer } = running;
  const lifetime = new AbortController();
  onTestFinished(() => {
    lifetime.abort();
    return running.close();
  });
  const { connect } = DRIVERS.get(kind) ?? expect.unreachable();
  const recorder = new Recorder();
  const reports: PrinterReport[] = [];
  const driver = await recorder.tap(({ onTraffic, ...callbacks }) =>
    connect({
      ...callbacks,
      url,
      secret,
      identity: null,
      fingerprint: null,
      loopbackOnly: true,
      pollMs: 100,
      onTraffic: (traffic) => intercept(traffic).forEach((exchange) => onTraffic?.(exchange)),
    }),
  )({
    signal: lifetime.signal,
    onReport: (report) => reports.push(report),
    onAlive: () => undefined,
    onLost: () => undefined,
  });
  const reported = (expected: Partial<PrinterReport>) =>
    eventually(() => reports.at(-1)).toMatchObject(expected);
  const format = (MANIFESTS[kind].traits.formats as readonly string[]).includes('gcode') ? 'gcode' : '3mf';
  const extension = format === '3mf' ? 'gcode.3mf' : format;
  return {
    printer,
    driver,
    reports,
    reported,
    extension,
    record: () =>
      recorder.start({ seconds: 60, driver: kind, model: 'Simulated', secret, url, identity: null }),
    print: async (stem: string) => {
      const name = `${stem}.${extension}`;
      await driver.upload(testUpload(name, { format }));
      await driver.start({ name, plateIndex: 1, trays: [] });
      await reported({ state: 'printing' });
    },
  };
}
