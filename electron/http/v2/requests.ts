/** Serves the routes that the rows in `shared/contract/requests.ts` declare. */
import type { preValidationHookHandler } from 'fastify';
import { z } from 'zod';
import {
  type Failed,
  formatFailed,
  isFailed,
  type Route,
  type Succeeded,
} from '#shared/contract/request-row.ts';
import {
  SERVICE_ROWS,
  type ServiceParams,
  type ServiceRequest,
  type ServiceResult,
} from '#shared/contract/requests.ts';
import { RECORDS, writeResponseSchema } from '#shared/contract/v2.ts';
import type { Shop } from '#shared/domain/model.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { Unavailable, type Workstation } from '../../api/workstation-interface.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { onResponseClosed } from '../responses.ts';
import { findRecord } from './collections.ts';
import { problemToHttpError, refusalToHttpError, translatorFor } from './errors.ts';
import { LIBRARY_STATUS } from './files.ts';
import { IdParams, LOCAL_READ, OperatorHeaders, problems } from './schemas.ts';

/**
 * Returns a function that registers the routes of the named requests, or without names those of all that remain. The API
 * reference lists routes in the order of their registration.
 */
export function createRequestRegistrar(app: ZodApp): (...names: ServiceRequest[]) => void {
  const remaining = new Set(Object.keys(SERVICE_ROWS) as ServiceRequest[]);
  const register = <N extends ServiceRequest>(name: N, { routes }: (typeof SERVICE_ROWS)[N]) =>
    routes?.((route) => registerRoute(app, name, route));
  return (...names) => {
    for (const name of names.length > 0 ? names : [...remaining]) {
      remaining.delete(name);
      register(name, SERVICE_ROWS[name]);
    }
  };
}

function registerRoute<N extends ServiceRequest, Body>(
  app: ZodApp,
  name: N,
  route: Route<ServiceParams<N>, ServiceResult<N>, Body>,
): void {
  const { method, path, summary, description, body, response, isTest } = route;
  const { permission, takesOperator } = SERVICE_ROWS[name];
  const status = route.creates ? 201 : 200;
  const hasOperator = takesOperator && !isTest;
  app.route<{ Params: { id: string }; Headers: { operator?: string }; Body: Body }>({
    method,
    url: path,
    config: { permission },
    schema: {
      summary,
      description,
      ...(route.isLocalRead && LOCAL_READ),
      ...(path.includes(':id') && { params: IdParams }),
      ...(hasOperator && { headers: OperatorHeaders }),
      ...(body && { body }),
      response: { ...successSchema(response, status), ...problems(...(route.problems ?? [])) },
    },
    preValidation: route.allowsEmptyBody ? allowEmptyBody : [],
    async handler(request, reply) {
      const { workstation, headers } = request;
      const { id } = request.params;
      if (route.requires) await REQUIRE[route.requires](workstation, id);
      const author = hasOperator ? { operator: headers.operator } : {};
      const left = new AbortController();
      onResponseClosed(reply.raw, () => left.abort());
      const result = await workstation.request(
        name,
        route.toParams(id, request.body as Body),
        author,
        left.signal,
      );
      if (isTest) return result;
      if (isFailed(result)) throw failedToHttpError(result, workstation.shop);
      if (response === 'empty') return reply.code(204).send();
      if (response === 'printer') return { id, entity: findRecord(workstation.shop, 'printers', id) ?? null };
      void reply.code(status);
      return route.toBody?.(result as Succeeded<typeof result>) ?? { ...(result as object), ok: undefined };
    },
  });
}

function successSchema(response: Route<unknown, unknown, unknown>['response'], status: number) {
  if (response === 'empty') return { 204: z.undefined() };
  return { [status]: response === 'printer' ? writeResponseSchema(RECORDS.printers) : response };
}

export const allowEmptyBody: preValidationHookHandler = (request, _reply, done) => {
  request.body ??= {};
  done();
};

function failedToHttpError(failed: Failed, shop: Shop): HttpError {
  if ('refusal' in failed) return refusalToHttpError(failed.refusal, translatorFor(shop));
  if ('problem' in failed) return problemToHttpError(failed.problem);
  const { error } = failed;
  const message = formatFailed(ENGLISH, failed);
  return typeof error === 'string'
    ? new HttpError(LIBRARY_STATUS[error], message, {}, error)
    : new HttpError(409, message, {}, error.code, { params: { port: error.port } });
}

/** Catches up before it reports a 404, in case the printer was just added on another workstation. */
export async function requirePrinter(workstation: Workstation, id: string): Promise<void> {
  if (workstation.shop.printers.has(id)) return;
  await workstation.barrier().catch((cause: unknown) => {
    if (!(cause instanceof Unavailable)) throw cause;
  });
  if (!workstation.shop.printers.has(id))
    throw refusalToHttpError({ code: 'notFound', params: { kind: 'printer', id } });
}

export async function requirePrint(workstation: Workstation, id: string): Promise<void> {
  const exists = () => findRecord(workstation.shop, 'prints', id) !== undefined;
  if (!exists()) await workstation.barrier();
  if (!exists()) throw refusalToHttpError({ code: 'notFound', params: { kind: 'print', id } });
}

const REQUIRE = { printer: requirePrinter, print: requirePrint };
