/** A client connection over JSON text, for WebSocket and IPC. A message may arrive in several parts. */
import { hasTooManyValues } from '#shared/contract/json-bounds.ts';
import { maxRequestLength, MAX_CHUNKED_LENGTH, MAX_MESSAGE_LENGTH } from '#shared/contract/limits.ts';
import { createReassembler } from '#shared/contract/chunking.ts';
import { Envelope } from '#shared/contract/protocol.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { ClientSession } from '../client-session.ts';
import { type ClientPort, createClientConnection, NO_ID } from './connection.ts';

/** A ClientPort that sends text. */
export type TextPort = Omit<ClientPort, 'send'> & Readonly<{ send: (text: string) => void }>;

export type TextConnection = Readonly<{
  /** Handles one incoming message or part. Never throws. */
  receive: (text: string) => void;
  /** Closes the connection. Nothing is sent afterwards. */
  close: () => void;
}>;

/** Opens a connection. See `createClientConnection` for `build`. */
export function createTextConnection(
  session: ClientSession,
  build: string,
  port: TextPort,
  log: Logger,
): TextConnection {
  const connection = createClientConnection(
    session,
    build,
    { ...port, send: (message) => port.send(JSON.stringify(message)) },
    log,
  );
  const reassemble = createReassembler(MAX_CHUNKED_LENGTH);
  const reject = (message: string) =>
    port.send(JSON.stringify({ id: NO_ID, error: { code: 'badRequest', message } }));
  const handleText = (text: string) => {
    const message = parse(text);
    if (!message.ok) reject('The frame must be JSON.');
    else if (isTooLong(text, message.value)) reject('The request is too long.');
    else connection.receive(message.value);
  };
  return {
    receive(part) {
      const assembled = reassemble(part);
      if (assembled.kind === 'tooLong') reject('The request is too long.');
      if (assembled.kind !== 'whole') return;
      if (hasTooManyValues(assembled.text)) reject('The request is too long.');
      else handleText(assembled.text);
    },
    close: connection.close,
  };
}

/** Created once, because compiling a schema costs as much as parsing 100 messages. */
const RequestNameSchema = Envelope.pick({ request: true });

/** Whether the text exceeds the length limit for its request type. */
function isTooLong({ length }: string, message: unknown): boolean {
  // Within the limit of every request type.
  if (length <= MAX_MESSAGE_LENGTH) return false;
  const envelope = RequestNameSchema.safeParse(message);
  return !envelope.success || length > maxRequestLength(envelope.data.request);
}

function parse(text: string): { ok: true; value: unknown } | { ok: false } {
  try {
    return { ok: true, value: JSON.parse(text) };
  } catch {
    return { ok: false };
  }
}
