/** Turns captured traffic into the lines of a recording. Everything that a printer said passes the redactor here. */
import { isUtf8 } from 'node:buffer';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { readJson } from '../../platform/json.ts';
import type { Traffic } from '../drivers/traffic.ts';
import type { Redactor } from './redactor.ts';

/** What PrintRaft did or made of the traffic. None of it is the printer's or a person's text. */
export type Marker = Readonly<
  | { connection: 'opening' | 'open' }
  | { connection: 'closed'; problem: PrinterProblemCode | null }
  | { reported: string }
  | { note: string }
>;

/** A copy of some traffic that holds no buffers, streams or file contents. */
export type Captured = Readonly<{
  /** Fields that need no redaction. */
  safe: object;
  request?: Readonly<{ method: string; path: string; headers: unknown; json: unknown; form: unknown }>;
  headers?: object;
  topic?: string;
  payload?: readonly [field: 'body' | 'message', text: string];
}>;

const RESPONSE_HEADERS = ['content-type', 'location', 'server', 'www-authenticate'];
/** A longer answer that is neither JSON nor HTML is a file. */
const MAX_PLAIN_TEXT = 200;

function toText(payload: Buffer | string, isError = false): string | null {
  if (typeof payload !== 'string' && !isUtf8(payload)) return null;
  // Some firmware ends a message with NUL, or puts its length before it.
  const text = payload
    .toString()
    .replaceAll('\0', '')
    .replace(/^\d+(?=\{)/, '');
  return isError || text.length <= MAX_PLAIN_TEXT || /^\s*([[{]|<(!|html))/i.test(text) ? text : null;
}

function withPayload(
  captured: Captured,
  field: 'body' | 'message',
  payload?: Buffer | string,
  isError?: boolean,
): Captured {
  if (payload === undefined) return captured;
  const text = toText(payload, isError);
  return text === null
    ? { ...captured, safe: { ...captured.safe, omittedBytes: payload.length } }
    : { ...captured, payload: [field, text] };
}

export function capture(traffic: Traffic): Captured {
  if ('ws' in traffic) return withPayload({ safe: { ws: traffic.ws } }, 'message', traffic.message);
  if ('ftp' in traffic) return withPayload({ safe: { ftp: traffic.ftp } }, 'message', traffic.message, true);
  if ('mqtt' in traffic)
    return withPayload({ safe: { mqtt: traffic.mqtt }, topic: traffic.topic }, 'message', traffic.message);
  const { request, ms, status, headers, body, error } = traffic;
  const { method, path, json, file } = request;
  const form = file && { ...request.form, file: { filename: file.name, size: file.sizeBytes } };
  const captured = {
    safe: { ms: Math.round(ms), status, error },
    request: { method, path, headers: request.headers, json, form },
    ...(headers && { headers: Object.fromEntries(RESPONSE_HEADERS.map((name) => [name, headers[name]])) }),
  };
  return withPayload(captured, 'body', body, status !== undefined && status >= 400);
}

/** Returns a `RecordedLine`, without its time. */
export function* toLine(
  { safe, request, headers, topic, payload }: Captured,
  redactor: Redactor,
): Generator<undefined, object> {
  const [field, text = ''] = payload ?? [];
  // An FTP command such as `STOR NAME` is the only place that calls its argument a file.
  const [, file] = ('ftp' in safe && /^(?:STOR|DELE|SIZE|RETR) (.+)/.exec(text)) || [];
  redactor.value(file, 'file');
  return {
    ...(request && {
      request: {
        method: request.method,
        path: redactor.path(request.path),
        headers: redactor.value(request.headers),
        json: redactor.value(request.json),
        form: redactor.value(request.form),
      },
    }),
    ...safe,
    headers: redactor.value(headers),
    topic: topic && redactor.path(topic),
    ...(field && { [field]: yield* redactor.steps(readJson(text) ?? text) }),
  };
}
