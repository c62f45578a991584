/** JSON-RPC over Moonraker's WebSocket. */
import { once } from 'node:events';
import { WebSocket } from 'ws';
import { isRecord, readJson } from '../../../platform/json.ts';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { floodDetector } from '../flood.ts';
import { DEFAULT_TIMEOUT_MS } from '../http.ts';
import { tapSocket } from '../traffic.ts';
import { answerTimer } from '../reception.ts';
import { RpcMessage } from './messages.ts';

const MAX_MESSAGE_BYTES = 1024 * 1024;
/** A flood would hold up the other printers. These leave room for a chatty macro. */
const MAX_BYTES_PER_SECOND = 4 * MAX_MESSAGE_BYTES;
const MIN_MESSAGE_COST = 1024;
/** Moonraker pushes its statistics every second, so it is normally never pinged. */
const QUIET_MS = 1300;

/** The statistics cannot be turned off, and are two in three of a printer's messages. They are not even parsed. */
const STATISTICS = /^\{"jsonrpc": ?"2\.0", ?"method": ?"notify_proc_stat_update"/;

/** Each handler checks its parameter. */
const isNotification = (json: unknown): json is Readonly<{ method: string; params: unknown[] }> =>
  isRecord(json) && typeof json.method === 'string' && Array.isArray(json.params);

/** Resolves with the answer, which may hold an `error`. Rejects only if the connection is lost. */
export type Call = (method: string, params: object) => Promise<RpcMessage>;

/** Opens the socket. Any failure, including a late answer, closes it and goes to `options.onLost`. */
export async function openRpc(
  url: URL,
  options: ConnectOptions,
  onNotification: (method: string, param: unknown) => void,
): Promise<Call> {
  const { signal, secret, loopbackOnly, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  if (signal.aborted) throw new DriverError('unreachable');
  const socket = new WebSocket(url, {
    ...guardedHost(url.hostname, loopbackOnly),
    headers: secret === '' ? {} : { 'X-Api-Key': secret },
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
  });
  const send = tapSocket(socket, options.onTraffic);
  const pending = new Map<number | null, (answer: RpcMessage | DriverError) => void>();
  let failure: DriverError | undefined;
  let lastId = 0;
  const isFlood = floodDetector(MAX_BYTES_PER_SECOND, MIN_MESSAGE_COST);
  let quiet: NodeJS.Timeout | undefined;

  const fail = (error: DriverError) => {
    if (failure) return;
    failure = error;
    clearInterval(quiet);
    socket.terminate();
    for (const settle of pending.values()) settle(error);
    options.onLost(error);
  };
  const heard = () => {
    if (failure) return;
    quiet?.refresh();
    options.onAlive();
  };
  const startTimer = () => answerTimer(options.reception, () => fail(new DriverError('timeout')), timeoutMs);
  signal.addEventListener('abort', () => fail(new DriverError('unreachable')), { once: true });
  socket.on('open', () => (quiet = setInterval(() => socket.ping(), QUIET_MS)));
  socket.on('pong', heard);
  socket.on('close', () => fail(new DriverError('unreachable')));
  socket.on('error', (error) => fail(networkError(error)));
  socket.on('unexpected-response', (_request, { headers }) =>
    fail(new DriverError(headers.location === undefined ? 'badResponse' : 'redirected')),
  );
  socket.on('message', receive);

  /** The messages that wait while a caller handles its answer, which they must not overtake. */
  let backlog: Buffer[] | null = null;
  function answer(message: RpcMessage) {
    const waiting: Buffer[] = (backlog = []);
    pending.get(message.id)?.(message);
    setImmediate(() => {
      backlog = null;
      waiting.forEach(receive);
    });
  }

  function receive(data: Buffer): void {
    if (failure) return;
    if (backlog) return void backlog.push(data);
    if (isFlood(data)) return fail(new DriverError('badResponse'));
    if (STATISTICS.test(data.toString('latin1', 0, 64))) return heard();
    const json = readJson(data);
    if (isNotification(json)) onNotification(json.method, json.params[0]);
    else {
      const message = RpcMessage.safeParse(json).data;
      if (message === undefined) fail(new DriverError('badResponse'));
      else if (message.method === null) answer(message);
      else onNotification(message.method, undefined);
    }
    heard();
  }

  const handshake = startTimer();
  try {
    await once(socket, 'open');
  } catch (error) {
    throw failure ?? networkError(error);
  } finally {
    clearTimeout(handshake);
  }

  return (method, params) =>
    new Promise((resolve, reject) => {
      if (failure) throw failure;
      const id = ++lastId;
      const timer = startTimer();
      pending.set(id, (answer) => {
        clearTimeout(timer);
        pending.delete(id);
        if (answer instanceof DriverError) reject(answer);
        else resolve(answer);
      });
      send(JSON.stringify({ jsonrpc: '2.0', method, params, id }));
    });
}
