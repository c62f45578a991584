/** A path that is there, asked in a way that it does not know: 405 with `Allow` (RFC 9110 §15.5.6). */
import type { FastifyInstance } from 'fastify';
import { Refused } from './refused.ts';

/** What `findRoute` gives, unlike its type: null for no route, and no `searchParams` with its stand-in for a path that is too long. */
type Found = Readonly<{ params: unknown; searchParams?: unknown }> | null;

/** The console's files are looked for under every path: their route tells nothing of one. */
const isWildcard = (params: unknown) => typeof params === 'object' && params !== null && '*' in params;

/**
 * For all routes of `app`, before a body is looked at. To be called after its guard is added: whom that refuses learns of no path.
 * The router is asked when it happens, since a route for each method that a path lacks would make a start 3 % longer.
 */
export function refuseUnknownMethods(app: FastifyInstance): void {
  const isRouted = (method: string, url: string) => {
    const route = app.findRoute({ method, url }) as Found;
    return route?.searchParams !== undefined && !isWildcard(route.params);
  };
  app.addHook('onRequest', (request, _reply, done) => {
    if (!request.is404 && !isWildcard(request.params)) return done();
    const allow = app.supportedMethods.filter((method) => isRouted(method, request.url)).join(', ');
    if (allow === '') return done();
    done(
      new Refused(405, `${request.method} is not allowed for this path. Allowed methods: ${allow}`, {
        allow,
      }),
    );
  });
}
