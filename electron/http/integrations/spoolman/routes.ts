/** `/spoolman/TOKEN/api/v1`: Spoolman's REST API (https://donkie.github.io/Spoolman/). Never log these paths. */
import type { IncomingMessage } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { InternalCommand, SingleInput } from '#shared/domain/commands.ts';
import { omitUndefined } from '#shared/domain/fields.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Accepted, RefusalCode } from '#shared/domain/results.ts';
import { parseValue } from '#shared/domain/spoolman/extra-fields.ts';
import { FieldEntity, FieldKey } from '#shared/domain/spoolman/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { writeCsv } from '#shared/transfer/csv.ts';
import { Unavailable, UnknownOutcome } from '../../../api/workstation-interface.ts';
import type { Caller } from '../../auth/authenticator.ts';
import { toHttpError } from '../../error-handler.ts';
import { HttpError } from '../../errors.ts';
import { setAccess } from '../../plugins/authentication.ts';
import { disableCaching } from '../../plugins/security.ts';
import { sendJson, streamBody } from '../../responses.ts';
import { translatorFor } from '../../v2/errors.ts';
import { admit, identify, type IntegrationOptions } from '../access.ts';
import { serveEvents } from './events.ts';
import { fieldsOf, findField, listFields, saveField } from './extra-fields.ts';
import { type Filter, parseFilters } from './filters.ts';
import { groupSpools, parseListOrder } from './lists.ts';
import { search } from './search.ts';
import { isRepeat, Senders } from './senders.ts';
import { getSetting, saveSetting, SETTING_KEYS } from './settings.ts';
import { InvalidRequest, parse } from './validation.ts';
import {
  allOf,
  columnsOf,
  extraAt,
  FILAMENTS,
  findById,
  PARENTS,
  type Resource,
  type ResourceName,
  SPOOLS,
  valueAt,
  VENDORS,
  type View,
} from './views.ts';
import {
  Integer,
  measure,
  renameLocation,
  renameValue,
  reportUse,
  saveFilament,
  saveSpool,
  saveVendor,
} from './writes.ts';

/** Clients choose features by `version`, so it is that of the Spoolman whose recordings we match. */
const INFO = {
  version: '0.26.1',
  debug_mode: false,
  automatic_backups: false,
  data_dir: '',
  logs_dir: '',
  backups_dir: '',
  db_type: 'printraft',
  external_db_name: '',
  git_commit: null,
  build_date: null,
};

const WRITE = { config: { permission: 'filament.manage' } } as const;
const ById = z.object({ id: Integer });
const ByName = z.object({ name: z.string() });
const ByEntity = z.object({ entity: FieldEntity });
const ByField = ByEntity.extend({ key: FieldKey });
const Export = z.object({ fmt: z.enum(['csv', 'json']), allow_archived: z.stringbool().default(false) });
/** A setting can have 65,535 characters, and is JSON inside JSON. */
const MAX_SETTING_BYTES = 256 * 1024;
/** Lists are unpaged by default, so they are built in slices that leave the event loop free. */
const RECORDS_PER_TURN = 250;

type Command = SingleInput | InternalCommand;

/**
 * Call after adding the server's other WebSockets.
 * @param checkOrigin applied to upgrades, which skip the server's hooks
 */
export function registerSpoolman(
  app: FastifyInstance,
  options: IntegrationOptions,
  checkOrigin?: (request: IncomingMessage) => HttpError | null,
): void {
  const closeSockets = serveEvents(app.server, options, (request, token) => {
    const rejection = checkOrigin?.(request);
    return rejection ? Promise.reject(rejection) : authenticate(options, token);
  });
  app.addHook('preClose', (done) => {
    closeSockets();
    done();
  });
  void app.register(
    (scope, _options, done) => {
      setAccess(scope, 'integration');
      disableCaching(scope);
      scope.addHook<{ Params: { token: string } }>('onRequest', async ({ params, headers }, reply) => {
        admit(options.auth, await authenticate(options, params.token), reply);
        // Happy Hare sends its JSON without a type, which Spoolman accepts.
        if (Number(headers['content-length']) > 0) headers['content-type'] ??= 'application/json';
      });
      scope.setErrorHandler((error, _request, reply) => {
        if (error instanceof InvalidRequest) return reply.code(422).send({ detail: error.detail });
        const { status, headers, message } = toHttpError(error, false, () => true, options.log);
        return reply
          .code(error instanceof UnknownOutcome ? 503 : status)
          .headers(headers)
          .send({ message });
      });
      // Mainsail and Fluidd link to this address, and some clients probe it.
      scope.get('/', () => "This is PrintRaft's Spoolman API. Manage your spools in PrintRaft.");
      void scope.register(
        (api, _options, registered) => {
          registerRoutes(api);
          registered();
        },
        { prefix: '/api/v1' },
      );
      done();
    },
    { prefix: '/spoolman/:token' },
  );
}

/**
 * Resolves only once this workstation is up to date. On a 404, Moonraker forgets its spool and the length that it has
 * not reported, so stale state must never answer.
 */
async function authenticate(options: IntegrationOptions, token: string): Promise<Caller> {
  const { workstation } = options.auth;
  if (workstation.health().mode === 'readOnly')
    throw new Unavailable('This workstation is read-only at the moment.');
  await workstation.barrier();
  return identify(options, 'spoolman', token);
}

function registerRoutes(app: FastifyInstance): void {
  // The server's own 404 repeats the path with its token, and clients log it.
  app.route({
    method: ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'],
    url: '/*',
    handler: () =>
      Promise.reject(new HttpError(404, "PrintRaft does not offer this part of Spoolman's API.")),
  });
  app.get('/info', () => INFO);
  app.get('/health', () => ({ status: 'healthy' }));
  registerSettings(app);
  registerFields(app);

  registerResource(app, VENDORS, saveVendor, ({ spoolmanId }) => ({
    type: 'spoolman.deleteVendor',
    vendor: spoolmanId,
  }));
  registerResource(app, FILAMENTS, saveFilament, ({ id }) => ({ type: 'spoolman.deleteFilament', id }));
  registerResource(app, SPOOLS, saveSpool, ({ id }) => ({
    type: 'spoolman.updateSpool',
    id,
    deleted: true,
  }));
  const senders = new Senders();
  app.put('/spool/:id/use', WRITE, async (request) => {
    const { workstation, body } = request;
    const stated = reportUse(body, workstation.shop, requested(SPOOLS, request));
    const report = { ...stated, sender: await senders.printerOf(workstation, stated, request.ip) };
    return isRepeat(workstation, report)
      ? SPOOLS.view(requested(SPOOLS, request), workstation.shop)
      : run(SPOOLS, request, report);
  });
  app.put('/spool/:id/measure', WRITE, update(SPOOLS, measure));
  app.get('/spool/group', async ({ workstation: { shop }, query }, reply) => {
    const spools = await viewsOf(SPOOLS, shop, parseFilters(shop, 'spool', query));
    const { total, items } = groupSpools(shop, spools, query);
    return sendList(reply, total, items);
  });
  app.get('/search', async ({ workstation: { shop }, query }) => {
    const views = {
      spool: await viewsOf(SPOOLS, shop),
      filament: await viewsOf(FILAMENTS, shop),
      vendor: await viewsOf(VENDORS, shop),
    };
    return search(shop, views, query);
  });

  const listValues = <R>(path: string, resource: Resource<R>, field: string) =>
    app.get(path, async ({ workstation: { shop } }) =>
      sortedNames((await viewsOf(resource, shop)).map((view) => String(valueAt(view, field) ?? ''))),
    );
  listValues('/material', FILAMENTS, 'material');
  listValues('/article-number', FILAMENTS, 'article_number');
  listValues('/lot-number', SPOOLS, 'lot_nr');
  listValues('/location', SPOOLS, 'location');
  app.patch('/location/:name', WRITE, async (request, reply) => {
    const command = renameLocation(request.workstation.shop, nameIn(request), request.body);
    await execute(request, command);
    return sendJson(reply, JSON.stringify(parse(ByName, request.body).name));
  });
  app.patch('/spool/field/:name', WRITE, async (request) => {
    const { ids = [] } = await execute(
      request,
      renameValue(request.workstation.shop, nameIn(request), request.body),
    );
    return { spools_updated: ids.length };
  });
}

const nameIn = ({ params }: FastifyRequest) => parse(ByName, params, 'path').name;
const sortedNames = (values: readonly string[]) => distinct(values).filter(Boolean).sort();

function registerSettings(app: FastifyInstance): void {
  for (const path of ['/setting', '/setting/'])
    app.get(path, ({ workstation: { shop } }) =>
      Object.fromEntries(SETTING_KEYS.map((key) => [key, getSetting(shop, key)])),
    );
  app.get('/setting/:name', (request) => getSetting(request.workstation.shop, nameIn(request)));
  app.post('/setting/:name', { ...WRITE, bodyLimit: MAX_SETTING_BYTES }, async (request) => {
    await execute(request, saveSetting(request.workstation.shop, nameIn(request), request.body));
    return getSetting(request.workstation.shop, nameIn(request));
  });
}

function registerFields(app: FastifyInstance): void {
  app.get('/field/:entity', ({ workstation, params }) =>
    listFields(workstation.shop, parse(ByEntity, params, 'path').entity),
  );
  app.post('/field/:entity/:key', WRITE, async (request) => {
    const { entity, key } = parse(ByField, request.params, 'path');
    await execute(request, saveField(request.workstation.shop, entity, key, request.body));
    return listFields(request.workstation.shop, entity);
  });
  app.delete('/field/:entity/:key', WRITE, async (request) => {
    const { entity, key } = parse(ByField, request.params, 'path');
    findField(request.workstation.shop, entity, key);
    await execute(request, { type: 'spoolman.deleteField', entity, key });
    return listFields(request.workstation.shop, entity);
  });
  app.get('/field/:entity/:key/values', async ({ workstation: { shop }, params }) => {
    const { entity, key } = parse(ByField, params, 'path');
    findField(shop, entity, key);
    const views = {
      vendor: () => viewsOf(VENDORS, shop),
      filament: () => viewsOf(FILAMENTS, shop),
      spool: () => viewsOf(SPOOLS, shop),
    };
    return sortedNames(
      (await views[entity]()).map((view) => {
        const json = extraAt(view, key) ?? '';
        const value = parseValue(json);
        return typeof value === 'string' ? value : json;
      }),
    );
  });
}

function registerResource<R>(
  app: FastifyInstance,
  resource: Resource<R>,
  save: (body: unknown, shop: Shop, record?: R) => Command,
  remove: (record: R) => Command,
): void {
  const { name, view } = resource;
  for (const path of [`/${name}`, `/${name}/`]) {
    app.get(path, async ({ workstation: { shop }, query }, reply) => {
      const page = parseListOrder(shop, name, query);
      const views = await viewsOf(resource, shop, parseFilters(shop, name, query));
      return sendList(reply, views.length, page(views));
    });
    app.post(path, WRITE, (request) => run(resource, request, save(request.body, request.workstation.shop)));
  }
  app.get(`/export/${name}s`, async ({ workstation: { shop }, query }, reply) => {
    const { fmt, allow_archived } = parse(Export, query, 'query');
    const views = await viewsOf(resource, shop, ({ archived }) => allow_archived || archived !== true);
    return reply
      .type(`${fmt === 'csv' ? 'text/csv' : 'application/json'}; charset=utf-8`)
      .header('content-disposition', `attachment; filename="${name}s.${fmt}"`)
      .send(streamBody(reply.raw, joined(exportParts(shop, name, views, fmt))));
  });
  app.get(`/${name}/:id`, (request) => view(requested(resource, request), request.workstation.shop));
  app.patch(`/${name}/:id`, WRITE, update(resource, save));
  app.delete(`/${name}/:id`, WRITE, async (request) => {
    await execute(request, remove(requested(resource, request)));
    return { message: 'Success!' };
  });
}

const requested = <R>(resource: Resource<R>, { workstation, params }: FastifyRequest): R =>
  findById(resource, workstation.shop, parse(ById, params, 'path').id);

const update =
  <R>(resource: Resource<R>, toCommand: (body: unknown, shop: Shop, record: R) => Command) =>
  (request: FastifyRequest) =>
    run(resource, request, toCommand(request.body, request.workstation.shop, requested(resource, request)));

/** Resolves with the record that the command wrote. */
async function run<R>(
  { name, records, view }: Resource<R>,
  request: FastifyRequest,
  command: Command,
): Promise<View> {
  const { id } = await execute(request, command);
  const { shop } = request.workstation;
  const record = records(shop).get(id);
  if (record === undefined) throw new HttpError(404, `The ${name} has been deleted.`);
  return view(record, shop);
}

/** Spoolman answers any other refusal with 400, or with 403 for a deletion. */
const STATUS: Readonly<Partial<Record<RefusalCode, number>>> = {
  printerToken: 403,
  inConnectedPrinter: 409,
  wouldStart: 409,
};

/** Rejects with HttpError if the command is refused. */
async function execute({ workstation, method }: FastifyRequest, command: Command): Promise<Accepted> {
  const result = await workstation.execute(omitUndefined(command) as Command);
  if (result.ok) return result;
  const { refusal } = result;
  const message = formatRefusal(translatorFor(workstation.shop), refusal);
  throw new HttpError(STATUS[refusal.code] ?? (method === 'DELETE' ? 403 : 400), message);
}

async function* slices<T>(items: Iterable<T>): AsyncGenerator<T[]> {
  let slice: T[] = [];
  for (const item of items) {
    if (slice.push(item) < RECORDS_PER_TURN) continue;
    yield slice;
    slice = [];
    await nextTurn();
  }
  if (slice.length > 0) yield slice;
}

/** Returns the views of a resource's records, in the order of their ids. */
async function viewsOf<R>(resource: Resource<R>, shop: Shop, matches: Filter = () => true): Promise<View[]> {
  const views: View[] = [];
  for await (const records of slices(allOf(resource, shop)))
    views.push(...records.map((record) => resource.view(record, shop)).filter(matches));
  return views.sort((a, b) => a.id - b.id);
}

async function* joined(parts: Iterable<string>): AsyncGenerator<string> {
  for await (const slice of slices(parts)) yield slice.join('');
}

function* jsonArray(items: readonly object[]): Generator<string, undefined> {
  yield '[';
  for (const [position, item] of items.entries()) yield (position === 0 ? '' : ',') + JSON.stringify(item);
  yield ']';
}

/** @param total the number of items on all pages */
const sendList = (reply: FastifyReply, total: number, items: readonly object[]) =>
  sendJson(reply.header('x-total-count', total), streamBody(reply.raw, joined(jsonArray(items))));

/** Yields an export in parts: a flat row for each record, with keys like `filament.vendor.name`. */
function* exportParts(
  shop: Shop,
  resource: ResourceName,
  views: readonly View[],
  format: 'csv' | 'json',
): Generator<string, undefined> {
  const extras = PARENTS[resource].flatMap(([prefix, entity]) =>
    fieldsOf(shop, entity).map(({ key }) => `${prefix}extra.${key}`),
  );
  const columns = [...columnsOf(resource), ...extras].sort();
  if (format === 'csv') {
    yield* writeCsv([columns]);
    for (const view of views) yield* writeCsv([columns.map((name) => String(valueAt(view, name) ?? ''))]);
    return;
  }
  yield '[';
  for (const [position, view] of views.entries()) {
    const row = columns.map((name) => [
      name,
      valueAt(view, name) ?? (extras.includes(name) ? undefined : null),
    ]);
    yield (position === 0 ? '' : ',') + JSON.stringify(Object.fromEntries(row));
  }
  yield ']';
}
