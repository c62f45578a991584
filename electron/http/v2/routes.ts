/** Registers `/api/v2`: reads, writes, events, imports, exports and the OpenAPI document. */
import type { FastifyInstance } from 'fastify';
import type { Workstation } from '../../api/workstation-interface.ts';
import { disableCaching } from '../plugins/security.ts';
import { registerOpenApi } from '../plugins/openapi.ts';
import { type EventsOptions, registerEvents } from './events.ts';
import { examples } from './examples.ts';
import { registerExports } from './exports.ts';
import { registerFiles } from './files.ts';
import { registerImports } from './imports.ts';
import { registerReads } from './reads.ts';
import type { ConcurrencyLimit } from '../concurrency-limit.ts';
import { registerWrites } from './writes.ts';
import { registerHealth } from './health.ts';

const DESCRIPTION = `Read and change the shop's filaments, spools, printers and jobs.

**Units.** Records are returned as stored. Amounts are integers in the unit that ends the field name
(\`remainingMg\` is in milligrams). Times are milliseconds since the Unix epoch.

**Pagination.** Pass a page's \`next\` as \`cursor\` until \`next\` is null. A page can be short or empty without being
the last, and a record that changes between requests can appear twice. \`index\` is the log position at which the page
was read; \`/api/v2/events?after=INDEX\` streams later changes.

**Errors.** Every error is an RFC 9457 problem with a \`code\`. An unknown or read-only field, or an unknown query
parameter, is a 400 that names it in \`errors\`.

**Retries.** Every write except a file upload needs an \`Idempotency-Key\` header. A 503 means that nothing changed. After a 504 or a lost
response, retry with the same key: the write is applied only once.

**Examples.** Run them in order (step01, step02, ...) against an empty shop to get the responses shown.`;

export function registerV2(
  app: FastifyInstance,
  workstation: Workstation,
  build: string,
  { imports, ...options }: EventsOptions & Readonly<{ imports: ConcurrencyLimit }>,
): void {
  void app.register(async (scope) => {
    await registerOpenApi(scope, {
      url: '/api/v2/openapi.json',
      version: build,
      description: DESCRIPTION,
      examples,
    });
    disableCaching(scope);
    registerHealth(scope, workstation);
    registerReads(scope, workstation);
    registerWrites(scope, workstation);
    registerEvents(scope, workstation, options);
    registerFiles(scope, workstation.library);
    registerExports(scope, workstation);
    registerImports(scope, workstation, imports);
  });
}
