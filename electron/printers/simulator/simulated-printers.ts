/** Starts simulated printers that speak the real protocols. */
import { randomBytes } from 'node:crypto';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { serveBambu } from '../drivers/bambu/simulator/bambu.ts';
import { serveCreality } from '../drivers/creality/simulator/creality.ts';
import { serveElegooMqtt } from '../drivers/elegoo-mqtt/simulator/elegoo-mqtt.ts';
import { serveElegooSdcp } from '../drivers/elegoo-sdcp/simulator/elegoo-sdcp.ts';
import { serveFlashForge } from '../drivers/flashforge/simulator/flashforge.ts';
import { serveMoonraker } from '../drivers/moonraker/simulator/moonraker.ts';
import { serveOctoPrint } from '../drivers/octoprint/simulator/octoprint.ts';
import { type PrinterSettings, SimulatedPrinter } from './printer.ts';
import { servePrusaLink } from '../drivers/prusalink/simulator/prusalink.ts';
import { type PrinterServer, repeat, type Serve, type ServerOptions } from './server.ts';

const SERVERS: Record<DriverKind, Serve> = {
  moonraker: serveMoonraker,
  octoprint: serveOctoPrint,
  prusalink: servePrusaLink,
  bambu: serveBambu,
  'elegoo-sdcp': serveElegooSdcp,
  'elegoo-mqtt': serveElegooMqtt,
  creality: serveCreality,
  flashforge: serveFlashForge,
};

export type SimulationOptions = Partial<
  ServerOptions &
    PrinterSettings & {
      /** Serves an existing printer, as after a restart of its server. */
      printer: SimulatedPrinter;
    }
>;

export interface RunningPrinter<S extends PrinterServer = PrinterServer> extends PrinterServer {
  readonly secret: string;
  readonly identity: string;
  readonly printer: SimulatedPrinter;
  readonly server: S;
}

export function startSimulatedPrinter(
  kind: DriverKind,
  options: SimulationOptions = {},
): Promise<RunningPrinter> {
  return servePrinter(SERVERS[kind], options);
}

/** Like `startSimulatedPrinter`, for callers that need the controls of a particular server. */
export async function servePrinter<S extends PrinterServer>(
  serve: Serve<S>,
  options: SimulationOptions = {},
): Promise<RunningPrinter<S>> {
  const {
    printer = new SimulatedPrinter(options, Date.now()),
    secret = randomBytes(4).toString('hex'),
    identity = `SIM${randomBytes(6).toString('hex').toUpperCase()}`,
    tickMs = 250,
  } = options;
  const server = await serve(printer, { port: 0, name: 'Simulated printer', ...options, secret, identity });
  let last = performance.now();
  const tick = () => {
    const ms = Math.floor(performance.now() - last);
    last += ms;
    printer.advance(ms);
  };
  const stop = tickMs > 0 ? repeat(tickMs, tick) : undefined;
  const close = () => {
    stop?.();
    return server.close();
  };
  return { url: server.url, secret, identity, printer, server, close };
}
