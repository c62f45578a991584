import { describe, expect, it } from 'vitest';
import { PacketReader } from './packet-reader.ts';
import { announcementPacket, foreignPacket, queryPacket } from './testing/packets.ts';

function setup() {
  const drops: string[] = [];
  const reader = new PacketReader((reason) => drops.push(reason));
  const read = (bytes: Buffer, port = 5353) => reader.read({ bytes, host: '10.0.0.2', port }, 0);
  return { drops, read };
}

describe('PacketReader', () => {
  it('parses our packets and ignores other services without counting a drop', () => {
    const { drops, read } = setup();
    expect(read(announcementPacket())?.answer).toHaveLength(3);
    expect(read(queryPacket())?.question).toHaveLength(1);
    expect(read(foreignPacket())).toBeNull();
    expect(drops).toEqual([]);
  });

  it('accepts responses only from port 5353 and queries from any port', () => {
    const { drops, read } = setup();
    expect(read(announcementPacket(), 40_000)).toBeNull();
    expect(drops).toEqual(['from another port']);
    expect(read(queryPacket(), 40_000)).not.toBeNull();
  });

  it('drops malformed and rate-limited datagrams and counts each by reason', () => {
    const { drops, read } = setup();
    expect(read(Buffer.alloc(3))).toBeNull();
    expect(read(announcementPacket().subarray(0, -1))).toBeNull();
    expect(drops).toEqual(['packet too short', 'record beyond the packet']);
    for (let n = 0; n < 100; n += 1) read(queryPacket());
    expect(drops.slice(2)).toEqual(Array.from({ length: 100 - 62 }, () => 'too many from one source'));
  });
});
