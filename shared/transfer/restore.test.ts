import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { FORMAT } from '../contract/format.ts';
import { withoutHistory } from '../contract/full-export.ts';
import { SHEET_NAMES } from '../contract/import-export.ts';
import { type CommandInput, CommandSchema } from '../domain/commands.ts';
import { isFinished } from '../domain/state/indexes.ts';
import type { Job } from '../domain/model.ts';
import { inQueueOrder } from '../domain/jobs/queue.ts';
import { drain } from '../domain/steps.ts';
import { Tables } from '../domain/state/tables.ts';
import { commandLogs } from '../domain/testing/commands.ts';
import { CONNECTED_SETUP, reportsOf, tray } from '../domain/testing/connected.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { exportShop } from './export.ts';
import { type FilePlan, planFileSteps, detectKindSteps, MAX_JSON_BYTES } from './import-file.ts';
import { SHEETS } from './sheets/index.ts';
import { applyCommands, csvOf, importCsv } from './testing/import-csv.ts';
import { shopOf, shops } from './testing/shops.ts';

const anyShop = fc.oneof(shops, commandLogs.map(shopOf));
const exported = (shop: Tables) => [...exportShop(shop)].join('');

function restore(text: string, into: Tables): FilePlan {
  const plan = drain(planFileSteps('everything', text, into));
  applyCommands(plan.commands, into);
  return plan;
}

/** The user-entered fields of every record except finished jobs, by path. */
function userFields(shop: Tables): ReadonlyMap<string, readonly string[]> {
  const excluded = ['status', 'copies', 'done', 'goodParts'];
  return new Map(
    SHEET_NAMES.map((name) => SHEETS[name]).flatMap(({ table, columns, records, rowOf }) =>
      Array.from(records(shop, false), (record) => rowOf?.(record, shop) ?? record)
        .filter((row) => table !== 'jobs' || !isFinished(row as Job))
        .map((row) => [
          `${table}.${String(row['id'])}`,
          columns
            .filter(({ computed, field }) => !computed && !excluded.includes(field))
            .map(({ write }) => write(row)),
        ]),
    ),
  );
}

const product = { material: 'PLA', colour: 'Red' };
const spool = (id: string, note = ''): CommandInput => ({
  type: 'spool.create',
  id,
  note,
  filament: { product },
  totalMg: 1_000_000,
  remainingMg: 1_000_000,
});
const job = (id: string, weightMg: number, on = 'S'): CommandInput => ({
  type: 'job.create',
  id,
  spool: on,
  file: `${id}.gcode`,
  weightMg,
});

it('restores every record or warns about it, and is idempotent', async () => {
  await fc.assert(
    fc.property(anyShop, (shop) => {
      const other = new Tables();
      const { errors, warnings } = restore(exported(shop), other);
      expect(errors).toEqual([]);
      const warned = new Set(warnings.map(({ path }) => path));
      const restored = userFields(other);
      for (const [path, fields] of userFields(shop))
        if (!warned.has(path)) expect(restored.get(path), path).toEqual(fields);
      // Active stock always restores. Only a job can lack filament, and only a retired spool its product.
      for (const { id, retired } of shop.spools.values())
        if (!retired) expect(warned).not.toContain(`spools.${id}`);
      expect([...warned].filter((path) => /^(filaments|printers)/.test(path ?? ''))).toEqual([]);
      expect(restore(exported(shop), other)).toMatchObject({ commands: [], errors: [] });
    }),
    { numRuns: fuzzRuns(200) },
  );
});

it('preserves queue order after any moves', async () => {
  const ids = ['E', 'B', 'A', 'D', 'C'];
  const id = fc.constantFrom(...ids);
  const placed = fc.record({ priority: fc.nat(1), dueAt: fc.option(fc.nat(3)) });
  const move = fc.record({ type: fc.constant('job.move' as const), id, before: fc.option(id) });
  const queueOf = ({ jobs }: Tables) => [...jobs.values()].sort(inQueueOrder).map((item) => item.id);
  await fc.assert(
    fc.property(fc.array(placed, { minLength: 5, maxLength: 5 }), fc.array(move), (places, moves) => {
      const jobs = ids.map((item, n) => ({ ...job(item, 1), ...places[n] }));
      const shop = shopOf([spool('S'), ...jobs, ...moves]);
      const other = new Tables();
      const { commands } = restore(exported(shop), other);
      expect(CommandSchema.safeParse({ type: 'batch', commands }).error).toBeUndefined();
      expect(queueOf(other)).toEqual(queueOf(shop));
    }),
    { numRuns: fuzzRuns(300) },
  );
});

it('restores settings that restrict access, but not those that would widen it', () => {
  const strict = { approvalRequired: true, v1Enabled: false };
  const shop = new Tables();
  restore(exported(shopOf([{ type: 'settings.edit', ...strict }])), shop);
  restore(exported(shopOf([{ type: 'settings.edit', timeZone: 'Asia/Tokyo', v1Enabled: true }])), shop);
  expect(shop.settings.get('shop')).toMatchObject({ ...strict, timeZone: 'Asia/Tokyo' });
});

it('skips only the overbooked job, and restores it once there is enough filament', () => {
  const weighed = (remainingMg: number) => ({ type: 'spool.weigh', id: 'S', remainingMg, note: '' }) as const;
  const text = exported(
    shopOf([spool('S'), spool('T'), job('big', 400_000), job('other', 1, 'T'), weighed(390_000)]),
  );
  const other = new Tables();
  const { warnings, leftOut } = restore(text, other);
  expect(leftOut).toBe(1);
  expect(warnings).toMatchObject([
    { reason: { code: 'noHistory' } },
    { path: 'jobs.big', message: expect.stringMatching(/^skipped: .*390/) as unknown },
  ]);
  expect([...other.jobs.keys()]).toEqual(['other']);
  applyCommands([weighed(500_000)], other);
  expect(restore(text, other).creates).toEqual([{ path: 'jobs', id: 'big' }]);
});

it.each([
  ['many records', 2_500, ''],
  ['large records', 900, 'ü'.repeat(500)],
])('restores %s in several batches, reporting how many remain', (_what, count, note) => {
  const text = exported(shopOf(Array.from({ length: count }, (_, n) => spool(`S${n}`, note))));
  const other = new Tables();
  let parts = 0;
  for (let left = count; left > 0; parts++) {
    const plan = restore(text, other);
    expect(plan.errors).toEqual([]);
    left = plan.left ?? 0;
    expect(other.spools.size + left).toBe(count);
  }
  expect(parts).toBeGreaterThan(1);
});

describe('restoring into a non-empty shop', () => {
  const text = exported(shopOf([spool('S'), job('J', 1)]));

  it('leaves records that have changed since untouched', () => {
    const changed = shopOf([spool('S', 'newer'), job('J', 1), { type: 'job.cancel', id: 'J' }]);
    expect(restore(text, changed)).toMatchObject({ commands: [], errors: [], warnings: [] });
  });

  it('fails entirely if the same filament exists under another id', () => {
    const other = shopOf([{ type: 'filament.create', id: 'Sample', ...product }]);
    expect(restore(text, other)).toMatchObject({
      commands: [],
      errors: [{ reason: { code: 'filamentExists' } }],
    });
  });

  it('skips only the job whose id belongs to a different job', () => {
    const other = shopOf([spool('S'), { ...job('J', 1), file: 'another.gcode' } as CommandInput]);
    expect(restore(text, other)).toMatchObject({ errors: [], leftOut: 1 });
  });

  it('fails entirely if a spool id belongs to a different spool', () => {
    const other = shopOf([{ ...spool('S'), totalMg: 2_000_000 } as CommandInput]);
    expect(restore(text, other)).toMatchObject({ commands: [], errors: [{ path: 'spools.S' }] });
  });
});

describe('withoutHistory', () => {
  it('removes only finished jobs, prints, files and activity', async () => {
    await fc.assert(
      fc.property(anyShop, (shop) => {
        const whole = JSON.parse(exported(shop)) as Record<string, Job[]>;
        const cut = drain(withoutHistory(exported(shop)));
        expect(JSON.parse(cut)).toEqual({
          ...whole,
          jobs: whole['jobs']?.filter((item) => !isFinished(item)),
          prints: undefined,
          files: undefined,
          activity: undefined,
        });
        expect(drain(withoutHistory(cut))).toBe(cut);
      }),
      { numRuns: fuzzRuns(200) },
    );
  });

  it('gives up on a file with too many job lines', () => {
    const text = exported(new Tables()).replace('"jobs":[', `$&${'\n'.repeat(100_000)}`);
    expect(drain(withoutHistory(text))).toBe(text);
  });

  it('lets an export exceed the JSON size limit', () => {
    const history = `\n${JSON.stringify({ note: 'x'.repeat(MAX_JSON_BYTES) })},`;
    const text = exported(shopOf([spool('S')])).replace('"activity":[', `$&${history}`);
    expect(drain(detectKindSteps(text))).toEqual({ kind: 'everything', sure: true });
    expect(restore(text, new Tables()).creates).toHaveLength(2);
  });
});

describe('an export file', () => {
  const text = exported(shopOf([spool('S')]));

  it('still restores after being reformatted', () => {
    expect(restore(JSON.stringify(JSON.parse(text), null, 2), new Tables()).creates).toHaveLength(2);
  });

  it.each([
    ['is truncated', text.slice(0, 200), /not JSON/],
    [
      'is from a newer version',
      text.replace(/"version":\d+/, `"version":${FORMAT + 1}`),
      /newer version of PrintRaft/,
    ],
    [
      'has an oversized list',
      text.replace('"moreHexes":[]', `"moreHexes":[${'1,'.repeat(400_000)}1]`),
      /not a full PrintRaft export/,
    ],
    ['is unrelated JSON', '{"spools":[]}', /not a full PrintRaft export/],
    ['has a malformed record', text.replace('"totalMg":1000000', '"totalMg":"x"'), /./],
  ])('that %s is rejected with a reason', (_what, invalid, pattern) => {
    const { commands, errors } = restore(invalid, new Tables());
    expect(commands).toEqual([]);
    expect(errors[0]?.message).toMatch(pattern);
  });
});

it('restores an export made before an optional field existed', () => {
  const text = exported(new ShopFixture().do(spool('S'), job('J', 1_000)));
  const older = text.replace('"customer":"",', '');
  expect(older).not.toBe(text);
  const shop = new Tables();
  expect(restore(older, shop).errors).toEqual([]);
  expect(shop.jobs.get('J')?.customer).toBe('');
});

it('restores an export made before jobs had material lists, parts and approval', () => {
  const text = exported(new ShopFixture().do(spool('S'), job('J', 1_000)));
  const added = ['materials', 'alternateFiles', 'goodParts', 'rejectedParts', 'approval', 'recordOnly'];
  const older = JSON.stringify(JSON.parse(text), (key, value: unknown) =>
    added.includes(key) ? undefined : value,
  );
  const shop = new Tables();
  expect(restore(older, shop).errors).toEqual([]);
  expect(shop.jobs.get('J')?.materials).toMatchObject([{ spool: 'S', weightMg: 1_000 }]);
});

it('ignores a printer’s connection, whatever its shape', () => {
  const text = exported(
    new ShopFixture().do({ type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' }),
  );
  const older = text.replace('"connection":null', '"connection":{"kind":"prusalink"}');
  expect(older).not.toBe(text);
  const shop = new Tables();
  expect(restore(older, shop).errors).toEqual([]);
  expect(shop.printers.get('P')).toMatchObject({ model: 'MK4S', connection: null });
});

it('restores maintenance tasks with their progress, once', () => {
  const shop = new ShopFixture().do(
    { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' },
    { type: 'task.create', id: 'M', printer: 'P', name: 'Oil', everyHours: 9, sinceAt: 5, usedSeconds: 60 },
  );
  const text = drain(withoutHistory(exported(shop)));
  const into = new Tables();
  restore(text, into);
  expect(into.tasks.get('M')).toMatchObject({ name: 'Oil', everyHours: 9, sinceAt: 5, sinceSeconds: -60 });
  expect(restore(text, into)).toMatchObject({ commands: [], warnings: [] });
});

it('restores a spool’s RFID tag, from a full export and from CSV', () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP);
  const trays = [tray(1, { loaded: true, tag: '00A1B2' })];
  shop.do(reportsOf(shop, 'P1').machine({ trays }), { type: 'spool.link', id: 'S1', printer: 'P1' });
  const fromJson = new Tables();
  const fromCsv = new Tables();
  restore(exported(shop), fromJson);
  for (const name of ['filament', 'printers', 'spools'] as const) importCsv(name, csvOf(name, shop), fromCsv);
  expect([shop, fromJson, fromCsv].map(({ spools }) => spools.get('S1')?.tag)).toEqual(
    Array(3).fill('00A1B2'),
  );

  importCsv('spools', 'ID,RFID tag\nS2,00A1B2', fromCsv);
  expect(['S1', 'S2'].map((id) => fromCsv.spools.get(id)?.tag)).toEqual(['', '00A1B2']);
});

it('keeps a weight marked "about" until the spool is weighed', () => {
  const source = new ShopFixture().do(spool('S1'));
  const file = exported(source).replace('"weightDoubts":[]', '"weightDoubts":["unwatched"]');
  const target = new ShopFixture();
  restore(file, target);
  target.do({ type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' });
  target.do({ type: 'spool.move', id: 'S1', printer: 'P' });
  expect(target.spools.get('S1')?.weightDoubts).toEqual(['unwatched']);
  target.do({ type: 'spool.weigh', id: 'S1', remainingMg: 500 });
  expect(target.spools.get('S1')?.weightDoubts).toEqual([]);
});
