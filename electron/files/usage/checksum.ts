/** A 32-bit checksum in the manner of FNV-1a. SHA-256 of every command would make a scan half as long again. */

const SPACE = 32;
const SEMICOLON = 59;
const FNV_PRIME = 16_777_619;
/** The rest of a longer command is ignored. */
const MAX_COMMAND_BYTES = 256;

export const extendChecksum = (checksum: number, value: number): number =>
  Math.imul(checksum ^ value, FNV_PRIME);

/** The checksum of a command, without its comment and spaces. */
export function checksumOf(bytes: Uint8Array, start: number, end: number): number {
  const limit = Math.min(end, start + MAX_COMMAND_BYTES);
  let checksum = 0;
  for (let at = start; at < limit; at++) {
    const byte = bytes[at] ?? SEMICOLON;
    if (byte === SEMICOLON) break;
    if (byte > SPACE) checksum = extendChecksum(checksum, byte);
  }
  return checksum;
}
