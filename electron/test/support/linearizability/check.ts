/**
 * Checks whether a history is linearizable: whether each operation can take effect at one instant between its
 * call and return, consistent with all results. Uses Wing and Gong's search (J. Parallel Distrib. Comput.
 * 1993) with Lowe's memoisation (Concurrency Computat. 2017) per partition, like Porcupine.
 */
import type { Operation } from './history.ts';
import type { Model, Partition } from './model.ts';

export type Verdict<Input, Output> =
  | Readonly<{ kind: 'linearizable' }>
  | Readonly<{
      kind: 'violation';
      partition: string;
      /** The longest valid order found. */
      order: Partition<Input, Output>;
      /** A completed operation that cannot follow `order`. */
      stuck: Operation<Input, Output>;
    }>
  /** The step budget ran out. */
  | Readonly<{ kind: 'undecided'; partition: string }>;

/** Default step budget per partition. */
const MAX_STEPS = 5_000_000;

export function checkLinearizability<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  steps = MAX_STEPS,
): Verdict<Input, Output> {
  for (const [partition, part] of partitions(model, history)) {
    const verdict = search(model, part, steps);
    if (verdict === 'linearizable') continue;
    if (verdict === 'undecided') return { kind: 'undecided', partition };
    return { kind: 'violation', partition, ...verdict };
  }
  return { kind: 'linearizable' };
}

function partitions<State, Input, Output>(
  { partition }: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
): ReadonlyMap<string, Operation<Input, Output>[]> {
  const parts = new Map<string, Operation<Input, Output>[]>();
  for (const operation of history) {
    const name = partition(operation.input);
    const part = parts.get(name);
    if (part === undefined) parts.set(name, [operation]);
    else part.push(operation);
  }
  return parts;
}

/**
 * A call or return in a time-ordered linked list, from which operations are removed and restored when
 * backtracking.
 */
type Event = {
  readonly operation: number;
  readonly isCall: boolean;
  /** For a call, its return event. */
  match: Event | null;
  previous: Event;
  next: Event | null;
};

type Counterexample<Input, Output> = Readonly<{
  order: Partition<Input, Output>;
  stuck: Operation<Input, Output>;
}>;

function search<State, Input, Output>(
  model: Model<State, Input, Output>,
  part: Partition<Input, Output>,
  steps: number,
): 'linearizable' | 'undecided' | Counterexample<Input, Output> {
  const head = buildEventList(part);
  const linearized = new BitSet(part.length);
  const visited = new Set<string>();
  const order: { call: Event; before: State }[] = [];
  let longest: Counterexample<Input, Output> | null = null;
  let state = model.initial;
  let event = head.next;
  for (let step = 0; ; step += 1) {
    // Only operations that never returned remain, and they may have had no effect.
    if (event === null || !hasReturn(head.next, part)) return 'linearizable';
    if (step >= steps) return 'undecided';
    const operation = at(part, event.operation);
    if (event.isCall) {
      const next = model.step(state, operation.input, operation.output);
      if (next !== null) {
        linearized.add(event.operation);
        const key = `${linearized.key()} ${model.key(next.state)}`;
        if (!visited.has(key)) {
          visited.add(key);
          order.push({ call: event, before: state });
          state = next.state;
          lift(event);
          event = head.next;
          continue;
        }
        linearized.remove(event.operation);
      }
      event = event.next;
      continue;
    }
    // No operation called before this return fits here, so backtrack.
    if (longest === null || order.length > longest.order.length) {
      longest = { order: order.map(({ call }) => at(part, call.operation)), stuck: operation };
    }
    const last = order.pop();
    if (last === undefined) return longest;
    state = last.before;
    linearized.remove(last.call.operation);
    unlift(last.call);
    event = last.call.next;
  }
}

function at<T>(list: readonly T[], index: number): T {
  const found = list[index];
  if (found === undefined) throw new RangeError(`No element at index ${index}.`);
  return found;
}

function buildEventList(part: Partition<unknown, unknown>): Event {
  const moments = part.flatMap(({ called, returned }, operation) => [
    { time: called, isCall: true, operation },
    { time: returned, isCall: false, operation },
  ]);
  // On a tie, calls sort first so that the operations count as concurrent.
  moments.sort((a, b) => (a.time === b.time ? Number(b.isCall) - Number(a.isCall) : a.time - b.time));
  const head = { operation: -1, isCall: false, match: null, next: null } as unknown as Event;
  head.previous = head;
  const calls = new Map<number, Event>();
  let previous = head;
  for (const { operation, isCall } of moments) {
    const event: Event = { operation, isCall, match: null, previous, next: null };
    previous.next = event;
    previous = event;
    if (isCall) calls.set(operation, event);
    else {
      const call = calls.get(operation);
      if (call !== undefined) call.match = event;
    }
  }
  return head;
}

function hasReturn(first: Event | null, part: Partition<unknown, unknown>): boolean {
  for (let event = first; event !== null; event = event.next) {
    if (!event.isCall) return at(part, event.operation).returned !== Infinity;
  }
  return false;
}

function lift(call: Event): void {
  for (const event of [call, call.match]) {
    if (event === null) continue;
    event.previous.next = event.next;
    if (event.next !== null) event.next.previous = event.previous;
  }
}

/** Reverses `lift`, using the pointers the events still hold. */
function unlift(call: Event): void {
  for (const event of [call.match, call]) {
    if (event === null) continue;
    event.previous.next = event;
    if (event.next !== null) event.next.previous = event;
  }
}

/** The set of linearized operations. */
class BitSet {
  readonly #words: Uint32Array;

  constructor(size: number) {
    this.#words = new Uint32Array(Math.ceil(size / 32));
  }

  add(operation: number): void {
    this.#words[operation >>> 5] = (this.#words[operation >>> 5] ?? 0) | (1 << (operation & 31));
  }

  remove(operation: number): void {
    this.#words[operation >>> 5] = (this.#words[operation >>> 5] ?? 0) & ~(1 << (operation & 31));
  }

  key(): string {
    return this.#words.join();
  }
}
