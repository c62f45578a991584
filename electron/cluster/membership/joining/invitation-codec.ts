/** Binary encoding of a version 1 invitation's body, without length and checksum. */
import { isIPv4 } from 'node:net';
import { requiredLine } from '#shared/domain/text.ts';
import type { Address } from '../../transport/types.ts';
import { ANCHOR_BYTES } from './trust-anchor.ts';
import { SECRET_BYTES } from './secrets.ts';

const MAX_HINTS = 4;
/** The longest shop name, in UTF-8 bytes. Longer names are truncated, since they only need to be recognisable. */
const MAX_SHOP_BYTES = 32;
const ShopName = requiredLine(80);
const MAX_HOST_BYTES = 255;

export type InvitationContents = Readonly<{
  /** Trust anchor of the shop's CA (see `toAnchor`), base64url. */
  authority: string;
  /** `SECRET_BYTES` long. */
  secret: Uint8Array;
  /** Up to `MAX_HINTS` untrusted addresses of members. */
  addresses: readonly Address[];
  /** Display name, possibly truncated, or null if omitted. */
  shop: string | null;
}>;

const IPV4 = 4;
const NAMED = 0;

/** Throws RangeError if the anchor or secret has the wrong length, or a host is invalid. */
export function packContents({ authority, secret, addresses, shop }: InvitationContents): Buffer {
  const anchor = Buffer.from(authority, 'base64url');
  if (anchor.length !== ANCHOR_BYTES || secret.length !== SECRET_BYTES)
    throw new RangeError('The anchor and the secret must be 16 bytes each.');
  const hints = addresses.slice(0, MAX_HINTS);
  const name = truncate(shop ?? '');
  return Buffer.concat([
    anchor,
    secret,
    Buffer.from([hints.length]),
    ...hints.map(packAddress),
    Buffer.from([name.length]),
    name,
  ]);
}

/** Returns null if the bytes are malformed. */
export function unpackContents(bytes: Uint8Array): InvitationContents | null {
  const reader = new Reader(bytes);
  const anchor = reader.take(ANCHOR_BYTES);
  const secret = reader.take(SECRET_BYTES);
  const count = reader.byte();
  if (anchor === null || secret === null || count === null || count > MAX_HINTS) return null;
  const addresses: Address[] = [];
  for (let n = 0; n < count; n++) {
    const address = readAddress(reader);
    if (address === null) return null;
    addresses.push(address);
  }
  const name = readText(reader, MAX_SHOP_BYTES);
  if (name === null || !reader.isAtEnd) return null;
  // The name is untrusted input.
  const shop = ShopName.safeParse(name).data ?? null;
  return { authority: anchor.toString('base64url'), secret: new Uint8Array(secret), addresses, shop };
}

/** IPv4 takes four bytes. IPv6 addresses, which may have a zone, and host names are stored as text. */
function packAddress({ host, port }: Address): Buffer {
  const portBytes = Buffer.alloc(2);
  portBytes.writeUInt16BE(port);
  if (isIPv4(host)) return Buffer.concat([Buffer.from([IPV4, ...host.split('.').map(Number)]), portBytes]);
  const text = Buffer.from(host, 'utf8');
  if (text.length === 0 || text.length > MAX_HOST_BYTES) throw new RangeError('An address needs a host.');
  return Buffer.concat([Buffer.from([NAMED, text.length]), text, portBytes]);
}

function readAddress(reader: Reader): Address | null {
  const kind = reader.byte();
  const host =
    kind === IPV4
      ? (reader.take(4)?.join('.') ?? null)
      : kind === NAMED
        ? readText(reader, MAX_HOST_BYTES)
        : null;
  const portBytes = reader.take(2);
  if (host === null || host === '' || portBytes === null) return null;
  return { host, port: portBytes.readUInt16BE() };
}

function readText(reader: Reader, maxBytes: number): string | null {
  const length = reader.byte();
  if (length === null || length > maxBytes) return null;
  const bytes = reader.take(length);
  if (bytes === null) return null;
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Truncates to `MAX_SHOP_BYTES` without splitting a character. */
function truncate(text: string): Buffer {
  let result = '';
  for (const character of text.toWellFormed()) {
    if (Buffer.byteLength(result + character) > MAX_SHOP_BYTES) break;
    result += character;
  }
  return Buffer.from(result.trim(), 'utf8');
}

class Reader {
  readonly #bytes: Buffer;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = Buffer.from(bytes);
  }

  byte(): number | null {
    return this.take(1)?.[0] ?? null;
  }

  take(count: number): Buffer | null {
    if (this.#bytes.length - this.#offset < count) return null;
    this.#offset += count;
    return this.#bytes.subarray(this.#offset - count, this.#offset);
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }
}
