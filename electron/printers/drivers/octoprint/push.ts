/** OctoPrint's push socket. The driver works without it, knowing less, so its failures are not reported. */
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { readJson } from '../../../platform/json.ts';
import { guardedHost } from '../address.ts';
import type { ConnectOptions } from '../driver.ts';
import { floodDetector } from '../flood.ts';
import { DEFAULT_TIMEOUT_MS, type HttpClient, parseJson } from '../http.ts';
import { tapSocket } from '../traffic.ts';
import { Login, Push } from './messages.ts';

/** The least time between two attempts to open the socket. */
const RETRY_MS = 30_000;
/** A connected printer's temperatures are pushed every few seconds. */
const SILENCE_MS = 120_000;
const MAX_MESSAGE_BYTES = 2 * 1024 * 1024;
/** OctoPrint sends a few messages a second. A flood would hold up the other printers. */
const MAX_BYTES_PER_SECOND = 2 * MAX_MESSAGE_BYTES;
const MIN_MESSAGE_COST = 8192;

/** Delivers pushed messages until the signal aborts, and reopens the socket after `onClose`. Never rejects. */
export async function watchPushes(
  http: HttpClient,
  options: ConnectOptions,
  { onPush, onClose }: Readonly<{ onPush: (push: Push) => void; onClose: () => void }>,
) {
  const { signal } = options;
  while (!signal.aborted) {
    const retry = sleep(RETRY_MS, undefined, { signal }).catch(() => undefined);
    await listen(http, options, onPush).catch(() => undefined);
    onClose();
    await retry;
  }
}

async function listen(http: HttpClient, options: ConnectOptions, onPush: (push: Push) => void) {
  const { signal, loopbackOnly, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const response = await http.request('POST', '/api/login', { json: { passive: true } });
  const { name, session } = parseJson(http.check(response).body, Login);
  signal.throwIfAborted();

  const url = http.url('/sockjs/websocket');
  const socket = new WebSocket(url, {
    ...guardedHost(url.hostname, loopbackOnly),
    handshakeTimeout: timeoutMs,
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
  });
  const send = tapSocket(socket, options.onTraffic);
  const close = () => socket.terminate();
  const silence = setTimeout(close, SILENCE_MS);
  const isFlood = floodDetector(MAX_BYTES_PER_SECOND, MIN_MESSAGE_COST);
  signal.addEventListener('abort', close);
  socket.on('error', close);
  socket.on('open', () => send(JSON.stringify({ auth: `${name}:${session}` })));
  socket.on('message', (data: Buffer) => {
    silence.refresh();
    if (isFlood(data)) return close();
    const push = Push.safeParse(readJson(data)).data;
    if (push?.reauthRequired !== undefined) close();
    else if (push) onPush(push);
  });
  await new Promise((resolve) => socket.once('close', resolve));
  clearTimeout(silence);
  signal.removeEventListener('abort', close);
}
