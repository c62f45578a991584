/** Registers `/api/v2`: reads, writes, events, imports, exports and the OpenAPI document. */
import type { FastifyInstance } from 'fastify';
import { OWNER } from '#shared/domain/access/permissions.ts';
import { authorize } from '../../api/authorize.ts';
import type { HttpAuth } from '../plugins/authentication.ts';
import { disableCaching } from '../plugins/security.ts';
import { registerOpenApi } from '../plugins/openapi.ts';
import { type EventsOptions, registerEvents } from './events.ts';
import { examples } from './examples.ts';
import { registerExports } from './exports.ts';
import { registerFiles } from './files.ts';
import { registerFolder } from './folder.ts';
import { registerImports } from './imports.ts';
import { registerCamera, registerPrintPictures, registerRecording, registerStatuses } from './printers.ts';
import { registerProfiles } from './profiles.ts';
import { registerReads } from './reads.ts';
import { registerReports } from './reports.ts';
import { createRequestRegistrar } from './requests.ts';
import type { ConcurrencyLimit } from '../concurrency-limit.ts';
import { registerWrites } from './writes.ts';
import { registerHealth } from './health.ts';
import { registerAccounts } from './accounts.ts';
import { registerSecrets } from './secrets.ts';
import { registerSession } from './session.ts';
import { registerBackups } from './backups.ts';
import { registerChannels } from './channels.ts';

const DESCRIPTION = `Read and change the shop's orders, parts, jobs, printers and filament.

**Authentication.** Send \`Authorization: Bearer TOKEN\` with an API token or, on the workstation itself, the contents
of \`api-token\` in its data folder. A 403 names the missing permission in \`params.permission\`. A submitter gets only
their own jobs, orders, parts and files, and a 403 with the code \`notYours\` for a write that names any other.

**Units.** Records are returned as stored. Amounts are integers in the unit that ends the field name
(\`remainingMg\` is in milligrams). Times are milliseconds since the Unix epoch.

**Pagination.** Pass a page's \`next\` as \`cursor\` until \`next\` is null. A page can be short or empty without being
the last, and a record that changes between requests can appear twice. \`index\` is the log position at which the page
was read; \`/api/v2/events?after=INDEX\` streams later changes.

**Errors.** Every error is an RFC 9457 problem with a \`code\`. An unknown or read-only field, or an unknown query
parameter, is a 400 that names it in \`errors\`.

**Retries.** Writes need an \`Idempotency-Key\` header, except for uploads, backups, sessions, people, tokens, secrets,
channels, the detector, profiles, choosing a watched folder, and printer connections and control. A 503 means that nothing changed. After a 504 or a lost
response, retry with the same key: the write is applied only once.

**Examples.** Run them in order (step001, step002, ...) against an empty shop to get the responses shown.`;

export function registerV2(
  app: FastifyInstance,
  http: HttpAuth,
  build: string,
  { imports, ...options }: EventsOptions & Readonly<{ imports: ConcurrencyLimit }>,
): void {
  // Feeds the list queue and the event buffer, which all clients that see the whole shop share.
  const shared = authorize(http.auth.workstation, OWNER);
  void app.register(async (scope) => {
    await registerOpenApi(scope, {
      url: '/api/v2/openapi.json',
      referenceUrl: '/api/v2/docs',
      version: build,
      description: DESCRIPTION,
      secured: true,
      examples,
    });
    disableCaching(scope);
    const registerRequests = createRequestRegistrar(scope);
    registerHealth(scope);
    registerRequests('lan');
    registerReads(scope, shared);
    registerWrites(scope);
    registerEvents(scope, shared, options);
    registerFiles(scope);
    registerProfiles(scope);
    registerFolder(scope);
    registerRequests('setConnection', 'discover', 'testConnection');
    registerStatuses(scope);
    registerRequests('temperatures');
    registerCamera(scope);
    registerRecording(scope);
    registerRequests('objects', 'control', 'plug');
    registerPrintPictures(scope);
    registerRequests();
    registerBackups(scope);
    registerExports(scope);
    registerReports(scope);
    registerImports(scope, imports);
    await registerSession(scope, http);
    registerAccounts(scope, http.auth);
    registerSecrets(scope);
    registerChannels(scope);
  });
}
