/** Simulated FlashForge printers that fail the test if they get a request that no source shows. */
import { Readable } from 'node:stream';
import { expect, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '../../../simulator/printer.ts';
import { servePrinter, type SimulationOptions } from '../../../simulator/simulated-printers.ts';
import type { ConnectOptions, StartRequest } from '../../driver.ts';
import { openDriver, testUpload } from '../../testing/open-driver.ts';
import { connectFlashForge } from '../flashforge.ts';
import { type FlashForgeOptions, serveFlashForge } from '../simulator/flashforge.ts';

type Options = SimulationOptions & Partial<FlashForgeOptions>;

/** T0 extrudes 30 mm, and then T1 70 mm. */
export const TWO_TOOLS = Buffer.from(`M83\nT0\n${'G1 X1 E1\n'.repeat(30)}T1\n${'G1 X1 E1\n'.repeat(70)}`);

export const uploadOf = ({ name, trays }: StartRequest) =>
  testUpload(name, {
    trays,
    sizeBytes: TWO_TOOLS.length,
    open: () => Promise.resolve(Readable.from([TWO_TOOLS])),
  });

/** White PLA, black PETG, an empty slot and red PLA. Having several slots makes it an AD5X. */
export function loadedStation(): SimulatedPrinter {
  const printer = new SimulatedPrinter({ printMs: 600_000 });
  printer.slots = [newSpool('PLA', '#ffffff'), newSpool('PETG', '#000000'), null, newSpool('PLA', '#ff0000')];
  return printer;
}

export async function serveStrictly(printer: SimulatedPrinter, options: FlashForgeOptions) {
  const server = await serveFlashForge(printer, options);
  onTestFinished(() => expect(server.violations).toEqual([]));
  return server;
}

export async function simulate(options: Options = {}) {
  const running = await servePrinter(serveStrictly, { tickMs: 0, printMs: 600_000, ...options });
  onTestFinished(() => running.close());
  return running;
}

export async function connected(options: Options = {}, overrides: Partial<ConnectOptions> = {}) {
  const running = await simulate(options);
  return { ...running, ...(await openDriver(connectFlashForge, running, overrides)) };
}
