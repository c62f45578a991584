/** Why a server cannot listen. Apart from the servers, so that an address can be checked without loading them. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';

/** The server could not listen. The message is user-facing. */
export class ListenError extends SystemError {
  override readonly name: string = 'ListenError';
}

export class PortTakenError extends ListenError {
  override readonly name = 'PortTakenError';
}

/** `localhost` can resolve to two addresses, either of which may be unavailable, so pick one. */
const LISTEN_HOSTS: Readonly<Record<string, string>> = {
  '127.0.0.1': '127.0.0.1',
  localhost: '127.0.0.1',
  '::1': '::1',
  '[::1]': '::1',
};

/** Resolves a configured host to a listen address. Throws `ListenError` unless it is loopback. */
export function assertHttpHost(host: string): string {
  const address = Object.hasOwn(LISTEN_HOSTS, host) ? LISTEN_HOSTS[host] : undefined;
  if (address !== undefined) return address;
  throw new ListenError(errorDetail('notLoopback', { host }));
}

/** Converts a listen failure to a user-facing error. */
export function httpListenError(error: unknown, host: string, port: number): ListenError {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') {
    return new PortTakenError(errorDetail('portInUse', { port, host }), { cause: error });
  }
  const message = errorMessage(error);
  const reason = code === 'EACCES' ? errorDetail('portNotAllowed') : message;
  return new ListenError(errorDetail('httpListenFailed', { host, port, reason }), { cause: error });
}
