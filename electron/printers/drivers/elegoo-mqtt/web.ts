/** What is done outside MQTT: learning the serial number, which every topic contains, and sending files. */
import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { addAbortSignal } from 'node:stream';
import { z } from 'zod';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError, type Upload } from '../driver.ts';
import { HttpClient, optionalJson, parseJson } from '../http.ts';
import { DISCOVERY_QUERY, readAnnouncement } from './discovery.ts';
import { errorOf, Result, Serial } from './messages.ts';

const CHUNK_BYTES = 1024 * 1024;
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
  const announced = stated ? undefined : await askByUdp(options, discoveryPort).catch(() => undefined);
  const serial = stated ?? announced?.sn ?? Serial.safeParse(options.identity).data;
  if (serial === undefined) throw new DriverError(response ? 'badResponse' : 'unreachable');
  if (serial !== (options.identity ?? serial)) throw new DriverError('identityChanged');
  if (announced?.lan_status === 0) throw new DriverError('lanMode');
  return serial;
}

async function askByUdp({ url, loopbackOnly, signal, timeoutMs }: WebOptions, port: number) {
  const { address } = await lookup(new URL(url).hostname, 4);
  const { host } = guardedHost(address, loopbackOnly);
  const socket = createSocket('udp4');
  const limit = { signal: AbortSignal.any([signal, AbortSignal.timeout(Math.min(DISCOVERY_MS, timeoutMs))]) };
  try {
    socket.once('connect', () => socket.send(DISCOVERY_QUERY)).connect(port, host);
    const [bytes] = (await once(socket, 'message', limit)) as [Buffer];
    return readAnnouncement(bytes);
  } finally {
    socket.close();
  }
}

async function* chunksOf(file: Upload, signal: AbortSignal): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  for await (const bytes of addAbortSignal(signal, await file.open()) as AsyncIterable<Uint8Array>) {
    rest = Buffer.concat([rest, bytes]);
    for (; rest.length >= CHUNK_BYTES; rest = rest.subarray(CHUNK_BYTES)) yield rest.subarray(0, CHUNK_BYTES);
  }
  if (rest.length > 0) yield rest;
}

/** Sends a file on one connection, to which the printer ties the upload. The printer checks the MD5. */
export async function sendFile(options: WebOptions, file: Upload): Promise<void> {
  const done = new AbortController();
  const signal = AbortSignal.any([options.signal, file.signal, done.signal]);
  const http = new HttpClient({ ...options, signal }, { 'X-Token': options.password });
  try {
    const md5 = createHash('md5');
    for await (const bytes of chunksOf(file, signal)) md5.update(bytes);
    const headers = {
      'Content-Type': 'application/octet-stream',
      'X-File-Name': file.name,
      'X-File-MD5': md5.digest('hex'),
    };
    let sent = 0;
    for await (const bytes of chunksOf(file, signal)) {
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
    if (sent !== file.sizeBytes) throw new DriverError('fileMissing');
  } catch (error) {
    throw networkError(error);
  } finally {
    done.abort();
  }
}
