/** `GET /api/v2/export…` streams a table as CSV or all data as JSON, without blocking the event loop. */
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import { type ExportTarget, SHEET_NAMES } from '#shared/contract/import-export.ts';
import { PrintSearch } from '#shared/contract/print-search.ts';
import { Id } from '#shared/domain/text.ts';
import type { ExportedFile } from '#shared/transfer/export-file.ts';
import { exportConsistently } from '../../api/clients/consistent-export.ts';
import { coalesceChunks } from '../../api/clients/time-slices.ts';
import { streamBody, abortWhenStalled, onResponseClosed } from '../responses.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { awaitConsistency } from '../consistency.ts';
import { createConcurrencyLimit, type Quota } from '../concurrency-limit.ts';
import { refusalToHttpError } from './errors.ts';
import { mediaResponse, problems, ReadQuery } from './schemas.ts';

/** On one server. Each holds a read snapshot, which adds work to every write. */
export const EXPORTS: Quota = { of: 'exports', max: 8, share: 1, code: 'exportsBusy' };

export function registerExports(app: ZodApp, stallTimeoutMs?: number): void {
  const limit = createConcurrencyLimit(EXPORTS);
  const handleExport = async (
    target: ExportTarget | 'activity',
    { consistency }: z.output<typeof ReadQuery>,
    reply: FastifyReply,
  ) => {
    const { workstation } = reply.request;
    onResponseClosed(reply.raw, limit.acquire(workstation.principal));
    abortWhenStalled(reply.raw, stallTimeoutMs);
    await awaitConsistency(workstation, consistency);
    if (
      typeof target === 'object' &&
      'order' in target &&
      !liveOrArchived(workstation.shop, 'orders', target.order)
    )
      throw refusalToHttpError({ code: 'notFound', params: { kind: 'order', id: target.order } });
    return send(reply, exportConsistently(target, workstation.shop));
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
  app.get('/api/v2/export/prints', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export the ended prints as CSV, or those that a search finds.',
      querystring: ReadQuery.extend(PrintSearch.shape),
      response: { 200: mediaResponse('text/csv'), ...problems() },
    },
    handler: ({ query }, reply) => handleExport({ prints: query }, query, reply),
  });
  app.get('/api/v2/export/:sheet', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export a table as CSV.',
      description: 'Every table except `activity` can be imported again.',
      params: z.object({ sheet: z.enum([...SHEET_NAMES, 'orders', 'activity']) }),
      querystring: ReadQuery,
      response: { 200: mediaResponse('text/csv'), ...problems() },
    },
    handler: ({ params, query }, reply) => handleExport(params.sheet, query, reply),
  });
  app.get('/api/v2/orders/:id/csv', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export an order as CSV, with its lines, good parts, cost, price and margin.',
      params: z.object({ id: Id }),
      querystring: ReadQuery,
      response: { 200: mediaResponse('text/csv'), ...problems(404) },
    },
    handler: ({ params, query }, reply) => handleExport({ order: params.id }, query, reply),
  });
}

function send(reply: FastifyReply, { name, type, parts }: ExportedFile): FastifyReply {
  return reply
    .type(`${type}; charset=utf-8`)
    .headers({ 'cache-control': 'no-store', 'content-disposition': `attachment; filename="${name}"` })
    .send(streamBody(reply.raw, coalesceChunks(parts)));
}
