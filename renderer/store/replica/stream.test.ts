import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { apply } from '#shared/domain/apply.ts';
import type { Change, Shop } from '#shared/domain/model.ts';
import { type Command, type CommandInput, CommandSchema } from '#shared/domain/commands.ts';
import { ShopTables, Tables } from '#shared/domain/state/tables.ts';
import { allRows } from '#shared/domain/testing/all-rows.ts';
import { metaOf } from '#shared/domain/testing/meta.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { aPrinter } from '../../test/support/records.ts';
import { AWAITING, reduceStream } from './stream.ts';
import type { Stream, StreamPush } from './stream.ts';
import { withChanges } from './tables.ts';

const put = (id: string): Change => ({ table: 'printers', id, entity: aPrinter({ id }) });
const state = (index: number, first: boolean, done: boolean, ...rows: Change[]): StreamPush => ({
  push: 'state',
  body: { index, first, done, rows },
});
const changes = (from: number, to: number, ...changed: Change[]): StreamPush => ({
  push: 'changes',
  body: { from, to, changes: changed },
});
const reset: StreamPush = { push: 'reset', body: { reason: 'behind' } };

/** Returns the kind of effect that each push produces. */
function effectsOf(...pushes: StreamPush[]) {
  let stream: Stream = AWAITING;
  return pushes.map((push) => {
    const step = reduceStream(stream, push);
    stream = step.stream;
    return step.effect.kind;
  });
}

describe('reduceStream', () => {
  it('emits nothing until the last state chunk arrives', () => {
    expect(effectsOf(state(7, true, false, put('a')), state(7, false, true, put('b')))).toEqual([
      'nothing',
      'state',
    ]);
  });

  it('accepts contiguous changes from the index of the state', () => {
    expect(effectsOf(state(7, true, true), changes(7, 9), changes(9, 10))).toEqual([
      'state',
      'changes',
      'changes',
    ]);
  });

  it('resubscribes on missing, duplicate or premature changes', () => {
    expect(effectsOf(state(7, true, true), changes(8, 9)).at(-1)).toBe('resubscribe');
    expect(effectsOf(state(7, true, true), changes(7, 8), changes(7, 8)).at(-1)).toBe('resubscribe');
    expect(effectsOf(state(7, true, false), changes(7, 8)).at(-1)).toBe('resubscribe');
  });

  it('resubscribes on mixed or trailing state chunks', () => {
    expect(effectsOf(state(7, true, false), state(8, false, true)).at(-1)).toBe('resubscribe');
    expect(effectsOf(state(7, true, true), state(7, false, true)).at(-1)).toBe('resubscribe');
  });

  it('resubscribes after a reset and ignores the rest of the old stream', () => {
    const after = effectsOf(
      state(7, true, true),
      reset,
      changes(7, 8),
      state(7, false, true),
      state(9, true, true),
    );
    expect(after).toEqual(['state', 'resubscribe', 'nothing', 'nothing', 'state']);
  });

  it('restarts on a first chunk in any phase', () => {
    const step = reduceStream(
      reduceStream(AWAITING, state(3, true, false, put('old'))).stream,
      state(5, true, true, put('new')),
    );
    expect(step.effect).toMatchObject({ kind: 'state', index: 5 });
    expect(step.effect.kind === 'state' && [...step.effect.tables.printers.keys()]).toEqual(['new']);
  });
});

describe('under arbitrary delivery faults', () => {
  type Event =
    | 'write'
    | 'deliver'
    | 'lose changes'
    | 'double changes'
    | 'cut'
    | 'reconnect'
    | Readonly<{ chunk: number }>;
  const event: fc.Arbitrary<Event> = fc.oneof(
    { weight: 6, arbitrary: fc.constant('write' as const) },
    { weight: 8, arbitrary: fc.constant('deliver' as const) },
    {
      weight: 2,
      arbitrary: fc.constantFrom<Event[]>('lose changes', 'double changes', 'cut', 'reconnect'),
    },
    { weight: 1, arbitrary: fc.record({ chunk: fc.integer({ min: 1, max: 5 }) }) },
  );

  it('matches the workstation at every index and converges on the latest', async () => {
    await fc.assert(
      fc.property(commandLogs, fc.array(event, { maxLength: 120, size: 'max' }), (commands, events) => {
        const source = new Source(commands);
        const page = new Page(() => source.subscribe());
        for (const next of events) {
          if (next === 'write') source.write();
          else if (next === 'deliver') page.receive(source.outbox.shift());
          else if (next === 'cut') source.cut();
          else if (next === 'reconnect') {
            source.outbox.length = 0;
            page.reconnect();
          } else if (typeof next === 'object') source.chunk = next.chunk;
          else injectFault(source.outbox, next);
          if (page.index !== null) expect(rowsOf(page.tables)).toEqual(rowsOf(source.at(page.index)));
        }
        while (source.outbox.length > 0) page.receive(source.outbox.shift());
        source.write();
        while (source.outbox.length > 0) page.receive(source.outbox.shift());
        // One more write exposes a gap at the very end.
        source.writeSomething();
        while (source.outbox.length > 0) page.receive(source.outbox.shift());
        expect(page.index).toBe(source.index);
        expect(rowsOf(page.tables)).toEqual(rowsOf(source.at(source.index)));
      }),
      { numRuns: fuzzRuns(200) },
    );
  });

  /** Drops or duplicates the next queued changes. */
  function injectFault(outbox: StreamPush[], fault: 'lose changes' | 'double changes') {
    const at = outbox.findIndex(({ push }) => push === 'changes');
    const found = outbox[at];
    if (found === undefined) return;
    outbox.splice(at, 1, ...(fault === 'lose changes' ? [] : [found, found]));
  }

  /** A fake workstation with its state at every index and a queue of pushes for one page. */
  class Source {
    readonly outbox: StreamPush[] = [];
    chunk = 2;
    private subscribed = false;
    private readonly whole = new Tables();
    private readonly states: Shop[] = [new ShopTables()];
    private readonly commands: Command[];

    constructor(commands: Iterable<Command>) {
      this.commands = [...commands];
    }
    get index() {
      return this.states.length - 1;
    }
    at(index: number): Shop {
      return this.states[index]!;
    }
    write() {
      const command = this.commands.shift();
      if (command) this.commit(command);
    }
    writeSomething() {
      this.commit({ type: 'printer.create', maker: 'Prusa', model: 'XL', note: '', id: undefined });
    }
    private commit(command: CommandInput) {
      const shop = this.at(this.index);
      const from = this.index;
      const applied = apply(this.whole, CommandSchema.parse(command), metaOf(from + 1));
      this.whole.commit(applied.changes, applied.appends);
      this.states.push(withChanges(shop, applied.changes));
      if (this.subscribed) this.outbox.push(changes(from, from + 1, ...applied.changes));
    }
    cut() {
      if (this.subscribed) this.outbox.push(reset);
      this.subscribed = false;
    }
    subscribe() {
      const rows = [...allRows(this.at(this.index))];
      let first = true;
      do {
        const part = rows.splice(0, this.chunk);
        this.outbox.push(state(this.index, first, rows.length === 0, ...part));
        first = false;
      } while (rows.length > 0);
      this.subscribed = true;
    }
  }

  /** A fake page that applies the effects of `reduceStream`. */
  class Page {
    tables: Shop = new Tables();
    /** Null unless the stream is live. */
    index: number | null = null;
    private stream: Stream = AWAITING;
    private readonly subscribe: () => void;

    constructor(subscribe: () => void) {
      this.subscribe = subscribe;
      this.reconnect();
    }
    reconnect() {
      this.stream = AWAITING;
      this.index = null;
      this.subscribe();
    }
    receive(push: StreamPush | undefined) {
      if (push === undefined) return;
      const step = reduceStream(this.stream, push);
      this.stream = step.stream;
      if (step.effect.kind === 'resubscribe') this.reconnect();
      if (step.effect.kind === 'state') this.tables = step.effect.tables;
      if (step.effect.kind === 'changes') this.tables = withChanges(this.tables, step.effect.changes);
      if (step.effect.kind === 'state' || step.effect.kind === 'changes') this.index = step.effect.index;
      if (this.stream.phase !== 'live') this.index = null;
    }
  }

  function rowsOf(shop: Shop) {
    return [...allRows(shop)].sort((a, b) => (`${a.table} ${a.id}` < `${b.table} ${b.id}` ? -1 : 1));
  }
});
