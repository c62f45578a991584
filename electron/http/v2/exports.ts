/** `GET /api/v2/export…` streams a table as CSV or all data as JSON, without blocking the event loop. */
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import { type ExportName, SHEET_NAMES } from '../../../shared/contract/files.ts';
import type { ExportedFile } from '../../../shared/transfer/export-file.ts';
import { exportConsistently } from '../../api/clients/consistent-export.ts';
import { coalesceChunks } from '../../api/clients/time-slices.ts';
import { streamBody, abortWhenStalled, onResponseClosed } from '../responses.ts';
import { HttpError } from '../errors.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { awaitConsistency } from '../consistency.ts';
import { createConcurrencyLimit } from '../concurrency-limit.ts';
import { mediaResponse, problems, ReadQuery } from './schemas.ts';

/** Per server. Each export holds a read snapshot, which adds work to every write. */
export const MAX_EXPORTS = 8;

/** Both routes return 503 while `MAX_EXPORTS` exports are in flight. */
export function registerExports(app: ZodApp, stallTimeoutMs?: number): void {
  const limit = createConcurrencyLimit(MAX_EXPORTS);
  const handleExport = async (
    exportName: ExportName | 'activity',
    { consistency }: z.output<typeof ReadQuery>,
    reply: FastifyReply,
  ) => {
    const { workstation } = reply.request;
    const release = limit.tryAcquire();
    if (release === null) throw tooManyExports();
    onResponseClosed(reply.raw, release);
    abortWhenStalled(reply.raw, stallTimeoutMs);
    await awaitConsistency(workstation, consistency);
    return send(reply, exportConsistently(exportName, workstation.shop));
  };
  app.get('/api/v2/export', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export all shop data as one JSON file.',
      querystring: ReadQuery,
      response: { 200: z.object({ format: z.string(), version: z.number() }), ...problems() },
    },
    handler: ({ query }, reply) => handleExport('everything', query, reply),
  });
  app.get('/api/v2/export/:sheet', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export a table as CSV.',
      description: 'Every table except `prints` and `activity` can be imported again.',
      params: z.object({ sheet: z.enum([...SHEET_NAMES, 'prints', 'activity']) }),
      querystring: ReadQuery,
      response: { 200: mediaResponse('text/csv'), ...problems() },
    },
    handler: ({ params, query }, reply) => handleExport(params.sheet, query, reply),
  });
}

export const tooManyExports = () =>
  new HttpError(
    503,
    'Too many exports are in progress. Try again shortly.',
    {
      'retry-after': '2',
    },
    'exportsBusy',
  );

function send(reply: FastifyReply, { name, type, parts }: ExportedFile): FastifyReply {
  return reply
    .type(`${type}; charset=utf-8`)
    .headers({ 'cache-control': 'no-store', 'content-disposition': `attachment; filename="${name}"` })
    .send(streamBody(reply.raw, coalesceChunks(parts)));
}
