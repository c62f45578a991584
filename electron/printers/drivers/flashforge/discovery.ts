import type { Discovery } from '../discovery.ts';

export const DISCOVERY_PORT = 48_899;
const NAME_AT = 0;
const SERIAL_AT = 0x92;
/** The shortest answer that OrcaSlicer accepts. The 140 bytes of an older model have no serial number. */
const MIN_BYTES = 0xc4;

/** Reads a printer's answer to any datagram. Null unless it has a serial number. */
export function readAnnouncement(bytes: Buffer): Readonly<{ name: string; serial: string }> | null {
  const textAt = (start: number) => bytes.toString('utf8', start, start + 128).replace(/\0.*/s, '');
  const serial = textAt(SERIAL_AT).trim();
  return bytes.length >= MIN_BYTES && /^[\w-]{1,40}$/.test(serial) ? { name: textAt(NAME_AT), serial } : null;
}

function read(bytes: Buffer, sender: string) {
  const announcement = readAnnouncement(bytes);
  return announcement && { url: `http://${sender}`, ...announcement };
}

export const flashForgeDiscovery: Discovery = {
  udp: [
    { port: 19_000, group: '225.0.0.9', query: '', read },
    { port: DISCOVERY_PORT, query: '', read },
  ],
};
