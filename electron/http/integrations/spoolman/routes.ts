/** `/spoolman/TOKEN/api/v1`: Spoolman's REST API (https://donkie.github.io/Spoolman/). Never log these paths. */
import type { IncomingMessage } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { formatRefusal } from '../../../../shared/contract/refusal-messages.ts';
import type { InternalCommand, SingleInput } from '../../../../shared/domain/commands.ts';
import { omitUndefined } from '../../../../shared/domain/fields.ts';
import type { Shop } from '../../../../shared/domain/model.ts';
import type { RefusalCode } from '../../../../shared/domain/results.ts';
import { unique } from '../../../../shared/domain/text.ts';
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
import { deleteField, listFields, saveField } from './extra-fields.ts';
import { parseListQuery } from './lists.ts';
import { InvalidRequest, parse } from './validation.ts';
import {
  allOf,
  FILAMENTS,
  findById,
  locationOf,
  NO_MATERIAL,
  type Resource,
  SPOOLS,
  VENDORS,
  type View,
} from './views.ts';
import { Integer, measure, reportUse, saveFilament, saveSpool, saveVendor } from './writes.ts';
import { DEFAULT_SETTINGS, settingsOf } from '../../../../shared/domain/settings/schema.ts';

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

function currencySetting({ workstation }: FastifyRequest) {
  const { currency } = settingsOf(workstation.shop);
  return { value: JSON.stringify(currency), is_set: currency !== DEFAULT_SETTINGS.currency, type: 'string' };
}

const WRITE = { config: { permission: 'filament.manage' } } as const;
const ById = z.object({ id: Integer });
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
      scope.addHook<{ Params: { token: string } }>('onRequest', async ({ params }, reply) => {
        admit(options.auth, await authenticate(options, params.token), reply);
      });
      scope.setErrorHandler((error, _request, reply) => {
        if (error instanceof InvalidRequest) return reply.code(422).send({ detail: error.detail });
        const { status, headers, message } = toHttpError(error, false, () => true, options.log);
        return reply
          .code(error instanceof UnknownOutcome ? 503 : status)
          .headers(headers)
          .send({ message });
      });
      registerRoutes(scope);
      done();
    },
    { prefix: '/spoolman/:token/api/v1' },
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
  for (const path of ['/setting', '/setting/'])
    app.get(path, (request) => ({ currency: currencySetting(request) }));
  app.get('/setting/currency', currencySetting);

  registerResource(app, VENDORS, saveVendor, ({ name }) => ({ type: 'spoolman.deleteVendor', maker: name }));
  registerResource(app, FILAMENTS, saveFilament, ({ id }) => ({ type: 'filament.retire', id }));
  registerResource(app, SPOOLS, saveSpool, ({ id }) => ({ type: 'spoolman.updateSpool', id, deleted: true }));
  app.put('/spool/:id/use', WRITE, update(SPOOLS, reportUse));
  app.put('/spool/:id/measure', WRITE, update(SPOOLS, measure));

  const distinct = <R>(path: string, resource: Resource<R>, valueOf: (record: R, shop: Shop) => string) =>
    app.get(path, ({ workstation: { shop } }) =>
      unique(allOf(resource, shop).map((record) => valueOf(record, shop)))
        .filter(Boolean)
        .sort(),
    );
  distinct('/material', FILAMENTS, ({ material }) => (material === NO_MATERIAL ? '' : material));
  distinct('/article-number', FILAMENTS, ({ article }) => article);
  distinct('/lot-number', SPOOLS, ({ lot }) => lot);
  distinct('/location', SPOOLS, locationOf);
}

function registerResource<R>(
  app: FastifyInstance,
  resource: Resource<R>,
  save: (body: unknown, shop: Shop, record?: R) => Command,
  remove: (record: R) => Command,
): void {
  const { name, view } = resource;
  app.get(`/field/${name}`, ({ workstation }) => listFields(workstation.shop, name));
  for (const [method, toCommand] of [
    ['POST', saveField],
    ['DELETE', deleteField],
  ] as const)
    app.route({
      ...WRITE,
      method,
      url: `/field/${name}/:key`,
      async handler(request) {
        const { workstation, params, body } = request;
        await execute(request, toCommand(workstation.shop, name, params, body));
        return listFields(workstation.shop, name);
      },
    });
  for (const path of [`/${name}`, `/${name}/`]) {
    app.get(path, async ({ workstation: { shop }, query }, reply) => {
      const { matches, page } = parseListQuery(name, query);
      const views: View[] = [];
      for await (const records of slices(allOf(resource, shop)))
        views.push(...records.map((record) => view(record, shop)).filter(matches));
      return sendJson(
        reply.header('x-total-count', views.length),
        streamBody(reply.raw, jsonArray(page(views))),
      );
    });
    app.post(path, WRITE, (request) => run(resource, request, save(request.body, request.workstation.shop)));
  }
  app.get(`/${name}/:id`, (request) => view(requested(resource, request), request.workstation.shop));
  app.patch(`/${name}/:id`, WRITE, update(resource, save));
  app.delete(`/${name}/:id`, WRITE, async (request) => {
    await run(resource, request, remove(requested(resource, request)));
    return { message: 'Success!' };
  });
}

const requested = <R>(resource: Resource<R>, { workstation, params }: FastifyRequest): R =>
  findById(resource, workstation.shop, parse(ById, params, 'path').id);

const update =
  <R>(resource: Resource<R>, toCommand: (body: unknown, shop: Shop, record: R) => Command) =>
  (request: FastifyRequest) =>
    run(resource, request, toCommand(request.body, request.workstation.shop, requested(resource, request)));

/** Resolves with the record that the command wrote, or null if it is gone. */
async function run<R>(
  { records, view }: Resource<R>,
  request: FastifyRequest,
  command: Command,
): Promise<View | null> {
  const id = await execute(request, command);
  const { shop } = request.workstation;
  const record = records(shop).get(id);
  return record === undefined ? null : view(record, shop);
}

/** Spoolman answers any other refusal with 400, or with 403 for a deletion. */
const STATUS: Readonly<Partial<Record<RefusalCode, number>>> = {
  printerToken: 403,
  inConnectedPrinter: 409,
  wouldStart: 409,
};

/** Resolves with the id of the command's record. Rejects with HttpError if it is refused. */
async function execute({ workstation, method }: FastifyRequest, command: Command): Promise<string> {
  const result = await workstation.execute(omitUndefined(command) as Command);
  if (result.ok) return result.id;
  const { refusal } = result;
  const message =
    refusal.code === 'duplicateName'
      ? 'Another vendor has this name.'
      : formatRefusal(translatorFor(workstation.shop), refusal);
  throw new HttpError(STATUS[refusal.code] ?? (method === 'DELETE' ? 403 : 400), message);
}

async function* slices<T>(items: readonly T[]): AsyncGenerator<T[]> {
  for (let from = 0; from < items.length; from += RECORDS_PER_TURN) {
    if (from > 0) await nextTurn();
    yield items.slice(from, from + RECORDS_PER_TURN);
  }
}

async function* jsonArray(items: readonly View[]): AsyncGenerator<string> {
  let separator = '';
  yield '[';
  for await (const slice of slices(items)) {
    yield separator + JSON.stringify(slice).slice(1, -1);
    separator = ',';
  }
  yield ']';
}
