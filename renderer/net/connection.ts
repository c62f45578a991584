/** The transport: JSON messages over a channel that reconnects automatically. */
import { splitIntoChunks } from '#shared/contract/chunking.ts';
import { PROTOCOL_VERSION, type Push, type Results } from '#shared/contract/protocol.ts';
import { createPendingRequests, type OutgoingRequest } from './pending-requests.ts';
import type { Channel, OpenChannel } from './channel.ts';
import { parseFrame } from './messages.ts';
import type { Transport, TransportListener } from './transport.ts';
import type { SessionState } from '#shared/contract/access.ts';

const MIN_RETRY_MS = 100;
const MAX_RETRY_MS = 2_000;
/** Reserved for the handshake. Other request ids start at 1. */
const HELLO_ID = 0;

export type ConnectionOptions = Readonly<{
  open: OpenChannel;
  /** Called with the workstation's build. Returns true if the page is reloading to match it. */
  reloadIfNeeded: (build: string) => boolean;
  /** Called after each handshake and change. Returning false stops the transport before it resends anything. */
  acceptSession: (session: SessionState) => boolean;
  deadlineMs?: number;
}>;

export function createTransport(options: ConnectionOptions): Transport {
  let channel: Channel | null = null;
  let handshakeDone = false;
  let stopped = false;
  let retryMs = MIN_RETRY_MS;
  let retry: ReturnType<typeof setTimeout> | undefined;
  let listener: TransportListener | null = null;

  const write = (outgoing: OutgoingRequest): boolean => {
    if (!channel || !handshakeDone) return false;
    for (const part of splitIntoChunks(JSON.stringify(outgoing))) channel.send(part);
    return true;
  };
  const requests = createPendingRequests(write, () => drop('lost'), options.deadlineMs);

  const drop = (reason: 'lost' | 'outdated') => {
    channel?.close();
    channel = null;
    handshakeDone = false;
    requests.interrupt();
    if (stopped) return;
    listener?.disconnected(reason);
    clearTimeout(retry);
    retry = setTimeout(open, retryMs);
    retryMs = Math.min(retryMs * 2, MAX_RETRY_MS);
  };

  const stop = () => {
    stopped = true;
    clearTimeout(retry);
    drop('lost');
  };

  const checkSession = (session: SessionState): boolean => {
    const accepted = options.acceptSession(session);
    if (!accepted) stop();
    return accepted;
  };

  const handleHello = (result: unknown) => {
    // The cast is checked below: any unexpected value counts as a version mismatch.
    const { protocol, build, session } = (result ?? {}) as Partial<Results['hello']>;
    if (typeof build === 'string' && options.reloadIfNeeded(build)) return;
    if (protocol !== PROTOCOL_VERSION) {
      drop('outdated');
      return;
    }
    if (session === undefined || !checkSession(session)) return;
    handshakeDone = true;
    retryMs = MIN_RETRY_MS;
    listener?.connected();
    requests.resume();
  };

  const receive = (data: unknown) => {
    const message = parseFrame(data);
    if (message === null) return;
    if (message.kind === 'push') {
      if (message.push.push === 'session') checkSession(message.push.body);
      else listener?.push(message.push satisfies Push);
    } else if (message.id === HELLO_ID) {
      handleHello(message.kind === 'result' ? message.result : null);
    } else if (message.kind === 'result') {
      requests.result(message.id, message.result);
    } else {
      requests.error(message.id, message.error);
    }
  };

  const open = () => {
    const opened = options.open({
      opened: () =>
        opened.send(
          JSON.stringify({ id: HELLO_ID, request: 'hello', params: { protocol: PROTOCOL_VERSION } }),
        ),
      text: receive,
      closed: () => drop('lost'),
    });
    channel = opened;
  };

  return {
    connect(newListener) {
      listener = newListener;
      open();
      return stop;
    },
    request(request, params) {
      // The protocol defines the result type of each request. All of them together are too complex for the compiler.
      const result = requests.add(request, params) as Promise<never>;
      return result;
    },
  };
}
