import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { connect } from '../../../../shared/domain/testing/connected.ts';
import { printer, spool } from '../../../../shared/domain/testing/shop-fixture.ts';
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

/** Matches a recorded value at any time, allowing for the rounding of each report to a milligram. */
const like = (recorded: unknown): unknown =>
  JSON.parse(JSON.stringify(recorded), (key, value: unknown): unknown => {
    if (/^(registered|first_used|last_used|date)$/.test(key))
      return expect.stringMatching(/^[\d-]{10}T[\d:.]+Z$/);
    if (/_(weight|length)$/.test(key))
      return expect.closeTo(value as number, key.endsWith('weight') ? 2 : -0.5);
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
  const asPrinter = (method: string, path: string, body?: unknown) =>
    call({ ...served, url: `${lanUrl}/spoolman/${token}/api/v1` }, method, path, body);

  const gate = { name: 'MMU Gate', field_type: 'integer', default_value: '-1' };
  await asPrinter('POST', '/field/spool/printer_name', { name: 'Printer Name', field_type: 'text' });
  expect((await asPrinter('POST', '/field/spool/mmu_gate_map', gate)).body).toMatchObject([
    { key: 'printer_name' },
    { ...gate, key: 'mmu_gate_map', entity_type: 'spool', order: 0 },
  ]);
  const assigned = { extra: { printer_name: '"voron"', mmu_gate_map: '0' }, location: 'voron @ MMU Gate:0' };
  expect((await asPrinter('PATCH', '/spool/1', assigned)).body).toMatchObject(assigned);
  expect(
    (await asPrinter('PATCH', '/spool/1', { extra: { mmu_gate_map: '-1' }, location: '' })).body,
  ).toMatchObject({
    extra: { printer_name: '"voron"', mmu_gate_map: '-1' },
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
  const { solo, ok, ids } = await serve();
  await solo.execute(spool('S-0001'));
  expect(
    await ok('POST', '/spool/', {
      filament_id: 1,
      archived: 'True',
      last_used: '2026-01-02 03:04:05.678901+01:00',
    }),
  ).toMatchObject({ archived: true, last_used: '2026-01-02T02:04:05Z' });
  expect(await ids('/spool/?allow_archived=true')).toEqual([1, 2]);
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

it("reports the shop's currency", async () => {
  const { solo, ok } = await serve();
  await solo.execute({ type: 'settings.edit', currency: 'CHF' });
  expect(await ok('GET', '/setting/currency')).toEqual({ value: '"CHF"', is_set: true, type: 'string' });
});
