/** Snapshots are checked in the short way where their lines allow it, and come to the same as in the long one. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../../shared/testing/depth.ts';
import { canonical } from '../../shared/domain/canonical.ts';
import { commandLogs } from '../../shared/domain/testing/commands.ts';
import { StateError } from './errors.ts';
import { keyItem } from './keys.ts';
import { Machine } from './machine.ts';
import { isPlainRow, plainItem, plainKey } from './plain-lines.ts';
import { parseRecord } from './records.ts';
import { type KnownSegments, noteLoaded, Recount } from './recount.ts';
import { rowItem } from './row-digest.ts';
import { bodiesOf, logOf } from './testing/logs.ts';
import { addPrinter } from './testing/workplace.ts';

function recordsOf(bodies: Parameters<typeof logOf>[0]): string[] {
  const machine = new Machine();
  for (const entry of logOf(bodies)) machine.apply(entry);
  return [...machine.freeze().records];
}

function count(lines: readonly string[], known: KnownSegments = new Map()): void {
  const recount = new Recount(known);
  for (const line of lines) recount.take(line);
  recount.assertWhole();
}

describe('a line that is plain', () => {
  it('is counted as it is when it is read, and most rows and keys are plain', () => {
    const seen = { plain: 0, other: 0 };
    fc.assert(
      fc.property(commandLogs, (commands) => {
        for (const line of recordsOf(bodiesOf(commands)).slice(1)) {
          const item = plainItem(line);
          const record = parseRecord(line, false);
          expect(parseRecord(line, isPlainRow(line))).toEqual(record);
          if (record.kind === 'row' && record.change.entity !== null) {
            seen[item === null ? 'other' : 'plain'] += 1;
            if (item !== null) expect(rowItem(record.change.table, record.change.entity)).toBe(item);
          } else if (record.kind === 'key') {
            const { key, age } = record.value;
            if (item !== null) expect(plainKey(line)).toEqual({ key, age, item: keyItem(record.value) });
          } else expect(item).toBeNull();
        }
      }),
      { numRuns: fuzzRuns(40) },
    );
    expect(seen.plain).toBeGreaterThan(seen.other);
  });

  it('is none that its schema refuses', () => {
    const row = { id: 'x', next: 7 };
    const line = (value: object) => canonical(['counters', value]);
    expect(isPlainRow(line(row))).toBe(true);
    const wrong = [{ id: 'x' }, { next: 7 }, { ...row, next: -1 }, { ...row, next: 1.5 }, { ...row, id: 7 }];
    for (const value of [...wrong, { ...row, next: null }, { ...row, more: 1 }, {}]) {
      expect(isPlainRow(line(value))).toBe(false);
      expect(() => parseRecord(line(value))).toThrow(StateError);
    }
    for (const text of [
      '["counters",{"id":"x","next":7,}]',
      '["counters",{"id":"x""next":7}]',
      '["planets",{}]',
      // JSON has these in a text as escapes only.
      ...['\u0000', '\t', '\u001f'].map((control) => `["counters",{"id":"x${control}","next":7}]`),
    ]) {
      expect(isPlainRow(text)).toBe(false);
      expect(() => parseRecord(text)).toThrow(StateError);
    }
  });
});

describe('a segment that was checked before', () => {
  const bodies = bodiesOf(Array.from({ length: 900 }, (_, n) => addPrinter(`model ${n}`)));

  it('is known again, and still has to stand where it belongs', () => {
    const lines = recordsOf(bodies);
    const known: KnownSegments = new Map();
    count(lines, known);
    expect(known.size).toBe(2);
    count(lines, known);
    const [one = 0, other = 0] = lines.flatMap((line, n) => (line.startsWith('["segment"') ? [n] : []));
    const turned = lines.with(one, lines[other] ?? '').with(other, lines[one] ?? '');
    expect(() => count(turned, known)).toThrow(StateError);
    expect(() => count(lines.toSpliced(other, 1), known)).toThrow(StateError);
  });

  it.each(['written', 'loaded'])(
    'is checked anew where a single letter of it is another than was %s',
    (how) => {
      const lines = recordsOf(bodies);
      const known: KnownSegments = new Map();
      if (how === 'written') count(lines, known);
      else for (const line of lines) noteLoaded(known, line);
      const changed = lines.map((line) =>
        line.replace(/("bytes":".{40})./, (_, start: string) => `${start}!`),
      );
      expect(() => count(changed, known)).toThrow(StateError);
    },
  );
});
