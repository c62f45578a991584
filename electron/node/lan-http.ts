/**
 * Runs the LAN HTTPS server if `--lan-http` or PRINTRAFT_LAN_HTTP is set for this start.
 */
import { thrownToReport } from '../../shared/contract/system-errors.ts';
import type { HealthWarning } from '../../shared/contract/health.ts';
import type { Authenticator } from '../auth/authenticator.ts';
import type { CertificateSource } from '../http/lan/certificate.ts';
import { type LanServer, startLanServer } from '../http/lan/server.ts';
import type { ConcurrencyLimit } from '../http/concurrency-limit.ts';
import type { LanAddress } from '../config/lan-address.ts';
import type { Logger } from '../logging/logger.ts';
import { probeLanAddress, ListenAddressError } from '../config/listen-addresses.ts';
import type { Workstation } from '../api/workstation-interface.ts';

export type PreparedLan = Readonly<{
  /** Null if the server is off. */
  address: LanAddress | null;
  /** Why the server is off despite being requested. */
  warnings: readonly HealthWarning[];
}>;

/**
 * Checks the port before any shop is created. If `optional`, a failure becomes a health
 * warning; otherwise rejects with ListenError or ListenAddressError.
 */
export async function prepareLan(requested: LanAddress | null, optional: boolean): Promise<PreparedLan> {
  if (requested === null) return { address: null, warnings: [] };
  try {
    return { address: await probeLanAddress(requested), warnings: [] };
  } catch (cause) {
    if (!optional || !(cause instanceof ListenAddressError)) throw cause;
    return { address: null, warnings: [serverOffWarning('lanOff', cause)] };
  }
}

export function serverOffWarning(code: 'restOff' | 'lanOff', cause: unknown): HealthWarning {
  const { message, why: reason } = thrownToReport(cause);
  return { code, why: message, trouble: reason };
}

export type RunningLan = Readonly<{
  lan: LanServer | null;
  stop: () => Promise<void>;
}>;

/** Starts the server if it is enabled. Rejects if it cannot listen or load a certificate. */
export async function openLan(
  { address }: PreparedLan,
  options: Readonly<{
    workstation: Workstation;
    uiDirectory: string | null;
    auth: Authenticator;
    build: string;
    certificate: CertificateSource;
    imports: ConcurrencyLimit;
    metrics: () => Promise<string>;
    log: Logger;
  }>,
): Promise<RunningLan> {
  const { workstation, uiDirectory, build, certificate, imports, metrics, log } = options;
  const lan =
    address === null
      ? null
      : await startLanServer({
          ...address,
          workstation,
          uiDirectory,
          build,
          certificate,
          auth: options.auth,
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
    lan,
    stop: async () => {
      await lan?.close();
    },
  };
}
