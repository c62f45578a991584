/** Converts an announcement to and from a TXT record (RFC 6763 §6). Pure. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { MAX_LABEL, SERVICE } from './dns.ts';
import type { Announcement } from './types.ts';

/** UTF-8 length limit for display names. With its key, a name stays short enough for dns-js. */
const MAX_NAME_BYTES = 128;
const MAX_ID = 64;
/** Further strings in a record are ignored. */
const MAX_TXT_STRINGS = 16;

export type TxtRecord = Readonly<Record<string, string>>;

const controls = /[\p{Cc}\u2028\u2029]/u;
/** Also matches bidi controls, which would reorder neighbouring text on screen. */
const unwanted = /[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;

const Id = z
  .string()
  .min(1)
  .max(MAX_ID)
  .refine((id) => !controls.test(id) && Buffer.byteLength(id) <= MAX_NAME_BYTES);

const AnnouncementSchema = z.object({
  v: z.literal('1'),
  node: Id,
  cluster: z.union([z.literal(''), Id]),
  shop: z.string().default(''),
  name: z.string(),
  port: z.int().min(1).max(65_535),
});

/** Builds the TXT record, or returns null if peers would reject the announcement. */
export function toTxtRecord(announcement: Announcement): TxtRecord | null {
  const { clusterId, node, port } = announcement;
  const shop = sanitiseName(announcement.shop);
  const texts = { v: '1', node, cluster: clusterId ?? '', shop, name: sanitiseName(announcement.name) };
  return AnnouncementSchema.safeParse({ ...texts, port }).success ? texts : null;
}

/** Returns the DNS-SD instance name: the node ID, or its hash if the ID is not a valid label. */
export function instanceName(node: string): string {
  const isLabel = node.length <= MAX_LABEL && /^[a-z0-9-]+$/i.test(node);
  return isLabel ? node : createHash('sha256').update(node).digest('hex').slice(0, 32);
}

export type ParsedAnnouncement = Readonly<{
  announcement: Announcement;
  /** Whether a name was truncated or had characters removed. */
  wasCleaned: boolean;
}>;

/**
 * Returns the announcement in an instance's records, or null if it is invalid.
 * @param fullname fully qualified instance name
 */
export function parseTxtRecord(
  fullname: string,
  port: number,
  texts: readonly string[],
): ParsedAnnouncement | null {
  const pairs = texts.slice(0, MAX_TXT_STRINGS).map((text): [string, string] => {
    const at = text.indexOf('=');
    return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
  });
  // The first occurrence of a key wins (RFC 6763 §6.4).
  const parsed = AnnouncementSchema.safeParse({ ...Object.fromEntries(pairs.reverse()), port });
  if (!parsed.success) return null;
  const { node, cluster, ...names } = parsed.data;
  if (fullname !== `${instanceName(node)}.${SERVICE}`) return null;
  const shop = sanitiseName(names.shop);
  const name = sanitiseName(names.name);
  return {
    announcement: { clusterId: cluster === '' ? null : cluster, shop, node, name, port },
    wasCleaned: shop !== names.shop || name !== names.name,
  };
}

/** Strips control characters and truncates to `MAX_NAME_BYTES`. */
function sanitiseName(text: string): string {
  let result = '';
  let bytes = 0;
  // Slice first to bound the work on very long input.
  for (const character of text.slice(0, 8 * MAX_NAME_BYTES).replace(unwanted, '')) {
    bytes += Buffer.byteLength(character);
    if (bytes > MAX_NAME_BYTES) break;
    result += character;
  }
  return result;
}
