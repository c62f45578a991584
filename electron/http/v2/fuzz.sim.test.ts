/** Fuzzes the `/api/v2` write routes and cursors. */
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { Problem } from '#shared/contract/problem.ts';
import { Commands } from '#shared/domain/commands.ts';
import { call, dumpRecords, serveSolo, type TestServer, write } from '../../test/support/http.ts';
import { COMMAND_TYPES, routeFor } from './writes.ts';

let served: TestServer;
beforeAll(async () => {
  served = await serveSolo();
});
afterAll(() => served.http.close());

const ids = ['P1', 'S1', 'J1', 'F1', 'PR-0001', 'S-0001', 'J-0001', 'F-0001', 'P-0001', '1', '2'];
/** Some combinations of these make a valid command. */
const plausible = fc.constantFrom<unknown>(
  ...ids,
  1,
  2,
  400,
  50_000,
  true,
  false,
  null,
  'PLA',
  '#ff00ff',
  [],
  ['a'],
);
/** Values that a careless or hostile client might send. NaN and Infinity become null in JSON. */
const value = fc.oneof(
  plausible,
  fc.constantFrom<unknown>(
    NaN,
    Infinity,
    1e308,
    5e-324,
    -0,
    -1,
    0.5,
    2 ** 53,
    1e8,
    1e8 + 1,
    '',
    ' ',
    '__proto__',
    'constructor',
    '\u0000',
    'a\nb',
    '\u202eevil',
    '\ud800',
    'x'.repeat(2_000),
    '🖨️',
    {},
    [[]],
    { id: 'F1' },
    { product: {} },
    { product: { material: 'PLA', colour: 'x' } },
    [{ print: 'P-0001', usedMg: 1 }],
    Array.from({ length: 300 }, () => 'a'),
  ),
  fc.string({ unit: 'binary' }),
  fc.double(),
  fc.jsonValue({ maxDepth: 4 }),
);

/** Valid values, sent for every field listed here so that some commands succeed. */
const VALID_FIELDS: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  maker: fc.constantFrom('a', 'b'),
  model: fc.constant('c'),
  material: fc.constant('PLA'),
  colour: fc.constantFrom('x', 'y', 'z'),
  file: fc.constant('a'),
  weightMg: fc.constantFrom(1, 5),
  totalMg: fc.constant(900_000),
  remainingMg: fc.nat(900),
  filament: fc.constant({ id: 'F-0001' }),
  on: fc.boolean(),
  held: fc.boolean(),
  cleared: fc.constant(true),
  copies: fc.integer({ min: 1, max: 9 }),
  before: fc.constantFrom(null, 'J1'),
  note: fc.constantFrom('', 'n'),
};
const EXISTING_IDS = {
  filament: 'F-0001',
  spool: 'S1',
  printer: 'P1',
  job: 'J1',
  file: 'unknown',
  activity: '4',
} as const;

const anyWrite = fc.constantFrom(...COMMAND_TYPES).chain((type) => {
  const fields = Object.keys(Commands[type].shape);
  const bodyOf = (values: fc.Arbitrary<unknown>) =>
    fc.record(Object.fromEntries(fields.map((field) => [field, values])), { requiredKeys: [] });
  const valid = fields.flatMap((field) =>
    VALID_FIELDS[field] ? [[field, VALID_FIELDS[field]] as const] : [],
  );
  const existingId = EXISTING_IDS[type.slice(0, type.indexOf('.')) as keyof typeof EXISTING_IDS];
  const id = fc.oneof(
    { weight: 8, arbitrary: fc.constant<string>(existingId) },
    { weight: 3, arbitrary: fc.constantFrom(...ids) },
    { weight: 1, arbitrary: fc.string({ unit: 'grapheme' }) },
  );
  const body = fc.oneof(
    { weight: 5, arbitrary: fc.record<object>(Object.fromEntries(valid)) },
    { weight: 2, arbitrary: bodyOf(plausible) },
    { weight: 3, arbitrary: bodyOf(value) },
    { weight: 1, arbitrary: value },
  );
  return fc.record({ type: fc.constant(type), id, body });
});

/** Seed data that lets some commands succeed. */
const SHOP = [
  ['/printers', { id: 'P1', maker: 'a', model: 'b' }],
  [
    '/spools',
    { id: 'S1', filament: { product: { material: 'PLA', colour: 'x' } }, totalMg: 1e7, remainingMg: 1e7 },
  ],
  ['/jobs', { id: 'J1', file: 'a', weightMg: 1, material: 'PLA', copies: 50 }],
] as const;

/** Characters that can be sent in a header. */
const HEADER_CHARS = /^[\t\x20-\x7e\x80-\xff]*$/;
const stateSnapshot = () => dumpRecords(served) + String(served.solo.shop.archive.activity.length);

describe('/api/v2 fuzzing', () => {
  it('writes return 2xx, or 4xx with problem details and no state change', async () => {
    for (const [path, body] of SHOP) expect((await write(served, 'POST', path, body)).status).toBe(201);
    const succeeded = new Set<string>();
    await fc.assert(
      fc.property(anyWrite, fc.boolean(), async ({ type, id, body }, viaCommands) => {
        const before = stateSnapshot();
        const { method, path } = routeFor(type);
        const url = path.replace('/api/v2', '').replace(':id', encodeURIComponent(id));
        const command = typeof body === 'object' && body !== null ? { id, ...body, type } : body;
        const response = viaCommands
          ? await write(served, 'POST', '/commands', JSON.stringify(command) || 'null')
          : await write(served, method, url, JSON.stringify(body) || 'null');
        if (response.status < 300) {
          succeeded.add(type);
          expect(response.body).toHaveProperty('entity');
          return;
        }
        expect(response.status, JSON.stringify(response.body)).toBeGreaterThanOrEqual(400);
        expect(response.status, JSON.stringify(response.body)).toBeLessThan(500);
        // An empty or all-dots ID hits an unknown route, which also returns problem details.
        const problem = Problem.parse(response.body);
        expect(problem.status).toBe(response.status);
        expect(problem.detail).toMatch(/\S/);
        expect(problem.detail.length).toBeLessThan(3_000);
        expect(stateSnapshot()).toBe(before);
      }),
      { numRuns: fuzzRuns(2_000, 700) },
    );
    // Guards against a generator that produces only invalid requests.
    expect(succeeded.size).toBeGreaterThan(10);
    expect(served.logged).toEqual([]);
  });

  it('arbitrary headers succeed, or return 400 with no state change', async () => {
    const header = fc.oneof(
      fc.string({ unit: 'binary-ascii' }).map((text) => text.replace(/[\r\n\0]/g, ' ')),
      fc.string({ unit: 'grapheme' }).map((text) => encodeURIComponent(text)),
      fc.constantFrom('%', '%00', '%e2%80%ae', 'Ada', 'a-good-key'),
    );
    await fc.assert(
      fc.property(header, header, async (key, operator) => {
        const before = stateSnapshot();
        const headers = new Headers();
        try {
          headers.set('idempotency-key', key);
          headers.set('operator', operator);
        } catch {
          return;
        }
        if (![...headers.values()].every((text) => HEADER_CHARS.test(text))) return;
        const sent = Object.fromEntries(headers);
        const response = await write(served, 'POST', '/printers', { maker: 'a', model: 'b' }, sent);
        expect([201, 400]).toContain(response.status);
        if (response.status === 400) expect(stateSnapshot()).toBe(before);
      }),
      { numRuns: fuzzRuns(300) },
    );
  });

  it('arbitrary cursors return 200 or 400', async () => {
    const anyCursor = fc.oneof(
      fc.string(),
      fc.base64String(),
      fc
        .tuple(
          fc.constantFrom('jobs', 'spools', 'activity'),
          fc.record(
            {
              in: fc.constantFrom('table', 'archive'),
              stage: fc.constantFrom('queue', 'again', 'finished', 'all'),
              after: fc.oneof(fc.jsonValue(), fc.constant({ at: 1, id: 'J1' })),
              passed: fc.oneof(fc.string(), fc.jsonValue()),
              again: fc.array(fc.integer()),
              below: fc.integer(),
              length: fc.integer(),
              settled: fc.string(),
            },
            { requiredKeys: ['in'] },
          ),
        )
        .map((cursor) => Buffer.from(JSON.stringify(cursor)).toString('base64url')),
    );
    await fc.assert(
      fc.property(fc.constantFrom('jobs', 'spools', 'activity'), anyCursor, async (kind, cursor) => {
        const path = `/api/v2/${kind}?limit=3&cursor=${encodeURIComponent(cursor)}`;
        expect([200, 400]).toContain((await call(served, 'GET', path)).status);
      }),
      { numRuns: fuzzRuns(1_000) },
    );
    expect(served.logged).toEqual([]);
  });

  it('lists still work afterwards', async () => {
    for (const kind of ['filaments', 'spools', 'printers', 'jobs', 'prints', 'activity'])
      expect((await call(served, 'GET', `/api/v2/${kind}`)).body).toHaveProperty('items');
  });
});
