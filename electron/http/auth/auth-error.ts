import { type AuthFailure, formatAuthError } from '#shared/contract/access.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { CHALLENGE, HttpError } from '../errors.ts';

/** @param status for a wrong credential */
export function authError({ error, retryAfterSeconds }: AuthFailure, status: 401 | 422 = 401): HttpError {
  const message = formatAuthError(ENGLISH, error);
  // The credential is right, so a client must not be told to replace it.
  if (error === 'accessHeld') return new HttpError(403, message, {}, error);
  return retryAfterSeconds === undefined
    ? new HttpError(status, message, status === 401 ? CHALLENGE : {}, error)
    : new HttpError(429, message, { 'retry-after': String(retryAfterSeconds) }, error);
}
