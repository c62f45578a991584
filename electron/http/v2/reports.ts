/** `GET /api/v2/reports` and `/api/v2/reports/profit`, as JSON and as CSV. */
import type { FastifyReply } from 'fastify';
import { profitFileName, ProfitQuery, ProfitReport, ProfitScope } from '#shared/contract/profit.ts';
import { Report, reportFileName, ReportQuery, ReportScope } from '#shared/contract/reports.ts';
import { OrderFiles } from '#shared/domain/orders/old-files.ts';
import { exportProfit, exportReport, readProfit, readReport } from '../../api/clients/reports.ts';
import { readOrderFiles } from '../../api/clients/order-files.ts';
import { Unavailable } from '../../api/workstation-interface.ts';
import { createConcurrencyLimit } from '../concurrency-limit.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { abortWhenStalled, onResponseClosed, streamBody } from '../responses.ts';
import { EXPORTS } from './exports.ts';
import { parseTimestamp, Timestamp } from './filters.ts';
import { mediaResponse, problems, ReadQuery } from './schemas.ts';

const sendCsv = (reply: FastifyReply, name: string, chunks: AsyncGenerator<Uint8Array>) =>
  reply
    .type('text/csv; charset=utf-8')
    .header('content-disposition', `attachment; filename="${name}"`)
    .send(streamBody(reply.raw, chunks));

export function registerReports(app: ZodApp): void {
  const limit = createConcurrencyLimit({ ...EXPORTS, of: 'reports' });
  /** Takes a slot until the response closes, and returns a signal that aborts then. */
  const admit = (reply: FastifyReply): AbortSignal => {
    const release = limit.acquire(reply.request.workstation.principal);
    const closed = new AbortController();
    onResponseClosed(reply.raw, () => {
      release();
      closed.abort(new Unavailable('The connection is closed.'));
    });
    abortWhenStalled(reply.raw);
    return closed.signal;
  };
  app.get('/api/v2/reports', {
    schema: {
      summary: 'Report utilisation, success rate, filament and cost for a period.',
      querystring: ReportQuery.safeExtend(ReadQuery.shape),
      response: { 200: Report, ...problems() },
    },
    async handler({ workstation, query }, reply) {
      const signal = admit(reply);
      await awaitConsistency(workstation, query.consistency);
      return readReport(workstation, query, signal);
    },
  });
  app.get('/api/v2/reports/csv', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export every row of a report as CSV.',
      querystring: ReportScope.safeExtend(ReadQuery.shape),
      response: { 200: mediaResponse('text/csv'), ...problems() },
    },
    async handler({ workstation, query }, reply: FastifyReply) {
      const signal = admit(reply);
      await awaitConsistency(workstation, query.consistency);
      return sendCsv(reply, reportFileName(query), exportReport(workstation, query, signal));
    },
  });
  app.get('/api/v2/reports/order-files', {
    config: { permission: 'settings.manage' },
    schema: {
      summary:
        'Report what `POST /settings/deleteOrderFiles` would delete, if it were repeated until nothing is left.',
      querystring: ReadQuery.extend({ before: Timestamp }),
      response: { 200: OrderFiles, ...problems() },
    },
    async handler({ workstation, query }, reply) {
      const signal = admit(reply);
      await awaitConsistency(workstation, query.consistency);
      return readOrderFiles(workstation, parseTimestamp(query.before), signal);
    },
  });
  app.get('/api/v2/reports/profit', {
    schema: {
      summary:
        'Report the income, cost and profit of what was shipped, refunded and written off in a period.',
      querystring: ProfitQuery.safeExtend(ReadQuery.shape),
      response: { 200: ProfitReport, ...problems() },
    },
    async handler({ workstation, query }, reply) {
      const signal = admit(reply);
      await awaitConsistency(workstation, query.consistency);
      return readProfit(workstation, query, signal);
    },
  });
  app.get('/api/v2/reports/profit/csv', {
    config: { permission: 'data.export' },
    schema: {
      summary: 'Export every row of a profit report as CSV.',
      querystring: ProfitScope.safeExtend(ReadQuery.shape),
      response: { 200: mediaResponse('text/csv'), ...problems() },
    },
    async handler({ workstation, query }, reply: FastifyReply) {
      const signal = admit(reply);
      await awaitConsistency(workstation, query.consistency);
      return sendCsv(reply, profitFileName(query), exportProfit(workstation, query, signal));
    },
  });
}
