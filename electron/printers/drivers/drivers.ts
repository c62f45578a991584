import type { ConnectionKind } from '../../../shared/domain/printers/connection.ts';
import type { Connect } from './driver.ts';

/** Each driver is loaded on first use, so that its libraries add nothing to the startup time. */
export const DRIVERS: Readonly<Record<ConnectionKind, Connect>> = {
  moonraker: async (options) => (await import('./moonraker/moonraker.ts')).connectMoonraker(options),
  octoprint: async (options) => (await import('./octoprint/octoprint.ts')).connectOctoPrint(options),
  prusalink: async (options) => (await import('./prusalink/prusalink.ts')).connectPrusaLink(options),
  bambu: async (options) => (await import('./bambu/bambu.ts')).connectBambu(options),
};
