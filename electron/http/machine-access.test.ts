/** The table "Who can move a machine" in docs/development/security.md: every kind of client tries every way in. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Scope } from '#shared/domain/access/schema.ts';
import { connect, CONNECTED_SETUP, fileJob } from '#shared/domain/testing/connected.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { job, OPEN_V1, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { samplePath } from '../files/slicer/testing/files.ts';
import { call } from '../test/support/http.ts';
import { addToken, OWNER_TOKEN } from './auth/testing/sessions.ts';
import { serveIntegrations } from './integrations/testing/serve.ts';

const ABS = plate({
  filaments: [{ tool: 0, material: 'ABS', colourHex: null, weightMg: 100_000, lengthMm: 33_500 }],
});

/** The job `ABS` waits because the automatic printer P1 holds PLA. P2 is free, and P3's plate is occupied. */
async function serve() {
  const served = await serveIntegrations();
  for (const command of [
    ...CONNECTED_SETUP,
    OPEN_V1,
    printer('P3', { slots: 2 }),
    connect('P3'),
    printer('Manual'),
    ...['S3', 'S4', 'S5', 'S6'].map((id) => spool(id, {}, { material: 'PETG' })),
    { type: 'spool.move', id: 'S6', printer: 'P2', slot: 2 },
    file('abs.gcode', { plates: [ABS] }),
    fileJob('ABS', { fileId: fileId('abs.gcode') }),
    fileJob('PLA', { printer: 'P2' }),
    job('OnP1', { printer: 'P1', spool: 'S3', material: null }),
    job('FromP2', { printer: 'Manual', spool: 'S6', material: null }),
    job('Record', { printer: 'Manual', spool: 'S3', material: null }),
    { type: 'printer.edit', id: 'P1', autoDispatch: true },
    { type: 'printer.clear', id: 'P1' },
  ] as const)
    expect(await served.solo.execute(command)).toMatchObject({ ok: true });
  served.solo.printers.set('P2', { state: 'paused' });
  return served;
}

type Ways = Readonly<Record<string, readonly [method: string, path: string, body?: unknown]>>;
const RUNNING = { status: 'Running' };
const SPOOLMAN = '/spoolman/TOKEN/api/v1';
const S1 = `${SPOOLMAN}/spool/100001`;

const NOBODY: Ways = {
  v1StartConnected: ['PATCH', '/api/v1/jobs/OnP1/status', RUNNING],
  v1StartFile: ['PATCH', '/proxy/api/v1/jobs/PLA/status', RUNNING],
  v1TakeSpool: ['PATCH', '/proxy/api/v1/jobs/FromP2/status', RUNNING],
  archiveLoaded: ['PATCH', S1, { archived: true }],
  deleteLoaded: ['DELETE', S1],
};
const V1: Ways = {
  v1Record: ['PATCH', '/api/v1/jobs/Record/status', RUNNING],
  v1Cancel: ['PATCH', '/api/v1/jobs/FromP2/status', { status: 'Cancelled' }],
};
const MACHINE: Ways = {
  start: ['POST', '/api/v2/jobs/PLA/start', {}],
  stop: ['POST', '/api/v2/jobs/PLA/stop', {}],
  resume: ['POST', '/api/v2/printers/P2/resume', {}],
  clear: ['POST', '/api/v2/printers/P3/clear', {}],
  automate: ['PATCH', '/api/v2/printers/P3', { autoDispatch: true }],
  resumeDispatch: ['POST', '/api/v2/dispatch/pause', { paused: false }],
  release: ['POST', '/api/v2/jobs/PLA/hold', { held: false }],
  load: ['POST', '/api/v2/spools/S4/move', { printer: 'P3' }],
  loadInBatch: [
    'POST',
    '/api/v2/commands',
    { type: 'batch', commands: [{ type: 'spool.move', id: 'S5', printer: 'P3', slot: 2 }] },
  ],
  undo: ['POST', '/api/v2/commands', { type: 'activity.undo', id: ['1'] }],
};
const QUEUE: Ways = { queue: ['POST', '/api/v2/commands', fileJob('', { id: undefined })] };
const REPORT: Ways = { use: ['PUT', `${S1}/use`, { use_weight: 1 }] };
const LABEL: Ways = { locateLoaded: ['PATCH', S1, { location: 'Gate 1' }] };
const STOCK: Ways = { makeAbs: ['PATCH', `${SPOOLMAN}/filament/1`, { material: 'ABS' }] };

const names = (...groups: Ways[]) => groups.flatMap((ways) => Object.keys(ways));
const OPERATES = [...names(V1, MACHINE, QUEUE, REPORT, STOCK), 'slice'];

it.each<[client: Scope | 'owner' | 'anonymous' | 'printer', open: string[]]>([
  ['owner', OPERATES],
  ['admin', OPERATES],
  ['operator', OPERATES],
  ['submitter', ['queue', 'slice']],
  ['viewer', []],
  ['slicer', ['slice']],
  ['spoolman', names(REPORT, STOCK)],
  ['printer', names(REPORT, LABEL)],
  ['anonymous', names(V1)],
])('%s gets no further than the threat model says', async (client, open) => {
  const served = await serve();
  const { solo, auth, url } = served;
  const { token } =
    client === 'owner' || client === 'anonymous'
      ? { token: client === 'owner' ? OWNER_TOKEN : 'none' }
      : await (client === 'printer' ? addToken(auth, 'spoolman', 'P1', 'P1') : addToken(auth, client));
  // A submitter can queue only a file that they have sent.
  if (client === 'submitter')
    await solo.execute(file('Würfel 2.gcode'), { principal: { kind: 'token', id: 'T-0001' } });
  const accepted: string[] = [];
  for (const [name, [method, path, body]] of Object.entries({
    ...NOBODY,
    ...V1,
    ...MACHINE,
    ...QUEUE,
    ...REPORT,
    ...LABEL,
    ...STOCK,
  })) {
    const { status } = await call(served, method, path.replace('TOKEN', token), body, {
      'idempotency-key': randomUUID(),
      ...(client !== 'anonymous' && { authorization: `Bearer ${token}` }),
    });
    if (status < 300) accepted.push(name);
    else expect([401, 403, 409], name).toContain(status);
    if (client === 'anonymous' && name.startsWith('v1') && name in NOBODY) expect(status, name).toBe(409);
  }
  const body = new FormData();
  body.set('file', new Blob([readFileSync(samplePath('corner-bracket.gcode'))]), 'bracket.gcode');
  body.set('print', 'true');
  const sliced = await fetch(`${url}/octoprint/api/files/local`, {
    method: 'POST',
    headers: { 'x-api-key': token },
    body,
  });
  if (sliced.ok) accepted.push('slice');

  expect(accepted).toEqual(open);
  expect(solo.shop.printers.get('P1')).toMatchObject({ loaded: ['S1'], print: null });
  const dispatch = (id: string) =>
    solo.report({ type: 'job.dispatch', id, printer: 'P1', after: null, decision: 'next' }).ok;
  expect(dispatch('ABS')).toBe(false);
  if (client !== 'submitter') return;
  expect(dispatch('J-0001')).toBe(false);
  await solo.execute({ type: 'job.approve', id: 'J-0001' });
  expect(dispatch('J-0001')).toBe(true);
});
