/** A viewer's session spoken as JSON text, one message a text or several parts: over WebSocket frames, over IPC. */
import { hasTooManyValues } from '../../shared/contract/json-bounds.ts';
import { longestOf, MAX_LONG_TEXT_LENGTH, MAX_TEXT_LENGTH } from '../../shared/contract/limits.ts';
import { createGatherer } from '../../shared/contract/long-text.ts';
import { Envelope } from '../../shared/contract/protocol.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { createViewer, NO_ID } from './viewer.ts';
import type { ViewerPort } from './viewer.ts';

/** As a ViewerPort, but for texts. */
export type TextPort = Omit<ViewerPort, 'send'> & Readonly<{ send: (text: string) => void }>;

export type TextViewer = Readonly<{
  /** Takes one message as it came. Never throws. */
  receive: (text: string) => void;
  /** Ends the session; nothing is sent afterwards. */
  close: () => void;
}>;

/** Opens a session; `build` as for `createViewer`. */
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

/** Made once: a schema is compiled with its first use, which takes as long as a hundred messages. */
const RequestOf = Envelope.pick({ request: true });

/** Whether a text is longer than one may be that asks for this. */
function isTooLong({ length }: string, message: unknown): boolean {
  // Every request may be as long as that.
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
