/** What the senders have in common. */
import { unescape } from 'node:querystring';
import type { Destination } from '#shared/contract/channels.ts';
import type { Picture } from '#shared/contract/print-files.ts';
import { type DeliveryProblem, isPartlyDelivered } from '#shared/domain/notifications/schema.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { isCertificateError, networkError } from '../printers/drivers/address.ts';
import type { Message } from './messages.ts';

export const TIMEOUT_MS = 15_000;

export type SenderOptions = Readonly<{
  destination: Destination;
  loopbackOnly: boolean;
  /** Aborting this signal closes the sender. */
  signal: AbortSignal;
}>;

/** A camera's photo or a plate's picture. */
export type Photo = Picture &
  Readonly<{
    /** The message has already gone out without it, so this one should make no sound. */
    isFollowUp: boolean;
    /** The time limit for sending the message with its photo. */
    timeoutMs: number;
  }>;

export const fileNameOf = ({ type }: Picture): string =>
  type.replace('image/', 'photo.').replace('jpeg', 'jpg');

/** Each method resolves once the target has acknowledged. Pass a rejection to `toDeliveryError`. */
export type Sender = Readonly<{
  /** How many messages each one counts as against the target's daily limit, if more than one. */
  recipients?: number;
  send: (message: Message, photo?: Photo) => Promise<void>;
  /** Publishes the retained topics that have changed. An empty value deletes a topic, and so does leaving it out. */
  publishState?: (topics: ReadonlyMap<string, string>) => Promise<void>;
}>;

export class DeliveryError extends Error {
  override readonly name = 'DeliveryError';
  readonly problem: DeliveryProblem;
  /** How long the target asked us to wait. */
  readonly retryAfterMs: number;

  constructor(code: DeliveryProblem['code'], detail = '', retryAfterMs = 0) {
    super(code);
    this.problem = { code, detail };
    this.retryAfterMs = retryAfterMs;
  }
}

/** Resolves once a message has reached anyone, with the reason if it has not reached everyone. */
export const delivered = (sending: Promise<void>): Promise<DeliveryProblem | null> =>
  sending.then(
    () => null,
    (cause: unknown) => {
      if (cause instanceof DeliveryError && isPartlyDelivered(cause.problem)) return cause.problem;
      throw cause;
    },
  );

const FIRST_RETRY_MS = 1_000;
const MAX_RETRY_AFTER_MS = HOUR_MS;

/**
 * Returns the wait before a retry. It doubles with each earlier failure up to `maxMs`, unless the target asks
 * for longer.
 */
export const retryDelayMs = ({ retryAfterMs }: DeliveryError, failures: number, maxMs: number): number =>
  Math.max(Math.min(FIRST_RETRY_MS * 2 ** failures, maxMs), Math.min(retryAfterMs, MAX_RETRY_AFTER_MS));

/** Keeps only an error's code, because its message may quote the address. */
export function toDeliveryError(error: unknown): DeliveryError {
  if (error instanceof DeliveryError) return error;
  const { code, detail } = networkError(error);
  if (code === 'timeout' || code === 'loopbackOnly' || code === 'badResponse')
    return new DeliveryError(code, detail);
  if (code === 'wrongKey') return new DeliveryError('unauthorized');
  return new DeliveryError(isCertificateError(error) ? 'certificate' : 'unreachable', detail);
}

/** Returns the login from the destination's fields, or else from its URL. A signing secret is never a password. */
export function loginOf({
  kind,
  url,
  username,
  secret,
}: Destination): { username: string; password: string } | null {
  if (username !== '' && kind !== 'webhook') return { username, password: secret };
  const parsed = new URL(url);
  return parsed.username === ''
    ? null
    : { username: unescape(parsed.username), password: unescape(parsed.password) };
}
