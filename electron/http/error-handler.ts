/** Maps errors to an HTTP status, headers and message. */
import type { Logger } from '../platform/logging/logger.ts';
import { KeyReused, Unavailable, UnknownOutcome } from '../api/workstation-interface.ts';
import { Forbidden, Unauthenticated } from '../api/authorize.ts';
import { authError, CHALLENGE, HttpError } from './errors.ts';
import { AccessHeld, HELD } from './auth/authenticator.ts';

/** Messages for Fastify's built-in errors. */
const FASTIFY_MESSAGES: Readonly<Record<string, string>> = {
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'Content-Type must be application/json',
  FST_ERR_CTP_EMPTY_JSON_BODY: 'The body must be a JSON object',
  FST_ERR_CTP_INVALID_JSON_BODY: 'The body must be valid JSON, without __proto__ or constructor.prototype',
  FST_ERR_CTP_INVALID_CONTENT_LENGTH: 'Content-Length must be the length of the body',
  FST_ERR_MAX_PARAM_LENGTH: 'A path segment is too long',
  FST_ERR_BAD_URL: 'The path must be a well-formed URL',
};

/** Null for any other error. Fastify's own does not say what the route's limit is. */
export const bodyTooLarge = (error: unknown, limitBytes: number): HttpError | null =>
  fastifyErrorInfo(error).code === 'FST_ERR_CTP_BODY_TOO_LARGE'
    ? new HttpError(413, `The body must be at most ${limitBytes / 1024} KiB`)
    : null;

/** For proxied requests, `hasLeader` chooses between the original API's "No leader found" and a 503. */
export function toHttpError(
  error: unknown,
  proxied: boolean,
  hasLeader: () => boolean,
  log: Logger,
): HttpError {
  if (error instanceof HttpError) return error;
  if (error instanceof Unauthenticated) return new HttpError(401, error.message, CHALLENGE);
  if (error instanceof AccessHeld) return authError(HELD);
  if (error instanceof Forbidden)
    return new HttpError(403, error.message, {}, 'forbidden', { params: { permission: error.permission } });
  if (error instanceof Unavailable) {
    if (proxied && !hasLeader()) return new HttpError(404, `No leader found: ${error.message}`);
    return new HttpError(503, error.message, { 'retry-after': '1' });
  }
  if (error instanceof UnknownOutcome) {
    return new HttpError(504, proxied ? `leader timed out: ${error.message}` : error.message);
  }
  if (error instanceof KeyReused) return new HttpError(422, error.message, {}, 'keyReused');
  const { code, status } = fastifyErrorInfo(error);
  // The client disconnected mid-response. This is not worth logging, and the error is never delivered.
  if (code === 'ERR_STREAM_PREMATURE_CLOSE') return new HttpError(400, 'The connection was closed');
  if (status >= 400 && status < 500) {
    return new HttpError(
      status,
      FASTIFY_MESSAGES[code] ?? (error instanceof Error ? error.message : 'Bad request'),
    );
  }
  log.error({ err: error }, 'HTTP request failed.');
  return new HttpError(500, 'Internal server error');
}

function fastifyErrorInfo(error: unknown): { code: string; status: number } {
  if (!(error instanceof Error)) return { code: '', status: 500 };
  const { code, statusCode } = error as { code?: unknown; statusCode?: unknown };
  return {
    code: typeof code === 'string' ? code : '',
    status: typeof statusCode === 'number' ? statusCode : 500,
  };
}
