/** Checks the `/api/v2` OpenAPI document and runs all of its examples. */
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { RECORDS } from '#shared/contract/v2.ts';
import { Commands } from '#shared/domain/commands.ts';
import { call, serveSolo, type TestServer, write } from '../../test/support/http.ts';
import { routeFor } from './writes.ts';

type Examples = Record<string, { value: unknown }>;
type Operation = {
  summary?: string;
  parameters: { name: string; in: string; required: boolean; examples?: Examples }[];
  requestBody?: { content: Record<string, { examples: Examples }> };
  responses: Record<string, { content: Record<string, { examples?: Examples }> }>;
};
type Document = {
  openapi: string;
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, unknown> };
};

let served: TestServer;
let document: Document;
// Each server takes over a second to build the document.
beforeAll(async () => {
  const server = await serveSolo();
  document = (await call(server, 'GET', '/api/v2/openapi.json')).body as Document;
  await server.http.close();
});
beforeEach(async () => {
  served = await serveSolo();
  onTestFinished(() => served.http.close());
});

const toOpenApiPath = (path: string) => path.replace(/:(\w+)/g, '{$1}');

/** Extracts the examples from the document, sorted by name. */
function examplesOf({ paths }: Document) {
  const found = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, { parameters, requestBody, responses }]) =>
      namesOf(requestBody ?? responses['200']).map((name) => {
        const paramsIn = (where: string) =>
          parameters.flatMap((parameter) =>
            parameter.in === where && parameter.examples?.[name]
              ? [[parameter.name, String(parameter.examples[name].value)]]
              : [],
          );
        const [status, type, answer] = findResponse(responses, name);
        const [[, id = ''] = []] = paramsIn('path');
        const query = new URLSearchParams(paramsIn('query')).toString();
        const at = `${path.replace('{id}', encodeURIComponent(id)).replace('/api/v2', '')}${query && `?${query}`}`;
        const body = Object.values(requestBody?.content ?? {})[0]?.examples[name]?.value;
        return { name, method: method.toUpperCase(), at, body, status, type, answer };
      }),
    ),
  );
  return found.sort((a, b) => (a.name < b.name ? -1 : 1));
}

const namesOf = (payload?: { content: Record<string, { examples?: Examples }> }) =>
  Object.keys(Object.values(payload?.content ?? {})[0]?.examples ?? {});

function findResponse(responses: Operation['responses'], name: string): [number, string, unknown] {
  for (const [status, { content }] of Object.entries(responses))
    for (const [type, { examples }] of Object.entries(content))
      if (examples?.[name]) return [Number(status), type, examples[name].value];
  throw new Error(`${name} has no example response`);
}

/** Masks timestamps, which differ from those in the examples. */
const maskTimes = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (name, inner: unknown) =>
      typeof inner === 'number' && /(At|^at|^rank|^(printed|since)Seconds)$/.test(name) ? 'some time' : inner,
    ),
  );

describe('OpenAPI document', () => {
  it('covers every collection, every command and the event stream', () => {
    expect(document.openapi).toBe('3.1.0');
    for (const kind of Object.keys(RECORDS)) {
      expect(document.paths[`/api/v2/${kind}`]).toHaveProperty('get');
      expect(document.paths[`/api/v2/${kind}/{id}`]).toHaveProperty('get');
    }
    for (const type of Object.keys(Commands) as (keyof typeof Commands)[]) {
      const { method, path } = routeFor(type);
      const operation = document.paths[toOpenApiPath(path)]?.[method.toLowerCase()];
      const key = operation?.parameters.find(({ name }) => name === 'idempotency-key');
      expect([type, key?.required]).toEqual([type, true]);
      expect(operation?.summary, `the summary of ${type}`).toBeTruthy();
    }
    for (const path of ['queue', 'stock']) expect(document.paths[`/api/v2/${path}`]).toHaveProperty('get');
    expect(document.paths['/api/v2/commands']).toHaveProperty('post');
    expect(document.paths['/api/v2/events']).toHaveProperty('get.responses.200.content.text/event-stream');
  });

  it('defines each record once under components and has no other references', () => {
    expect(Object.keys(document.components.schemas).sort()).toEqual([
      'Activity',
      'Delays',
      'Filament',
      'File',
      'Job',
      'JournalRow',
      'Order',
      'Part',
      'PartStock',
      'PickList',
      'Print',
      'Printer',
      'PrinterStatus',
      'Problem',
      'Product',
      'Reason',
      'Shortage',
      'Spool',
      'Stock',
      'Task',
      'ToBuy',
      'Token',
      'UndoConflict',
      'User',
      'WaitingJob',
    ]);
    const text = JSON.stringify(document);
    expect(text).not.toContain('$defs');
    for (const [, name = ''] of text.matchAll(/"\$ref":"([^"]*)"/g))
      expect(Object.keys(document.components.schemas)).toContain(name.replace('#/components/schemas/', ''));
  });

  it('asks for a bearer token, except to sign in', () => {
    expect(document).toMatchObject({
      security: [{ token: [] }],
      components: { securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
      paths: { '/api/v2/session': { post: { security: [] } } },
    });
  });

  it('omits membership and does not affect the /api/v1 document', async () => {
    expect(Object.keys(document.paths).join()).not.toMatch(/membership/);
    const frozen = (await call(served, 'GET', '/api/v1/openapi.json')).body as Document;
    expect(Object.keys(frozen)).toEqual(['openapi', 'info', 'paths']);
    expect(JSON.stringify(frozen)).not.toMatch(/v2|examples/);
  });
});

describe('examples', () => {
  it('cover every write route', () => {
    const documented = new Set(
      Object.entries(document.paths).flatMap(([path, operations]) =>
        Object.entries(operations)
          .filter(([, { requestBody }]) => requestBody?.content['application/json']?.examples)
          .map(([method]) => `${method} ${path}`),
      ),
    );
    for (const type of Object.keys(Commands) as (keyof typeof Commands)[]) {
      const { method, path } = routeFor(type);
      expect(documented).toContain(`${method.toLowerCase()} ${toOpenApiPath(path)}`);
    }
    expect(documented).toContain('post /api/v2/commands');
    expect(examplesOf(document).filter(({ method }) => method === 'GET')).toHaveLength(2);
  });

  it('produce the documented responses when run in order', async () => {
    const examples = examplesOf(document);
    expect(examples.length).toBeGreaterThan(Object.keys(Commands).length);
    for (const { name, method, at, body, status, type, answer } of examples) {
      const actual = await write(served, method, at, body, { operator: 'Ada' });
      expect([name, actual.status, maskTimes(actual.body)]).toEqual([name, status, maskTimes(answer)]);
      expect(actual.headers.get('content-type')).toBe(`${type}; charset=utf-8`);
    }
    expect(new Set(examples.map(({ status }) => status))).toEqual(new Set([200, 201, 404, 409, 422]));
  });

  it('create records that match their schemas exactly', async () => {
    for (const { method, at, body } of examplesOf(document)) await write(served, method, at, body);
    for (const [kind, schema] of Object.entries(RECORDS)) {
      const { items } = (await call(served, 'GET', `/api/v2/${kind}`)).body as { items: unknown[] };
      expect(items.length, kind).toBeGreaterThan(0);
      for (const item of items) expect(schema.strict().parse(item)).toEqual(item);
    }
  });
});

it('serves a reference page with every path and no broken links', async () => {
  const text = (await call(served, 'GET', '/api/v2/docs')).body as string;
  for (const path of Object.keys(document.paths)) expect(text).toContain(` ${path}</code>`);
  expect(text).toContain('<b>remainingMg</b>');
  const namesIn = (pattern: RegExp) => new Set(text.matchAll(pattern).map(([, name]) => name));
  expect([...namesIn(/href="#([^"]+)"/g).difference(namesIn(/id="([^"]+)"/g))]).toEqual([]);
});
