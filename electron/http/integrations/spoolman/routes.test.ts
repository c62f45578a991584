import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { connect } from '#shared/domain/testing/connected.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { Unavailable } from '../../../api/workstation-interface.ts';
import { addToken } from '../../auth/testing/sessions.ts';
import { call } from '../../../test/support/http.ts';
import { readRecording, serveIntegrations } from '../testing/serve.ts';

const PLA = { material: 'PLA', density: 1.24, diameter: 1.75 };

async function listen(url: string) {
  const socket = new WebSocket(url.replace('http', 'ws'), { origin: 'http://voron.local' });
  onTestFinished(() => socket.terminate());
  const events: unknown[] = [];
  socket.on('message', (data: Buffer) => events.push(JSON.parse(String(data))));
  await once(socket, 'open');
  /** Returns the events so far. The pong follows them. */
  const received = async () => {
    socket.ping();
    await once(socket, 'pong');
    return events;
  };
  return { socket, received };
}

async function serve() {
  const served = await serveIntegrations();
  const { token, revoke } = await addToken(served.auth, 'spoolman');
  const base = `${served.lanUrl}/spoolman/${token}/api/v1`;
  const send = (method: string, path: string, body?: unknown) =>
    call({ ...served, url: base }, method, path, body);
  const ok = async (method: string, path: string, body?: unknown) => {
    const response = await send(method, path, body);
    expect(response.status, JSON.stringify(response.body)).toBe(200);
    return response.body;
  };
  const ids = async (path: string) => ((await ok('GET', path)) as { id: number }[]).map(({ id }) => id);
  return { ...served, token, base, revoke, send, ok, ids };
}

/** Matches a recorded value at any time, allowing for a remaining weight in whole milligrams. */
const like = (recorded: unknown): unknown =>
  JSON.parse(JSON.stringify(recorded), (key, value: unknown): unknown => {
    if (/^(registered|first_used|last_used|date)$/.test(key))
      return expect.stringMatching(/^[\d-]{10}T[\d:.]+Z$/);
    if (key.startsWith('used_')) return expect.closeTo(value as number, 4);
    if (key.startsWith('remaining_')) return expect.closeTo(value as number, key.endsWith('weight') ? 3 : 0);
    return value;
  });

it('answers and notifies like the recorded Spoolman', async () => {
  const { solo, base, send, ok } = await serve();
  const replay = async ({ request, status, body, headers }: ReturnType<typeof readRecording>[number]) => {
    if (request === undefined) return;
    solo.setMode(status === 503 ? 'readOnly' : 'standalone');
    const response = await send(request.method, request.path.replace('/api/v1', ''), request.json);
    expect([response.status, response.headers.get('x-total-count')], request.path).toEqual([
      status,
      headers?.['x-total-count'] ?? null,
    ]);
    if (request.path.endsWith('/info')) expect(Object.keys(response.body!)).toEqual(Object.keys(body!));
    else if (status === 503 || status === 404) expect(response.body).toHaveProperty('message');
    else expect(response.body, request.path).toEqual(like(body));
  };
  for (const line of readRecording('01-api')) await replay(line);

  const { received } = await listen(`${base}/spool`);
  const lines = ['02-moonraker-print', '03-moonraker-faults']
    .flatMap(readRecording)
    .filter(({ link }) => link);
  for (const line of lines)
    await (line.message?.type === 'deleted' ? ok('DELETE', '/spool/2') : replay(line));
  expect(await received()).toEqual(like(lines.flatMap(({ message }) => message ?? [])));
});

it('creates, updates and deletes', async () => {
  const { solo, base, send, ok, ids } = await serve();
  const vendors = await listen(`${base}/vendor/1`);
  const vendor = { name: 'Acme', comment: 'Fast', empty_spool_weight: 150, external_id: 'acme' };
  expect(await ok('POST', '/vendor', vendor)).toMatchObject(vendor);
  const filament = {
    ...PLA,
    name: 'Duo',
    price: 19.99,
    weight: 750,
    multi_color_hexes: 'FF0000,00FF00',
    multi_color_direction: 'longitudinal',
  };
  expect(await ok('POST', '/filament', { ...filament, vendor_id: 1 })).toMatchObject({
    ...filament,
    vendor,
    spool_weight: 150,
  });
  expect(await ok('POST', '/filament', { density: 1, diameter: 2.85 })).not.toHaveProperty('material');
  await ok('PATCH', '/vendor/1', { name: 'Apex' });
  expect(await ok('PATCH', '/filament/1', { material: 'ABS', color_hex: null })).toMatchObject({
    ...filament,
    material: 'ABS',
    vendor: { id: 1, name: 'Apex' },
  });

  expect(
    await ok('POST', '/spool', {
      filament_id: 1,
      used_weight: '50',
      lot_nr: 'A',
      first_used: '2026-01-02T03:04:05',
    }),
  ).toMatchObject({ remaining_weight: 700, first_used: '2026-01-02T03:04:05Z' });
  const patched = await ok('PATCH', '/spool/1', { filament_id: 2, initial_weight: 500, lot_nr: null });
  expect(patched).toMatchObject({ filament: { id: 2 }, used_weight: 50, remaining_weight: 450 });
  expect(patched).not.toHaveProperty('lot_nr');
  expect(await ok('PUT', '/spool/1/use', { use_weight: -80 })).toMatchObject({ remaining_weight: 500 });
  await solo.execute(printer('Voron'));
  await solo.execute({ type: 'spool.move', id: 'S-0001', printer: 'Voron' });
  await ok('PATCH', '/spool/1', { location: solo.shop.printers.get('Voron')?.name });
  expect(solo.shop.spools.get('S-0001')?.printer).toBe('Voron');

  expect((await send('DELETE', '/filament/2')).status).toBe(403);
  for (const path of ['/spool/1', '/filament/2', '/vendor/1']) {
    await ok('DELETE', path);
    expect((await send('GET', path)).status).toBe(404);
  }
  expect([await ids('/spool?allow_archived=true'), await ids('/filament?vendor.id=-1')]).toEqual([[], [1]]);
  expect(await vendors.received()).toMatchObject([
    { type: 'added' },
    { type: 'updated' },
    { type: 'deleted' },
  ]);
  await solo.execute({ type: 'filament.restore', id: 'F-0002' });
  await solo.execute({ type: 'spool.restore', id: 'S-0001' });
  expect(await ids('/spool')).toEqual([1]);
});

it("serves Happy Hare's extra fields and locations to a printer's token", async () => {
  const served = await serve();
  const { solo, auth, lanUrl, send, ok } = served;
  for (const command of [printer('Voron'), spool('S-0001'), connect('Voron')]) await solo.execute(command);
  await solo.execute({ type: 'spool.move', id: 'S-0001', printer: 'Voron' });
  const { token } = await addToken(auth, 'spoolman', 'Voron', 'Voron');
  const url = `${lanUrl}/spoolman/${token}/api/v1`;
  const asPrinter = (method: string, path: string, body?: unknown) =>
    call({ ...served, url }, method, path, body);
  /** Happy Hare serialises these bodies itself, so Moonraker sends them without a Content-Type. */
  const setGate = async (body: object): Promise<unknown> =>
    (await fetch(`${url}/spool/1`, { method: 'PATCH', body: Buffer.from(JSON.stringify(body)) })).json();

  expect((await asPrinter('GET', '/info')).body).toHaveProperty('version', '0.26.1');
  expect((await asPrinter('GET', '/field/spool')).body).toEqual([]);
  const gate = { name: 'MMU Gate', field_type: 'integer', default_value: '-1' };
  await asPrinter('POST', '/field/spool/printer_name', {
    name: 'Printer Name',
    field_type: 'text',
    default_value: '""',
  });
  expect((await asPrinter('POST', '/field/spool/mmu_gate_map', gate)).body).toMatchObject([
    { key: 'printer_name' },
    { ...gate, key: 'mmu_gate_map', entity_type: 'spool', order: 0 },
  ]);
  const assigned = { extra: { printer_name: '"voron"', mmu_gate_map: '0' }, location: 'voron @ MMU Gate:0' };
  expect(await setGate(assigned)).toMatchObject(assigned);
  expect((await asPrinter('GET', '/spool')).body).toMatchObject([assigned]);
  const unassigned = { printer_name: '""', mmu_gate_map: '-1' };
  expect(await setGate({ extra: unassigned, location: '' })).toMatchObject({
    extra: unassigned,
    location: 'Voron',
  });
  expect(solo.shop.printers.get('Voron')?.loaded).toEqual(['S-0001']);

  const refused: [number, string, string, unknown?][] = [
    [400, 'PATCH', '/spool/1', { extra: { mmu_gate_map: '"0"' } }],
    [400, 'PATCH', '/spool/1', { extra: { printer_name: 'voron' } }],
    [400, 'PATCH', '/filament/1', { extra: { mmu_gate_map: '0' } }],
    [400, 'POST', '/field/spool/mmu_gate_map', { name: 'Gate', field_type: 'text' }],
    [400, 'POST', '/field/spool/side', { name: 'Side', field_type: 'choice' }],
    [422, 'POST', '/field/spool/Gate', gate],
    [403, 'DELETE', '/field/spool/mmu_gate_map'],
    [403, 'PUT', '/spool/1/measure', { weight: 5 }],
    [403, 'PATCH', '/filament/1', { material: 'ABS' }],
    [403, 'POST', '/setting/extra_fields_spool', '""'],
    [403, 'PATCH', '/location/Voron', { name: 'Shelf' }],
  ];
  for (const [status, ...request] of refused)
    expect((await asPrinter(...request)).status, JSON.stringify(request)).toBe(status);

  await ok('POST', '/vendor', { name: 'Acme' });
  for (const name of ['vendor', 'filament', 'spool']) {
    await asPrinter('POST', `/field/${name}/dry`, { name: 'Dry', field_type: 'boolean' });
    expect((await asPrinter('PATCH', `/${name}/1`, { extra: { dry: 'true' } })).body).toHaveProperty(
      'extra.dry',
      'true',
    );
    await ok('DELETE', `/field/${name}/dry`);
    expect(await ok('GET', `/${name}/1`)).not.toHaveProperty('extra.dry');
    expect((await send('DELETE', `/field/${name}/dry`)).status).toBe(404);
  }
});

it("gives AFC what it reads from a spool, with a printer's token", async () => {
  const served = await serve();
  const product = { hex: '#ff0000', nozzleC: 215, bedC: 60, emptyReelMg: 190_000 };
  for (const command of [printer('Voron'), spool('S-0001', { remainingMg: 400_000 }, product)])
    await served.solo.execute(command);
  const { token } = await addToken(served.auth, 'spoolman', 'Voron', 'Voron');
  expect((await call(served, 'GET', `/spoolman/${token}/api/v1/spool/1`)).body).toMatchObject({
    initial_weight: 1_000,
    remaining_weight: 400,
    spool_weight: 190,
    filament: { ...PLA, color_hex: 'FF0000', settings_extruder_temp: 215, settings_bed_temp: 60 },
  });
});

it('returns texts as they were sent, until someone changes them in PrintRaft', async () => {
  const { solo, ok } = await serve();
  const comment = `Dry it first.\n${'x'.repeat(600)}`;
  const filament = { ...PLA, material: 'Silk Pla', color_hex: 'FF000088', comment, article_number: 'A1' };
  for (const id of [1, 2]) expect(await ok('POST', '/filament', filament)).toMatchObject({ ...filament, id });
  expect(await ok('POST', '/spool', { filament_id: 1, comment })).toMatchObject({ comment });
  expect(solo.shop.filaments.get('F-0001')).toMatchObject({ material: 'SILK PLA', hex: '#ff0000' });
  await solo.execute({ type: 'filament.edit', id: 'F-0001', hex: '#00ff00', note: 'Dry' });
  expect(await ok('GET', '/filament/1')).toMatchObject({
    material: 'Silk Pla',
    color_hex: '00FF00',
    comment: 'Dry',
  });
  await ok('PATCH', '/filament/1', { color_hex: '00000000' });
  expect(solo.shop.filaments.get('F-0001')?.hex).toBeNull();
});

it('keeps the usage of a spool of unknown weight, and states no weight for it', async () => {
  const { send, ok } = await serve();
  await ok('POST', '/filament', PLA);
  expect((await send('POST', '/spool', { filament_id: 1, remaining_weight: 5 })).status).toBe(400);
  await ok('POST', '/spool', { filament_id: 1, used_weight: 20 });
  const used = await ok('PUT', '/spool/1/use', { use_weight: 10 });
  expect(Object.keys(used as object).filter((key) => key.endsWith('_weight'))).toEqual(['used_weight']);
  expect((await send('PUT', '/spool/1/measure', { weight: 500 })).status).toBe(400);
  await ok('PATCH', '/filament/1', { weight: 750 });
  expect(await ok('GET', '/spool/1')).toMatchObject({ initial_weight: 750, remaining_weight: 720 });
  expect(await ok('PUT', '/spool/1/measure', { weight: 800 })).toMatchObject({
    initial_weight: 800,
    used_weight: 0,
  });
});

it('adds up reports of less than a milligram', async () => {
  const { solo, ok } = await serve();
  await solo.execute(spool('S-0001'));
  for (let i = 0; i < 6; i++) await ok('PUT', '/spool/1/use', { use_weight: 0.0004 });
  expect(await ok('GET', '/spool/1')).toMatchObject({
    remaining_weight: 999.998,
    used_weight: expect.closeTo(0.0024, 9) as number,
  });
});

describe('with extra fields', () => {
  async function serveStock() {
    const served = await serve();
    const { ok } = served;
    const types = { shelf: 'text', gate: 'integer', dry: 'boolean', heat: 'float_range', seen: 'datetime' };
    for (const [key, field_type] of Object.entries(types))
      await ok('POST', `/field/spool/${key}`, { name: key, field_type });
    await ok('POST', '/field/vendor/tier', {
      name: 'Tier',
      field_type: 'choice',
      choices: ['a', 'b'],
      multi_choice: true,
    });
    await ok('POST', '/vendor', { name: 'Acme', extra: { tier: '["a","b"]' } });
    await ok('POST', '/filament', {
      ...PLA,
      name: 'Cherry',
      color_hex: 'EE0000',
      weight: 1_000,
      vendor_id: 1,
    });
    await ok('POST', '/filament', { ...PLA, material: 'ABS', weight: 500, comment: '=Not ripe' });
    const extra = {
      shelf: '"Top left"',
      gate: '10',
      dry: 'true',
      heat: '[190,210]',
      seen: '"2026-03-01T00:00:00Z"',
    };
    for (const body of [
      { filament_id: 1, location: 'Attic', used_weight: 100, last_used: '2026-01-02T00:00:00Z', extra },
      {
        filament_id: 1,
        location: 'Attic',
        extra: { shelf: '"Top"', gate: '9', dry: 'false', heat: '[200,null]' },
      },
      { filament_id: 2 },
    ])
      await ok('POST', '/spool', body);
    return served;
  }

  it('filters and sorts', async () => {
    const { ids, send } = await serveStock();
    for (const [query, expected] of Object.entries({
      'extra.shelf=top': [1, 2],
      'extra.shelf="Top",': [2, 3],
      'extra.gate=:9': [2],
      'extra.dry=': [2, 3],
      'extra.heat=195:': [2],
      'extra.heat=:250': [1],
      'extra.seen=2026-02-01|': [1],
      'extra.undefined=1': [1, 2, 3],
      'filament.vendor.extra.tier=b': [1, 2],
      'filament.vendor.extra.tier=': [3],
      'filament.vendor.name=': [],
      'last_used=|2026-01-02T01:00:00%2B01:00': [1],
      'last_used=': [2, 3],
      'sort=extra.gate:asc': [2, 1, 3],
      'sort=extra.heat:DESC': [2, 1, 3],
    }))
      expect(await ids(`/spool?${query}`), query).toEqual(expected);
    for (const query of ['extra.gate=1.5', 'extra.dry=1', 'extra.heat=200', 'extra.seen=|'])
      expect((await send('GET', `/spool?${query}`)).status, query).toBe(400);
  });

  it('groups and renames', async () => {
    const { ok } = await serveStock();
    expect(await ok('GET', '/spool/group?group_by=vendor')).toMatchObject([
      { key: '1', vendor: { name: 'Acme' }, spool_count: 2, in_use_count: 1, total_remaining_weight: 1_900 },
      { spool_count: 1 },
    ]);
    expect(await ok('PATCH', '/location/Attic', { name: 'Cellar' })).toBe('Cellar');
    expect(await ok('GET', '/location')).toEqual(['Cellar']);
    expect(await ok('PATCH', '/spool/field/extra.shelf', { value: 'Top', new_value: 'Low' })).toEqual({
      spools_updated: 1,
    });
    expect(await ok('GET', '/field/spool/shelf/values')).toEqual(['Low', 'Top left']);
  });

  it('searches and exports', async () => {
    const { ok, base } = await serveStock();
    expect(await ok('GET', '/search?q=a&spools_per_filament=1')).toMatchObject({
      filaments: [{ filament: { id: 2 } }, { match_field: 'material', spools: [{ id: 1 }], spool_count: 2 }],
    });
    expect(await ok('GET', '/search?q=left attic')).toMatchObject({ spools: [{ match_field: 'location' }] });
    expect(await ok('GET', '/search?q=red')).toMatchObject({
      is_color_query: true,
      filaments: [{ match_field: 'color' }],
    });
    expect(await ok('GET', '/export/spools?fmt=json')).toMatchObject([
      { filament_id: 1, 'filament.vendor.name': 'Acme', 'extra.gate': '10', used_weight: 100 },
      { id: 2 },
      { 'filament.vendor.name': null },
    ]);
    expect(await (await fetch(`${base}/export/filaments?fmt=csv`)).text()).toMatch(
      /^article_number,.*\n.*Cherry.*\n.*'=Not ripe/s,
    );
  });

  it('changes only the values that a request names', async () => {
    const { ok } = await serveStock();
    await ok('POST', '/field/vendor/site', { name: 'Site', field_type: 'text' });
    expect(await ok('PATCH', '/vendor/1', { extra: { site: '"x"' } })).toHaveProperty('extra', {
      tier: '["a","b"]',
      site: '"x"',
    });
  });

  it('drops the values of fields that a setting removes or gives another type', async () => {
    const { ok } = await serveStock();
    const kept = { entity_type: 'spool', name: 'Kept', field_type: 'integer' };
    const fields = [
      { ...kept, key: 'gate' },
      { ...kept, key: 'shelf' },
    ];
    await ok('POST', '/setting/extra_fields_spool', JSON.stringify(JSON.stringify(fields)));
    expect(await ok('GET', '/spool/1')).toHaveProperty('extra', { gate: '10' });
  });
});

it("filters, sorts and pages the shop's own spools", async () => {
  const { solo, ids, send } = await serve();
  await solo.execute(
    spool('S-0003', { location: 'Shelf B' }, { maker: 'Zeta', material: 'PLA+', hex: '#ff0000' }),
  );
  await solo.execute(spool('S-0001', { location: 'Shelf A' }, { maker: 'Acme', hex: '#000000' }));
  await solo.execute(spool('S-0002', { remainingMg: 5 }, { material: 'PETG' }));
  await solo.execute(spool('S-0004', {}, { material: 'PETG' }));
  await solo.execute({ type: 'spool.retire', id: 'S-0004' });
  for (const [path, expected] of Object.entries({
    '/spool': [1, 2, 3],
    '/spool?allow_archived=True&limit=2&offset=2': [3, 4],
    '/spool?filament.material=pla': [1, 3],
    '/spool?filament.material="PLA",etg': [1, 2],
    '/spool?location=': [2],
    '/spool?vendor_id=-1,1': [2, 3],
    '/spool?sort=location:desc': [3, 1, 2],
    '/spool?sort=remaining_weight:asc,filament.vendor.name:desc': [2, 3, 1],
    '/filament?color_hex=EE1100': [1],
    '/vendor?sort=name:asc': [2, 1],
  }))
    expect(await ids(path), path).toEqual(expected);
  await solo.execute(spool('', { id: undefined, count: 300 }));
  expect(await ids('/spool')).toHaveLength(303);
  expect((await send('GET', '/spool?location=shelf&limit=1')).headers.get('x-total-count')).toBe('2');
});

it('refuses bad input and changes nothing', async () => {
  const { solo, send } = await serve();
  await solo.execute(spool('S-0001'));
  const before = solo.appliedIndex;
  const cases: [number, string, string, unknown?][] = [
    [405, 'PUT', '/spool/1', {}],
    [404, 'GET', '/backup'],
    [422, 'GET', '/spool/x'],
    [422, 'GET', '/spool?filament.id=x'],
    [400, 'GET', '/spool?sort=constructor:asc'],
    [400, 'GET', '/spool?sort=id'],
    [400, 'GET', '/vendor?sort=colour:asc'],
    [400, 'GET', '/spool?last_used=yesterday'],
    [400, 'GET', '/spool/group?group_by=colour'],
    [422, 'GET', '/field/printer'],
    [422, 'GET', '/search'],
    [404, 'POST', '/setting/colour', '"1"'],
    [400, 'POST', '/setting/locations', '"{}"'],
    [400, 'POST', '/setting/extra_fields_spool', JSON.stringify('[{"key":"a"}]')],
    [400, 'PATCH', '/spool/field/material', { value: 'PLA', new_value: 'ABS' }],
    [422, 'PATCH', '/spool/1', { comment: '\ud800' }],
    [422, 'POST', '/filament', { ...PLA, multi_color_hexes: 'FF0000,00FF00' }],
    [422, 'POST', '/vendor', {}],
    [422, 'POST', '/filament', { density: 1 }],
    [422, 'POST', '/filament', { ...PLA, color_hex: 'red' }],
    [404, 'POST', '/filament', { ...PLA, vendor_id: 9 }],
    [422, 'PATCH', '/spool/1', { remaining_weight: -1 }],
    [400, 'PATCH', '/spool/1', { remaining_weight: 1, used_weight: 1 }],
    [400, 'PATCH', '/spool/1', { extra: { tag: '"a"' } }],
    [400, 'PUT', '/spool/1/use', {}],
    [400, 'PUT', '/spool/1/use', { use_length: 1e308 }],
    [422, 'PUT', '/spool/1/measure'],
  ];
  for (const [status, ...request] of cases)
    expect((await send(...request)).status, JSON.stringify(request)).toBe(status);
  expect(solo.appliedIndex).toBe(before);
});

it('is as lenient as Spoolman about slashes, times and flags', async () => {
  const { solo, base, ok, ids } = await serve();
  await solo.execute(spool('S-0001'));
  expect(
    await ok('POST', '/spool/', {
      filament_id: 1,
      archived: 'True',
      last_used: '2026-01-02 03:04:05.678901+01:00',
    }),
  ).toMatchObject({ archived: true, last_used: '2026-01-02T02:04:05Z' });
  expect(await ids('/spool/?allow_archived=true')).toEqual([1, 2]);
  expect((await fetch(base.replace('/api/v1', ''))).status).toBe(200);
  for (const path of ['/setting', '/setting/']) expect(await ok('GET', path)).toHaveProperty('currency');
});

it('answers 503, never 404, while it is behind', async () => {
  const { solo, base, send } = await serve();
  solo.barrier = () => Promise.reject(new Unavailable('Behind.'));
  for (const path of ['/spool/9', '/backup']) expect((await send('GET', path)).status).toBe(503);
  expect((await send('PUT', '/spool/9/use', { use_length: 1 })).status).toBe(503);
  await expect(listen(`${base}/spool`)).rejects.toThrow('503');
});

describe('tokens', () => {
  it('end with their WebSockets, and stay out of the log', async () => {
    const { solo, auth, base, token, revoke, send, logged } = await serve();
    const slicer = await addToken(auth, 'slicer');
    await expect(listen(base.replace(token, slicer.token))).rejects.toThrow('401');
    expect(JSON.stringify((await send('POST', '/backup', {})).body)).not.toContain(token);
    solo.failNext(new Error('Unexpected.'));
    expect((await send('POST', '/vendor', { name: 'Acme' })).status).toBe(500);
    expect(logged.splice(0)).toEqual([expect.not.stringContaining(token)]);
    const { socket } = await listen(`${base}/`);
    await Promise.all([once(socket, 'close'), revoke()]);
    expect((await send('GET', '/health')).status).toBe(401);
  });

  it('are optional on loopback with --no-auth, which other sites still cannot reach', async () => {
    const served = await serveIntegrations(true);
    const url = `${served.url}/spoolman/any/api/v1/spool`;
    expect(await (await fetch(url)).json()).toEqual([]);
    await expect(listen(url)).rejects.toThrow('403');
    // Left open: closing the server must end it.
    await once(new WebSocket(url.replace('http', 'ws')), 'open');
  });
});

it("keeps clients' settings, and gives the shop's currency unless they set their own", async () => {
  const { solo, base, ok } = await serve();
  const { received } = await listen(`${base}/setting/currency`);
  await solo.execute({ type: 'settings.edit', currency: 'CHF' });
  await ok('POST', '/setting/locations', JSON.stringify('["Attic"]'));
  expect(await ok('GET', '/setting/')).toMatchObject({
    currency: { value: '"CHF"', is_set: true, type: 'string' },
    locations: { value: '["Attic"]', is_set: true, type: 'array' },
    round_prices: { value: 'false', is_set: false, type: 'boolean' },
  });
  await ok('POST', '/setting/currency', JSON.stringify('"SEK"'));
  await ok('POST', '/setting/currency', '""');
  expect(await received()).toMatchObject(
    ['"CHF"', '"SEK"', '"CHF"'].map((value) => ({
      resource: 'setting',
      payload: { key: 'currency', setting: { value } },
    })),
  );
});
