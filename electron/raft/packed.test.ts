import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advanceCommit } from './commit.ts';
import { Log } from './log.ts';
import { Packed, PACKED_ENTRIES } from './packed.ts';
import type { Server } from './server.ts';
import type { Entry, Payload } from './types.ts';

const command = (data: string): Payload => ({ kind: 'command', data });
const entriesOf = (payloads: readonly Payload[]): Entry[] =>
  payloads.map((payload, n) => ({ index: n + 1, term: 1, payload }));
const NOBODY = { voters: [], outgoing: [], learners: [] };

describe('packed entries', () => {
  it('come back as they were', () => {
    const unit = fc.constantFrom('a', 'ü', '😀', '\ufeff', '\0', '\ud83d', '\ude00');
    fc.assert(
      fc.property(fc.array(fc.string({ unit, maxLength: 3 }), { minLength: 1, maxLength: 4 }), (texts) => {
        const entries = entriesOf(texts.map(command));
        const packed = Packed.of(entries);
        expect(entries.map(({ index }) => packed?.at(index))).toEqual(entries);
      }),
    );
  });

  it('are short commands of one term', () => {
    expect(Packed.of(entriesOf([command('a'), { kind: 'noop' }]))).toBeNull();
    expect(Packed.of(entriesOf([command('a'), command('a'.repeat(5_000))]))).toBeNull();
    const two = entriesOf([command('a'), command('b')]);
    expect(Packed.of(two.map((entry) => ({ ...entry, term: entry.index })))).toBeNull();
  });
});

describe('a log that packs what is applied', () => {
  it('keeps none of those entries, and all others', () => {
    const entries = entriesOf(Array.from({ length: 3 * PACKED_ENTRIES }, (_, n) => command(`${n}`)));
    const log = new Log(null, entries);
    log.pack(entries.length - 1);
    const kept = log.between(1, entries.length).filter((entry, n) => entry === entries[n]);
    expect(kept).toEqual(entries.slice(2 * PACKED_ENTRIES));
  });

  it('does so as more is committed, and with a long backlog little by little', () => {
    const entries = entriesOf(Array.from({ length: 1_000 }, (_, n) => command(`${n}`)));
    const log = new Log(null, entries);
    // All that committing asks of a follower.
    const server = { log, commit: 0, applied: 0, leading: null, effects: [] } as unknown as Server;
    const packedAfter = (commit: number) => {
      advanceCommit(server, commit);
      return log.between(1, entries.length).filter((entry, n) => entry !== entries[n]).length;
    };
    expect([990, 991, 992].map(packedAfter)).toEqual([0, 8 * PACKED_ENTRIES, 15 * PACKED_ENTRIES]);
  });

  it('reads as one that does not, whatever is added, cut off and compacted', () => {
    const kind = fc.constantFrom('add', 'add', 'apply', 'apply', 'elect', 'truncate', 'compact', 'reset');
    fc.assert(
      fc.property(fc.array(fc.tuple(kind, fc.nat(200)), { maxLength: 25, size: 'max' }), (steps) => {
        const [packing, plain] = [new Log(null, []), new Log(null, [])];
        let [term, applied] = [1, 0];
        for (const [step, n] of steps) {
          if (step === 'elect') term += 1;
          if (step === 'apply') packing.pack((applied = Math.min(applied + n, plain.lastIndex)));
          if (step === 'reset') applied += n;
          const covered = { index: applied, term: plain.termAt(applied) ?? term, configuration: NOBODY };
          const added = Array.from({ length: n }, (_, i) => plain.lastIndex + 1 + i).map((index) => ({
            ...{ index, term },
            payload: command(`${index} of ${term}`),
          }));
          for (const log of [packing, plain]) {
            if (step === 'add') log.append(added);
            if (step === 'truncate') log.truncateFrom(applied + 1 + n);
            if (step === 'compact')
              log.compact(covered, log.backFrom(covered.index, { entries: n, bytes: 10_000 }));
            if (step === 'reset') log.reset(covered);
          }
          const read = (log: Log) => [
            log.between(log.firstIndex, log.lastIndex),
            log.upTo(log.firstIndex + n, 30 * n),
            [log.termAt(n), log.lastTerm, log.lastAtMost(log.lastIndex, term - 1)],
          ];
          expect(read(packing)).toEqual(read(plain));
        }
      }),
    );
  });
});
