/**
 * Keys, operators, responses and refusals of `/api/v2` writes. `openapi.test.ts` covers the individual
 * routes.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { call, rawRequest, dumpRecords, write } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';
import { UnknownOutcome } from '../../api/workstation-interface.ts';

const served = await shareServer();

const PRINTER = { id: 'P1', maker: 'Prusa', model: 'MK4S' };
const post = (path: string, body?: unknown, headers?: Record<string, string>) =>
  write(served, 'POST', path, body, headers);
const problem = (status: number, fields: object) => ({ status, body: { status, ...fields } });
const text = (pattern: RegExp) => expect.stringMatching(pattern) as string;

describe('create', () => {
  it('returns the record and its Location', async () => {
    const { status, body, headers } = await post('/printers', { ...PRINTER, id: 'a/ü' });
    expect(status).toBe(201);
    expect(body).toEqual({
      id: 'a/ü',
      entity: { ...served.solo.shop.printers.get('a/ü'), displayState: 'idle', ejectSnippetWarning: null },
    });
    expect(headers.get('location')).toBe('/api/v2/printers/a%2F%C3%BC');
    expect((await call(served, 'GET', headers.get('location') ?? '')).status).toBe(200);
  });

  it('generates IDs if none are given', async () => {
    expect((await post('/printers', { maker: 'a', model: 'b' })).body).toMatchObject({ id: 'PR-0001' });
    const spools = {
      filament: { product: { material: 'pla', colour: 'Red' } },
      totalMg: 1e6,
      remainingMg: 1e6,
      count: 3,
    };
    expect(await post('/spools', spools)).toMatchObject({
      status: 201,
      body: { id: 'S-0001', ids: ['S-0001', 'S-0002', 'S-0003'], entity: { id: 'S-0001' } },
    });
  });

  it('responds the same way through /commands', async () => {
    const created = await post('/commands', { type: 'printer.create', ...PRINTER });
    expect(created).toMatchObject({ status: 201, body: { id: 'P1', entity: PRINTER } });
    expect(created.headers.get('location')).toBe('/api/v2/printers/P1');
    const updated = await post('/commands', { type: 'printer.maintain', id: 'P1', on: true });
    expect(updated).toMatchObject({ status: 200, body: { entity: { state: 'maintenance' } } });
    expect(updated.headers.get('location')).toBeNull();
  });
});

describe('path ID', () => {
  beforeEach(() => post('/printers', PRINTER));

  it('cannot be changed by the body', async () => {
    const edited = await write(served, 'PATCH', '/printers/P1', { id: 'P2', note: 'x' });
    expect(edited).toMatchObject(problem(400, { errors: [{ path: 'id' }] }));
  });

  it('names the job to repeat, while the body names the copy', async () => {
    await post('/spools', {
      id: 'S1',
      filament: { product: { material: 'PLA', colour: 'x' } },
      totalMg: 1e6,
      remainingMg: 1e6,
    });
    await post('/jobs', { id: 'J1', file: 'a', weightMg: 1, spool: 'S1' });
    expect(await post('/jobs/J1/repeat', { id: 'J9' })).toMatchObject({ status: 201, body: { id: 'J9' } });
  });

  it('needs no body if the command has no other fields', async () => {
    expect(await post('/printers/P1/retire')).toMatchObject({
      status: 200,
      body: { entity: { retired: true } },
    });
    expect(await post('/printers/P1/restore', {})).toMatchObject({ status: 200 });
  });
});

describe('Idempotency-Key', () => {
  it('is required on every write', async () => {
    for (const [method, path, body] of [
      ['POST', '/printers', PRINTER],
      ['POST', '/commands', { type: 'printer.create', ...PRINTER }],
      ['PATCH', '/printers/P1', { note: 'x' }],
      ['POST', '/printers/P1/clear', {}],
      ['POST', '/activity/1/undo', {}],
    ] as const)
      expect(await call(served, method, `/api/v2${path}`, body)).toMatchObject(
        problem(428, { code: 'keyRequired', detail: text(/^Idempotency-Key is missing/) }),
      );
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it('replays the first response on retry', async () => {
    const headers = { 'idempotency-key': 'the-same-one' };
    const first = await post('/printers', { maker: 'a', model: 'b' }, headers);
    const retried = await post('/printers', { model: 'b', maker: 'a', note: '' }, headers);
    expect([retried.status, retried.body]).toEqual([201, first.body]);
    expect(served.solo.shop.printers.size).toBe(1);

    const refused = { 'idempotency-key': 'refused-once' };
    expect(await post('/printers/P9/clear', {}, refused)).toMatchObject(problem(404, { code: 'notFound' }));
    await post('/printers', { ...PRINTER, id: 'P9' });
    expect(await post('/printers/P9/clear', {}, refused)).toMatchObject(problem(404, { code: 'notFound' }));
  });

  it('cannot be reused for another command', async () => {
    const headers = { 'idempotency-key': 'the-same-one' };
    await post('/printers', PRINTER, headers);
    expect(await post('/printers', { ...PRINTER, id: 'P2' }, headers)).toMatchObject(
      problem(422, { code: 'keyReused' }),
    );
    expect(served.solo.shop.printers.size).toBe(1);
  });

  it.each(['', 'x'.repeat(7), 'x'.repeat(65), 'a\tb-and-more', 'über-alles'])('rejects %j', async (key) => {
    expect(await post('/printers', PRINTER, { 'idempotency-key': key })).toMatchObject(
      problem(400, { errors: [{ path: 'Idempotency-Key', message: text(/8 to 64/) }] }),
    );
    expect(served.solo.shop.printers.size).toBe(0);
  });
});

describe('Operator header', () => {
  const recordedOperator = () => served.solo.shop.archive.activity.at(0)?.operator;

  it.each([
    ['Ada', 'Ada'],
    ['J%C3%BCrgen%20M%C3%BCller', 'Jürgen Müller'],
    ['%20Ada%20', 'Ada'],
    [encodeURIComponent('漢'.repeat(80)), '漢'.repeat(80)],
    ['', ''],
  ])('records %j in the activity log', async (header, name) => {
    expect((await post('/printers', PRINTER, { operator: header })).status).toBe(201);
    expect(recordedOperator()).toBe(name);
  });

  it.each(['%', '%zz', '%ff', '%C3', '%00', 'a%0Ab', '%E2%80%AEevil', 'x'.repeat(81)])(
    'rejects %j',
    async (header) => {
      expect(await post('/printers', PRINTER, { operator: header })).toMatchObject(
        problem(400, { errors: [{ path: 'Operator' }] }),
      );
      expect(served.solo.shop.printers.size).toBe(0);
    },
  );
});

describe('refusals', () => {
  beforeEach(async () => {
    await post('/printers', PRINTER);
    await post('/spools', {
      id: 'S1',
      filament: { product: { material: 'PLA', colour: 'x' } },
      totalMg: 1e6,
      remainingMg: 9_000,
    });
    await post('/jobs', { id: 'J1', file: 'a', weightMg: 4_000, spool: 'S1', printer: 'P1' });
    await post('/jobs', { id: 'J2', file: 'a', weightMg: 4_000, spool: 'S1', printer: 'P1' });
  });

  it.each([
    ['/printers', PRINTER, 409, 'duplicateId', { kind: 'printer', id: 'P1' }],
    ['/printers/P9/retire', {}, 404, 'notFound', { kind: 'printer', id: 'P9' }],
    ['/printers/P1/retire', {}, 409, 'inUse', { kind: 'printer', id: 'P1', by: 'jobs' }],
    ['/printers/P1/restore', {}, 422, 'notRetired', { kind: 'printer', id: 'P1' }],
    ['/filaments', { material: 'PLA', colour: 'X' }, 409, 'duplicateProduct', { id: 'F-0001' }],
    [
      '/jobs',
      { file: 'a', weightMg: 2_000, spool: 'S1' },
      422,
      'insufficientFilament',
      { spool: 'S1', availableMg: 1_000, requiredMg: 2_000 },
    ],
    ['/jobs', { file: 'a', weightMg: 1 }, 422, 'noMaterial', {}],
    ['/jobs/J1/finish', {}, 422, 'invalidTransition', { job: 'J1', from: 'Queued', to: 'Done' }],
    ['/spools/S1/move', { printer: 'P1', slot: 2 }, 422, 'noSuchSlot', { printer: 'P1', slots: 1 }],
    ['/activity/1/undo', {}, 409, 'inUse', { kind: 'printer', id: 'P1', by: 'jobs' }],
  ])('%s %j returns %i %s', async (path, body, status, code, params) => {
    const before = dumpRecords(served);
    const response = await post(path, body);
    expect(response).toMatchObject(
      problem(status, { code, params, type: 'about:blank', detail: text(/\.$/) }),
    );
    expect(response.headers.get('content-type')).toBe('application/problem+json; charset=utf-8');
    expect(dumpRecords(served)).toBe(before);
  });

  it('returns 409 for conflicts with existing state', async () => {
    await post('/jobs/J1/start', { cleared: true });
    expect(await post('/jobs/J2/start')).toMatchObject(
      problem(409, { code: 'printerBusy', params: { printer: 'P1', job: 'J1' } }),
    );
    await post('/spools', { id: 'S2', filament: { id: 'F-0001' }, totalMg: 1e6, remainingMg: 9 });
    expect(await post('/spools/S2/move', { printer: 'P1' })).toMatchObject(
      problem(409, { code: 'slotTaken' }),
    );
    expect(await post('/spools/S1/move', {})).toMatchObject(problem(409, { code: 'printing' }));
    await write(served, 'PATCH', '/spools/S2', { note: 'a' });
    const undo = served.solo.shop.archive.activity.length;
    await write(served, 'PATCH', '/spools/S2', { note: 'b' });
    expect(await post(`/activity/${undo}/undo`)).toMatchObject(problem(409, { code: 'changedSince' }));
  });

  it('reports conflicts per activity when undoing a list', async () => {
    const last = String(served.solo.shop.archive.activity.length);
    expect(await post('/commands', { type: 'activity.undo', id: [last, '1'] })).toMatchObject({
      status: 200,
      body: { ids: [last], conflicts: [{ activity: '1', refusal: { code: 'inUse', params: { id: 'P1' } } }] },
    });
  });

  it('uses the status and position of the refused command in a batch', async () => {
    const before = dumpRecords(served);
    const hold = { type: 'job.hold', id: 'J1', held: true };
    const commands = [hold, { type: 'printer.create', ...PRINTER }];
    expect(await post('/commands', { type: 'batch', commands })).toMatchObject(
      problem(409, { code: 'inBatch', params: { at: 1, refusal: { code: 'duplicateId' } } }),
    );
    expect(dumpRecords(served)).toBe(before);
    expect(await post('/commands', { type: 'batch', commands: [hold, { ...hold, id: 'J2' }] })).toMatchObject(
      {
        status: 200,
        body: { id: 'J1', ids: ['J1', 'J2'], entity: { held: true } },
      },
    );
    expect(await post('/commands', { type: 'batch', commands: [hold, { type: 'job.hold' }] })).toMatchObject(
      problem(400, { errors: [{ path: 'commands.1.id' }, { path: 'commands.1.held' }] }),
    );
  });

  it('reports mismatches with codes and a message', async () => {
    await post('/printers/P1/maintain', { on: true });
    expect(await post('/jobs/J1/start')).toMatchObject(
      problem(422, {
        code: 'doesNotFit',
        params: { reasons: [{ code: 'maintenance' }] },
        detail: text(/maintenance/),
      }),
    );
  });
});

describe('validation', () => {
  const errorsOf = async (path: string, body: unknown) => {
    const response = await post(path, body);
    expect(response).toMatchObject(problem(400, { detail: text(/^Body: /) }));
    return (response.body as { errors: unknown }).errors;
  };

  it('reports each invalid field', async () => {
    expect(await errorsOf('/printers', { maker: 7, slots: 65, tags: ['a', ' '] })).toEqual([
      { path: 'maker', message: 'must be text' },
      { path: 'model', message: 'is missing' },
      { path: 'slots', message: 'must be at most 64 slots' },
      { path: 'tags.1', message: 'must not be empty' },
    ]);
    expect(await errorsOf('/printers/P1/maintain', {})).toEqual([{ path: 'on', message: 'is missing' }]);
  });

  it('reports errors inside unions', async () => {
    const spool = { totalMg: 9, remainingMg: 9 };
    expect(await errorsOf('/spools', { ...spool, filament: { product: { colour: 'x' } } })).toEqual([
      { path: 'filament.product.material', message: 'is missing' },
    ]);
    expect(await errorsOf('/spools', { ...spool, filament: {} })).toEqual([
      { path: 'filament', message: text(/does not match any accepted format/) },
    ]);
    expect(await errorsOf('/spools', spool)).toEqual([{ path: 'filament', message: 'is missing' }]);
  });

  it('reports a missing or unknown command type', async () => {
    expect(await errorsOf('/commands', {})).toEqual([{ path: 'type', message: 'is missing' }]);
    expect(await errorsOf('/commands', { type: 'job.explode' })).toEqual([
      { path: 'type', message: text(/^must be one of filament\.create, .*, batch$/) },
    ]);
  });

  it.each(['[]', 'null', '"x"', '3'])('rejects the non-object body %s', async (body) => {
    expect(await errorsOf('/printers', body)).toEqual([{ path: '', message: 'must be a JSON object' }]);
  });

  it('rejects an invalid path ID', async () => {
    expect(await post('/printers/%00/clear')).toMatchObject(problem(400, { errors: [{ path: 'id' }] }));
  });

  it('takes a template of 100,000 characters, and names that limit for a longer one', async () => {
    const add = (length: number) => post('/parts/T/addTemplate', { name: 'Tag', source: 'ä'.repeat(length) });
    expect(await add(100_001)).toMatchObject(problem(400, { detail: text(/100000 characters/) }));
    expect(await add(100_000)).toMatchObject({ status: 201 });
  });

  it('rejects oversized bodies, other media types and invalid JSON', async () => {
    expect(await post('/printers', { ...PRINTER, note: 'x'.repeat(65_536) })).toMatchObject(problem(413, {}));
    expect(await post('/printers', 'a=b', { 'content-type': 'text/plain' })).toMatchObject(problem(415, {}));
    expect(await post('/printers', '{"id":')).toMatchObject(problem(400, {}));
    expect(await post('/printers', '{"__proto__":{}}')).toMatchObject(problem(400, {}));
  });
});

describe('failures', () => {
  it('returns 503 with Retry-After and changes nothing without a quorum', async () => {
    served.solo.setMode('readOnly');
    const response = await post('/printers', PRINTER);
    expect(response).toMatchObject(problem(503, { detail: text(/majority/) }));
    expect(response.headers.get('retry-after')).toBe('1');
    expect(served.solo.shop.printers.size).toBe(0);
  });

  it('returns 504 if the outcome is unknown', async () => {
    served.solo.failNext(new UnknownOutcome('The answer was lost on the way.'));
    expect(await post('/printers', PRINTER)).toMatchObject(
      problem(504, { detail: 'The answer was lost on the way.' }),
    );
  });

  it('logs an unexpected error and returns 500 without details', async () => {
    served.solo.failNext(new Error('secret path'));
    const response = await post('/printers', PRINTER);
    expect(response).toMatchObject(problem(500, {}));
    expect(JSON.stringify(response.body)).not.toContain('secret');
    expect(served.logged.join()).toContain('secret path');
  });
});

it('rejects cross-origin requests', async () => {
  const headers = { host: `127.0.0.1:${served.port}`, origin: 'https://evil.example' };
  const { status, text: body } = await rawRequest(served, 'POST', '/api/v2/printers', headers, '{}');
  expect([status, JSON.parse(body)]).toMatchObject([403, { status: 403, detail: text(/Origin/) }]);
});

describe('an implausible weight', () => {
  const SPOOL = {
    id: 'S',
    filament: { product: { material: 'PLA', colour: 'Red' } },
    totalMg: 1e6,
    remainingMg: 9e5,
    emptyReelMg: 2e5,
  };
  beforeEach(async () => {
    await post('/spools', SPOOL);
  });

  it.each([
    ['POST', '/spools/S/weigh', { remainingMg: 9_700_000 }, 'remainingMg'],
    ['POST', '/spools/S/weigh', { grossMg: 9_700_000 }, 'remainingMg'],
    ['POST', '/spools', { ...SPOOL, id: 'T', totalMg: 1_000, remainingMg: 1_000 }, 'totalMg'],
    ['PATCH', '/spools/S', { totalMg: 100_000 }, 'remainingMg'],
    ['POST', '/filaments', { material: 'ASA', colour: 'Red', netMg: 1_000 }, 'totalMg'],
    ['PATCH', '/filaments/F-0001', { netMg: 1_000 }, 'totalMg'],
  ] as const)('is saved by %s %s %j only with `anyway`', async (method, path, body, field) => {
    const before = dumpRecords(served);
    expect(await write(served, method, path, body)).toMatchObject(
      problem(422, { code: 'implausibleWeight', params: { field } }),
    );
    expect(dumpRecords(served)).toEqual(before);
    const saved = await write(served, method, path, { ...body, anyway: true });
    expect(saved.status).toBeLessThan(300);
    expect(saved.body).not.toHaveProperty('entity.anyway');
  });

  it('is judged at the end of a batch, and not again once it is saved', async () => {
    const weigh = { type: 'spool.weigh', id: 'S', remainingMg: 4_800_000 };
    const batch = (...commands: object[]) => post('/commands', { type: 'batch', commands });
    expect((await batch({ type: 'spool.edit', id: 'S', lot: '7' }, weigh)).status).toBe(422);
    expect((await batch(weigh, { type: 'spool.edit', id: 'S', totalMg: 5e6 })).status).toBe(200);
    await write(served, 'PATCH', '/spools/S', { totalMg: 5e7, anyway: true });
    expect((await post('/spools/S/weigh', { remainingMg: 4e7 })).status).toBe(200);
  });
});
