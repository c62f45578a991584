/**
 * Runs the LAN HTTPS server if `--lan-http` or PRINTRAFT_LAN_HTTP is set for this start. The device list is
 * always loaded, so that devices can be removed either way.
 */
import { thrownToReport } from '../../shared/contract/system-errors.ts';
import type { HealthWarning } from '../../shared/contract/health.ts';
import type { DeviceContext } from '../http/v2/devices.ts';
import { type DeviceStore, DevicesError, openDeviceStore } from '../http/lan/devices.ts';
import type { CertificateSource } from '../http/lan/certificate.ts';
import { type LanServer, startLanServer } from '../http/lan/server.ts';
import type { ConcurrencyLimit } from '../http/concurrency-limit.ts';
import { restrictForDevices } from '../api/device-access.ts';
import type { LanAddress } from '../config/lan-address.ts';
import type { Logger } from '../logging/logger.ts';
import { probeLanAddress, ListenAddressError } from '../config/listen-addresses.ts';
import type { Workstation } from '../api/workstation-interface.ts';

export type PreparedLan = Readonly<{
  devices: DeviceStore | DevicesError;
  /** Null if the server is off. */
  address: LanAddress | null;
  /** Why the server is off despite being requested. */
  warnings: readonly HealthWarning[];
}>;

/**
 * Checks the device list and port before any shop is created. If `optional`, a failure becomes a health
 * warning; otherwise rejects with DevicesError, ListenError or ListenAddressError.
 */
export async function prepareLan(
  directory: string,
  requested: LanAddress | null,
  optional: boolean,
  log: Logger,
): Promise<PreparedLan> {
  const devices = await openDeviceStore(directory, log).catch((cause: unknown) => {
    if (cause instanceof DevicesError) return cause;
    throw cause;
  });
  if (requested === null) return { devices, address: null, warnings: [] };
  try {
    if (devices instanceof DevicesError) throw devices;
    return { devices, address: await probeLanAddress(requested), warnings: [] };
  } catch (cause) {
    if (!optional || !(cause instanceof DevicesError || cause instanceof ListenAddressError)) throw cause;
    return { devices, address: null, warnings: [serverOffWarning('lanOff', cause)] };
  }
}

export function serverOffWarning(code: 'restOff' | 'lanOff', cause: unknown): HealthWarning {
  const { message, why: reason } = thrownToReport(cause);
  return { code, why: message, trouble: reason };
}

export type RunningLan = Readonly<{
  deviceContext: DeviceContext;
  lan: LanServer | null;
  stop: () => Promise<void>;
}>;

/** Starts the server if it is enabled. Rejects if it cannot listen or load a certificate. */
export async function openLan(
  { devices, address }: PreparedLan,
  options: Readonly<{
    workstation: Workstation;
    uiDirectory: string | null;
    build: string;
    certificate: CertificateSource;
    imports: ConcurrencyLimit;
    metrics: () => Promise<string>;
    log: Logger;
  }>,
): Promise<RunningLan> {
  const { workstation, uiDirectory, build, certificate, imports, metrics, log } = options;
  const list = () => {
    if (devices instanceof DevicesError) throw devices;
    return devices;
  };
  const lan =
    address === null
      ? null
      : await startLanServer({
          ...address,
          workstation: restrictForDevices(workstation),
          uiDirectory,
          build,
          certificate,
          devices: list(),
          imports,
          metrics,
          log,
        });
  if (lan !== null) {
    const { origins, fingerprint } = lan.endpoint();
    log.info(
      `Devices with a token can connect at ${origins.join(', ')}; SHA-256 of the certificate: ${fingerprint}.`,
    );
  }
  return {
    deviceContext: { devices: list, lan: () => lan?.endpoint() ?? null },
    lan,
    stop: async () => {
      await lan?.close();
      if (!(devices instanceof DevicesError)) await devices.settled();
    },
  };
}
