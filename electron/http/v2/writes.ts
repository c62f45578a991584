/**
 * The write routes, generated from the domain's commands: `job.create` is `POST /jobs`, `job.edit` is `PATCH
 * /jobs/:id`, and others such as `job.start` are `POST /jobs/:id/start`. `POST /commands` accepts any
 * command.
 */
import type { FastifyReply, preValidationHookHandler } from 'fastify';
import { z } from 'zod';
import { isJsonObject } from '#shared/contract/json-object.ts';
import { MAX_CHANGE_BYTES } from '#shared/contract/limits.ts';
import { type KindName, RECORDS, Settings, writeResponseSchema } from '#shared/contract/v2.ts';
import type { Statuses } from '#shared/domain/preflight/facts.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import {
  COMMANDS,
  type CommandInput,
  CommandSchema,
  type CommandType,
  idField,
  toCommand,
} from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { isTimeZone, knownZone, parseZonedTime } from '#shared/i18n/zoned-time.ts';
import { truncateCommand } from '../../api/clients/truncate-command.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import { invalidRequest, type ZodApp } from '../plugins/validation.ts';
import { locationOf, PATH_OF, findRecord } from './collections.ts';
import { refusalToHttpError, translatorFor } from './errors.ts';
import { requirePlausibleWeights } from './plausible-weights.ts';
import { startBlockers } from './preflight.ts';
import { IdParams, keyRequired, WRITE_PROBLEMS, WriteHeaders } from './schemas.ts';

const partsOf = (type: CommandType) => type.split('.') as [subject: string, verb: string];

const createsRecord = (type: CommandType) => COMMANDS[type].route?.creates ?? type.endsWith('.create');

/** Returns the collection that a command acts on, or undefined if it acts on the shop's settings. */
export function kindOf(type: CommandType): KindName | undefined {
  const paths: Readonly<Record<string, KindName>> = PATH_OF;
  return paths[partsOf(type)[0]];
}

export function routeFor(type: CommandType): Readonly<{ method: 'POST' | 'PATCH' | 'DELETE'; path: string }> {
  const [subject, verb] = partsOf(type);
  const kind = kindOf(type);
  const base = `/api/v2/${kind ?? subject}`;
  const path = kind === undefined ? base : `${base}/:id`;
  if (verb === 'create') return { method: 'POST', path: base };
  if (verb === 'edit') return { method: 'PATCH', path };
  if (verb === 'delete') return { method: 'DELETE', path };
  return { method: 'POST', path: `${path}/${verb}` };
}

/** Returns the type that determines the result's collection. For a batch, that is its first command. */
function primaryType(command: CommandInput): CommandType {
  if (command.type !== 'batch') return command.type;
  const [first] = command.commands;
  if (first === undefined) throw new TypeError('unexpected empty batch');
  return first.type;
}

/**
 * Builds the response to an executed command.
 * @throws HttpError if the command was refused
 */
export function toResponse(shop: State, command: CommandInput, result: CommandResult, statuses?: Statuses) {
  if (!result.ok)
    throw refusalToHttpError(result.refusal, translatorFor(shop), startBlockers(shop, statuses, command));
  const { id, ids, conflicts } = result;
  const kind = kindOf(primaryType(command));
  if (kind === undefined)
    return { body: { id, ...(ids && { ids }), entity: settingsOf(shop) }, headers: {}, status: 200 };
  const body = {
    id,
    ...(ids && { ids }),
    ...(conflicts && { conflicts }),
    entity: findRecord(shop, kind, id) ?? null,
  };
  const isNew = command.type !== 'batch' && createsRecord(command.type);
  return {
    body,
    headers: isNew ? { location: locationOf(kind, id) } : {},
    status: isNew ? 201 : 200,
  };
}

export const COMMAND_TYPES = Object.keys(COMMANDS) as CommandType[];

/** Requires the key, defaults an absent body to `{}`, and truncates oversized lists so that validation stays cheap. */
const preValidation: preValidationHookHandler = (request, _reply, done) => {
  const { headers, body = {} } = request;
  if (headers['idempotency-key'] === undefined) return done(keyRequired());
  if (!isJsonObject(body))
    return done(invalidRequest('Body', [{ path: '', message: 'must be a JSON object' }]));
  request.body = truncateCommand(body);
  done();
};

/** Other shops give dates as text. One without a time means the end of that day in the shop's time zone. */
export const parseDueAt: preValidationHookHandler = ({ body, workstation }, _reply, done) => {
  if (!isJsonObject(body) || typeof body['dueAt'] !== 'string') return done();
  const dueAt = parseZonedTime(body['dueAt'], knownZone(settingsOf(workstation.shop).timeZone), 'end');
  const message = 'must be epoch milliseconds, or a date such as 2026-05-01 or 2026-05-01T08:00:00Z';
  if (dueAt === null) return done(invalidRequest('Body', [{ path: 'dueAt', message }]));
  Object.assign(body, { dueAt });
  done();
};

/** The command's schema cannot check this; see `TimeZone`. */
function requireKnownTimeZone(command: CommandInput): void {
  if (command.type === 'batch') command.commands.forEach(requireKnownTimeZone);
  if (command.type === 'settings.edit' && command.timeZone !== undefined && !isTimeZone(command.timeZone))
    throw invalidRequest('Body', [{ path: 'timeZone', message: 'must be a time zone like America/Chicago' }]);
}

export function registerWrites(app: ZodApp): void {
  const execute = async (
    reply: FastifyReply,
    { 'idempotency-key': key, operator }: z.output<typeof WriteHeaders>,
    command: CommandInput,
  ) => {
    const { workstation } = reply.request;
    requireKnownTimeZone(command);
    requirePlausibleWeights(workstation.shop, command);
    const result = await workstation.execute(command, operator === undefined ? { key } : { key, operator });
    const { status, headers, body } = toResponse(
      workstation.shop,
      command,
      result,
      workstation.printers.statuses(),
    );
    return reply.code(status).headers(headers).send(body);
  };

  const anyResult = writeResponseSchema(z.union([...Object.values(RECORDS), Settings]));
  app.post('/api/v2/commands', {
    config: OWN_RECORDS,
    bodyLimit: MAX_CHANGE_BYTES,
    schema: {
      summary: 'Run any command, or an atomic batch of commands.',
      description: '`type` selects the command. A single command that creates a record returns 201.',
      headers: WriteHeaders,
      body: CommandSchema,
      response: { 200: anyResult, 201: anyResult, ...WRITE_PROBLEMS },
    },
    preValidation,
    handler: ({ headers, body }, reply) => execute(reply, headers, body),
  });

  for (const type of COMMAND_TYPES) {
    const { method, path } = routeFor(type);
    const { schema: fields, summary } = COMMANDS[type];
    const kind = kindOf(type);
    const hasId = path.includes(':id');
    const params: z.ZodType<{ id?: string }> = hasId ? IdParams : z.object({});
    app.route({
      method,
      url: path,
      config: OWN_RECORDS,
      ...((kind === 'orders' || kind === 'products' || type.endsWith('Template')) && {
        bodyLimit: MAX_CHANGE_BYTES,
      }),
      schema: {
        summary,
        params,
        headers: WriteHeaders,
        body: hasId ? withoutField(fields, idField(type)) : fields,
        response: {
          [createsRecord(type) ? 201 : 200]: writeResponseSchema(kind ? RECORDS[kind] : Settings),
          ...WRITE_PROBLEMS,
        },
      },
      preValidation: kind === 'orders' ? [preValidation, parseDueAt] : preValidation,
      handler: (request, reply) =>
        execute(reply, request.headers, toCommand(type, request.params.id, request.body)),
    });
  }
}

function withoutField({ shape }: z.ZodObject, field: string): z.ZodObject {
  return z.object(Object.fromEntries(Object.entries(shape).filter(([name]) => name !== field)));
}
