/** `GET /api/v2/export…`: tables as CSV, and everything as one JSON, in slices of the event loop. */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { type ExportName, SHEET_NAMES } from '../../../shared/contract/files.ts';
import type { ExportedFile } from '../../../shared/transfer/export-file.ts';
import { exportNow } from '../../viewer/export-now.ts';
import { gathered } from '../../viewer/slices.ts';
import type { Workstation } from '../../workstation-interface.ts';
import { bodyOf, breakOffUnread, whenOver } from '../long-answers.ts';
import { Refused } from '../refused.ts';
import { check } from './check.ts';
import { createRoom } from './room.ts';
import { Consistency } from './list.ts';
import { upToDate } from './route.ts';

export const EXPORT_PATHS = ['/api/v2/export', '/api/v2/export/:sheet'] as const;

export const SheetParams = z.object({ sheet: z.enum([...SHEET_NAMES, 'activity']) });
export const ExportQuery = z.strictObject({ consistency: Consistency });

/** So many at a time at each door: while one is under way, every change also keeps for it what was there before. */
export const MAX_EXPORTS = 8;

/** Puts both calls on `app`. They answer 503 while `MAX_EXPORTS` are under way. */
export function registerExports(app: FastifyInstance, workstation: Workstation, unreadMs?: number): void {
  const room = createRoom(MAX_EXPORTS);
  const answer = async (what: ExportName | 'activity', request: FastifyRequest, reply: FastifyReply) => {
    const { consistency } = check(ExportQuery, request.query, 'Query');
    const leave = room.enter();
    if (leave === null) throw full();
    whenOver(reply.raw, leave);
    breakOffUnread(reply.raw, unreadMs);
    await upToDate(workstation, consistency);
    return send(reply, exportNow(what, workstation.shop));
  };
  app.get(EXPORT_PATHS[0], (request, reply) => answer('everything', request, reply));
  app.get(EXPORT_PATHS[1], (request, reply) =>
    answer(check(SheetParams, request.params, 'Path').sheet, request, reply),
  );
}

const full = () =>
  new Refused(
    503,
    'This workstation is busy with other exports: ask again in a moment.',
    {
      'retry-after': '2',
    },
    'exportsBusy',
  );

function send(reply: FastifyReply, { name, type, parts }: ExportedFile): FastifyReply {
  return reply
    .type(`${type}; charset=utf-8`)
    .headers({ 'cache-control': 'no-store', 'content-disposition': `attachment; filename="${name}"` })
    .send(bodyOf(reply.raw, gathered(parts)));
}
