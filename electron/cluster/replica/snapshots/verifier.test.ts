import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { StateError } from '../errors.ts';
import { StateMachine } from '../state-machine/state-machine.ts';
import { parseRecord } from './records.ts';
import { type KnownSegments, markLoaded, SnapshotVerifier } from './verifier.ts';
import { bodiesOf, logOf } from '../testing/logs.ts';
import { addPrinter } from '../testing/node.ts';

function recordsOf(bodies: Parameters<typeof logOf>[0]): string[] {
  const machine = new StateMachine();
  for (const entry of logOf(bodies)) machine.apply(entry);
  return [...machine.freeze().records];
}

function verify(lines: readonly string[], known: KnownSegments = new Map()): void {
  const verifier = new SnapshotVerifier(known);
  for (const line of lines) verifier.add(line);
  verifier.assertValid();
}

describe('snapshot verification', () => {
  it('accepts the snapshot of any state', async () => {
    await fc.assert(
      fc.property(commandLogs, (commands) => {
        expect(() => verify(recordsOf(bodiesOf(commands)))).not.toThrow();
      }),
      { numRuns: fuzzRuns(40) },
    );
  });

  it('rejects malformed rows', () => {
    const row = { id: 'x', next: 7 };
    const line = (value: object) => canonical(['counters', value]);
    expect(parseRecord(line(row))).toMatchObject({ kind: 'row', change: { entity: row } });
    const wrong = [{ id: 'x' }, { next: 7 }, { ...row, next: -1 }, { ...row, next: 1.5 }, { ...row, id: 7 }];
    for (const value of [...wrong, { ...row, next: null }, { ...row, more: 1 }, {}])
      expect(() => parseRecord(line(value))).toThrow(StateError);
    for (const text of ['["counters",{"id":"x","next":7,}]', '["planets",{}]'])
      expect(() => parseRecord(text)).toThrow(StateError);
  });
});

describe('a previously verified segment', () => {
  const bodies = bodiesOf(Array.from({ length: 900 }, (_, n) => addPrinter(`model ${n}`)));

  it('is recognised but must still be in order', () => {
    const lines = recordsOf(bodies);
    const known: KnownSegments = new Map();
    verify(lines, known);
    expect(known.size).toBeGreaterThanOrEqual(2);
    verify(lines, known);
    const [first = 0, second = 0] = lines.flatMap((line, n) => (line.startsWith('["segment"') ? [n] : []));
    const swapped = lines.with(first, lines[second] ?? '').with(second, lines[first] ?? '');
    expect(() => verify(swapped, known)).toThrow(StateError);
    expect(() => verify(lines.toSpliced(second, 1), known)).toThrow(StateError);
  });

  it.each(['written', 'loaded'])('is verified again if one character differs from what was %s', (how) => {
    const lines = recordsOf(bodies);
    const known: KnownSegments = new Map();
    if (how === 'written') verify(lines, known);
    else for (const line of lines) markLoaded(known, line);
    const changed = lines.map((line) => line.replace(/("bytes":".{40})./, (_, start: string) => `${start}!`));
    expect(() => verify(changed, known)).toThrow(StateError);
  });
});
