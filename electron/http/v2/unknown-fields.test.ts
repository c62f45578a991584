/** The routes and their bodies come from the OpenAPI document, so new ones are covered automatically. */
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { MembershipAction } from '#shared/contract/membership.ts';
import { call, dumpRecords, serveSolo, type TestServer, write } from '../../test/support/http.ts';

type Schema = {
  const?: unknown;
  properties?: Record<string, Schema>;
  required?: string[];
  items?: Schema;
  anyOf?: Schema[];
  oneOf?: Schema[];
};
type Operation = { requestBody?: { content: Record<string, { schema: Schema }> } };
type Route = Readonly<{ method: string; path: string; body?: Schema | undefined }>;

let served: TestServer;
let routes: Route[];
beforeAll(async () => {
  served = await serveSolo();
  const { body } = await call(served, 'GET', '/api/v2/openapi.json');
  const { paths } = body as { paths: Record<string, Record<string, Operation>> };
  routes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, { requestBody }]) => ({
      method: method.toUpperCase(),
      path: path.replace('/api/v2', '').replace(/\{\w+\}/g, 'X'),
      body: requestBody?.content['application/json']?.schema,
    })),
  );
  routes.push(
    { method: 'GET', path: '/membership' },
    {
      method: 'POST',
      path: '/membership',
      body: z.toJSONSchema(MembershipAction, { io: 'input' }) as Schema,
    },
  );
  return () => served.http.close();
});

/** Yields one value for each object in the schema, with the field `bogus` in that object. */
function* withBogusField(schema: Schema): Generator<readonly [path: string, value: unknown]> {
  for (const option of schema.anyOf ?? schema.oneOf ?? []) yield* withBogusField(option);
  if (schema.items) for (const [path, value] of withBogusField(schema.items)) yield [`0.${path}`, [value]];
  const { properties, required = [] } = schema;
  if (properties === undefined) return;
  const base = Object.fromEntries(required.map((name) => [name, properties[name]?.const ?? 'X']));
  yield ['bogus', { ...base, bogus: 1 }];
  for (const [name, property] of Object.entries(properties))
    for (const [path, value] of withBogusField(property))
      yield [`${name}.${path}`, { ...base, [name]: value }];
}

const rejected = (path: string, message: string) => ({
  status: 400,
  body: {
    code: 'invalidRequest',
    errors: [{ path, message }],
    detail: expect.stringContaining(path) as string,
  },
});

describe('every route', () => {
  it('rejects an unknown field at any depth', async () => {
    const tried = new Set<string>();
    for (const { method, path, body = {} } of routes)
      for (const [field, value] of withBogusField(body)) {
        tried.add(field);
        const response = await write(served, method, path, value);
        expect(response, `${method} ${path}`).toMatchObject(rejected(field, 'is not a known field'));
      }
    expect(tried).toContain('commands.0.filament.product.bogus');
  });

  it('rejects an unknown query parameter', async () => {
    for (const { method, path } of routes) {
      const response = await write(served, method, `${path}?bogus=1`, undefined);
      expect(response, `${method} ${path}`).toMatchObject(rejected('bogus', 'is not a known parameter'));
    }
  });
});

it.each([
  ['PATCH', '/spools/S1', 'remainingMg', 'is read-only (use POST /api/v2/spools/:id/weigh)'],
  ['PATCH', '/jobs/J1', 'status', expect.stringContaining('POST /api/v2/jobs/:id/finish') as string],
  ['POST', '/jobs', 'held', 'is read-only (use POST /api/v2/jobs/:id/hold)'],
  ['POST', '/jobs/J1/start', 'customer', 'cannot be set here (use PATCH /api/v2/jobs/:id)'],
  ['PATCH', '/printers/P1', 'createdAt', 'is read-only'],
  ['PATCH', '/printers/P1', 'id', 'is read-only, and belongs in the path'],
  ['PATCH', '/printers/P1', 'toString', 'is not a known field'],
])('explains why %s %s does not accept %s', async (method, path, field, message) => {
  expect(await write(served, method, path, { [field]: 1 })).toMatchObject(rejected(field, message));
});

it('applies nothing of a batch that sets a read-only field', async () => {
  const before = dumpRecords(served);
  const commands = [
    { type: 'printer.create', id: 'P1', maker: 'Prusa', model: 'XL' },
    { type: 'printer.edit', id: 'P1', loaded: ['S1'] },
  ];
  expect(await write(served, 'POST', '/commands', { type: 'batch', commands })).toMatchObject(
    rejected(
      'commands.1.loaded',
      'is read-only (use POST /api/v2/spools/:id/move or POST /api/v2/printers/:id/changeSpool)',
    ),
  );
  expect(dumpRecords(served)).toBe(before);
});

it('still ignores unknown fields and parameters under /api/v1', async () => {
  const printer = { id: 'Old', company: 'Prusa', model: 'MK2', bogus: 1 };
  expect((await call(served, 'POST', '/api/v1/printers?bogus=1', printer)).status).toBe(201);
});
