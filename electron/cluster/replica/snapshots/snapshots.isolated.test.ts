import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { commandLogs } from '#shared/domain/testing/commands.ts';
import { SnapshotTooLargeError } from '../../storage/errors.ts';
import { StateError } from '../errors.ts';
import type { Entry } from '../../raft/types.ts';
import { StateMachine } from '../state-machine/state-machine.ts';
import { verifySegment } from '../state-machine/segments.ts';
import { loadSnapshot, writeSnapshot } from './snapshots.ts';
import { Snapshotter } from './snapshotter.ts';
import { bodiesOf, logOf, stateOf } from '../testing/logs.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { addPrinter } from '../testing/node.ts';

vi.mock('../state-machine/segments.ts', { spy: true });

const always = () => true;

/** A storage whose snapshot holds these lines. */
function storageWith(lines: readonly string[]): MemoryStorage {
  const storage = new MemoryStorage();
  const meta = { index: 9, term: 1, configuration: { voters: ['a'], outgoing: [], learners: [] } };
  storage.snapshot = { meta, records: lines };
  return storage;
}

const lines = () => {
  const machine = new StateMachine();
  for (const entry of logOf([{ type: 'open', node: 'a', session: 'a:1' }])) machine.apply(entry);
  return [...machine.freeze().records];
};

function applyEntry(machine: StateMachine, snapshots: Snapshotter, entry: Entry): void {
  snapshots.applied({ commands: machine.apply(entry).commands, ms: 0, bytes: 0 });
}

describe('a snapshot', () => {
  it('plus the log tail gives the same state, digest and results as the full log', async () => {
    await fc.assert(
      fc.property(commandLogs, fc.nat(), async (commands, cut) => {
        const log = logOf(bodiesOf(commands));
        const whole = new StateMachine();
        const answers = log.map((entry) => whole.apply(entry));

        const at = (cut % log.length) + 1;
        const first = new StateMachine();
        const before = log.slice(0, at).map((entry) => first.apply(entry));
        const storage = new MemoryStorage();
        await writeSnapshot(storage, first.freeze(), always);
        const second = await loadSnapshot(storage, always);
        const after = log.slice(at).map((entry) => second!.apply(entry));

        expect([...before, ...after]).toEqual(answers);
        expect(stateOf(second!)).toEqual(stateOf(whole));
        expect(second!.digest).toBe(whole.digest);
      }),
      { numRuns: fuzzRuns(60) },
    );
  });

  it('is not committed if it fails verification, and the previous one is kept', async () => {
    await fc.assert(
      fc.property(commandLogs, fc.nat(), async (commands, which) => {
        const machine = new StateMachine();
        for (const entry of logOf(bodiesOf(commands))) machine.apply(entry);
        const { meta, records } = machine.freeze();
        const whole = [...records];
        const storage = storageWith(['before']);
        const left = 1 + (which % (whole.length - 1));
        const without = whole.filter((_, n) => n !== left);
        const twice = [...whole, whole[left] ?? ''];
        for (const wrong of [without, twice]) {
          await expect(writeSnapshot(storage, { meta, records: wrong }, always)).rejects.toThrow(StateError);
          expect(storage.snapshot?.records).toEqual(['before']);
        }
      }),
      { numRuns: fuzzRuns(40) },
    );
  });

  it('is rejected if any record is invalid', async () => {
    const [header, session] = lines();
    const wrong: string[][] = [
      [session!, header!],
      [header!, header!],
      [header!, '{"v":1}'],
      [header!, 'no JSON'],
      [header!, '["planets",{"id":"x"}]'],
      [header!, '["__proto__",{"id":"x"}]'],
      [header!, '["counters",{"id":"x","next":1,"more":1}]'],
      [header!, '["counters",{"id":"x","next":-1}]'],
      [header!, '["counters",{"id":"x"}]'],
      [header!.replace('"term":2', '"term":null')],
      // A record is missing or extra.
      [header!],
      [header!, session!, '["counters",{"id":"x","next":1}]'],
    ];
    for (const records of wrong)
      await expect(loadSnapshot(storageWith(records), always), records.join()).rejects.toThrow(StateError);
  });

  it('can be aborted between slices', async () => {
    const storage = new MemoryStorage();
    const machine = new StateMachine();
    for (const entry of logOf([])) machine.apply(entry);
    expect(await writeSnapshot(storage, machine.freeze(), () => false)).toBeNull();
    expect(storage.snapshot).toBeNull();
  });

  it('is taken at the command threshold, one at a time, and compacts the log', async () => {
    const storage = new MemoryStorage();
    const compacted: number[] = [];
    const thresholds = { snapshotCommands: 3, snapshotBytes: Infinity };
    const snapshots = new Snapshotter(storage, thresholds, 0, {
      compacted: ({ index }) => compacted.push(index),
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    const log = logOf(Array.from({ length: 8 }, (_, n) => ({ type: 'open', node: `${n}`, session: `${n}` })));
    for (const entry of log) {
      applyEntry(machine, snapshots, entry);
      snapshots.snapshotIfDue(machine);
    }
    await expect.poll(() => storage.dropped).toBe(3);
    snapshots.snapshotIfDue(machine);
    await expect.poll(() => storage.dropped).toBe(9);
    expect(compacted).toEqual([3, 9]);
    await snapshots.stop();
  });

  it('does not verify segments of the previous snapshot again, even after a restart', async () => {
    const storage = new MemoryStorage();
    const log = logOf(bodiesOf(Array.from({ length: 900 }, (_, n) => addPrinter(`model ${n}`))));
    const before = new StateMachine();
    for (const entry of log.slice(0, -1)) before.apply(entry);
    vi.mocked(verifySegment).mockClear();
    await writeSnapshot(storage, before.freeze(), always);
    expect(verifySegment).toHaveBeenCalled();
    vi.mocked(verifySegment).mockClear();

    const thresholds = { snapshotCommands: 1, snapshotBytes: Infinity };
    const snapshots = new Snapshotter(storage, thresholds, before.index, {
      compacted: () => undefined,
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = (await snapshots.load(before.freeze().meta, always))!;
    applyEntry(machine, snapshots, log.at(-1)!);
    snapshots.snapshotIfDue(machine);
    await expect.poll(() => storage.dropped).toBe(log.length);
    expect(verifySegment).not.toHaveBeenCalled();
  });

  it('is reported as dropped if the disk is full, and retried after another interval', async () => {
    const storage = new MemoryStorage();
    storage.failure = new SnapshotTooLargeError('The disk is full.');
    const events: (string | number)[] = [];
    const snapshots = new Snapshotter(storage, { snapshotCommands: 3, snapshotBytes: Infinity }, 0, {
      compacted: ({ index }) => events.push(index),
      dropped: (reason) => events.push(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    const log = logOf(Array.from({ length: 5 }, (_, n) => ({ type: 'open', node: `${n}`, session: `${n}` })));
    const apply = (entries: typeof log) => {
      for (const entry of entries) {
        applyEntry(machine, snapshots, entry);
        snapshots.snapshotIfDue(machine);
      }
    };
    apply(log.slice(0, 3));
    await expect.poll(() => events).toEqual(['no room for a snapshot']);
    storage.failure = null;
    apply(log.slice(3));
    await expect.poll(() => events).toEqual(['no room for a snapshot', 6]);
  });

  it('is taken at a tenth of the command threshold when idle', async () => {
    const storage = new MemoryStorage();
    const thresholds = { snapshotCommands: 30, snapshotBytes: Infinity };
    const snapshots = new Snapshotter(storage, thresholds, 0, {
      compacted: () => undefined,
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    const [first, second, third] = logOf([
      { type: 'open', node: 'a', session: 'a' },
      { type: 'open', node: 'b', session: 'b' },
    ]);
    for (const entry of [first, second]) if (entry) applyEntry(machine, snapshots, entry);
    snapshots.snapshotIfDue(machine, 'idle');
    if (third) applyEntry(machine, snapshots, third);
    snapshots.snapshotIfDue(machine);
    expect(storage.snapshot).toBeNull();
    snapshots.snapshotIfDue(machine, 'idle');
    await expect.poll(() => storage.dropped).toBe(3);
    await snapshots.stop();
  });

  it('is taken earlier if commands are slow', async () => {
    const storage = new MemoryStorage();
    const snapshots = new Snapshotter(storage, { snapshotCommands: 1_000, snapshotBytes: Infinity }, 0, {
      compacted: () => undefined,
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    for (const entry of logOf([])) machine.apply(entry);
    const freeze = vi.spyOn(machine, 'freeze');
    for (const snapshotsTaken of [0, 1]) {
      snapshots.applied({ commands: 1, ms: 300, bytes: 1 });
      snapshots.snapshotIfDue(machine);
      expect(freeze).toHaveBeenCalledTimes(snapshotsTaken);
    }
    await snapshots.stop();
  });

  it('is taken earlier if entries are large', async () => {
    const storage = new MemoryStorage();
    const thresholds = { snapshotCommands: 1_000, snapshotBytes: 5_000 };
    const snapshots = new Snapshotter(storage, thresholds, 0, {
      compacted: () => undefined,
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    for (const entry of logOf([])) machine.apply(entry);
    for (const bytes of [4_000, 900]) {
      snapshots.applied({ commands: 1, ms: 0, bytes });
      snapshots.snapshotIfDue(machine);
    }
    expect(storage.snapshot).toBeNull();
    snapshots.applied({ commands: 1, ms: 0, bytes: 100 });
    snapshots.snapshotIfDue(machine);
    await expect.poll(() => storage.dropped).toBe(machine.index);
    await snapshots.stop();
  });

  it('of a large state waits until the log has grown by the size of the state', async () => {
    const storage = new MemoryStorage();
    const taken: number[] = [];
    const snapshots = new Snapshotter(storage, { snapshotCommands: 1_000, snapshotBytes: 1 }, 0, {
      compacted: ({ index }) => taken.push(index),
      dropped: (reason) => expect.fail(reason),
      failed: (cause) => expect.fail(String(cause)),
    });
    const machine = new StateMachine();
    for (const entry of logOf([])) machine.apply(entry);
    const write = (bytes: number) => {
      snapshots.applied({ commands: 1, ms: 0, bytes });
      snapshots.snapshotIfDue(machine);
    };
    write(1);
    await expect.poll(() => taken).toHaveLength(1);
    await turn();
    const size = (storage.snapshot?.records ?? []).join('').length;
    const freeze = vi.spyOn(machine, 'freeze');
    write(size - 1);
    expect(freeze).not.toHaveBeenCalled();
    write(1);
    await expect.poll(() => taken).toHaveLength(2);
    await snapshots.stop();
  });
});
