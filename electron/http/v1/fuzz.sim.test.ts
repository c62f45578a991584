import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { call, dumpRecords, serveSolo, type TestServer } from '../../test/support/http.ts';

let served: TestServer;
beforeAll(async () => {
  served = await serveSolo();
});
afterAll(() => served.http.close());

const LISTS = ['/api/v1/printers', '/api/v1/filaments', '/api/v1/jobs'];
const FIELDS = [
  ['id', 'company', 'model'],
  ['id', 'type', 'color', 'total_weight_in_grams', 'remaining_weight_in_grams'],
  ['id', 'printer_id', 'filament_id', 'filepath', 'print_weight_in_grams'],
];

/** Values that a careless or hostile client might send. NaN and Infinity become null in JSON. */
const value = fc.oneof(
  fc.constantFrom(
    NaN,
    Infinity,
    -Infinity,
    1e308,
    -1e308,
    5e-324,
    0,
    -0,
    -1,
    1,
    500,
    1e5,
    1e5 + 1,
    2 ** 53,
    '',
    ' ',
    'P1',
    'F1',
    'J1',
    'PLA',
    'wood',
    'Running',
    'queued',
    '__proto__',
    'constructor',
    '\u0000',
    'a\nb',
    '\u202eevil',
    '\ud800',
    'x\udfff',
    'x'.repeat(65),
    'x'.repeat(2000),
    '🖨️',
    null,
    true,
    false,
  ),
  fc.string({ unit: 'binary' }),
  fc.double(),
  fc.jsonValue({ maxDepth: 4 }),
);
/** Some combinations of these make a valid record. */
const plausible = fc.constantFrom('P1', 'F1', 'J1', 'PLA', 500, 20);
const bodyOf = (fields: readonly string[]) =>
  fc.oneof(
    { weight: 1, arbitrary: fc.record(Object.fromEntries(fields.map((field) => [field, plausible]))) },
    {
      weight: 4,
      arbitrary: fc.record(Object.fromEntries(fields.map((field) => [field, value])), { requiredKeys: [] }),
    },
    { weight: 1, arbitrary: value },
  );
const write = fc.oneof(
  ...LISTS.map((path, index) => fc.record({ path: fc.constant(path), body: bodyOf(FIELDS[index]!) })),
  fc.record({
    path: fc
      .oneof(fc.constantFrom('J1', 'P1'), fc.string({ unit: 'grapheme' }))
      .map((id) => `/api/v1/jobs/${encodeURIComponent(id)}/status`),
    body: bodyOf(['status']),
  }),
);

describe('/api/v1 fuzzing', () => {
  it('writes return 2xx, or 4xx with a message and no state change', async () => {
    let accepted = 0;
    await fc.assert(
      fc.property(write, fc.boolean(), async ({ path, body }, proxied) => {
        const before = dumpRecords(served);
        const method = path.endsWith('/status') ? 'PATCH' : 'POST';
        const response = await call(served, method, (proxied ? '/proxy' : '') + path, JSON.stringify(body));
        if (response.status < 300) {
          accepted += 1;
          expect(response.body).toEqual({ success: true });
          return;
        }
        expect(response.status, JSON.stringify(response.body)).toBeGreaterThanOrEqual(400);
        expect(response.status, JSON.stringify(response.body)).toBeLessThan(500);
        const { success, error } = response.body as { success: unknown; error: unknown };
        expect(success).toBe(false);
        expect(error).toMatch(/\S/);
        expect(String(error).length).toBeLessThan(2000);
        expect(dumpRecords(served)).toBe(before);
      }),
      { numRuns: fuzzRuns(1_500, 500) },
    );
    // Guards against a generator that produces only invalid requests.
    expect(accepted).toBeGreaterThan(0);
    expect(served.logged).toEqual([]);
  });

  it('arbitrary text bodies return 4xx', async () => {
    const fragment = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      '"id"',
      ':',
      ',',
      '"__proto__"',
      '1e999',
      '\\u',
      'nul',
      '{}',
    );
    const text = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.array(fragment).map((parts) => parts.join('')),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...LISTS), text, async (path, body) => {
        const before = dumpRecords(served);
        const response = await call(served, 'POST', path, body);
        expect(response.status).toBeGreaterThanOrEqual(400);
        expect(response.status).toBeLessThan(500);
        expect(response.body).toMatchObject({ success: false });
        expect(dumpRecords(served)).toBe(before);
      }),
      { numRuns: fuzzRuns(300) },
    );
  });

  it('arbitrary paths and queries never return 5xx', async () => {
    const segment = fc.oneof(
      fc.constantFrom('api', 'v1', 'proxy', 'jobs', 'printers', 'status', '%', '%zz', '..', 'console', '%00'),
      fc.webSegment(),
    );
    const path = fc.array(segment, { maxLength: 6 }).map((segments) => `/${segments.join('/')}`);
    const query = fc.oneof(
      fc.constant(''),
      fc.webQueryParameters().map((text) => `?status=${text}`),
    );
    await fc.assert(
      fc.property(
        fc.constantFrom('GET', 'PUT', 'DELETE', 'OPTIONS'),
        path,
        query,
        async (method, pathname, search) => {
          const response = await call(served, method, pathname + search);
          expect(response.status).toBeLessThan(500);
          if (response.status >= 400) expect(response.body).toMatchObject({ success: false });
        },
      ),
      { numRuns: fuzzRuns(500) },
    );
  });

  it('lists still work afterwards', async () => {
    for (const path of LISTS) expect((await call(served, 'GET', path)).body).toBeInstanceOf(Array);
  });
});
