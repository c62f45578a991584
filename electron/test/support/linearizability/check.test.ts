import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkLinearizability } from './check.ts';
import { type Operation, Recorder } from './history.ts';
import { REGISTERS, type RegisterInput, type RegisterOutput } from './model.ts';

type Op = Operation<RegisterInput, RegisterOutput>;

let client = 0;
const write = (value: string, called: number, returned: number, name = 'x'): Op => ({
  client: (client += 1),
  input: { kind: 'write', name, value },
  output: returned === Infinity ? null : { value: null },
  called,
  returned,
});
const read = (value: string | null, called: number, returned: number, name = 'x'): Op => ({
  client: (client += 1),
  input: { kind: 'read', name },
  output: { value },
  called,
  returned,
});
const kindOf = (...history: Op[]) => checkLinearizability(REGISTERS, history).kind;

describe('a history is linearizable', () => {
  it('if it is empty', () => expect(kindOf()).toBe('linearizable'));

  it('if it is sequential', () =>
    expect(kindOf(write('a', 0, 1), read('a', 2, 3), write('b', 4, 5), read('b', 6, 7))).toBe(
      'linearizable',
    ));

  it('if a read concurrent with a write sees either value', () => {
    expect(kindOf(write('a', 0, 1), write('b', 2, 9), read('a', 3, 4))).toBe('linearizable');
    expect(kindOf(write('a', 0, 1), write('b', 2, 9), read('b', 3, 4))).toBe('linearizable');
  });

  it('if concurrent writes are seen in one order', () =>
    expect(kindOf(write('a', 0, 9), write('b', 0, 9), read('a', 10, 11))).toBe('linearizable'));

  it('if an unacknowledged write is seen late or never', () => {
    expect(kindOf(write('a', 0, Infinity), read(null, 1, 2), read('a', 50, 60))).toBe('linearizable');
    expect(kindOf(write('a', 0, Infinity), read(null, 50, 60))).toBe('linearizable');
  });

  it('if each register is linearizable on its own', () =>
    expect(kindOf(write('a', 0, 1, 'x'), read(null, 2, 3, 'y'))).toBe('linearizable'));
});

describe('a history is a violation', () => {
  it('if a read misses an acknowledged write', () => {
    const stale = read(null, 2, 3);
    const verdict = checkLinearizability(REGISTERS, [write('a', 0, 1), stale]);
    expect(verdict).toMatchObject({ kind: 'violation', partition: 'x', stuck: stale });
  });

  it('if an observed value disappears', () =>
    expect(kindOf(write('a', 0, 9), read('a', 1, 2), read(null, 3, 4))).toBe('violation'));

  it('if readers see two writes in different orders', () =>
    expect(
      kindOf(
        write('a', 0, 1),
        write('b', 2, 20),
        write('c', 2, 20),
        read('b', 3, 4),
        read('c', 5, 6),
        read('b', 7, 8),
      ),
    ).toBe('violation'));

  it('if a value is read that was never written', () =>
    expect(kindOf(write('a', 0, 1), read('z', 2, 3))).toBe('violation'));

  it('if an unacknowledged write is seen and then disappears', () =>
    expect(kindOf(write('a', 0, Infinity), read('a', 1, 2), read(null, 3, 4))).toBe('violation'));

  it('if an unacknowledged write is seen before it was called', () =>
    expect(kindOf(read('a', 0, 1), write('a', 2, Infinity))).toBe('violation'));
});

it('returns undecided when the search budget runs out', () => {
  const writes = Array.from({ length: 12 }, (_, n) => write(`${n}`, 0, 100));
  expect(checkLinearizability(REGISTERS, [...writes, read('z', 101, 102)], 50).kind).toBe('undecided');
});

/** Brute-force reference that tries every order. */
function isLinearizable(history: readonly Op[], state: string | null = null): boolean {
  if (history.every(({ returned }) => returned === Infinity)) return true;
  return history.some((operation, n) => {
    if (history.some(({ returned }) => returned < operation.called)) return false;
    const next = REGISTERS.step(state, operation.input, operation.output);
    return next !== null && isLinearizable(history.toSpliced(n, 1), next.state);
  });
}

const value = fc.constantFrom('a', 'b', null);
const operation = fc
  .tuple(fc.boolean(), value, fc.nat(12), fc.integer({ min: 1, max: 6 }), fc.nat(9))
  .map(([writes, seen, called, duration, roll]): Op => {
    if (!writes) return read(seen, called, called + duration);
    return write(seen ?? 'c', called, roll === 0 ? Infinity : called + duration);
  });

it('agrees with a brute-force search', async () => {
  const seen = { linearizable: 0, violation: 0, undecided: 0 };
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 6 }), (history) => {
      const { kind } = checkLinearizability(REGISTERS, history);
      seen[kind] += 1;
      expect(kind).toBe(isLinearizable(history) ? 'linearizable' : 'violation');
    }),
    { numRuns: 3_000 },
  );
  // Both verdicts occurred often enough.
  expect(Math.min(seen.linearizable, seen.violation)).toBeGreaterThan(200);
});

it('checks 2,000 operations by ten clients in time, with and without a stale read', () => {
  const history = concurrentHistory(2_000);
  expect(checkLinearizability(REGISTERS, history).kind).toBe('linearizable');
  const last = history.at(-1)!;
  const stale = read('never', last.returned + 1, last.returned + 2);
  expect(checkLinearizability(REGISTERS, [...history, stale]).kind).toBe('violation');
});

/** Ten clients on one register. Each operation takes effect halfway through. */
function concurrentHistory(size: number): Op[] {
  let current: string | null = null;
  return Array.from({ length: size }, (_, n) => {
    const half = 1 + ((n * 7) % 5);
    if (n % 3 === 0) {
      current = `v${n}`;
      return write(current, n - half + 0.5, n + half);
    }
    return read(current, n - half + 0.5, n + half);
  });
}

describe('Recorder', () => {
  it('keeps completed and unknown operations and omits failed ones', () => {
    let now = 0;
    const recorder = new Recorder<RegisterInput, RegisterOutput>(() => (now += 1));
    const input: RegisterInput = { kind: 'read', name: 'x' };
    const a = recorder.call(1, input);
    const b = recorder.call(2, input);
    const c = recorder.call(3, input);
    b.markUnknown();
    c.failed();
    a.returns({ value: null });
    expect(recorder.history).toEqual([
      { client: 2, input, output: null, called: 2, returned: Infinity },
      { client: 1, input, output: { value: null }, called: 1, returned: 4 },
    ]);
  });
});
