/**
 * Sends every command, request and route at the records of another person and of the shop. The lists come from the
 * registries and the OpenAPI document, so a new one is tried without being added here.
 */
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { z } from 'zod';
import type { OwnWork } from '#shared/contract/own-work.ts';
import { type Failure, PROTOCOL_VERSION, Requests } from '#shared/contract/protocol.ts';
import { COMMANDS, type CommandInput, type CommandType, idField } from '#shared/domain/commands.ts';
import { ARCHIVES, PUBLIC_TABLES, TABLES } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { order, product } from '#shared/domain/testing/orders.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { createTextConnection } from '../api/clients/text-connection.ts';
import { COMMAND_CASES } from '../api/testing/access-cases.ts';
import { binaryStlOf, box } from '../files/models/testing/models.ts';
import { samplePath } from '../files/slicer/testing/files.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { call, type TestServer } from '../test/support/http.ts';
import { createWindowSession } from './auth/client-sessions.ts';
import { addPerson, addToken, PIN } from './auth/testing/sessions.ts';
import { serveIntegrations } from './integrations/testing/serve.ts';
import { routeFor } from './v2/writes.ts';

const MARKER = 'Zebra';
const BRACKET = readFileSync(samplePath('corner-bracket.gcode'));
const marked = (text: string) => Buffer.concat([BRACKET, Buffer.from(`; ${MARKER} ${text}\n`)]);

type Reply = Readonly<{ id?: number; result?: unknown; error?: Failure }>;

/** Speaks the protocol, and keeps all that it receives. */
async function protocolClient(incoming: EventEmitter, send: (text: string) => void) {
  const replies = new EventEmitter();
  const received: string[] = [];
  incoming.on('message', (data: Buffer | string) => {
    received.push(data.toString());
    const reply = JSON.parse(data.toString()) as Reply;
    replies.emit(String(reply.id), reply);
  });
  let id = 0;
  const ask = async (request: string, params: object) => {
    const reply = once(replies, String(++id));
    send(JSON.stringify({ id, request, params }));
    return ((await reply) as [Reply])[0];
  };
  await ask('hello', { protocol: PROTOCOL_VERSION });
  return { ask, received };
}

async function openSocket({ port, url }: TestServer, headers: Record<string, string>) {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/console`, { origin: url, headers });
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  return protocolClient(socket, (text) => socket.send(text));
}

/** The connection behind IPC, without Electron. */
async function openWindow({ auth }: TestServer, person: string) {
  const incoming = new EventEmitter();
  const port = {
    send: (text: string) => void incoming.emit('message', text),
    unsent: () => 0,
    drained: () => Promise.resolve(),
  };
  const connection = createTextConnection(createWindowSession(auth, false), 'test', port, testLogger([]));
  onTestFinished(connection.close);
  const client = await protocolClient(incoming, connection.receive);
  await client.ask('session', { action: 'signIn', id: person, method: 'pin', secret: PIN });
  return client;
}

async function openEvents({ url }: TestServer, headers: Record<string, string>) {
  const { body } = await fetch(`${url}/api/v2/events`, { headers });
  const stream = { text: '', ended: false };
  void (async () => {
    for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) stream.text += chunk;
  })()
    .catch(() => undefined)
    .finally(() => (stream.ended = true));
  return stream;
}

/** Gives the shop and another submitter records of every kind, with the marker in each text that they can hold. */
async function addOthers({ solo, auth }: TestServer) {
  const other = { kind: 'token', id: (await addToken(auth, 'submitter', MARKER)).id } as const;
  const note = MARKER;
  for (const principal of [undefined, other]) {
    const who = principal ? 'other' : 'shop';
    const upload = async (name: string, bytes: Uint8Array) =>
      (await solo.library.add(name, Readable.from([bytes]), { principal, tags: [MARKER] })).file.id;
    const run = async (...commands: CommandInput[]) => {
      for (const command of commands)
        expect(await solo.execute(command, { principal })).toMatchObject({ ok: true });
    };
    const sliced = await upload(`${MARKER}.gcode`, marked(who));
    const drawn = await upload(`${MARKER}.stl`, binaryStlOf(box(20, 20, principal ? 30 : 40)));
    const shared = await upload(`${MARKER} too.gcode`, BRACKET);
    await run(
      { type: 'job.create', id: `${who}-job`, fileId: sliced, customer: MARKER, note },
      order(
        `${who}-order`,
        [drawn, shared].map((id) => ({ fileId: id, quantity: 1 })),
        { customer: MARKER, note },
      ),
    );
    if (principal) continue;
    await run(
      printer('P', { note, tags: [MARKER] }),
      printer('Q'),
      spool('S', { note }, { colour: MARKER }),
      product({ name: MARKER, parts: [{ fileId: sliced, quantity: 1 }] }),
      { type: 'file.edit', id: shared, folder: MARKER },
      job('running', { file: MARKER }),
      { type: 'job.start', id: 'running', printer: 'P', spool: 'S', anyway: true },
      // Enough to archive the first.
      job('archived', { file: MARKER }),
      { type: 'job.cancel', id: 'archived' },
      {
        type: 'batch',
        commands: Array.from({ length: 200 }, (_, n) => [
          job(`x${n}`, { file: MARKER }),
          { type: 'job.cancel', id: `x${n}` },
        ]).flat(),
      } as CommandInput,
    );
  }
  solo.printers.set('P', { state: 'printing' });
}

/** The paths to a body's texts, any of which may name a record. */
function textPaths(
  schema: z.core.JSONSchema.JSONSchema,
  path: readonly (string | 0)[] = [],
): (readonly (string | 0)[])[] {
  const within = (inner: unknown, ...step: (string | 0)[]) =>
    textPaths(inner as typeof schema, [...path, ...step]);
  return [
    ...([schema.type].flat().includes('string') && !schema.enum ? [path] : []),
    ...(schema.anyOf ?? []).flatMap((alternative) => within(alternative)),
    ...(schema.items ? within(schema.items, 0) : []),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, property]) => within(property, name)),
  ];
}

function withValue(body: unknown, [step, ...rest]: readonly (string | 0)[], value: string): unknown {
  if (step === undefined) return value;
  const inner = withValue((body as Record<string, unknown> | undefined)?.[step], rest, value);
  return step === 0 ? [inner] : { ...(body as object), [step]: inner };
}

it.each(['submitter', 'viewer'] as const)(
  "lets a %s change nothing of others', and only a viewer read it",
  { timeout: 240_000 },
  async (role) => {
    const served = await serveIntegrations();
    const { solo, auth, url } = served;
    await addPerson(auth, `${MARKER} admin`, 'admin');
    const { id: self, token, bearer } = await addToken(auth, role, 'Mine');
    const socket = await openSocket(served, bearer);
    const window = await openWindow(served, await addPerson(auth, 'Me', role));
    const events = await openEvents(served, bearer);
    for (const { ask } of [socket, window]) await ask('subscribe', {});
    await addOthers(served);

    const answers: string[] = [];
    const rest = async (method: string, path: string, body?: unknown) => {
      const {
        status,
        body: answer,
        headers,
      } = await call(served, method, path, body, { ...bearer, 'idempotency-key': randomUUID() });
      answers.push(JSON.stringify([method, path, answer, [...headers]]));
      expect(status, `${method} ${path}`).toBeLessThan(500);
      return { status, answer: answer as Readonly<{ id: string; entity: { part: string } }> };
    };
    const others = TABLES.filter((table) => table !== 'counters').flatMap((table) =>
      [...solo.shop[table].keys()]
        .filter((id) => id !== self && !/^x\d/.test(id))
        .map((id) => ({ table, id })),
    );
    const upload = await fetch(`${url}/api/v2/files?name=mine.gcode`, {
      method: 'POST',
      headers: bearer,
      body: BRACKET,
    });
    const sent = (await upload.json()) as Readonly<{ id: string; entity?: { part: string } }>;
    const own = {
      fileId: sent.id,
      part: sent.entity?.part,
      job: (await rest('POST', '/api/v2/jobs', { fileId: sent.id })).answer.id,
    };
    if (role === 'submitter')
      expect(sent).toMatchObject({ created: true, entity: { name: 'mine.gcode', tags: [] } });
    // Their own job counts towards its printer's.
    const snapshot = () => others.map(({ table, id }) => ({ ...solo.shop[table].get(id), openJobs: 0 }));
    const before = snapshot();
    expect(solo.shop.archive.jobs.has('archived')).toBe(true);
    const all = [
      ...others,
      { table: 'jobs', id: 'archived' },
      { table: 'products', id: 'LID' },
      { table: 'activity', id: '9' },
    ];
    const targets = all.filter(({ table, id }) => id !== own.fileId && table !== 'credentials');
    const idsOf = (table: string) => targets.filter((target) => target.table === table).map(({ id }) => id);

    // Each text of each command names each record in turn, and the rest of the command is valid and their own.
    const OWN: Partial<Record<CommandType, object>> = {
      'job.create': { fileId: own.fileId },
      'job.edit': { id: own.job },
      'job.repeat': { job: own.job },
      'order.create': { customer: 'Me', lines: [{ fileId: own.fileId, quantity: 1 }] },
      'part.create': { name: 'Mine', plates: [{ fileId: own.fileId }] },
      'part.edit': { id: own.part, name: 'Mine' },
      'part.setPlate': { id: own.part, fileId: own.fileId, quantity: 2, replaces: { fileId: own.fileId } },
      'part.revise': { id: own.part, plates: [{ fileId: own.fileId }], oldPartsGood: true },
      'part.merge': { id: own.part, parts: [own.part] },
    };
    const outcomeOf = async (command: unknown, { ask } = socket) => {
      const { result, error } = (await ask('execute', { key: randomUUID(), command })) as Reply & {
        result?: CommandResult;
      };
      return error?.code ?? (result?.ok === false ? result.refusal.code : 'accepted');
    };
    for (const { command, lowest } of COMMAND_CASES.filter(
      (commandCase) => commandCase.command.type in COMMANDS,
    )) {
      const type = command.type as CommandType;
      const { method, path } = routeFor(type);
      const { type: _, [idField(type)]: _id, ...body } = command as Record<string, unknown>;
      for (const id of path.includes(':id') ? idsOf(path.split('/')[3] ?? '') : []) {
        expect((await rest(method, path.replace(':id', id), body)).status, `${type} ${id}`).toBe(403);
        expect(await outcomeOf({ ...command, [idField(type)]: id }, window)).toMatch(
          /^(forbidden|notYours)$/,
        );
      }
      const base = { ...(OWN[type] ?? command), type };
      if (role === 'viewer' || lowest !== 'submitter') {
        expect(await outcomeOf(command), type).toBe('forbidden');
        continue;
      }
      for (const at of textPaths(
        z.toJSONSchema(COMMANDS[type].schema, { io: 'input', unrepresentable: 'any' }),
        // A product's id may look like a currency, which is refused for another reason than a malformed one.
      ).filter((path) => path.at(-1) !== 'currency'))
        for (const table of ['jobs', 'orders', 'parts', 'files', 'spools', 'products', 'prints']) {
          const missing = await outcomeOf(withValue(base, at, table === 'files' ? fileId('none') : 'none'));
          // Free text is accepted, whatever it says.
          for (const id of idsOf(table).slice(0, missing === 'accepted' ? 1 : undefined))
            expect(await outcomeOf(withValue(base, at, id)), `${type} ${at.join('.')} ${id}`).toBe(missing);
        }
    }

    const search = { text: '', before: null, limit: 200, status: null, state: null, from: null, to: null };
    for (const { ask } of [socket, window]) {
      for (const request of Object.keys(Requests).filter((name) => name !== 'hello' && name !== 'subscribe'))
        for (const id of ['P', 'S', ...idsOf('prints'), ...idsOf('files')])
          await ask(request, { ...search, id, printer: id, print: id, kind: 'file', action: 'get' });
      for (const archive of ARCHIVES) await ask('page', { ...search, archive });
      for (const { table, id } of all.filter((target) => PUBLIC_TABLES.some((name) => name === target.table)))
        expect((await ask('read', { table, id })).error).toBeUndefined();
      await ask('subscribe', {});
    }

    const { paths } = (await call(served, 'GET', '/api/v2/openapi.json')).body as {
      paths: Record<string, object>;
    };
    for (const [path, methods] of Object.entries(paths).filter(([route]) => !route.endsWith('/events'))) {
      const ids = path.includes('{id}') ? idsOf(path.split('/')[3] ?? '') : [];
      for (const method of Object.keys(methods).map((verb) => verb.toUpperCase())) {
        const send = (id: string) =>
          rest(
            method,
            path.replace('{id}', id).replace(/\{\w+\}/, 'jobs'),
            method === 'GET' ? undefined : {},
          );
        // A viewer may read, and this workstation has no cameras.
        if (role === 'viewer' && method === 'GET') continue;
        const missing = await send('none');
        for (const id of ids) {
          const { status } = await send(id);
          if (path !== '/api/v2/printers/{id}')
            expect(status, `${method} ${path} ${id}`).toBe(missing.status);
        }
      }
    }
    for (const list of ['jobs', 'printers', 'filaments']) await rest('GET', `/api/v1/${list}`);
    const form = new FormData();
    form.set('file', new Blob([marked('slicer')]), 'mine.gcode');
    form.set('print', 'true');
    const sliced = await fetch(`${url}/octoprint/api/files/local`, {
      method: 'POST',
      headers: { 'x-api-key': token },
      body: form,
    });
    answers.push(await sliced.text());

    expect(snapshot()).toEqual(before);
    // The lock screen lists people's names for anyone at the computer.
    const shownInWindow = window.received.map((text) => text.replace(/"people":\[.*?\]/, ''));
    const received = [
      ...answers,
      ...socket.received,
      ...shownInWindow,
      JSON.stringify(sent),
      ...events.text.split('\n'),
    ];
    const leaks = received.filter((text) => text.includes(MARKER));
    if (role === 'viewer') {
      expect(leaks).not.toEqual([]);
      return;
    }
    expect(leaks.map((text) => text.slice(0, 500)).slice(0, 5)).toEqual([]);
    for (const stream of [events.text, socket.received.join()]) expect(stream).toContain('mine.gcode');
    const download = await fetch(`${url}/api/v2/files/${own.fileId}/content`, { headers: bearer });
    expect(download.headers.get('content-disposition')).toContain('mine.gcode');
    expect(Buffer.from(await download.arrayBuffer()).equals(BRACKET)).toBe(true);
  },
);

it("ends an operator's event stream when they become a submitter", async () => {
  const served = await serveIntegrations();
  await addPerson(served.auth, 'Ada', 'admin');
  const id = await addPerson(served.auth, 'Olga', 'operator');
  const signIn = { method: 'password', name: 'Olga', password: 'correct horse' };
  const { headers } = await call(served, 'POST', '/api/v2/session', signIn, { origin: served.url });
  const events = await openEvents(served, { cookie: headers.get('set-cookie')?.split(';')[0] ?? '' });
  await expect.poll(() => events.text).toContain('event: reset');
  served.solo.report({ type: 'user.edit', id, role: 'submitter' });
  await served.solo.execute(job('J', { file: MARKER }));
  await expect.poll(() => events.ended).toBe(true);
  expect(events.text).not.toContain(MARKER);
});

it(
  "keeps a submitter's first load below 50 kB, and takes their finish times from the whole queue",
  { timeout: 120_000 },
  async () => {
    const served = await serveIntegrations();
    const { solo, auth } = served;
    const { id, bearer } = await addToken(auth, 'submitter');
    const principal = { kind: 'token', id } as const;
    const many = (count: number, make: (n: number) => CommandInput) =>
      ({ type: 'batch', commands: Array.from({ length: count }, (_, n) => make(n)) }) as CommandInput;
    await solo.execute({ type: 'settings.edit', approvalRequired: false });
    await solo.execute(file('a.gcode'), { principal });
    await solo.execute(
      many(200, (n) => printer(`P${n}`, { model: 'MK4S', name: `Drucker ${n} `.padEnd(64, 'ü') })),
    );
    await solo.execute(many(200, (n) => spool(`S${n}`, {}, { colour: 'Black' })));
    await solo.execute(many(400, (n) => job(`J${n}`, { estimateSeconds: 3_600 })));
    await solo.execute(
      many(300, () => ({ type: 'job.create', fileId: fileId('a.gcode') })),
      { principal },
    );

    const { ask, received } = await openSocket(served, bearer);
    await ask('subscribe', {});
    const { prints, morePrints, printers } = (await ask('ownWork', {})).result as OwnWork;
    await expect.poll(() => received.join()).toContain('"done":true');
    expect(Buffer.byteLength(received.join(''))).toBeLessThan(50_000);
    expect([prints.length + morePrints, printers.free.count]).toEqual([300, 200]);
    expect(prints[0]).toMatchObject({ name: 'a', stage: 'queued' });
    // Two rounds of the shop's jobs come first.
    expect(prints[0]?.endsAt).toBeGreaterThan(Date.now() + 2.5 * 3_600_000);
  },
);
