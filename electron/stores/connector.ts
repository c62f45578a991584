/** What the connectors have in common. A connector only translates; `shared/domain/stores/` decides. */
import { z } from 'zod';
import type { Listing } from '#shared/contract/listings.ts';
import type { StoreConnection } from '#shared/contract/stores.ts';
import { Price } from '#shared/domain/quantities.ts';
import { MAX_TEXT, type StoreOrder } from '#shared/domain/stores/schema.ts';
import { toLineOfText } from '#shared/domain/stores/values.ts';
import { MINUTE_MS, SECOND_MS } from '#shared/lib/time.ts';
import { DeliveryError, toDeliveryError } from '../notifications/sender.ts';
import { sleep } from '../platform/deadline.ts';
import { readJson } from '../platform/json.ts';
import type { HttpClient, HttpResponse } from '../printers/drivers/http.ts';
import type { Pages } from './paging.ts';

/** Its orders have yet to be `admitted`. Pass a rejection to `toDeliveryError`. An order that cannot be translated is no error, but `unreadable`. */
export type Connector = Readonly<{
  /** How far back the store shows orders, if it hides older ones. */
  historyMs?: number;
  /** The orders that were modified after this time, in epoch milliseconds. None comes before an earlier one. */
  changedAfter: (time: number) => Pages;
  /** At least the orders that are paid and not shipped. */
  waiting: () => Pages;
  /** Returns `deleted` if the order is certainly gone, and null if the store does not show it. */
  find: (ref: string) => Promise<StoreOrder | 'deleted' | null>;
  /** All its products, including drafts. It rejects with `rejected` if the key may read only orders. */
  listings: () => Promise<Listing[]>;
  /** Adds a private note or a tag, unless the order has it. It never e-mails the buyer. */
  tell: (ref: string, text: string) => Promise<void>;
}>;

export type Connect = (send: HttpClient['request'], connection: StoreConnection) => Connector;

/** For a page of a hundred large orders. */
const MAX_BYTES = 16 * 1024 * 1024;
/** How often a request is sent while the store throttles. */
export const MAX_ATTEMPTS = 4;
const DEFAULT_WAIT_MS = 20 * SECOND_MS;

const retryAfterMs = ({ headers }: HttpResponse) => SECOND_MS * (Number(headers['retry-after']) || 0);

/** Waits out a short 429 once the store has answered. Starting afresh each time, a long list would never be read to its end. */
export function createSender(http: HttpClient): HttpClient['request'] {
  let hasAnswered = false;
  return async (method, path, request) => {
    for (let attempt = 1; ; attempt += 1) {
      const response = await http.request(method, path, { ...request, maxBytes: MAX_BYTES });
      const waitMs = retryAfterMs(response) || DEFAULT_WAIT_MS;
      hasAnswered ||= response.status !== 429;
      if (response.status !== 429 || !hasAnswered || waitMs > MINUTE_MS || attempt === MAX_ATTEMPTS)
        return response;
      await sleep(waitMs);
    }
  };
}

/** For `catch`. Returns the error if a single order can have caused it, and throws any other again. */
export function orderFault(cause: unknown): DeliveryError {
  const error = toDeliveryError(cause);
  if (['badResponse', 'notFound', 'timeout'].includes(error.problem.code)) return error;
  throw cause;
}

/** WordPress plugins may put a byte order mark before the JSON. Undefined if it is not JSON. */
export const jsonOf = ({ body }: HttpResponse): unknown => readJson(body.toString().trim());

/** @throws DeliveryError, which never quotes the answer, since that may have a buyer's details */
export function parse<T>(response: HttpResponse, schema: z.ZodType<T>): T {
  const { status } = response;
  const json = jsonOf(response);
  const result = status < 300 ? schema.safeParse(json) : undefined;
  if (result?.success) return result.data;
  const fail = (code: DeliveryError['problem']['code']) =>
    new DeliveryError(code, `HTTP ${status}`, retryAfterMs(response));
  if (status === 429) throw fail('rateLimited');
  if (status === 404) throw fail('notFound');
  if (status >= 300 && status < 400) throw fail('redirected');
  // A login page or a firewall says nothing about the key.
  throw fail((status === 401 || status === 403) && json !== undefined ? 'unauthorized' : 'badResponse');
}

export const clean = (text: string, max = MAX_TEXT): string => toLineOfText(text, max);

export const toCents = (amount: number): number | null => (amount >= 0 ? Math.round(amount * 100) : null);

/** Undefined if it is absent or unreadable. */
export const SignedCents = z
  .union([z.number(), z.string().min(1)])
  .transform((amount) => Math.round(Number(amount) * 100))
  .refine((cents) => Price.safeParse(Math.abs(cents)).success)
  .optional()
  .catch(undefined);

/** Of either sign, since stores give refunds as negative amounts. */
export const Cents = SignedCents.transform((cents) => cents && Math.abs(cents));
