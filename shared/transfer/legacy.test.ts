import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Tables } from '../domain/state/tables.ts';
import { legacySteps } from './legacy.ts';
import { drain } from '../domain/steps.ts';
import { applyCommands } from './testing/import-csv.ts';

const planLegacy = (json: unknown, shop: Tables) => drain(legacySteps(json, shop));

/** A state file as the legacy system writes it. */
const state = {
  term: 4,
  voted_for: 'node_5001',
  commit_index: 12,
  log: [{ op: 'add_printer' }],
  printers: {
    P1: { company: 'Creality', model: 'Ender 3' },
    P2: { id: 'P2', company: 'Prusa', model: 'MK4' },
  },
  filaments: {
    F1: { type: 'PLA', color: 'Red', total_weight: 1000, remaining_weight: 700 },
    F2: { type: 'PETG', color: 'Blue', total_weight_in_grams: '750.5', remaining_weight_in_grams: 750.5 },
  },
  jobs: {
    J1: {
      id: 'J1',
      printer_id: 'P1',
      filament_id: 'F1',
      filepath: '/a.gcode',
      print_weight_in_grams: 300,
      status: 'Done',
      created_at: 1.5,
    },
    J2: {
      id: 'J2',
      printer_id: 'P1',
      filament_id: 'F1',
      filepath: '/b.gcode',
      print_weight_in_grams: 50,
      status: 'Running',
    },
    J3: {
      id: 'J3',
      printer_id: 'P1',
      filament_id: 'F1',
      filepath: '/c.gcode',
      print_weight_in_grams: 20,
      status: 'Queued',
    },
    J4: {
      id: 'J4',
      printer_id: 'P2',
      filament_id: 'F2',
      filepath: '/d.gcode',
      print_weight_in_grams: 10,
      status: 'Canceled',
    },
  },
};

function runImport(json: unknown, shop = new Tables()) {
  const plan = planLegacy(json, shop);
  expect(plan.errors).toEqual([]);
  applyCommands(plan.commands, shop);
  return { plan, shop };
}

const asList = (records: Readonly<Record<string, object>>) =>
  Object.entries(records).map(([id, record]) => ({ id, ...record }));

describe('legacy import', () => {
  it.each([
    ['keyed by id', state],
    [
      'as lists',
      { printers: asList(state.printers), filaments: asList(state.filaments), jobs: asList(state.jobs) },
    ],
  ])('imports all records when they are stored %s', (_name, json) => {
    const { shop } = runImport(json);
    expect(shop.printers.get('P1')).toMatchObject({ maker: 'Creality', model: 'Ender 3' });
    expect(shop.spools.get('F1')).toMatchObject({
      totalMg: 1_000_000,
      remainingMg: 700_000,
      reservedMg: 70_000,
    });
    expect(shop.spools.get('F2')).toMatchObject({ totalMg: 750_500, remainingMg: 750_500, reservedMg: 0 });
    const statuses = [...shop.jobs.values()].map(({ id, status }) => `${id} ${status}`).sort();
    expect(statuses).toEqual(['J1 Done', 'J2 Running', 'J3 Queued', 'J4 Cancelled']);
    expect([...shop.prints.values()].map(({ usedMg }) => usedMg)).toEqual([300_000, 0]);
    expect([...shop.filaments.values()].map(({ material, colour }) => `${material} ${colour}`)).toEqual([
      'PLA Red',
      'PETG Blue',
    ]);
  });

  it('is idempotent', () => {
    const { shop } = runImport(state);
    const again = planLegacy(state, shop);
    expect(again).toMatchObject({ creates: [], commands: [], errors: [] });
    expect(again.same).toHaveLength(8);
  });

  it('accepts jobs that used more than their spool held', () => {
    const job = (status: string, print_weight_in_grams: number) => ({
      printer_id: 'P1',
      filament_id: 'F1',
      filepath: 'x',
      print_weight_in_grams,
      status,
    });
    const { shop } = runImport({
      printers: state.printers,
      filaments: { F1: { type: 'PLA', color: 'Red', total_weight: 1000, remaining_weight: 0 } },
      jobs: { A: job('done', 800), B: job('DONE', 900), C: job('Queued', 500), D: job('Cancelled', 999) },
    });
    expect(shop.spools.get('F1')).toMatchObject({ remainingMg: 0, reservedMg: 500_000 });
    expect(shop.jobs.get('B')).toMatchObject({ status: 'Done' });
  });

  it('clamps the remaining weight to the total', () => {
    const { shop } = runImport({
      filaments: { F1: { type: 'PLA', color: 'Red', total_weight: 10, remaining_weight: 20 } },
    });
    expect(shop.spools.get('F1')?.remainingMg).toBe(10_000);
  });
});

it('preserves remaining weights and job statuses for any legacy state', async () => {
  const jobs = fc.array(
    fc.record({
      weight: fc.integer({ min: 1, max: 400 }),
      status: fc.constantFrom('Queued', 'Running', 'Done', 'Cancelled'),
    }),
    { maxLength: 12 },
  );
  await fc.assert(
    fc.property(jobs, fc.integer({ min: 0, max: 1_000 }), (generated, remaining) => {
      // Apply the legacy rules: one running job per printer, and open jobs had enough filament when created.
      let running = 0;
      let openGrams = 0;
      const valid = generated.filter(({ status, weight }) => {
        const open = status === 'Queued' || status === 'Running';
        if (open && openGrams + weight > 600) return false;
        if (open) openGrams += weight;
        return status !== 'Running' || ++running === 1;
      });
      const { shop } = runImport({
        printers: state.printers,
        filaments: { F1: { type: 'PLA', color: 'Red', total_weight: 1000, remaining_weight: remaining } },
        jobs: Object.fromEntries(
          valid.map(({ status, weight }, i) => [
            `J${i}`,
            { printer_id: 'P1', filament_id: 'F1', filepath: 'x', print_weight_in_grams: weight, status },
          ]),
        ),
      });
      expect(shop.spools.get('F1')?.remainingMg).toBe(remaining * 1_000);
      for (const [i, { status }] of valid.entries()) expect(shop.jobs.get(`J${i}`)?.status).toBe(status);
    }),
  );
});

const job = state.jobs.J3;
it.each([
  ['a file that is not a state file', [], ''],
  ['an invalid collection', { printers: 3 }, 'printers'],
  ['a missing model', { printers: { P1: { company: 'x' } } }, 'printers.P1.model'],
  ['an empty maker', { printers: { P1: { company: '', model: 'x' } } }, 'printers.P1.company'],
  ['a list item without an id', { printers: [{ company: 'x', model: 'y' }] }, 'printers[0].id'],
  [
    'a missing weight',
    { filaments: { F1: { type: 'PLA', color: 'Red', remaining_weight: 'much' } } },
    'filaments.F1.total_weight_in_grams',
  ],
  [
    'a negative weight',
    { filaments: { F1: { type: 'PLA', color: 'Red', total_weight: 5, remaining_weight: -1 } } },
    'filaments.F1.remaining_weight_in_grams',
  ],
  [
    'a negative job weight',
    { ...state, jobs: { J: { ...job, id: 'J', print_weight_in_grams: -500 } } },
    'jobs.J.print_weight_in_grams',
  ],
  ['an unknown status', { ...state, jobs: { J: { ...job, status: 'Lost' } } }, 'jobs.J.status'],
  ['an unknown printer', { ...state, jobs: { J: { ...job, id: 'J', printer_id: 'P9' } } }, 'jobs.J'],
  [
    'two jobs running on one printer',
    {
      ...state,
      jobs: { A: { ...job, id: 'A', status: 'Running' }, B: { ...job, id: 'B', status: 'Running' } },
    },
    'jobs.B',
  ],
])('rejects %s and reports its path', (_name, json, path) => {
  const plan = planLegacy(json, new Tables());
  expect([...new Set(plan.errors.map((error) => error.path))]).toContain(path);
  expect(plan.commands).toEqual([]);
});
