import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { H264Error } from './h264/bit-reader.ts';
import { decodeKeyframe } from './h264/keyframe.ts';
import { KeyframeCollector } from './rtp.ts';
import { PICTURE, rtpPacket, SEQUENCE, SLICE } from './testing/rtsp-server.ts';

const KEYFRAME = [SEQUENCE, PICTURE, SLICE];
const PREDICTED = Buffer.of(0x41, 0x9a, 1);
const SETS = Buffer.concat([
  Buffer.of(24),
  ...[SEQUENCE, PICTURE].flatMap((set) => [Buffer.of(0, set.length), set]),
]);
const FRAGMENTS = [
  [0x85, 1, 20],
  [0x05, 20, 40],
  [0x45, 40, undefined],
].map(([flags = 0, from, to]) => Buffer.concat([Buffer.of(0x7c, flags), SLICE.subarray(from, to)]));

function collect(packets: readonly Buffer[]) {
  const collector = new KeyframeCollector([]);
  return packets.map((packet) => collector.addPacket(packet)).filter((keyframe) => keyframe !== null);
}

it.each([
  ['by the marker', true, []],
  ['without markers', false, [PREDICTED]],
])('finds the end of a keyframe %s', (_, marks, after) => {
  const payloads = [FRAGMENTS[2]!, PREDICTED, SETS, ...FRAGMENTS, ...after];
  expect(
    collect(payloads.map((payload, n) => rtpPacket((65_533 + n) % 65_536, payload, marks && n === 5))),
  ).toEqual([KEYFRAME]);
});

it('drops a keyframe of which a packet is lost', () => {
  const packets = [SETS, ...FRAGMENTS, ...FRAGMENTS].map((payload, n) => rtpPacket(n, payload, n % 3 === 0));
  expect(collect(packets.toSpliced(2, 1))).toEqual([KEYFRAME]);
});

it('skips header extensions and padding', () => {
  const packet = rtpPacket(
    1,
    Buffer.concat([Buffer.of(0xab, 0xac, 0, 1, 9, 9, 9, 9), SLICE, Buffer.of(0, 0, 3)]),
  );
  expect(collect([rtpPacket(0, SETS), packet.fill(0xb0, 0, 1)])).toEqual([KEYFRAME]);
});

it('decodes a damaged keyframe or refuses it, and does nothing else', async () => {
  const damage = fc.tuple(fc.nat(2), fc.nat(), fc.nat(255));
  await fc.assert(
    fc.property(fc.array(damage, { minLength: 1, maxLength: 4 }), (changes) => {
      const units = KEYFRAME.map((unit) => Buffer.from(unit));
      for (const [index, at, value] of changes) units[index]![1 + (at % (units[index]!.length - 1))] = value;
      try {
        decodeKeyframe(units);
      } catch (error) {
        expect(error).toBeInstanceOf(H264Error);
      }
    }),
    { numRuns: 200 },
  );
});
