/** TLS for all three of a printer's ports. Its certificate is pinned on first use, and names its serial number. */
import { once } from 'node:events';
import { connect, type TLSSocket } from 'node:tls';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';

export const USER = 'bblp';

export type Endpoint = Pick<
  ConnectOptions,
  'secret' | 'identity' | 'fingerprint' | 'loopbackOnly' | 'signal' | 'onTraffic'
> &
  Readonly<{ hostname: string; port: number; timeoutMs: number }>;

/**
 * No public authority signs these certificates, so callers must use `checkCertificate` before sending anything.
 *
 * Some P2S never answer an offer of TLS 1.3 (ha-bambulab, issue 2072). Its tickets can also arrive too late for FTP's
 * data connections, which must resume the session.
 */
export const tlsOptions = ({ hostname, loopbackOnly }: Endpoint) => ({
  ...guardedHost(hostname, loopbackOnly),
  rejectUnauthorized: false,
  maxVersion: 'TLSv1.2' as const,
});

/** Returns what to pin. Throws `identityChanged` or `certificateChanged` if this is not the expected printer. */
export function checkCertificate(socket: TLSSocket, expected: Endpoint) {
  const certificate = socket.getPeerX509Certificate();
  const name = /^CN=(.*)$/m.exec(certificate?.subject ?? '')?.[1] ?? '';
  const identity = expected.identity ?? name;
  // A proxy's certificate has some other name. The serial number must then be entered by hand.
  if (/^[0-9A-Z]{10,24}$/.test(name) && name !== identity) throw new DriverError('identityChanged', name);
  if (expected.fingerprint !== null && expected.fingerprint !== certificate?.fingerprint256)
    throw new DriverError('certificateChanged');
  if (certificate === undefined || !/^[\w.-]{1,64}$/.test(identity)) throw new DriverError('badResponse');
  return { identity, fingerprint: certificate.fingerprint256 };
}

/** Opens a checked connection, which closes when the endpoint's signal aborts. */
export async function openTls(endpoint: Endpoint) {
  const { signal, port, timeoutMs } = endpoint;
  if (signal.aborted) throw new DriverError('unreachable');
  const socket = connect({ ...tlsOptions(endpoint), port }).setNoDelay();
  const abort = () => socket.destroy(new DriverError('unreachable'));
  signal.addEventListener('abort', abort);
  socket.on('error', () => socket.destroy()).once('close', () => signal.removeEventListener('abort', abort));
  const timer = setTimeout(
    () => socket.destroy(new DriverError(socket.connecting ? 'unreachable' : 'timeout')),
    timeoutMs,
  );
  try {
    await once(socket, 'secureConnect');
    return { socket, pin: checkCertificate(socket, endpoint) };
  } catch (error) {
    socket.destroy();
    throw networkError(error);
  } finally {
    clearTimeout(timer);
  }
}
