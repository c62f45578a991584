import { expect, onTestFinished } from 'vitest';
import type { Serve } from '../../../simulator/server.ts';
import { servePrinter, type SimulationOptions } from '../../../simulator/simulated-printers.ts';
import { sdcpConnector } from '../elegoo-sdcp.ts';
import { type SdcpServer, serveElegooSdcp } from '../simulator/elegoo-sdcp.ts';

/** Does not wait a second after each upload. */
export const connectAtOnce = sdcpConnector(1);

/** Fails the test if the printer gets a request that the sources do not show. */
export const serveStrictly: Serve<SdcpServer> = async (printer, options) => {
  const server = await serveElegooSdcp(printer, options);
  onTestFinished(() => expect(server.violations).toEqual([]));
  return server;
};

/** Serves a printer until the test ends. Time passes only in `printer.advance`. */
export async function simulate(options: SimulationOptions = {}, serve = serveStrictly) {
  const running = await servePrinter(serve, { tickMs: 0, printMs: 600_000, ...options });
  onTestFinished(() => running.close());
  return running;
}
