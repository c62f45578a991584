/** Opens clients for plugs. Besides the dialer, this is the only place that reads a stored key. */
import type { Plug, PlugKind } from '#shared/domain/power/schema.ts';
import type { Connection, PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { type DialerPorts, readKey } from '../../connection/dialer.ts';
import { DriverError } from '../../drivers/driver.ts';
import { connectMoonrakerPower } from './moonraker.ts';
import type { PlugClient, PlugOptions } from './plug.ts';
import { connectShelly } from './shelly.ts';
import { connectTasmota } from './tasmota.ts';

const TIMEOUT_MS = 4_000;

const CLIENTS: Readonly<Record<PlugKind, (options: PlugOptions) => PlugClient>> = {
  shelly: connectShelly,
  tasmota: connectTasmota,
  moonraker: connectMoonrakerPower,
};

const PROBLEMS: Readonly<Partial<Record<PrinterProblemCode, PrinterProblemCode>>> = {
  unreachable: 'plugUnreachable',
  timeout: 'plugUnreachable',
  identityChanged: 'plugChanged',
  wrongKey: 'plugLogin',
  keyMissing: 'plugLogin',
  loopbackOnly: 'loopbackOnly',
};

/** Rethrows a DriverError with a plug's problem code. The device's text is dropped: it may quote the password. */
function rethrow(cause: unknown): never {
  if (!(cause instanceof DriverError)) throw cause;
  throw new DriverError(PROBLEMS[cause.code] ?? 'plugAnswer');
}

export type PlugTarget = Pick<Plug, 'kind' | 'url' | 'secretName'> &
  Readonly<{
    identity: string | null;
    /** Replaces the stored login. */
    login?: string | undefined;
  }>;

/** Sends nothing yet. Aborting `signal` closes the client. Rejects with DriverError. */
export async function openPlug(
  ports: DialerPorts,
  connection: Pick<Connection, 'url' | 'secretName'>,
  { kind, url, identity, login, secretName }: PlugTarget,
  signal: AbortSignal,
): Promise<PlugClient> {
  const stored = () => readKey(ports, url === null ? connection : { secretName }).catch(rethrow);
  const client = CLIENTS[kind]({
    url: url ?? connection.url,
    secret: url === null || login === undefined ? await stored() : login,
    identity,
    signal,
    loopbackOnly: ports.loopbackOnly,
    timeoutMs: TIMEOUT_MS,
  });
  return {
    read: (channel) => client.read(channel).catch(rethrow),
    set: (...args) => client.set(...args).catch(rethrow),
  };
}
