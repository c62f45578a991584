/**
 * `POST /api/v2/import/:what` imports a file atomically. A dry run, or a file with errors, changes nothing.
 */
import { Buffer } from 'node:buffer';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { FILE_KINDS, type FileKind, ImportOptions } from '#shared/contract/import-export.ts';
import { MAX_COLUMNS } from '#shared/contract/import-limits.ts';
import { ImportResponse } from '#shared/contract/imports.ts';
import { MAX_UPLOAD_BYTES } from '#shared/contract/limits.ts';
import { detectKindSteps, failedFilePlan } from '#shared/transfer/import-file.ts';
import type { FileContent } from '#shared/transfer/table.ts';
import { planFile, toApiSummary } from '../../api/clients/import-plan.ts';
import { openFile } from '../../api/clients/opening/open-file.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { onResponseClosed } from '../responses.ts';
import { HttpError } from '../errors.ts';
import { importError, importOnce } from './idempotent-import.ts';
import type { ConcurrencyLimit } from '../concurrency-limit.ts';
import { keyRequired, WRITE_PROBLEMS, WriteHeaders } from './schemas.ts';

const MEDIA_TYPES = [
  'text/csv',
  'application/json',
  'application/octet-stream',
  'application/zip',
  'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
];

const ImportParams = z.object({ what: z.enum([...FILE_KINDS, 'auto']) });
const Mapping = z.string().regex(/^.+=[^=]*$/, 'must be HEADER=FIELD');
const OrderNumber = z.string().max(200);
const ImportQuery = z.strictObject({
  dryRun: z.enum(['true', 'false']).default('false'),
  map: z
    .union([Mapping, z.array(Mapping).max(MAX_COLUMNS)], 'must be HEADER=FIELD')
    .optional()
    .meta({
      description:
        'Maps a CSV column to a field, as `HEADER=FIELD`. Repeat it for each column. FIELD is a field name or a ' +
        'known header, such as `remainingMg` or `Remaining`. `HEADER=` ignores the column.',
    }),
  cancelled: z
    .union([OrderNumber, z.array(OrderNumber)])
    .optional()
    .meta({
      description: 'The number of a new order to save as cancelled, and not print. Repeat it for each.',
    }),
  ...ImportOptions.omit({ columns: true, cancelled: true }).shape,
});
const ImportHeaders = WriteHeaders.partial();
const ImportBody = z
  .instanceof(Buffer, { error: 'must be a file' })
  .meta({ type: 'string', format: 'binary' });

const schema = {
  summary: 'Import a file.',
  description: [
    'Accepts a table as CSV or .xlsx, or an export from PrintRaft, Spoolman, SpoolManager, FilamentManager or the original system.',
    '`orders` also takes the exports of Shopify, WooCommerce and Etsy, and skips orders that were imported before.',
    '`products` also takes their exports of products. A listing that is not named exactly like one part is left out, with a warning.',
    'Set `what` to `auto` to detect the kind. Each request is atomic.',
    'A large full export is imported in parts: while the response has `left`, send the file again with a new key.',
    'Its rejected records are counted in `leftOut` and listed in `warnings`.',
    '`dryRun=true` previews the result and changes nothing. Every other request needs an `Idempotency-Key`.',
  ].join(' '),
  consumes: MEDIA_TYPES,
  params: ImportParams,
  querystring: ImportQuery,
  headers: ImportHeaders,
  body: ImportBody,
  response: { 200: ImportResponse, ...WRITE_PROBLEMS },
};
type ImportRoute = {
  Params: z.output<typeof ImportParams>;
  Querystring: z.output<typeof ImportQuery>;
  Headers: z.output<typeof ImportHeaders>;
  Body: Buffer;
};

/** The contract's response type, with readonly lists. */
type ImportReply = Pick<ImportResponse, 'kind' | 'applied'> & ReturnType<typeof toApiSummary>;

/**
 * Uses a separate scope, because files exceed the normal body limit and are not always JSON.
 * @param limit shared with the workstation's other servers
 */
export function registerImports(app: FastifyInstance, limit: ConcurrencyLimit): void {
  void app.register((child, _options, done) => {
    child.removeAllContentTypeParsers();
    child.addContentTypeParser(
      MEDIA_TYPES,
      { parseAs: 'buffer', bodyLimit: MAX_UPLOAD_BYTES },
      (_request, body, parsed) => parsed(null, body),
    );
    const work = new WeakMap<FastifyRequest, Promise<ImportReply>>();
    // The file dominates memory use, so hold the slot from before the upload until processing ends, even if
    // the client disconnects.
    child.addHook('onRequest', (request, reply, next) => {
      const release = limit.acquire(request.workstation.principal);
      onResponseClosed(reply.raw, () => void Promise.allSettled([work.get(request)]).then(release));
      next();
    });
    child.setErrorHandler((error) => {
      throw toUploadError(error);
    });
    child.post<ImportRoute>(
      '/api/v2/import/:what',
      { config: { permission: 'data.import' }, schema, bodyLimit: MAX_UPLOAD_BYTES },
      (request, reply) => {
        const result = handleImport(request, reply);
        work.set(request, result);
        return result;
      },
    );
    done();
  });
}

async function handleImport(request: FastifyRequest<ImportRoute>, reply: FastifyReply): Promise<ImportReply> {
  const { workstation } = request;
  const { what } = request.params;
  const dryRun = request.query.dryRun === 'true';
  const { 'idempotency-key': key = '', operator } = request.headers;
  if (!dryRun && key === '') throw keyRequired();
  const bytes = request.body;
  const options = optionsOf(request.query);
  const controller = new AbortController();
  onResponseClosed(reply.raw, () => controller.abort(new HttpError(503, 'The client disconnected.')));
  const { signal } = controller;
  const file = await openFile(bytes, options.sheet, signal);
  if ('error' in file) {
    if (what === 'auto') throw new HttpError(422, file.error.message, {}, 'importKind');
    const failed = failedFilePlan([file.error]);
    if (!dryRun) throw importError(failed);
    return { kind: what, applied: false, ...toApiSummary(failed) };
  }
  const { content } = file;
  const kind = what === 'auto' ? await requireFileKind(content, options, signal) : what;
  if (!dryRun) {
    const done = await importOnce({ workstation, kind, bytes, content, options, key, operator, signal });
    return { kind, applied: true, ...toApiSummary(done) };
  }
  await workstation.barrier();
  const plan = await planFile(kind, content, workstation.shop, signal, options);
  return { kind, applied: false, ...toApiSummary(plan) };
}

function optionsOf({
  map = [],
  cancelled,
  dryRun: _,
  ...options
}: z.output<typeof ImportQuery>): ImportOptions {
  const columns = [map].flat().map((pair) => {
    const at = pair.lastIndexOf('=');
    return { header: pair.slice(0, at), field: pair.slice(at + 1).trim() || null };
  });
  return { columns, ...options, ...(cancelled !== undefined && { cancelled: [cancelled].flat() }) };
}

/** @throws HttpError 422 if the kind is unknown or ambiguous */
async function requireFileKind(
  content: FileContent,
  options: ImportOptions,
  signal: AbortSignal,
): Promise<FileKind> {
  const detected = await runInSlices(detectKindSteps(content, options), signal);
  if (detected.kind === null) throw new HttpError(422, detected.message, {}, 'importKind');
  if (detected.sure) return detected.kind;
  const kinds = FILE_KINDS.join(', ');
  throw new HttpError(422, `Could not detect the kind of file. Specify one of: ${kinds}.`, {}, 'importKind');
}

/** Gives Fastify's body errors messages that suit file uploads. */
function toUploadError(error: unknown): unknown {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  const megabytes = MAX_UPLOAD_BYTES / 1024 / 1024;
  if (code === 'FST_ERR_CTP_BODY_TOO_LARGE')
    return new HttpError(413, `The file is larger than ${megabytes} MB. Split it into smaller files.`);
  if (code === 'FST_ERR_CTP_INVALID_MEDIA_TYPE')
    return new HttpError(415, `Content-Type must be one of ${MEDIA_TYPES.join(', ')}`);
  return error;
}
