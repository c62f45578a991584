import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ByteQueue } from './byte-queue.ts';

/** A record of so many bytes comes, some of them larger than a block; or the oldest goes. */
const step = fc.oneof(fc.nat(9), fc.nat(40_000), fc.constant('shift' as const));
const told = (record: Buffer | undefined) => record && [record.length, record[0], record.at(-1)];

it('a queue of bytes is a list of records, and what was frozen stays as it was', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
      const queue = new ByteQueue();
      const all: Buffer[] = [];
      let first = 0;
      const frozen = steps.map((one) => {
        if (one === 'shift') {
          queue.shift();
          first = Math.min(first + 1, all.length);
        } else {
          queue.push(one).fill(all.length);
          all.push(Buffer.alloc(one, all.length));
        }
        expect([queue.size, queue.end]).toEqual([all.length - first, all.length]);
        expect(told(queue.oldest())).toEqual(told(all[first]));
        for (let at = 0; at <= all.length; at++)
          expect(told(queue.at(at))).toEqual(at < first ? undefined : told(all[at]));
        const holding = all.slice(first).filter((record) => record[0] === 2);
        expect(queue.holding(Buffer.of(2)).map(told)).toEqual(holding.map(told));
        return { is: queue.freeze(), was: all.slice(first) };
      });
      for (const { is, was } of frozen) expect(Array.from(is, told)).toEqual(was.map(told));
    }),
  );
});
