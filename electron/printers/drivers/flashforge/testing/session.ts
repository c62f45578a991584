/** Simulated FlashForge printers that fail the test if they get a request that no source shows. */
import { expect, onTestFinished } from 'vitest';
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import { servePrinter, type SimulationOptions } from '../../../simulator/simulated-printers.ts';
import type { ConnectOptions } from '../../driver.ts';
import { openDriver } from '../../testing/contract.ts';
import { connectFlashForge } from '../flashforge.ts';
import { type FlashForgeOptions, serveFlashForge } from '../simulator/flashforge.ts';

type Options = SimulationOptions & Partial<FlashForgeOptions>;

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
