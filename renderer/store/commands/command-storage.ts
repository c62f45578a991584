/**
 * Helpers for persisting commands in `localStorage`, one key each. Entries are tagged with their shop so that
 * they are never retried in another.
 */
import { z } from 'zod';
import { type CommandInput, CommandSchema } from '#shared/domain/commands.ts';
import { DAY_MS } from '#shared/lib/time.ts';

/** Idempotency keys last a day. A later retry would apply the command again. */
export const MAX_RETRY_AGE_MS = DAY_MS / 2;
/** The largest entry, in characters. It fits any single form, but not a batch of hundreds of commands. */
const MAX_LENGTH = 32_768;

/** Validates without applying defaults, so that a retry is identical to the original. */
export const SentCommand = z.custom<CommandInput>((command) => CommandSchema.safeParse(command).success);

/** The shop id: empty on an unjoined workstation, absent if it was not yet known. */
export const ShopScoped = { shop: z.string().optional() };
export type ShopScoped = Readonly<{ shop?: string | undefined }>;

/** Returns the current shop id, or null if it is not yet known. */
export type GetShopId = () => string | null;

/** Whether an entry may be shown or retried in the current shop. */
export const belongsToShop = ({ shop }: ShopScoped, shopId: string | null): boolean =>
  shop === undefined || shop === shopId;

/** Returns the ids of the entries whose keys start with `prefix`. */
export function listStoredIds(storage: Storage, prefix: string): readonly string[] {
  const names = Array.from({ length: storage.length }, (_, n) => storage.key(n) ?? '');
  return names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
}

/** Returns the entry, or null if it is missing or invalid. */
export function readStored<T>(schema: z.ZodType<T>, storage: Storage | null, name: string): T | null {
  try {
    return schema.safeParse(JSON.parse(storage?.getItem(name) ?? '')).data ?? null;
  } catch {
    return null;
  }
}

/**
 * Stores an entry for the current shop. Returns false if it is too large or storage is unavailable or full.
 */
export function writeStored(
  storage: Storage | null,
  name: string,
  value: object,
  shopId: string | null,
): boolean {
  const text = JSON.stringify({ ...value, ...(shopId !== null && { shop: shopId }) });
  if (text.length > MAX_LENGTH) return false;
  try {
    storage?.setItem(name, text);
    return storage !== null;
  } catch (cause) {
    if (!(cause instanceof DOMException)) throw cause;
    // Quota exceeded. This window still has the value in memory.
    return false;
  }
}
