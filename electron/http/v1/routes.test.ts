import { beforeEach, describe, expect, it } from 'vitest';
import { call, rawRequest, dumpRecords, type TestResponse } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { JobList } from '#shared/contract/v1.ts';
import { UnknownOutcome } from '../../api/workstation-interface.ts';

const served = await shareServer();

const get = (path: string) => call(served, 'GET', path);
const post = (path: string, body: unknown, headers?: Record<string, string>) =>
  call(served, 'POST', path, body, headers);
const setStatus = (id: string, status: unknown, prefix = '') =>
  call(served, 'PATCH', `${prefix}/api/v1/jobs/${encodeURIComponent(id)}/status`, { status });
const failure = (status: number, error: unknown) => ({ status, body: { success: false, error } });
const success = (status: number) => ({ status, body: { success: true } });

const printer = (id = 'P1') => ({ id, company: 'Prusa', model: 'MK4' });
const filament = (id = 'F1') => ({
  id,
  type: 'PLA',
  color: 'Galaxy Black',
  total_weight_in_grams: 1000,
  remaining_weight_in_grams: 800.5,
});
const job = (id = 'J1', overrides: object = {}) => ({
  id,
  printer_id: 'P1',
  filament_id: 'F1',
  filepath: '/prints/vase.gcode',
  print_weight_in_grams: 100,
  ...overrides,
});
const seedShop = async (prefix = '') => {
  await post(`${prefix}/api/v1/printers`, printer());
  await post(`${prefix}/api/v1/filaments`, filament());
};

describe('printers', () => {
  it('creates a printer and lists it as Available', async () => {
    expect(await post('/api/v1/printers', printer())).toMatchObject(success(201));
    const listed = [{ id: 'P1', company: 'Prusa', model: 'MK4', status: 'Available' }];
    expect((await get('/api/v1/printers')).body).toEqual(listed);
  });

  it('returns an empty array if there are none', async () => {
    expect(await get('/api/v1/printers')).toMatchObject({ status: 200, body: [] });
  });

  it('rejects a duplicate or invalid ID', async () => {
    await post('/api/v1/printers', printer());
    const prefix = 'Invalid or duplicate printer ID';
    expect(await post('/api/v1/printers', printer())).toMatchObject(failure(400, prefix));
    expect(await post('/api/v1/printers', printer(' '))).toMatchObject(
      failure(400, `${prefix}: id must not be empty`),
    );
    expect(await post('/api/v1/printers', { company: 'a', model: 'b' })).toMatchObject(
      failure(400, `${prefix}: id is missing`),
    );
    expect(await post('/api/v1/printers', { ...printer(), id: 7 })).toMatchObject(
      failure(400, `${prefix}: id must be text`),
    );
  });

  it('omits retired printers', async () => {
    await post('/api/v1/printers', printer());
    await served.solo.execute({ type: 'printer.retire', id: 'P1' });
    expect((await get('/api/v1/printers')).body).toEqual([]);
  });
});

describe('filaments', () => {
  it('uses different field names for creating and listing', async () => {
    expect(await post('/api/v1/filaments', { ...filament(), type: 'pla' })).toMatchObject(success(201));
    expect((await get('/api/v1/filaments')).body).toEqual([
      { id: 'F1', type: 'PLA', color: 'Galaxy Black', total_weight: 1000, remaining_weight: 800.5 },
    ]);
  });

  it('clamps the remaining weight to the total', async () => {
    await post('/api/v1/filaments', { ...filament(), remaining_weight_in_grams: 5000 });
    expect((await get('/api/v1/filaments')).body).toMatchObject([{ remaining_weight: 1000 }]);
  });

  it('rejects a duplicate ID', async () => {
    await post('/api/v1/filaments', filament());
    expect(await post('/api/v1/filaments', filament())).toMatchObject(
      failure(400, 'Invalid or duplicate filament ID'),
    );
  });

  it('rejects an unknown type and lists the valid ones', async () => {
    expect(await post('/api/v1/filaments', { ...filament(), type: 'WOOD' })).toMatchObject(
      failure(400, expect.stringMatching(/^type: must be one of PLA, PETG, ABS, TPU/)),
    );
  });

  it.each(['1e999', '1e308', '-1', '0', '0.0004', '100001', '"5"', 'null', 'true', '[]'])(
    'rejects a weight of %s and names the field',
    async (weight) => {
      for (const field of ['total_weight_in_grams', 'remaining_weight_in_grams']) {
        const body = JSON.stringify({ ...filament(), [field]: '?' }).replace('"?"', weight);
        expect(await post('/api/v1/filaments', body)).toMatchObject(
          failure(400, expect.stringMatching(new RegExp(`^${field}: must be `))),
        );
      }
      expect((await get('/api/v1/filaments')).body).toEqual([]);
    },
  );

  it('rejects missing weights without changing state', async () => {
    const { id, type, color } = filament();
    const before = dumpRecords(served);
    expect(await post('/api/v1/filaments', { id, type, color })).toMatchObject(
      failure(400, 'Missing required fields: total_weight_in_grams, remaining_weight_in_grams'),
    );
    expect(dumpRecords(served)).toBe(before);
  });
});

describe('jobs', () => {
  beforeEach(() => seedShop());

  it('queues a job with created_at in epoch seconds and no completed_at', async () => {
    const start = Date.now() / 1000;
    expect(await post('/api/v1/jobs', job())).toMatchObject(success(201));
    const [listed] = (await get('/api/v1/jobs')).body as Record<string, unknown>[];
    expect(listed).toEqual({ ...job(), status: 'Queued', created_at: expect.any(Number) as number });
    expect(Math.abs(Number(listed!.created_at) - start)).toBeLessThan(10);
  });

  it('reports empty IDs for an unassigned job, then those of its print', async () => {
    await served.solo.execute({
      type: 'job.create',
      id: 'J1',
      file: 'a',
      material: 'PLA',
      weightMg: 100_000,
    });
    const listJobs = async () => JobList.parse((await get('/api/v1/jobs')).body);
    expect(await listJobs()).toMatchObject([{ printer_id: '', filament_id: '' }]);
    await served.solo.execute({ type: 'job.start', id: 'J1', printer: 'P1', spool: 'F1' });
    expect(await listJobs()).toMatchObject([{ printer_id: 'P1', filament_id: 'F1' }]);
    await served.solo.execute({ type: 'job.finish', id: 'J1' });
    expect(await listJobs()).toMatchObject([{ printer_id: 'P1', filament_id: 'F1', status: 'Done' }]);
  });

  it('names missing fields', async () => {
    expect(await post('/api/v1/jobs', { id: 'J1', filepath: 'a' })).toMatchObject(
      failure(400, 'Missing required fields: printer_id, filament_id, print_weight_in_grams'),
    );
  });

  it('returns 409 for a duplicate ID', async () => {
    await post('/api/v1/jobs', job());
    expect(await post('/api/v1/jobs', job())).toMatchObject(failure(409, 'Job ID already exists'));
  });

  it('returns 404 for an unknown printer or filament', async () => {
    expect(await post('/api/v1/jobs', job('J1', { printer_id: 'X' }))).toMatchObject(
      failure(404, 'Printer not found'),
    );
    expect(await post('/api/v1/jobs', job('J1', { filament_id: 'X' }))).toMatchObject(
      failure(404, 'Filament not found'),
    );
  });

  it('rejects a job if the filament is reserved by others', async () => {
    await post('/api/v1/jobs', job('J1', { print_weight_in_grams: 600 }));
    expect(await post('/api/v1/jobs', job('J2', { print_weight_in_grams: 200.75 }))).toMatchObject(
      failure(400, 'Insufficient filament. Available: 200.5g, Required: 200.75g'),
    );
  });

  it('queues a job on a busy printer but refuses to start it', async () => {
    await post('/api/v1/jobs', job('J1'));
    expect(await setStatus('J1', 'Running')).toMatchObject(success(200));
    expect(await post('/api/v1/jobs', job('J2'))).toMatchObject(success(201));
    expect(await setStatus('J2', 'Running')).toMatchObject(
      failure(400, 'Printer is currently busy with another job'),
    );
  });

  it('deducts the weight and sets completed_at when done', async () => {
    await post('/api/v1/jobs', job());
    await setStatus('J1', 'rUNNING');
    expect(await setStatus('J1', 'done')).toMatchObject(success(200));
    expect((await get('/api/v1/filaments')).body).toMatchObject([{ remaining_weight: 700.5 }]);
    expect((await get('/api/v1/jobs')).body).toMatchObject([
      { status: 'Done', completed_at: expect.any(Number) as number },
    ]);
  });

  it.each([
    ['Queued', [], 'Done'],
    ['Queued', [], 'Queued'],
    ['Running', ['Running'], 'Queued'],
    ['Done', ['Running', 'Done'], 'Cancelled'],
    ['Done', ['Running', 'Done'], 'Queued'],
    ['Cancelled', ['Cancelled'], 'Running'],
  ])('rejects the transition from %s (after %j) to %s', async (from, transitions, to) => {
    await post('/api/v1/jobs', job());
    for (const status of transitions) expect(await setStatus('J1', status)).toMatchObject(success(200));
    expect(await setStatus('J1', to.toLowerCase())).toMatchObject(
      failure(400, `Invalid status transition: ${from} → ${to}`),
    );
  });

  it('accepts only the four known statuses', async () => {
    await post('/api/v1/jobs', job());
    const text = 'status: must be one of Queued, Running, Done, Cancelled';
    expect(await setStatus('J1', 'Paused')).toMatchObject(failure(400, text));
    expect(await setStatus('J1', 3)).toMatchObject(failure(400, 'status: must be text'));
    expect(await call(served, 'PATCH', '/api/v1/jobs/J1/status', {})).toMatchObject(
      failure(400, 'Missing required fields: status'),
    );
  });

  it('returns 404 when setting the status of an unknown job', async () => {
    for (const status of ['Running', 'Queued']) {
      expect(await setStatus('J9', status)).toMatchObject(failure(404, 'Job not found'));
    }
  });

  it('accepts any percent-encoded ID in the path', async () => {
    const longest = '漢'.repeat(64);
    for (const id of ['a/b', 'ü ñ?#%', '...', longest, 'a%2Fb']) {
      expect(await post('/api/v1/jobs', job(id, { print_weight_in_grams: 1 }))).toMatchObject(success(201));
      expect(await setStatus(id, 'Cancelled')).toMatchObject(success(200));
    }
    expect((await get('/api/v1/jobs?status=cancelled')).body).toHaveLength(5);
  });

  it('filters by status case-insensitively', async () => {
    for (const id of ['J1', 'J2', 'J3']) await post('/api/v1/jobs', job(id));
    await setStatus('J2', 'Running');
    expect((await get('/api/v1/jobs?status=RUNNING')).body).toMatchObject([{ id: 'J2' }]);
    expect((await get('/api/v1/jobs?status=queued')).body).toMatchObject([{ id: 'J1' }, { id: 'J3' }]);
    expect(await get('/api/v1/jobs?status=nope')).toMatchObject(
      failure(400, 'Query: status: must be one of Queued, Running, Done, Cancelled'),
    );
  });
});

describe('cluster status', () => {
  const self = { host: '127.0.0.1', port: 5100 };

  it('matches the format of the original welcome server', async () => {
    expect(await get('/NodeStatus')).toMatchObject({
      status: 200,
      body: {
        success: true,
        leader: { ...self, node_id: 'node-1' },
        peers: [{ ...self, status: 'alive' }],
      },
    });
    expect((await get('/peers')).body).toEqual({ success: true, peers: [{ ...self, status: 'alive' }] });
    expect((await get('/leader')).body).toEqual({ success: true, leader: { ...self, node_id: 'node-1' } });
  });

  it('reports dead peers, omits those without an address and has no leader without a quorum', async () => {
    const [member] = served.solo.health().members;
    const dead = { ...member!, id: 'b', self: false, leader: false, reachable: false };
    served.solo.setHealth({
      members: [member!, { ...dead, http: { host: '127.0.0.1', port: 5101 } }, { ...dead, http: null }],
    });
    served.solo.setMode('readOnly');
    expect(await get('/leader')).toMatchObject(failure(404, 'No leader found'));
    expect((await get('/NodeStatus')).body).toEqual({
      success: true,
      leader: null,
      peers: [
        { ...self, status: 'alive' },
        { host: '127.0.0.1', port: 5101, status: 'dead' },
      ],
    });
  });
});

describe('/proxy', () => {
  it('supports the full workflow of an unmodified client', async () => {
    expect(await get('/proxy/api/v1/printers')).toMatchObject({ status: 200, body: [] });
    await seedShop('/proxy');
    expect(await post('/proxy/api/v1/jobs', job())).toMatchObject(success(201));
    expect(await post('/proxy/api/v1/jobs', job())).toMatchObject(failure(409, 'Job ID already exists'));
    expect(await setStatus('J1', 'running', '/proxy')).toMatchObject(success(200));
    expect(await setStatus('J1', 'queued', '/proxy')).toMatchObject(
      failure(400, 'Invalid status transition: Running → Queued'),
    );
    expect(await setStatus('J1', 'done', '/proxy')).toMatchObject(success(200));
    expect((await get('/proxy/api/v1/jobs?status=Done')).body).toHaveLength(1);
    expect((await get('/proxy/api/v1/jobs?status=Queued')).body).toEqual([]);
    expect((await get('/proxy/NodeStatus')).body).toEqual((await get('/NodeStatus')).body);
  });

  it('reports a missing leader and a leader timeout', async () => {
    served.solo.failNext(new UnknownOutcome('The leader was lost on the way.'));
    expect(await post('/proxy/api/v1/printers', printer())).toMatchObject(
      failure(504, expect.stringContaining('leader timed out')),
    );
    served.solo.setMode('readOnly');
    const noLeader = failure(404, expect.stringContaining('No leader found'));
    expect(await get('/proxy/api/v1/jobs')).toMatchObject(noLeader);
    expect(await post('/proxy/api/v1/printers', printer())).toMatchObject(noLeader);
    expect(await get('/proxy/leader')).toMatchObject(noLeader);
    expect(await get('/proxy/api/v1/jobs?consistency=local')).toMatchObject({ status: 200, body: [] });
  });
});

describe('failures', () => {
  it('returns 503 without a quorum, except for local reads', async () => {
    await seedShop();
    served.solo.setMode('readOnly');
    const responses = [
      await get('/api/v1/printers'),
      await post('/api/v1/printers', printer('P2')),
      await setStatus('J1', 'Queued'),
    ];
    for (const response of responses) {
      expect(response).toMatchObject(failure(503, 'No majority of the workstations can be reached.'));
      expect(response.headers.get('retry-after')).toBe('1');
    }
    expect((await get('/api/v1/printers?consistency=local')).body).toHaveLength(1);
    expect((await get('/api/v1/printers?consistency=eventual')).status).toBe(400);
  });

  it('returns 504 for an unknown outcome', async () => {
    served.solo.failNext(new UnknownOutcome('The leader was lost on the way.'));
    expect(await post('/api/v1/printers', printer())).toMatchObject(
      failure(504, 'The leader was lost on the way.'),
    );
  });

  it('logs an unexpected error and returns 500 without details', async () => {
    served.solo.failNext(new Error('secret path'));
    const response = await post('/api/v1/printers', printer());
    expect(response).toMatchObject(failure(500, 'Internal server error'));
    expect(served.logged.join()).toContain('secret path');
  });
});

describe('Idempotency-Key', () => {
  const keyed = (body: unknown, key: string) => post('/api/v1/printers', body, { 'idempotency-key': key });

  it('replays the first response and rejects reuse for another command', async () => {
    expect(await keyed(printer(), 'k-1')).toMatchObject(success(201));
    expect(await keyed(printer(), 'k-1')).toMatchObject(success(201));
    expect((await keyed(printer('P2'), 'k-1')).status).toBe(422);
    expect(served.solo.shop.printers.size).toBe(1);
  });

  it.each(['', 'x'.repeat(65), 'a\tb', 'ü'])('rejects %j', async (key) => {
    const response = await keyed(printer(), key);
    expect(response).toMatchObject(failure(400, expect.stringContaining('Idempotency-Key')));
    expect(served.solo.shop.printers.size).toBe(0);
  });
});

describe('request validation', () => {
  const expectError = (response: TestResponse, status: number, message: RegExp) =>
    expect(response).toMatchObject(failure(status, expect.stringMatching(message)));

  it('accepts only JSON objects', async () => {
    const plain = { 'content-type': 'text/plain' };
    expectError(await post('/api/v1/printers', JSON.stringify(printer()), plain), 415, /application\/json/);
    const form = { 'content-type': 'application/x-www-form-urlencoded' };
    expectError(await post('/api/v1/printers', 'id=P1', form), 415, /application\/json/);
    expectError(await post('/api/v1/printers', '{"id":'), 400, /valid JSON/);
    expectError(await post('/api/v1/printers', ''), 400, /JSON object/);
    expectError(await call(served, 'POST', '/api/v1/printers'), 400, /JSON object/);
    for (const body of ['[]', 'null', '"x"', '3', 'true', '[{}]']) {
      expectError(await post('/api/v1/printers', body), 400, /The body must be a JSON object/);
    }
  });

  it('rejects prototype pollution', async () => {
    for (const payload of ['"__proto__":{"a":1}', '"constructor":{"prototype":{"a":1}}']) {
      const body = JSON.stringify(printer()).replace('{', `{${payload},`);
      expectError(await post('/api/v1/printers', body), 400, /__proto__/);
    }
    expectError(await post('/api/v1/printers', printer('__proto__')), 400, /reserved word/);
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it.each([64 * 1024, 1024 * 1024])('returns 413 for a body over %i bytes', async (length) => {
    const body = JSON.stringify({ ...printer(), model: 'x'.repeat(length) });
    expectError(await post('/api/v1/printers', body), 413, /64 KiB/);
  });

  it('rejects invalid UTF-8', async () => {
    const [before, after] = JSON.stringify(printer('P-?')).split('?');
    const body = Buffer.concat([Buffer.from(before!), Buffer.of(0xff), Buffer.from(after!)]);
    const host = `127.0.0.1:${served.port}`;
    const headers = { host, 'content-type': 'application/json' };
    const { status, text } = await rawRequest(served, 'POST', '/api/v1/printers', headers, body);
    expect(JSON.parse(text)).toEqual({ success: false, error: 'The body must be UTF-8' });
    expect(status).toBe(400);
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it.each([
    ['%00', 'must not contain control characters'],
    ['%20', 'must not be empty'],
    ['__proto__', 'is a reserved word'],
    ['x'.repeat(65), 'must be at most 64 characters'],
  ])('rejects the path ID %s', async (id, reason) => {
    for (const prefix of ['', '/proxy']) {
      for (const status of ['Running', 'Queued']) {
        const response = await call(served, 'PATCH', `${prefix}/api/v1/jobs/${id}/status`, { status });
        expect(response).toMatchObject(failure(400, `Path: id: ${reason}`));
      }
    }
  });

  it('does not echo a long path in full', async () => {
    const response = await get(`/${'a/'.repeat(5000)}`);
    expectError(response, 404, /^Unknown route: GET \/a\/.{0,250}$/);
    const tooLong = await call(served, 'PATCH', `/api/v1/jobs/${'x'.repeat(3000)}/status`, {});
    expectError(tooLong, 414, /^.{1,250}$/);
  });

  it('returns 404 for unknown routes and 405 with Allow for unknown methods', async () => {
    expectError(await get('/api/v1/nothing'), 404, /Unknown route: GET \/api\/v1\/nothing/);
    expectError(await get('/proxy/nothing'), 404, /Unknown route/);
    for (const prefix of ['', '/proxy']) {
      const wrong = await call(served, 'PUT', `${prefix}/api/v1/printers`, printer());
      expectError(wrong, 405, /PUT/);
      expect(wrong.headers.get('allow')).toBe('GET, HEAD, POST');
      const get405 = await get(`${prefix}/api/v1/jobs/J1/status`);
      expectError(get405, 405, /GET/);
      expect(get405.headers.get('allow')).toBe('PATCH');
    }
    expectError(await get('/api/v1/jobs/%zz/status'), 400, /URL/);
  });
});

describe('long lists', () => {
  it('returns every item', async () => {
    for (let n = 0; n < 1700; n += 1) {
      const id = `P${String(n).padStart(4, '0')}`;
      await served.solo.execute({ type: 'printer.create', id, maker: 'm', model: 'x', note: '' });
    }
    const ids = ((await get('/api/v1/printers')).body as { id: string }[]).map(({ id }) => id);
    expect(ids).toEqual([...served.solo.shop.printers.keys()]);
  });

  it('returns an empty array if every item is filtered out', async () => {
    await seedShop();
    for (let n = 0; n < 1200; n += 1) {
      await served.solo.execute({ type: 'printer.create', id: `R${n}`, maker: 'm', model: 'x', note: '' });
      await served.solo.execute({ type: 'printer.retire', id: `R${n}` });
    }
    expect((await get('/api/v1/printers')).body).toMatchObject([{ id: 'P1' }]);
    await served.solo.execute({ type: 'printer.retire', id: 'P1' });
    expect((await get('/api/v1/printers')).body).toEqual([]);
  });
});

describe('OpenAPI document', () => {
  it('describes the routes and their schemas', async () => {
    const { body } = await get('/api/v1/openapi.json');
    expect(body).toMatchObject({
      openapi: '3.1.0',
      paths: {
        '/api/v1/printers': { get: {}, post: {} },
        '/proxy/api/v1/jobs/{id}/status': {
          patch: { parameters: [{ name: 'id', in: 'path', required: true }, {}] },
        },
        '/api/v1/filaments': {
          post: {
            requestBody: {
              content: {
                'application/json': {
                  schema: {
                    required: ['id', 'type', 'color', 'total_weight_in_grams', 'remaining_weight_in_grams'],
                  },
                },
              },
            },
          },
        },
      },
    });
  });
});
