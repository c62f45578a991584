import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import type { CommandResult } from './results.ts';
import { RECENT_JOBS } from './state/archive-append.ts';
import { apply } from './apply.ts';
import { canonical } from './canonical.ts';
import { jobViews } from './testing/records.ts';
import { CommandSchema, type Command, type CommandInput } from './commands.ts';
import { type Change, TABLES } from './model.ts';
import { Tables } from './state/tables.ts';
import { metaOf } from './testing/meta.ts';
import { ShopFixture } from './testing/shop-fixture.ts';

/** Applies commands to an empty shop. Entities are frozen, so mutating them throws. */
function applyAll(
  inputs: readonly CommandInput[],
  after?: (shop: Tables, command: Command, changes: readonly Change[]) => void,
) {
  const shop = new Tables();
  const answers: CommandResult[] = [];
  inputs.forEach((input, n) => {
    const command = CommandSchema.parse(input);
    const { answer, changes } = apply(shop, command, metaOf(n + 1));
    for (const { entity } of changes) Object.freeze(entity);
    shop.commit(changes);
    answers.push(answer);
    after?.(shop, command, changes);
  });
  return { shop, answers };
}

const serialise = (shop: Tables) =>
  canonical(TABLES.map((table) => [...shop[table].values()].sort((a, b) => (a.id < b.id ? -1 : 1))));

const minimalShop: CommandInput[] = [
  { type: 'printer.create', id: 'MK4', maker: 'Prusa', model: 'MK4S' },
  {
    type: 'spool.create',
    id: 'S1',
    filament: { product: { material: 'PLA', colour: 'Galaxy Black' } },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  },
];
const job = (id: string, weightMg: number): CommandInput => ({
  type: 'job.create',
  id,
  printer: 'MK4',
  spool: 'S1',
  file: `${id}.gcode`,
  weightMg,
});
const lastResult = (...commands: CommandInput[]) => applyAll([...minimalShop, ...commands]).answers.at(-1);
const code = (answer: CommandResult | undefined) => (answer && !answer.ok ? answer.refusal.code : 'ok');

const id = fc.constantFrom('a', 'b', 'c', '–ü', '🧵', 'J-0001', 'S-0001');
const mg = fc.integer({ min: 1, max: 400_000 });
const command: fc.Arbitrary<CommandInput> = fc.oneof(
  fc.record({
    type: fc.constant('printer.create' as const),
    id,
    maker: fc.constant('Prusa'),
    model: fc.constant('MK4S'),
  }),
  fc.record({
    type: fc.constant('spool.create' as const),
    id: fc.option(id, { nil: undefined }),
    filament: fc.record({
      product: fc.record({
        material: fc.constantFrom('PLA' as const, 'PETG' as const),
        colour: fc.constantFrom('Red', 'red', 'Blue'),
      }),
    }),
    totalMg: mg,
    remainingMg: mg,
  }),
  fc.record({
    type: fc.constant('job.create' as const),
    id: fc.option(id, { nil: undefined }),
    printer: id,
    spool: id,
    file: fc.constant('part.gcode'),
    weightMg: mg,
  }),
  fc.record({
    type: fc.constantFrom('job.start' as const, 'job.finish' as const, 'job.cancel' as const),
    id,
  }),
  fc.record({
    type: fc.constantFrom('printer.retire' as const, 'spool.retire' as const, 'filament.retire' as const),
    id,
  }),
  fc.record({
    type: fc.constant('spool.weigh' as const),
    id,
    remainingMg: fc.integer({ min: 0, max: 400_000 }),
  }),
  fc.record({ type: fc.constant('job.edit' as const), id, note: fc.constantFrom('', 'urgent') }),
);
const commands = fc.array(command, { maxLength: 80 });

it('archives finished jobs as fast as batches add them', () => {
  const shop = new ShopFixture();
  for (let first = 0; first < 1_000; first += 100) {
    const ids = Array.from({ length: 100 }, (_, n) => `J${first + n}`);
    shop.do({
      type: 'batch',
      commands: ids.flatMap(
        (id) =>
          [
            { type: 'job.create', id, file: 'a.gcode', material: 'PLA', weightMg: 1 },
            { type: 'job.cancel', id },
          ] as const,
      ),
    });
  }
  // Each batch archives what the one before it left.
  expect(shop.jobs.size).toBe(RECENT_JOBS + 100);
  expect(shop.archive.jobs.length).toBe(1_000 - shop.jobs.size);
});

it('undoes a bulk cancellation of more jobs than stay out of the archive', () => {
  const shop = new ShopFixture();
  const cancelNewJobs = (prefix: string, length: number) => {
    const ids = Array.from({ length }, (_, n) => `${prefix}${n}`);
    for (const id of ids) shop.do({ type: 'job.create', id, file: 'a.gcode', material: 'PLA', weightMg: 1 });
    shop.do({ type: 'batch', commands: ids.map((id) => ({ type: 'job.cancel', id })) });
  };
  cancelNewJobs('old', RECENT_JOBS);
  cancelNewJobs('new', 500);
  const last = shop.archive.activity.length;
  for (let undone = 0; undone < 500; undone += 100)
    shop.do({ type: 'activity.undo', id: Array.from({ length: 100 }, (_, n) => String(last - undone - n)) });
  expect([...shop.index.openJobs()]).toHaveLength(500);
});

describe('for any command sequence', () => {
  it('no spool goes negative or is overbooked, and a printer runs at most one print', async () => {
    await fc.assert(
      fc.property(commands, (inputs) => {
        const open = new Map<string, number>();
        applyAll(inputs, (shop, { type }) => {
          const running = [...shop.prints.values()].filter(({ outcome }) => outcome === 'running');
          expect(new Set(running.map(({ printer }) => printer)).size).toBe(running.length);
          for (const printer of shop.printers.values()) {
            expect(printer.print).toBe(running.find((print) => print.printer === printer.id)?.id ?? null);
          }
          for (const spool of shop.spools.values()) {
            const jobs = jobViews(shop).filter((candidate) => candidate.spool === spool.id);
            const weightOfJobs = (...status: string[]) =>
              jobs
                .filter((candidate) => status.includes(candidate.status))
                .reduce((total, candidate) => total + candidate.weightMg, 0);
            expect(spool.remainingMg).toBeGreaterThanOrEqual(0);
            expect(spool.reservedMg).toBe(weightOfJobs('Queued', 'Running'));
            expect(spool.printingMg).toBe(weightOfJobs('Running'));
            // Only a weighing may leave less than is reserved, and reservations cannot grow after that.
            const before = open.get(spool.id) ?? 0;
            if (spool.reservedMg > before) expect(spool.reservedMg).toBeLessThanOrEqual(spool.remainingMg);
            if (type === 'spool.weigh') expect(spool.reservedMg).toBe(before);
            open.set(spool.id, spool.reservedMg);
          }
        });
      }),
      { numRuns: fuzzRuns(300) },
    );
  });

  it('no record is deleted or changes id, and derived counts are correct', async () => {
    await fc.assert(
      fc.property(commands, (inputs) => {
        const sizes = new Map<string, number>();
        const { shop } = applyAll(inputs, (now, _command, changes) => {
          for (const table of TABLES) {
            expect(now[table].size).toBeGreaterThanOrEqual(sizes.get(table) ?? 0);
            sizes.set(table, now[table].size);
          }
          for (const { id: changedId, entity } of changes) expect(entity?.id).toBe(changedId);
        });
        for (const filament of shop.filaments.values()) {
          const spools = [...shop.spools.values()].filter(
            (spool) => spool.filament === filament.id && !spool.retired,
          );
          expect(filament.spools).toBe(spools.length);
        }
        for (const printer of shop.printers.values()) {
          const open = [...shop.jobs.values()].filter(
            (candidate) =>
              candidate.printer === printer.id &&
              (candidate.status === 'Queued' || candidate.status === 'Running'),
          );
          expect(printer.openJobs).toBe(open.length);
        }
      }),
      { numRuns: fuzzRuns(200) },
    );
  });

  it('replay is deterministic, and the changes reproduce the state', async () => {
    await fc.assert(
      fc.property(commands, (inputs) => {
        const mirror = new Tables();
        const first = applyAll(inputs, (_shop, _command, changes) =>
          mirror.commit(JSON.parse(JSON.stringify(changes)) as Change[]),
        );
        const second = applyAll(inputs);
        expect(second.answers).toEqual(first.answers);
        expect(serialise(second.shop)).toBe(serialise(first.shop));
        expect(serialise(mirror)).toBe(serialise(first.shop));
      }),
      { numRuns: fuzzRuns(200) },
    );
  });
});

describe('jobs', () => {
  it('can be queued for a busy printer but not started', () => {
    const { answers } = applyAll([
      ...minimalShop,
      job('J1', 100_000),
      { type: 'job.start', id: 'J1' },
      job('J2', 100_000),
      { type: 'job.start', id: 'J2' },
    ]);
    expect(answers.map(code)).toEqual(['ok', 'ok', 'ok', 'ok', 'ok', 'printerBusy']);
  });

  it('cannot reserve filament held by open jobs, and report what is available', () => {
    expect(lastResult(job('J1', 700_000), job('J2', 400_000))).toEqual({
      ok: false,
      refusal: {
        code: 'insufficientFilament',
        params: { spool: 'S1', availableMg: 300_000, requiredMg: 400_000 },
      },
    });
  });

  it('consume their reservation when done and release it when cancelled', () => {
    const { shop } = applyAll([
      ...minimalShop,
      job('J1', 200_000),
      { type: 'job.start', id: 'J1' },
      { type: 'job.finish', id: 'J1' },
      job('J2', 300_000),
      { type: 'job.cancel', id: 'J2' },
    ]);
    expect(shop.spools.get('S1')).toMatchObject({ remainingMg: 800_000, reservedMg: 0, printingMg: 0 });
    expect(shop.prints.get('P-0001')).toMatchObject({
      job: 'J1',
      outcome: 'done',
      usedMg: 200_000,
      endedAt: 1_004,
    });
  });

  it('do not start if a weighing leaves too little filament', () => {
    expect(
      code(
        lastResult(
          job('J1', 500_000),
          { type: 'spool.weigh', id: 'S1', remainingMg: 100_000 },
          { type: 'job.start', id: 'J1' },
        ),
      ),
    ).toBe('insufficientFilament');
  });

  it('are final once done or cancelled', () => {
    for (const type of ['job.start', 'job.finish', 'job.cancel'] as const) {
      expect(code(lastResult(job('J1', 1), { type: 'job.cancel', id: 'J1' }, { type, id: 'J1' }))).toBe(
        'invalidTransition',
      );
    }
    expect(code(lastResult(job('J1', 1), { type: 'job.finish', id: 'J1' }))).toBe('invalidTransition');
  });

  it('skip ids that are taken when generating one', () => {
    const withoutId = { ...job('', 1), id: undefined } as CommandInput;
    expect(lastResult(job('J-0001', 1), withoutId)).toMatchObject({ ok: true, id: 'J-0002' });
  });
});

describe('retiring', () => {
  it('is refused for records in use', () => {
    expect(code(lastResult(job('J1', 1), { type: 'printer.retire', id: 'MK4' }))).toBe('inUse');
    expect(code(lastResult(job('J1', 1), { type: 'spool.retire', id: 'S1' }))).toBe('inUse');
    expect(code(lastResult({ type: 'filament.retire', id: 'F-0001' }))).toBe('inUse');
  });

  it('blocks new jobs but still allows edits', () => {
    expect(code(lastResult({ type: 'printer.retire', id: 'MK4' }, job('J1', 1)))).toBe('retired');
    expect(
      code(
        lastResult({ type: 'printer.retire', id: 'MK4' }, { type: 'printer.edit', id: 'MK4', note: 'sold' }),
      ),
    ).toBe('ok');
  });
});

describe('products', () => {
  it('are reused for a matching spool, ignoring case', () => {
    const { shop } = applyAll([
      ...minimalShop,
      {
        type: 'spool.create',
        filament: { product: { material: 'PLA', colour: 'galaxy black' } },
        totalMg: 5,
        remainingMg: 9,
      },
    ]);
    expect(shop.filaments.size).toBe(1);
    expect(shop.spools.get('S-0001')).toMatchObject({ filament: 'F-0001', remainingMg: 9 });
  });
});

describe('CommandSchema', () => {
  const bad: [string, unknown][] = [
    ['nothing', undefined],
    ['an unknown type', { type: 'shop.burn' }],
    ['a missing field', { type: 'printer.create', id: 'a', maker: 'Prusa' }],
    ['a wrong type', { ...job('a', 1), weightMg: '12' }],
    ['an empty name', { type: 'printer.create', id: ' ', maker: 'Prusa', model: 'x' }],
    ['a long id', { type: 'job.start', id: 'x'.repeat(65) }],
    ['a control character', { type: 'job.start', id: 'a\u0007b' }],
    ['a lone surrogate', { type: 'job.start', id: 'a\ud800' }],
    ['a reserved word', { type: 'job.start', id: '__proto__' }],
    ...[0, -500, Number.NaN, Number.POSITIVE_INFINITY, 1e308, 0.5].map((weightMg): [string, unknown] => [
      `a weight of ${weightMg}`,
      { ...job('a', 1), weightMg },
    ]),
    [
      'a material without a name',
      { ...minimalShop[1], filament: { product: { material: ' ', colour: 'Oak' } } },
    ],
  ];
  it.each(bad)('rejects %s', (_what, value) => {
    expect(CommandSchema.safeParse(value).success).toBe(false);
  });
});
