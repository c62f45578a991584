/** Import results are derived from the activity log and unaffected by later entries. */
import { describe, expect, it } from 'vitest';
import type { Activity, Archive } from '#shared/domain/model.ts';
import { drain } from '#shared/domain/steps.ts';
import { importResultSteps } from './import-result.ts';

const resultOf = (...args: Parameters<typeof importResultSteps>) => drain(importResultSteps(...args));

type Change = Activity['changes'][number];
const change = (id: string, before: Change['before'], after: Change['after']): Change => ({
  table: 'spools',
  id,
  before,
  after,
});
const created = (id: string) => change(id, null, { filament: 'F1', totalMg: 1_000 });
const noted = (id: string, note: string) => change(id, { note: '' }, { note });

/** Each entry is `[action, ...changes]`. */
function archive(...activities: readonly (readonly [string, ...Change[]])[]): Archive<Activity> {
  const all = activities.map(([action, ...changes], n): Activity => ({
    id: String(n + 1),
    at: n,
    operator: '',
    workstation: '',
    note: '',
    undoes: null,
    action,
    changes,
  }));
  const get = (id: string) => all.find((entry) => entry.id === id);
  return {
    length: all.length,
    has: (id) => get(id) !== undefined,
    get,
    positionOf: () => undefined,
    find: () => [],
    at: (position) => all[position],
  };
}

describe('row without an ID', () => {
  it('gets the ID of the created record, regardless of later edits', () => {
    const activities = archive(
      ['spool.create', created('S-0001')],
      ['spool.edit', noted('S-0001', 'x')],
      ['spool.weigh', change('S-0001', { remainingMg: 1 }, { remainingMg: 0 })],
    );
    expect(resultOf(['spools'], [{ position: { line: 2 } }], [0, 1], activities)).toEqual({
      creates: [{ line: 2, id: 'S-0001' }],
      changes: [],
      same: [],
    });
  });

  it('gets IDs in row order, yielding for each row', () => {
    const ids = ['S-0001', 'S-0002', 'S-0003'];
    const rows = ids.map((_, line) => ({ position: { line } }));
    const steps = () =>
      importResultSteps(['spools'], rows, [0, 1], archive(['spool.create', ...ids.map(created)]));
    expect([...steps()]).toHaveLength(1 + rows.length);
    expect(drain(steps()).creates).toEqual(ids.map((id, line) => ({ line, id })));
  });

  it('gets its ID when a filament was temporarily restored', () => {
    const product = { ...change('F1', { retired: true }, { retired: false }), table: 'filaments' } as const;
    const activities = archive(
      ['filament.restore', product],
      ['spool.create', created('S-0001')],
      ['spool.retire', change('S-0001', { retired: false }, { retired: true })],
      ['filament.retire', { ...product, before: product.after, after: product.before }],
      ['spool.edit', noted('S-0001', 'x')],
    );
    expect(resultOf(['spools'], [{ position: { line: 2 } }], [0, 4], activities).creates).toEqual([
      { line: 2, id: 'S-0001' },
    ]);
  });

  it('is omitted if no record was created', () => {
    const rows = [{ position: { line: 2 } }, { position: { line: 3 } }];
    const activities = archive(['spool.create', created('S-0001')]);
    expect(resultOf(['spools'], rows, [0, 1], activities).creates).toEqual([{ line: 2, id: 'S-0001' }]);
  });
});

describe('row with an ID', () => {
  const row = { position: { line: 2 }, id: 'X1' };

  it('is reported as created despite later edits', () => {
    const activities = archive(['spool.create', created('X1')], ['spool.edit', noted('X1', 'by hand')]);
    expect(resultOf(['spools'], [row], [0, 1], activities)).toMatchObject({
      creates: [{ line: 2, id: 'X1' }],
      changes: [],
    });
  });

  it('is reported as changed despite later edits', () => {
    const activities = archive(
      ['spool.create', created('X1')],
      ['spool.edit', noted('X1', 'a')],
      ['spool.edit', noted('X1', 'by hand')],
    );
    expect(resultOf(['spools'], [row], [1, 2], activities)).toMatchObject({
      creates: [],
      changes: [{ line: 2, id: 'X1' }],
    });
  });
});
