/** Registers the table of routes, each at its own path and behind `/proxy`. */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Workstation } from '../workstation-interface.ts';
import { check, checkBody, checkKey } from './check.ts';
import { createListLine, type InLine } from './list-line.ts';
import { bodyOf } from './long-answers.ts';
import { openApi } from './openapi.ts';
import type { Route } from './route.ts';
import { ROUTES } from './routes.ts';
import { jsonOf } from './rows.ts';

const OPENAPI_PATH = '/api/v1/openapi.json';
const PROXY = '/proxy';

/** True where the original's client asks through its welcome server. */
export function isProxied(path: string): boolean {
  return path === PROXY || path.startsWith(`${PROXY}/`);
}

/** Puts `/api/v1`, the welcome server's calls, their proxied twins and the description on `app`. */
export function registerRest(app: FastifyInstance, workstation: Workstation, build: string): void {
  const line = createListLine(workstation);
  for (const prefix of ['', PROXY]) {
    for (const route of ROUTES) {
      app.route({
        method: route.method,
        url: prefix + route.path,
        handler: (request, reply) => answer(route, workstation, line(reply.raw), request, reply),
      });
    }
  }
  let description: object | null = null;
  app.get(OPENAPI_PATH, () => (description ??= openApi(ROUTES, build)));
}

async function answer(
  route: Route,
  workstation: Workstation,
  inLine: InLine,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const input = {
    params: check(route.params, request.params, 'Path'),
    query: check(route.query, request.query, 'Query'),
    body: checkBody(route, request.body),
  };
  const key = route.body === null ? undefined : checkKey(request.headers['idempotency-key']);
  const outcome = await route.handle({ workstation, key, inLine }, input);
  reply.code(route.status).header('cache-control', 'no-store');
  if ('json' in outcome) return reply.send(outcome.json);
  const json = jsonOf(outcome.list);
  return reply
    .type('application/json; charset=utf-8')
    .send(typeof json === 'string' ? json : bodyOf(reply.raw, json));
}
