/** The printer's memory card, over implicit FTPS. Each operation has its own session, because printers allow few. */
import { setTimeout as delay } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { Client, FTPError } from 'basic-ftp';
import { networkError } from '../address.ts';
import { DriverError, type Upload } from '../driver.ts';
import { checkCertificate, type Endpoint, tlsOptions, USER } from './tls.ts';

const NOT_LOGGED_IN = 530;
const FILE_UNAVAILABLE = 550;
/** vsftpd, which the X1 runs, answers 451 to a failed write. */
const STORAGE_FULL = [451, 452, 552];
const LATE_REPLY_MS = 1000;

function ftpError(error: unknown, secret: string): DriverError {
  if (!(error instanceof FTPError))
    return error instanceof Error && error.message.includes('Timeout')
      ? new DriverError('timeout')
      : networkError(error);
  if (error.code === NOT_LOGGED_IN) return new DriverError('wrongKey');
  const detail = error.message.replaceAll(secret, '…').slice(0, 200);
  return new DriverError(STORAGE_FULL.includes(error.code) ? 'storageFull' : 'refused', detail);
}

async function withSession(endpoint: Endpoint, use: (client: Client) => Promise<void>): Promise<void> {
  const client = new Client(endpoint.timeoutMs);
  client.ftp.log = (line) => {
    if (/^[<>] /.test(line))
      endpoint.onTraffic?.({
        ftp: line.startsWith('>') ? 'sent' : 'received',
        message: line.slice(2).trim(),
      });
  };
  const close = () => client.close();
  endpoint.signal.addEventListener('abort', close);
  try {
    endpoint.signal.throwIfAborted();
    // Data connections must resume this session, and TLS 1.3 tickets can arrive too late for that.
    const options = { ...tlsOptions(endpoint), maxVersion: 'TLSv1.2' as const };
    await client.connectImplicitTLS(options.host, endpoint.port, options);
    checkCertificate(client.ftp.socket as TLSSocket, endpoint);
    await client.login(USER, endpoint.secret);
    await client.useDefaultSettings();
    await use(client);
  } catch (error) {
    throw ftpError(error, endpoint.secret);
  } finally {
    endpoint.signal.removeEventListener('abort', close);
    close();
  }
}

/** Returns null if the file is missing or the server does not support SIZE. */
const sizeOf = (client: Client, name: string) =>
  client.size(name).catch((error: unknown) => {
    if (error instanceof FTPError) return null;
    throw error;
  });

/**
 * Resolves with the next refusal of a transfer. A full printer resets the data connection and only then says why,
 * so this also stops basic-ftp from closing the control connection on that reset.
 */
function watchRefusal({ ftp }: Client): Promise<FTPError> {
  const close = ftp.closeWithError.bind(ftp);
  ftp.closeWithError = (error) => {
    if (!/(EPIPE|ECONNRESET|transmission error) \(data socket\)/.test(error.message)) close(error);
  };
  return new Promise((resolve) => {
    ftp.socket.on('data', (text: string) => {
      const [message] = /^[45]5\d .*/m.exec(text) ?? [];
      if (message !== undefined) resolve(new FTPError({ code: parseInt(message), message }));
    });
  });
}

export async function uploadFile(endpoint: Endpoint, file: Upload): Promise<void> {
  if (file.format !== '3mf') throw new DriverError('unsupportedFile');
  await withSession(
    { ...endpoint, signal: AbortSignal.any([endpoint.signal, file.signal]) },
    async (client) => {
      const refusal = watchRefusal(client);
      client.trackProgress(({ bytes }) => file.onProgress(Math.min(bytes, file.sizeBytes)));
      const source = await file.open();
      try {
        await client.uploadFrom(source, file.name);
      } catch (error) {
        if (error instanceof FTPError || client.closed) throw error;
        throw await Promise.race([refusal, delay(LATE_REPLY_MS, error)]);
      } finally {
        source.destroy();
      }
      const stored = await sizeOf(client, file.name);
      if (stored !== null && stored !== file.sizeBytes)
        throw new DriverError('storageFull', `${stored}/${file.sizeBytes} B`);
      file.onProgress(file.sizeBytes);
    },
  );
}

export const removeFile = (endpoint: Endpoint, name: string): Promise<void> =>
  withSession(endpoint, async (client) => {
    try {
      await client.remove(name);
    } catch (error) {
      // A missing file and a protected one get the same code.
      const isUnavailable = error instanceof FTPError && error.code === FILE_UNAVAILABLE;
      if (!isUnavailable || (await sizeOf(client, name)) !== null) throw error;
    }
  });
