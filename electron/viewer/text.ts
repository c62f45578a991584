/** A client connection over JSON text, for WebSocket and IPC. A message may arrive in several parts. */
import { hasTooManyValues } from '../../shared/contract/json-bounds.ts';
import { longestOf, MAX_LONG_TEXT_LENGTH, MAX_TEXT_LENGTH } from '../../shared/contract/limits.ts';
import { createGatherer } from '../../shared/contract/long-text.ts';
import { Envelope } from '../../shared/contract/protocol.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { createViewer, NO_ID } from './viewer.ts';
import type { ViewerPort } from './viewer.ts';

/** A ClientPort that sends text. */
export type TextPort = Omit<ViewerPort, 'send'> & Readonly<{ send: (text: string) => void }>;

export type TextViewer = Readonly<{
  /** Handles one incoming message or part. Never throws. */
  receive: (text: string) => void;
  /** Closes the connection. Nothing is sent afterwards. */
  close: () => void;
}>;

/** Opens a connection. See `createClientConnection` for `build`. */
export function createTextViewer(
  workstation: Workstation,
  build: string,
  port: TextPort,
  log: Logger,
): TextViewer {
  const viewer = createViewer(
    workstation,
    build,
    { ...port, send: (message) => port.send(JSON.stringify(message)) },
    log,
  );
  const gather = createGatherer(MAX_LONG_TEXT_LENGTH);
  const refuse = (message: string) =>
    port.send(JSON.stringify({ id: NO_ID, error: { code: 'badRequest', message } }));
  const take = (text: string) => {
    const message = parse(text);
    if (!message.ok) refuse('The frame must be JSON.');
    else if (isTooLong(text, message.value)) refuse('The request is too long.');
    else viewer.receive(message.value);
  };
  return {
    receive(part) {
      const gathered = gather(part);
      if (gathered.kind === 'tooLong') refuse('The request is too long.');
      if (gathered.kind !== 'whole') return;
      if (hasTooManyValues(gathered.text)) refuse('The request is too long.');
      else take(gathered.text);
    },
    close: viewer.close,
  };
}

/** Created once, because compiling a schema costs as much as parsing 100 messages. */
const RequestOf = Envelope.pick({ request: true });

/** Whether the text exceeds the length limit for its request type. */
function isTooLong({ length }: string, message: unknown): boolean {
  // Within the limit of every request type.
  if (length <= MAX_TEXT_LENGTH) return false;
  const envelope = RequestOf.safeParse(message);
  return !envelope.success || length > longestOf(envelope.data.request);
}

function parse(text: string): { ok: true; value: unknown } | { ok: false } {
  try {
    return { ok: true, value: JSON.parse(text) };
  } catch {
    return { ok: false };
  }
}
