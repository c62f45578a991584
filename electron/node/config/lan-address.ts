/** Parses the listen address of the LAN HTTPS server. Pure. */
import { UsageError } from '../../platform/flags.ts';

/** A null `host` means all interfaces. */
export type LanAddress = Readonly<{ host: string | null; port: number }>;

/** Parses HOST:PORT, or PORT for all interfaces. Throws UsageError. */
export function parseLanAddress(source: string, text: string): LanAddress {
  const match = /^(?:(?:\[([0-9a-fA-F:.]+)\]|([^\s:[\]]+)):)?(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535) {
    throw new UsageError(`${source} must be PORT or HOST:PORT with a port up to 65535, not "${text}".`);
  }
  return { host: match[1] ?? match[2] ?? null, port };
}

/** Returns the flag, else a non-empty PRINTRAFT_LAN_HTTP, else null (off). Throws UsageError. */
export function resolveLanAddress(
  flag: LanAddress | undefined,
  env: Readonly<Record<string, string | undefined>> = process.env,
): LanAddress | null {
  const variable = env['PRINTRAFT_LAN_HTTP'];
  if (flag !== undefined) return flag;
  return variable ? parseLanAddress('PRINTRAFT_LAN_HTTP', variable) : null;
}
