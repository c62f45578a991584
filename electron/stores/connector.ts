/** What the connectors have in common. A connector only translates; `shared/domain/stores/` decides. */
import type { z } from 'zod';
import type { StoreConnection } from '#shared/contract/stores.ts';
import { MAX_TEXT, type StoreOrder } from '#shared/domain/stores/schema.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import { DeliveryError } from '../notifications/sender.ts';
import { readJson } from '../platform/json.ts';
import type { HttpClient, HttpResponse } from '../printers/drivers/http.ts';

type Pages = AsyncIterable<readonly StoreOrder[]>;

/** Pass a rejection to `toDeliveryError`. An order that cannot be translated is no error, but `unreadable`. */
export type Connector = Readonly<{
  /** The orders that were modified after this time, in epoch milliseconds. None comes before an earlier one. */
  changedAfter: (time: number) => Pages;
  /** At least the orders that are paid and not shipped. */
  waiting: () => Pages;
  /** Returns `deleted` if the order is certainly gone, and null if the store does not say. */
  find: (ref: string) => Promise<StoreOrder | 'deleted' | null>;
  /** Adds a private note or a tag, unless the order has it. It never e-mails the buyer. */
  tell: (ref: string, text: string) => Promise<void>;
}>;

export type Connect = (http: HttpClient, connection: StoreConnection) => Connector;

/** For a page of a hundred large orders. */
export const REQUEST = { maxBytes: 16 * 1024 * 1024 };

/** WordPress plugins may put a byte order mark before the JSON. Undefined if it is not JSON. */
export const jsonOf = ({ body }: HttpResponse): unknown => readJson(body.toString().trim());

/** @throws DeliveryError, which never quotes the answer, since that may have a buyer's details */
export function parse<T>(response: HttpResponse, schema: z.ZodType<T>): T {
  const { status, headers } = response;
  const json = jsonOf(response);
  const result = status < 300 ? schema.safeParse(json) : undefined;
  if (result?.success) return result.data;
  const fail = (code: DeliveryError['problem']['code']) =>
    new DeliveryError(code, `HTTP ${status}`, SECOND_MS * (Number(headers['retry-after']) || 0));
  if (status === 429) throw fail('rateLimited');
  if (status === 404) throw fail('notFound');
  if (status >= 300 && status < 400) throw fail('redirected');
  // A login page or a firewall says nothing about the key.
  throw fail((status === 401 || status === 403) && json !== undefined ? 'unauthorized' : 'badResponse');
}

/** Makes a store's text fit `line`. */
export const clean = (text: string, max = MAX_TEXT): string =>
  text
    .replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .slice(0, max)
    .toWellFormed()
    .trim();

export const toCents = (amount: number): number | null => (amount >= 0 ? Math.round(amount * 100) : null);
