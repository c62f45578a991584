import { STATUS_CODES } from 'node:http';
import type { Problem } from '#shared/contract/problem.ts';
import { type AuthFailure, formatAuthError } from '#shared/contract/access.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

type ProblemExtensions = Readonly<Pick<Problem, 'params' | 'errors'>>;

/** An error that is sent to the client with the given status. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Machine-readable error code. Sent only under `/api/v2`. */
  readonly code: string | undefined;
  /** Extension members for the problem details. */
  readonly extensions: ProblemExtensions;

  constructor(
    status: number,
    message: string,
    headers: Readonly<Record<string, string>> = {},
    code?: string,
    extensions: ProblemExtensions = {},
  ) {
    super(message);
    this.status = status;
    this.headers = headers;
    this.code = code;
    this.extensions = extensions;
  }
}

/** The header that every 401 must have (RFC 9110 §15.5.2). */
export const CHALLENGE = { 'www-authenticate': 'Bearer realm="PrintRaft"' };

/** The error body that clients of the original API expect. */
export function errorBody(error: string): Readonly<{ success: false; error: string }> {
  return { success: false, error };
}

const MAX_ECHOED_PATH_LENGTH = 200;

export function unknownRoute(method: string, path: string): string {
  const truncated = path.length > MAX_ECHOED_PATH_LENGTH ? `${path.slice(0, MAX_ECHOED_PATH_LENGTH)}…` : path;
  return `Unknown route: ${method} ${truncated}`;
}

/** Codes for errors that have no more specific one. */
const DEFAULT_CODES: Readonly<Record<number, string>> = {
  401: 'unauthorized',
  403: 'forbidden',
  404: 'notFound',
  405: 'methodNotAllowed',
  409: 'conflict',
  413: 'tooLarge',
  415: 'unsupportedMediaType',
  429: 'tooManyRequests',
  503: 'unavailable',
  504: 'outcomeUnknown',
};

/** Formats an error as problem details (RFC 9457), for `/api/v2`. */
export function problemBody({ status, message, code, extensions }: HttpError): Problem {
  const title = STATUS_CODES[status] ?? 'Refused';
  return {
    type: 'about:blank',
    title,
    status,
    detail: message,
    code: code ?? DEFAULT_CODES[status] ?? (status < 500 ? 'invalidRequest' : 'internal'),
    ...extensions,
  };
}

/** Formats a complete HTTP error response to write directly to a socket. */
export function rawErrorResponse(
  status: number,
  error: string,
  headers: Readonly<Record<string, string>> = {},
): string {
  const body = JSON.stringify(errorBody(error));
  return [
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    'Content-Type: application/json; charset=utf-8',
    `Content-Length: ${Buffer.byteLength(body)}`,
    'Connection: close',
    '',
    body,
  ].join('\r\n');
}

/** @param status for a wrong credential */
export function authError({ error, retryAfterSeconds }: AuthFailure, status: 401 | 422 = 401): HttpError {
  const message = formatAuthError(ENGLISH, error);
  // The credential is right, so a client must not be told to replace it.
  if (error === 'accessHeld') return new HttpError(403, message, {}, error);
  return retryAfterSeconds === undefined
    ? new HttpError(status, message, status === 401 ? CHALLENGE : {}, error)
    : new HttpError(429, message, { 'retry-after': String(retryAfterSeconds) }, error);
}
