/**
 * Runs the LAN HTTPS server if `--lan-http` or PRINTRAFT_LAN_HTTP is set for this start. The device list is
 * always loaded, so that devices can be removed either way.
 */
import { causeSaid } from '../shared/contract/troubles.ts';
import type { Finding } from '../shared/contract/health.ts';
import type { DeviceDesk } from './http/v2/devices.ts';
import { type Devices, DevicesError, openDevices } from './http/lan/devices.ts';
import type { CertificateSource } from './http/lan/certificate.ts';
import { type Lan, startLan } from './http/lan/server.ts';
import type { Room } from './http/concurrency-limit.ts';
import { forDevices } from './device-view.ts';
import type { LanAddress } from './lan-address.ts';
import type { Logger } from './logging/logger.ts';
import { freeLan, PlaceError } from './places.ts';
import type { Workstation } from './workstation-interface.ts';

export type PreparedLan = Readonly<{
  devices: Devices | DevicesError;
  /** Null if the server is off. */
  address: LanAddress | null;
  /** Why the server is off despite being requested. */
  findings: readonly Finding[];
}>;

/**
 * Checks the device list and port before any shop is created. If `optional`, a failure becomes a health
 * warning; otherwise rejects with DevicesError, ListenError or ListenAddressError.
 */
export async function prepareLan(
  directory: string,
  asked: LanAddress | null,
  mayBeOff: boolean,
  log: Logger,
): Promise<PreparedLan> {
  const devices = await openDevices(directory, log).catch((cause: unknown) => {
    if (cause instanceof DevicesError) return cause;
    throw cause;
  });
  if (asked === null) return { devices, address: null, findings: [] };
  try {
    if (devices instanceof DevicesError) throw devices;
    return { devices, address: await freeLan(asked), findings: [] };
  } catch (cause) {
    if (!mayBeOff || !(cause instanceof DevicesError || cause instanceof PlaceError)) throw cause;
    return { devices, address: null, findings: [offBecause('lanOff', cause)] };
  }
}

export function offBecause(code: 'restOff' | 'lanOff', cause: unknown): Finding {
  const { message, why } = causeSaid(cause);
  return { code, why: message, trouble: why };
}

export type OpenLan = Readonly<{ desk: DeviceDesk; lan: Lan | null; stop: () => Promise<void> }>;

/** Starts the server if it is enabled. Rejects if it cannot listen or load a certificate. */
export async function openLan(
  { devices, address }: PreparedLan,
  options: Readonly<{
    workstation: Workstation;
    console: string | null;
    build: string;
    certificate: CertificateSource;
    imports: Room;
    metrics: () => Promise<string>;
    log: Logger;
  }>,
): Promise<OpenLan> {
  const { workstation, console, build, certificate, imports, metrics, log } = options;
  const list = () => {
    if (devices instanceof DevicesError) throw devices;
    return devices;
  };
  const lan =
    address === null
      ? null
      : await startLan({
          ...address,
          workstation: forDevices(workstation),
          consoleDirectory: console,
          build,
          certificate,
          devices: list(),
          imports,
          metrics,
          log,
        });
  if (lan !== null) {
    const { origins, fingerprint } = lan.door();
    log.info(
      `Devices with a token can connect at ${origins.join(', ')}; SHA-256 of the certificate: ${fingerprint}.`,
    );
  }
  return {
    desk: { devices: list, lan: () => lan?.door() ?? null },
    lan,
    stop: async () => {
      await lan?.close();
      if (!(devices instanceof DevicesError)) await devices.settled();
    },
  };
}
