/** REST, the WebSocket and the app window's connection make the same decision for every request and role. */
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { type Failure, PROTOCOL_VERSION, type RequestName } from '#shared/contract/protocol.ts';
import { type Role, ROLES } from '#shared/domain/access/schema.ts';
import { idField, isInternalCommand } from '#shared/domain/commands.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { job } from '#shared/domain/testing/shop-fixture.ts';
import { createTextConnection } from '../api/clients/text-connection.ts';
import { COMMAND_CASES, type Level, MEMBERSHIP_ACTIONS, reaches } from '../api/testing/access-cases.ts';
import { createWindowSession } from './auth/client-sessions.ts';
import { addPerson, addToken, OWNER_TOKEN, PIN } from './auth/testing/sessions.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { call, serveSolo, type TestResponse, type TestServer } from '../test/support/http.ts';
import { routeFor } from './v2/writes.ts';

let server: TestServer;
beforeAll(async () => {
  server = await serveSolo(null, undefined, false);
  await addPerson(server.auth, 'Ada', 'admin');
});
afterAll(() => server.http.close());

/** A decision is `allowed`, `invalid` or the missing permission. Business rules may still refuse what is allowed. */
function decisionOf({ status, body }: TestResponse): string {
  if (status === 403) {
    const { code, params } = body as { code: string; params: { permission: string } };
    return code === 'notYours' ? 'allowed' : params.permission;
  }
  if (status === 400) return 'invalid';
  return [200, 201, 404, 409, 422].includes(status) ? 'allowed' : String(status);
}

/** Returns a function that sends a protocol request and resolves with the decision. */
async function protocolClient(incoming: EventEmitter, send: (text: string) => void) {
  const replies = new EventEmitter();
  incoming.on('message', (data: Buffer | string) => {
    const { id, error } = JSON.parse(data.toString()) as { id?: number; error?: Failure };
    replies.emit(String(id), error);
  });
  let id = 0;
  const ask = async (request: RequestName, params: object) => {
    const reply = once(replies, String(++id));
    send(JSON.stringify({ id, request, params }));
    const [error] = (await reply) as [Failure?];
    return error?.code === 'badRequest' ? 'invalid' : (error?.permission ?? error?.code ?? 'allowed');
  };
  await ask('hello', { protocol: PROTOCOL_VERSION });
  return ask;
}

async function openSocket(headers: Record<string, string>) {
  const socket = new WebSocket(`ws://127.0.0.1:${server.port}/console`, { origin: server.url, headers });
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  return protocolClient(socket, (text) => socket.send(text));
}

/** The connection behind IPC, without Electron. */
async function openWindow(role: Role) {
  const incoming = new EventEmitter();
  const port = {
    send: (text: string) => void incoming.emit('message', text),
    unsent: () => 0,
    drained: () => Promise.resolve(),
  };
  const connection = createTextConnection(
    createWindowSession(server.auth, false),
    'test',
    port,
    testLogger([]),
  );
  onTestFinished(connection.close);
  const ask = await protocolClient(incoming, connection.receive);
  await ask('session', {
    action: 'signIn',
    id: await addPerson(server.auth, role, role),
    method: 'pin',
    secret: PIN,
  });
  return ask;
}

it.each(ROLES)('agrees on what the %s role may do', async (role) => {
  const { bearer } = await addToken(server.auth, role);
  const clients = [await openSocket(bearer), await openWindow(role)];
  const both = (request: RequestName, params: object) =>
    Promise.all(clients.map((ask) => ask(request, params)));
  const rest = async (method: string, path: string, body?: unknown, headers = {}) =>
    decisionOf(
      await call(server, method, path, body, { ...bearer, 'idempotency-key': randomUUID(), ...headers }),
    );
  const check = (name: string, lowest: Level, decisions: readonly string[]) =>
    expect([...new Set(decisions)], name).toEqual([
      // A submitter may do more than a viewer, but may not see the shop.
      reaches(role, lowest) && (lowest !== 'viewer' || role !== 'submitter')
        ? 'allowed'
        : expect.stringMatching(/^\w+\.\w+$/),
    ]);

  for (const { command, lowest } of COMMAND_CASES) {
    const decisions = [
      ...(await both('execute', { key: randomUUID(), command })),
      await rest('POST', '/api/v2/commands', command),
    ];
    if (isInternalCommand(command)) {
      expect(decisions, command.type).toEqual(['invalid', 'invalid', 'invalid']);
      continue;
    }
    const { method, path } = routeFor(command.type);
    const body = {
      ...command,
      type: undefined,
      [idField(command.type)]: undefined,
    };
    check(command.type, lowest, [...decisions, await rest(method, path.replace(':id', 'missing'), body)]);
  }
  for (const action of MEMBERSHIP_ACTIONS)
    check(action.action, 'admin', [
      ...(await both('manage', { action })),
      await rest('POST', '/api/v2/membership', action),
    ]);
  const printer = 'missing';
  const connection = { kind: 'moonraker', url: 'voron.local' };
  check('connect', 'operator', [
    ...(await both('setConnection', { printer, connection })),
    ...(await both('discover', {})),
    await rest('GET', '/api/v2/discovered-printers'),
    ...(await both('testConnection', { connection })),
    await rest('PUT', '/api/v2/printers/missing/connection', connection),
    await rest('DELETE', '/api/v2/printers/missing/connection'),
    await rest('POST', '/api/v2/connection-tests', connection),
  ]);
  check('control', 'operator', [
    ...(await both('control', { printer, action: 'cancel' })),
    await rest('POST', '/api/v2/printers/missing/cancel'),
    await rest('POST', '/api/v2/printers/missing/emergency-stop'),
    ...(await both('objects', { printer })),
    await rest('GET', '/api/v2/printers/missing/objects'),
  ]);
  check('savePrintFile', 'operator', [
    ...(await both('savePrintFile', { print: 'missing' })),
    await rest('POST', '/api/v2/prints/missing/save'),
  ]);
  check('printThumbnail', 'viewer', [await rest('GET', '/api/v2/prints/missing/thumbnail')]);
  check('printPhoto', 'viewer', [await rest('GET', '/api/v2/prints/missing/photo')]);
  check('record', 'admin', [
    ...(await both('record', { printer, action: 'start' })),
    await rest('POST', '/api/v2/printers/missing/recording'),
    await rest('GET', '/api/v2/printers/missing/recording'),
    await rest('POST', '/api/v2/printers/missing/recording/stop'),
    await rest('GET', '/api/v2/printers/missing/recording/file'),
  ]);
  check('status', 'viewer', [
    ...(await both('camera', { printer })),
    await rest('GET', '/api/v2/printers/missing/camera'),
    ...(await both('temperatures', { printer })),
    await rest('GET', '/api/v2/printer-statuses'),
  ]);
  check('profit', 'viewer', [...(await both('profit', {})), await rest('GET', '/api/v2/reports/profit')]);
  check('report', 'viewer', [...(await both('report', {})), await rest('GET', '/api/v2/reports')]);
  check('forecast', 'viewer', [
    ...(await both('forecast', {})),
    ...(await both('orderCosts', { ids: ['missing'] })),
    ...(await both('plateAdvice', { id: 'missing' })),
  ]);
  check('orderFiles', 'admin', [
    ...(await both('orderFiles', { before: 0 })),
    await rest('GET', '/api/v2/reports/order-files?before=0'),
  ]);
  check('estimate', 'operator', await both('estimate', { command: { type: 'order.edit', id: 'missing' } }));
  check('supplies', 'viewer', [
    ...(await both('recentUse', {})),
    await rest('GET', '/api/v2/to-buy'),
    await rest('GET', '/api/v2/part-stock'),
    await rest('GET', '/api/v2/pick-list'),
  ]);
  check('export', 'operator', [
    await rest('GET', '/api/v2/reports/csv'),
    await rest('GET', '/api/v2/reports/profit/csv'),
    await rest('GET', '/api/v2/export'),
    await rest('GET', '/api/v2/export/jobs'),
  ]);
  const csv = 'Manufacturer,Model\nPrusa,XL';
  check('import', 'operator', [
    ...(await both('plan', { kind: 'printers', file: btoa(csv) })),
    await rest('POST', '/api/v2/import/printers', csv, { 'content-type': 'text/csv' }),
  ]);
  expect(await both('read', { table: 'credentials', id: 'U-0001' })).toEqual(['invalid', 'invalid']);
});

it.each<Record<string, string>>([{}, { authorization: `Bearer ${OWNER_TOKEN}` }])(
  'keeps /api/v1 away from jobs with a file (%o)',
  async (headers) => {
    const id = randomUUID();
    server.solo.report(file('a.gcode'));
    await server.solo.execute({ type: 'settings.edit', v1Enabled: true });
    await server.solo.execute(job(id, { fileId: fileId('a.gcode') }));
    const { status, body } = await call(
      server,
      'PATCH',
      `/api/v1/jobs/${id}/status`,
      { status: 'Cancelled' },
      headers,
    );
    expect(status).toBe(409);
    expect(JSON.stringify(body)).toContain('has a library file');
  },
);
