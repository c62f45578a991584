import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { canonical } from '#shared/domain/canonical.ts';
import { type Command, CommandSchema, type SingleCommand } from '#shared/domain/commands.ts';
import { TABLES } from '#shared/domain/model.ts';
import type { Entry } from '../../raft/types.ts';
import { hashOf, HashSum } from './digest.ts';
import {
  encodeEnvelope,
  type BootstrapRecord,
  isRosterCommand,
  type LogCommand,
  type Proposal,
} from './envelope.ts';
import { NewerEntryError } from '../errors.ts';
import { type ApplyResult, StateMachine } from './state-machine.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { ADMIN, PEOPLE, user, VIEWER } from '#shared/domain/testing/people.ts';
import { toProposal } from '../wire.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';

const bootstrap: BootstrapRecord = {
  clusterId: 'cluster-1',
  epoch: 0,
  shop: 'Test shop',
  authority: 'MII',
  members: [
    {
      id: 'a',
      name: 'Office',
      key: 'key-of-a-012345678',
      peerAddress: { host: '127.0.0.1', port: 7100 },
      http: null,
    },
  ],
};
const configuration = { voters: ['a'], outgoing: [], learners: [] };

/** A log with the bootstrap entry followed by these bodies, an hour apart. */
function logOf(bodies: readonly Proposal[]): Entry[] {
  return [
    { index: 1, term: 1, payload: { kind: 'configuration', configuration, data: JSON.stringify(bootstrap) } },
    { index: 2, term: 2, payload: { kind: 'noop' } },
    ...bodies.map((body, n): Entry => {
      const data = encodeEnvelope({ at: 1_000 * n, age: 3_600_000 * n, body });
      return { index: n + 3, term: 2, payload: { kind: 'command', data } };
    }),
  ];
}

const entryOf = (index: number, data: string): Entry => ({
  index,
  term: 2,
  payload: { kind: 'command', data },
});

function applyAll(machine: StateMachine, entries: readonly Entry[]): ApplyResult[] {
  return entries.map((entry) => machine.apply(entry));
}

/** Copies a state machine through its snapshot records. */
function throughSnapshot(machine: StateMachine): StateMachine {
  const records = [...machine.freeze().records];
  const copy = new StateMachine();
  for (const record of records) copy.restore(record);
  copy.finishRestore();
  return copy;
}

const state = (machine: StateMachine) =>
  [...machine.freeze().records].map((record) => canonical(JSON.parse(record))).sort();

/** Recomputes the digest from the state's records. */
function recomputeDigest(machine: StateMachine): string {
  const sum = new HashSum();
  const add = (item: string) => sum.add(hashOf(item));
  const positions = new Map<string, number>();
  for (const table of TABLES) for (const row of machine.shop[table].values()) add(canonical([table, row]));
  if (machine.bootstrap) add(canonical(['bootstrap', machine.bootstrap]));
  add(canonical(['roster', machine.roster]));
  for (const record of machine.freeze().records) {
    const [kind, value] = JSON.parse(record) as [string, never];
    if (kind === 'session') {
      const { id, node, low, usedAge, answers } = value as {
        id: string;
        node: string;
        low: number;
        usedAge: number;
        answers: [number, unknown][];
      };
      add(JSON.stringify(['session', id, node, low, usedAge]));
      for (const [seq, outcome] of answers) add(canonical(['answer', id, seq, outcome]));
    } else if (kind === 'segment') {
      const { archive, first, count, sha256, ids } = value as Record<string, unknown>;
      add(canonical(['segment', archive, first, count, sha256, ids]));
    } else if (kind === 'archived') {
      const { archive, line } = value as { archive: 'jobs'; line: string };
      const position = positions.get(archive) ?? 0;
      positions.set(archive, position + 1);
      add(`archived ${archive} ${position} ${line}`);
    } else if (kind === 'key') {
      const { key, command, age, answer } = value as {
        key: string;
        command: string;
        age: number;
        answer: unknown;
      };
      add(canonical(['key', key, command, age, answer]));
    }
  }
  return sum.toString();
}

const command: fc.Arbitrary<Command> = fc
  .oneof(
    fc.record({
      type: fc.constant('printer.create'),
      id: fc.constantFrom('p1', 'p2'),
      maker: fc.constant('Prusa'),
      model: fc.constantFrom('MK4', 'MINI'),
    }),
    fc.record({
      type: fc.constant('printer.edit'),
      id: fc.constantFrom('p1', 'p2'),
      note: fc.string({ maxLength: 5 }),
    }),
    fc.record({
      type: fc.constant('spool.create'),
      id: fc.constantFrom('s1', 's2'),
      filament: fc.constant({ product: { material: 'PLA', colour: 'Red' } }),
      totalMg: fc.constant(900),
      remainingMg: fc.integer({ min: 0, max: 900 }),
    }),
    fc.record({
      type: fc.constant('job.create'),
      printer: fc.constantFrom('p1', 'p2'),
      spool: fc.constantFrom('s1', 's2'),
      file: fc.constant('a.gcode'),
      weightMg: fc.integer({ min: 1, max: 400 }),
    }),
    fc.record({
      type: fc.constantFrom('job.start', 'job.finish', 'job.cancel'),
      id: fc.constantFrom('J-0001', 'J-0002'),
    }),
  )
  .map((input) => CommandSchema.safeParse(input))
  .filter((parsed) => parsed.success)
  .map((parsed) => parsed.data);

const rosterCommand: fc.Arbitrary<LogCommand> = fc.oneof(
  fc.record({
    type: fc.constant('roster.admit' as const),
    member: fc
      .constantFrom('b', 'c')
      .map((id) => ({ id, name: id, key: `key-of-${id}-012345678`, addresses: [] })),
    consent: fc.constant({ kind: 'approval' as const, by: 'a' }),
  }),
  fc.record({
    type: fc.constant('roster.rename' as const),
    id: fc.constantFrom('a', 'b'),
    name: fc.constantFrom('x', 'y'),
  }),
  fc.record({
    type: fc.constant('roster.remove' as const),
    id: fc.constantFrom('b', 'c'),
    reason: fc.constant('removed' as const),
  }),
);

const session = fc.constantFrom('a:1', 'a:2', 'b:1');
const body: fc.Arbitrary<Proposal> = fc.oneof(
  {
    weight: 1,
    arbitrary: session.map((id): Proposal => ({ type: 'open', node: id.slice(0, 1), session: id })),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      type: fc.constant('run' as const),
      session,
      seq: fc.integer({ min: 1, max: 15 }),
      low: fc.integer({ min: 1, max: 8 }),
      key: fc.option(fc.constantFrom('key-one1', 'key-two2'), { nil: undefined }),
      command: fc.oneof({ weight: 4, arbitrary: command }, { weight: 1, arbitrary: rosterCommand }),
    }),
  },
);
const bodies = fc
  .array(body, { maxLength: 60 })
  .map((tail): Proposal[] => [
    { type: 'open', node: 'a', session: 'a:1' },
    { type: 'open', node: 'b', session: 'b:1' },
    ...tail,
  ]);

const runEntry = (command: object) =>
  JSON.stringify({
    at: 0,
    age: 0,
    body: { type: 'run', session: 'a:1', seq: 1, low: 1, command },
  });

describe('StateMachine', () => {
  it('produces the same state, digest and results from a snapshot plus tail as from the full log', async () => {
    await fc.assert(
      fc.property(bodies, fc.nat(), (steps, cut) => {
        const log = logOf(steps);
        const whole = new StateMachine();
        const answers = applyAll(whole, log);

        const at = cut % (log.length + 1);
        const first = new StateMachine();
        const before = applyAll(first, log.slice(0, at));
        const second = at === 0 ? first : throughSnapshot(first);
        const after = applyAll(second, log.slice(at));

        expect([...before, ...after]).toEqual(answers);
        expect(state(second)).toEqual(state(whole));
        expect(second.digest).toBe(whole.digest);
      }),
      { numRuns: fuzzRuns(200) },
    );
  });

  it('prepares a large batch without side effects and reaches the same state', async () => {
    const create = CommandSchema.parse({ type: 'printer.create', id: 'p1', maker: 'Prusa', model: 'MK4' });
    const notes = Array.from({ length: 4 }, (_, n) => ({
      type: 'printer.edit',
      id: 'p1',
      note: `${n}`.padEnd(400, '.'),
    }));
    const large = (step: Proposal): Proposal => {
      if (step.type !== 'run' || isRosterCommand(step.command) || step.command.type === 'batch') return step;
      const commands = [...notes, step.command] as SingleCommand[];
      return { ...step, command: { type: 'batch', commands } };
    };
    const first: Proposal = { type: 'run', session: 'a:1', seq: 20, low: 1, command: create };
    await fc.assert(
      fc.property(bodies, ([openA, openB, ...steps]) => {
        const log = logOf([openA, openB, first, ...steps.map(large)] as Proposal[]);
        const plain = new StateMachine();
        const prepared = new StateMachine();
        for (const entry of log) {
          const { digest } = prepared;
          const steps = prepared.prepare(entry);
          while (steps.next().done !== true) expect(prepared.digest).toBe(digest);
          expect(prepared.apply(entry)).toEqual(plain.apply(entry));
        }
        expect(state(prepared)).toEqual(state(plain));
      }),
      { numRuns: fuzzRuns(50) },
    );
  });

  it('prepares a long order line by line, and reaches the same state', () => {
    const lines = Array.from({ length: 40 }, () => ({ fileId: fileId('lid'), quantity: 1 }));
    const plain = new StateMachine();
    const prepared = new StateMachine();
    const log = logOf([
      { type: 'open', session: 'a:1', node: 'a' },
      { type: 'run', session: 'a:1', seq: 1, low: 1, command: file('lid') },
      {
        type: 'run',
        session: 'a:1',
        seq: 2,
        low: 1,
        key: 'order',
        command: CommandSchema.parse(order('O1', lines)),
      },
    ]);
    const steps = log.map((entry) => {
      const { length } = [...prepared.prepare(entry)];
      expect(prepared.digest).toBe(plain.digest);
      expect(prepared.apply(entry)).toEqual(plain.apply(entry));
      return length;
    });
    expect(prepared.shop.jobs.size).toBe(lines.length);
    expect(steps.at(-1)).toBeGreaterThan(3 * lines.length);
    expect(state(prepared)).toEqual(state(plain));
  });

  it('maintains a digest equal to one recomputed from its records', async () => {
    await fc.assert(
      fc.property(bodies, (steps) => {
        const machine = new StateMachine();
        applyAll(machine, logOf(steps));
        expect(machine.digest).toBe(recomputeDigest(machine));
      }),
      { numRuns: fuzzRuns(200) },
    );
  });

  it('applies a duplicate entry once and returns the same result', () => {
    const run: Proposal = {
      type: 'run',
      session: 'a:1',
      seq: 1,
      low: 1,
      command: CommandSchema.parse({ type: 'printer.create', maker: 'Prusa', model: 'MK4' }),
    };
    const machine = new StateMachine();
    const [, , , first, second] = applyAll(
      machine,
      logOf([{ type: 'open', node: 'a', session: 'a:1' }, run, run]),
    );
    expect(first?.changes.length).toBeGreaterThan(0);
    expect(second?.changes).toEqual([]);
    expect(second?.answer).toEqual(first?.answer);
    expect(machine.shop.printers.size).toBe(1);
  });

  it('returns the original result for a key in any session and rejects reuse for another command', () => {
    const create = (model: string) => CommandSchema.parse({ type: 'printer.create', maker: 'Prusa', model });
    const run = (id: string, model: string): Proposal => ({
      type: 'run',
      session: id,
      seq: 1,
      low: 1,
      key: 'key-one1',
      command: create(model),
    });
    const machine = new StateMachine();
    const applied = applyAll(
      machine,
      logOf([
        { type: 'open', node: 'a', session: 'a:1' },
        { type: 'open', node: 'b', session: 'b:1' },
        { type: 'open', node: 'c', session: 'c:1' },
        run('a:1', 'MK4'),
        run('b:1', 'MK4'),
        run('c:1', 'MINI'),
      ]),
    );
    const [first, again, other] = applied.slice(-3).map(({ answer }) => answer?.outcome);
    expect(again).toEqual(first);
    expect(other).toEqual({ kind: 'keyReused' });
    expect(machine.shop.printers.size).toBe(1);
    // Results can be looked up by key prefix.
    expect([...throughSnapshot(machine).resultsByKeyPrefix('key-')]).toEqual([
      ['one1', { ok: true, id: 'PR-0001', activityRange: [0, 1] }],
    ]);
    expect(machine.resultsByKeyPrefix('key-two').size).toBe(0);
  });

  it.each([
    ['is cut off', '{"at":'],
    ['is not an object', '7'],
    ['has an unknown command', runEntry({ type: 'printer.levitate', id: 'P' })],
    ['has an unknown value', runEntry({ type: 'job.edit', id: 'J', priority: 'whenever' })],
    [
      'has an unknown command in a batch',
      runEntry({ type: 'batch', commands: [{ type: 'x'.repeat(2_000) }] }),
    ],
  ])('stops before an entry that %s, instead of skipping it', (_, data) => {
    const machine = new StateMachine();
    applyAll(machine, logOf([]));
    const { index, digest } = machine;
    const entry = entryOf(index + 1, data);
    expect(() => [...machine.prepare(entry), machine.apply(entry)]).toThrow(NewerEntryError);
    expect([machine.index, machine.digest]).toEqual([index, digest]);
  });

  it('restores the stored results of a batch and an undo list from a snapshot', () => {
    const create = { type: 'printer.create', maker: 'Prusa', model: 'MK4' };
    const runs = [
      { type: 'batch', commands: [create, create] },
      { type: 'activity.undo', id: ['2', '9'] },
    ].map((input, n): Proposal => {
      const command = CommandSchema.parse(input);
      return { type: 'run', session: 'a:1', seq: n + 1, low: 1, key: `key-000${n}`, command };
    });
    const machine = new StateMachine();
    applyAll(machine, logOf([{ type: 'open', node: 'a', session: 'a:1' }, ...runs]));
    expect([...throughSnapshot(machine).resultsByKeyPrefix('key-').values()]).toMatchObject([
      { activityRange: [0, 2] },
      { activityRange: [2, 3], conflicts: [{ activity: '9' }] },
    ]);
  });

  it('isolates a frozen snapshot from later changes', () => {
    const machine = new StateMachine();
    const log = logOf([
      { type: 'open', node: 'a', session: 'a:1' },
      ...['p1', 'p2'].map((id, n): Proposal => ({
        type: 'run',
        session: 'a:1',
        seq: n + 1,
        low: 1,
        command: CommandSchema.parse({ type: 'printer.create', id, maker: 'Prusa', model: 'MK4' }),
      })),
    ]);
    applyAll(machine, log.slice(0, 4));
    const frozen = machine.freeze();
    applyAll(machine, log.slice(4));
    const text = [...frozen.records].join('\n');
    expect(frozen.meta.index).toBe(4);
    expect(text).toContain('"p1"');
    expect(text).not.toContain('"p2"');
  });

  it('records membership changes in the activity log', () => {
    const machine = new StateMachine();
    const rename: Proposal = {
      type: 'run',
      session: 'a:1',
      seq: 1,
      low: 1,
      operator: 'Ada',
      command: { type: 'roster.rename', id: 'a', name: 'Front desk' },
    };
    const applied = applyAll(machine, logOf([{ type: 'open', node: 'a', session: 'a:1' }, rename]));
    expect(applied.at(-1)?.answer?.outcome).toMatchObject({ answer: { ok: true, activityRange: [0, 1] } });
    expect(throughSnapshot(machine).digest).toBe(machine.digest);
    const { members } = bootstrap;
    expect(machine.shop.archive.activity.at(0)).toMatchObject({
      id: '1',
      operator: 'Ada',
      workstation: members[0]?.name,
      action: 'member.rename',
      note: `${members[0]?.name} → Front desk`,
      changes: [],
      undoes: null,
    });
  });

  it('derives the roster from the bootstrap record, roster commands and configuration entries', () => {
    const machine = new StateMachine();
    const run = (seq: number, command: LogCommand): Proposal => ({
      type: 'run',
      session: 'a:1',
      seq,
      low: 1,
      command,
    });
    const member = { id: 'b', name: 'Laser-PC', key: 'key-of-b-012345678', addresses: [] };
    const log = logOf([
      { type: 'open', node: 'a', session: 'a:1' },
      run(1, { type: 'roster.admit', member, consent: { kind: 'approval', by: 'a' } }),
      run(2, { type: 'roster.remove', id: 'b', reason: 'removed' }),
      run(3, { type: 'roster.admit', member, consent: { kind: 'approval', by: 'a' } }),
    ]);
    const withB: Entry = {
      index: 5,
      term: 2,
      payload: { kind: 'configuration', configuration: { ...configuration, learners: ['b'] }, data: '' },
    };
    applyAll(machine, log.slice(0, 4));
    expect(machine.roster).toMatchObject({
      members: [{ id: 'a' }, { id: 'b' }],
      authorities: [{ generation: 0 }],
    });
    machine.apply(withB);
    machine.apply({ ...log[4]!, index: 6 });
    expect(machine.roster.members).toMatchObject([{ leaving: null }, { leaving: 'removed' }]);
    machine.apply({ ...withB, index: 7, payload: { kind: 'configuration', configuration, data: '' } });
    expect(machine.roster).toMatchObject({
      members: [{ id: 'a' }],
      tombstones: [{ id: 'b', reason: 'removed' }],
    });
    const { answer } = machine.apply({ ...log[5]!, index: 8 });
    expect(answer?.outcome).toMatchObject({ kind: 'answered', answer: { refusal: { code: 'removedId' } } });
    expect(machine.bootstrap).toEqual(bootstrap);
    expect(throughSnapshot(machine).roster).toEqual(machine.roster);
  });
});

it('keeps the conflicts of an undo list across a snapshot', () => {
  const command: Command = { type: 'activity.undo', id: ['7'] };
  const machine = new StateMachine();
  const restored = new StateMachine();
  const log = logOf([
    { type: 'open', node: 'a', session: 'a:1' },
    { type: 'run', session: 'a:1', seq: 1, low: 1, key: 'undo', command },
  ]);
  for (const entry of log) machine.apply(entry);
  for (const record of machine.freeze().records) restored.restore(record);
  restored.finishRestore();
  expect(restored.resultsByKeyPrefix('').get('undo')).toMatchObject({ conflicts: [{ activity: '7' }] });
});

it("checks a forwarded write against its principal's role, and keeps credentials across a snapshot", () => {
  const writes = [
    ...PEOPLE.map((command) => ({ command })),
    { command: user('Eve', 'admin'), principal: VIEWER },
    { command: user('Ben', 'viewer'), principal: ADMIN },
  ];
  const machine = new StateMachine();
  const proposals = writes.map((write, n) => toProposal('a:1', { ...write, seq: n + 1, low: 1, attempt: 1 }));
  applyAll(machine, logOf([{ type: 'open', node: 'a', session: 'a:1' }, ...proposals]));
  const { shop } = throughSnapshot(machine);
  expect(shop.credentials.size).toBe(5);
  expect(shop.archive.activity.get('6')).toMatchObject({ note: 'Ben', role: 'viewer', principal: ADMIN });
});

it('keeps undelivered notifications across a snapshot', () => {
  const commands: InternalCommand[] = [
    {
      type: 'channel.save',
      id: 'c',
      settings: {
        name: 'Chat',
        enabled: true,
        events: ['maintenance.due'],
        language: 'en',
        topicPrefix: 'p',
        photos: false,
        homeAssistant: false,
        discoveryPrefix: 'h',
      },
      destination: {
        kind: 'slack',
        host: 'chat',
        secret: { id: 's', keyId: '0'.repeat(64), ciphertext: 'AAAA' },
      },
    },
    {
      type: 'alerts.update',
      raise: [{ id: 'a', event: { type: 'maintenance.due', data: {} } }],
      clear: [],
    },
    {
      type: 'channel.report',
      id: 'c',
      secretName: 's',
      position: null,
      problem: { code: 'timeout', detail: '' },
    },
  ];
  const machine = new StateMachine();
  const proposals = commands.map((command, n) =>
    toProposal('a:1', { command, seq: n + 1, low: 1, attempt: 1 }),
  );
  applyAll(machine, logOf([{ type: 'open', node: 'a', session: 'a:1' }, ...proposals]));
  const { shop } = throughSnapshot(machine);
  expect(shop.outbox.size).toBe(1);
  for (const table of ['channels', 'outbox', 'alerts'] as const)
    expect(shop[table]).toEqual(machine.shop[table]);
});
