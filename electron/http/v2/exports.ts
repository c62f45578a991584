/** `GET /api/v2/export…`: tables as CSV, and everything as one JSON, in slices of the event loop. */
import { finished, Readable } from 'node:stream';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { type ExportName, SHEET_NAMES } from '../../../shared/contract/files.ts';
import type { ExportedFile } from '../../../shared/transfer/export-file.ts';
import { exportNow } from '../../viewer/export-now.ts';
import { gathered } from '../../viewer/slices.ts';
import type { Workstation } from '../../workstation-interface.ts';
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
/** One of which the connection takes nothing more for so long is broken off. */
const UNREAD_MS = 60_000;

/** Puts both calls on `app`. They answer 503 while `MAX_EXPORTS` are under way. */
export function registerExports(app: FastifyInstance, workstation: Workstation, unreadMs = UNREAD_MS): void {
  const room = createRoom(MAX_EXPORTS);
  const answer = async (what: ExportName | 'activity', request: FastifyRequest, reply: FastifyReply) => {
    const { consistency } = check(ExportQuery, request.query, 'Query');
    const leave = room.enter();
    if (leave === null) throw full();
    const unread = setTimeout(() => reply.raw.destroy(), unreadMs);
    finished(reply.raw, () => {
      clearTimeout(unread);
      leave();
    });
    await upToDate(workstation, consistency);
    return send(reply, exportNow(what, workstation.shop), () => unread.refresh());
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

/** @param taken told of each piece that the connection takes */
function send(reply: FastifyReply, { name, type, parts }: ExportedFile, taken: () => void): FastifyReply {
  async function* pieces(): AsyncGenerator<string> {
    for await (const piece of gathered(parts)) {
      yield piece;
      taken();
    }
  }
  return reply
    .type(`${type}; charset=utf-8`)
    .headers({ 'cache-control': 'no-store', 'content-disposition': `attachment; filename="${name}"` })
    .send(Readable.from(pieces(), { objectMode: false }));
}
