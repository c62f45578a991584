/** What is done outside MQTT: learning the serial number, which every topic contains, and sending files. */
import { z } from 'zod';
import { networkError } from '../address.ts';
import { chunksOf, md5Of } from '../chunks.ts';
import { type ConnectOptions, DriverError, type Upload } from '../driver.ts';
import { HttpClient, optionalJson, parseJson } from '../http.ts';
import { askByUdp } from '../udp.ts';
import { DISCOVERY_QUERY, readAnnouncement } from './discovery.ts';
import { errorOf, Result, Serial } from './messages.ts';

/** A chunk takes this many timeouts on weak Wi-Fi. */
const CHUNK_TIMEOUTS = 6;
const DISCOVERY_MS = 3000;
const SystemInfo = z.object({ system_info: z.object({ sn: Serial }) });

/** `url` is that of the web server. */
export type WebOptions = ConnectOptions & Readonly<{ password: string; timeoutMs: number }>;

/** Some firmware takes the code only from the query, so the SDK sends it twice. */
export const getSystemInfo = (http: HttpClient, password: string) =>
  http.request('GET', `/system/info?X-Token=${encodeURIComponent(password)}`);

/** Asks the web server, which does not tell on every firmware, and then by UDP. The last resort is the pinned identity. */
export async function findSerial(
  http: HttpClient,
  options: WebOptions,
  discoveryPort: number,
): Promise<string> {
  const response = await getSystemInfo(http, options.password).catch((error: unknown) => {
    // The port is closed while LAN Only is off.
    if (networkError(error).detail !== 'ECONNREFUSED') throw error;
  });
  if (response?.status === 401) http.check(response);
  const stated = response && optionalJson(response, SystemInfo)?.system_info.sn;
  const { hostname } = new URL(options.url);
  const waitMs = Math.min(DISCOVERY_MS, options.timeoutMs);
  const question = { hostname, port: discoveryPort, query: DISCOVERY_QUERY, read: readAnnouncement, waitMs };
  const announced = stated ? null : await askByUdp(question, options);
  const serial = stated ?? announced?.sn ?? Serial.safeParse(options.identity).data;
  if (serial === undefined) throw new DriverError(response ? 'badResponse' : 'unreachable');
  if (serial !== (options.identity ?? serial)) throw new DriverError('identityChanged');
  if (announced?.lan_status === 0) throw new DriverError('lanMode');
  return serial;
}

/** Sends a file on one connection, to which the printer ties the upload. The printer checks the MD5. */
export async function sendFile(options: WebOptions, file: Upload): Promise<void> {
  const done = new AbortController();
  const signal = AbortSignal.any([options.signal, file.signal, done.signal]);
  const http = new HttpClient({ ...options, signal }, { 'X-Token': options.password });
  try {
    const headers = {
      'Content-Type': 'application/octet-stream',
      'X-File-Name': file.name,
      'X-File-MD5': await md5Of({ ...file, signal }),
    };
    let sent = 0;
    for await (const bytes of chunksOf({ ...file, signal })) {
      const range = `bytes ${sent}-${sent + bytes.length - 1}/${file.sizeBytes}`;
      const response = await http.request('PUT', '/upload', {
        headers: { ...headers, 'Content-Range': range },
        bytes,
        keepAlive: true,
        timeoutMs: options.timeoutMs * CHUNK_TIMEOUTS,
      });
      const { body } = http.check(response, { 429: 'busy' });
      // pycentauri has seen chunks accepted without a body.
      const error = body.length > 0 && errorOf(parseJson(body, Result));
      if (error) throw error;
      file.onProgress((sent += bytes.length));
    }
  } catch (error) {
    throw networkError(error);
  } finally {
    done.abort();
  }
}
