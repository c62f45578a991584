/** `GET /api/v2/events` streams all changes as server-sent events (WHATWG HTML §9.2). */
import type { FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { createConcurrencyLimit } from '../concurrency-limit.ts';
import { HttpError } from '../errors.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import { onResponseClosed } from '../responses.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { Consistency, awaitConsistency } from '../consistency.ts';
import { streamEvents } from './event-stream.ts';
import { ChangeBuffer, type ChangeBufferLimits } from './change-buffer.ts';
import { mediaResponse, problems } from './schemas.ts';

export const MAX_STREAMS = 32;

const STREAM_HEADERS = { 'content-type': 'text/event-stream; charset=utf-8', 'cache-control': 'no-store' };
const INDEX = /^\d{1,15}$/;
const EventsQuery = z.strictObject({
  after: z.string().regex(INDEX, 'must be an index').optional().meta({
    description: 'Resume after this index. The Last-Event-ID header takes precedence.',
  }),
  shop: z.string().max(200, 'must be at most 200 characters').optional().meta({
    description:
      'The shop ID from the last `reset` event. If it no longer matches, the stream starts with a reset.',
  }),
  consistency: Consistency,
});

export type EventsOptions = Readonly<{ log: Logger; limits?: ChangeBufferLimits; heartbeatMs?: number }>;

/** Registers the route. Open streams end when the server closes. */
export function registerEvents(
  app: ZodApp,
  workstation: Workstation,
  { log, limits, heartbeatMs }: EventsOptions,
): void {
  const buffer = new ChangeBuffer(workstation, limits);
  const streams = new Set<() => void>();
  const limit = createConcurrencyLimit({ of: 'event streams', max: MAX_STREAMS, share: 1 });
  let isClosed = false;
  const shop = () => workstation.health().details.clusterId;

  const requireRunning = () => {
    if (isClosed) throw new HttpError(503, 'This workstation is stopping.', { 'retry-after': '1' });
  };

  const open = async (
    request: FastifyRequest<{ Querystring: z.output<typeof EventsQuery> }>,
    reply: FastifyReply,
  ): Promise<void> => {
    const { query } = request;
    requireRunning();
    onResponseClosed(reply.raw, limit.acquire(request.workstation.principal));
    await awaitConsistency(request.workstation, query.consistency);
    requireRunning();
    const { raw } = reply;
    if (raw.destroyed) return;
    const isOtherShop = query.shop !== undefined && query.shop !== shop();
    const after = isOtherShop ? null : parseResumeIndex(request.headers['last-event-id'], query.after);
    reply.hijack();
    // Carry over the security headers.
    for (const [name, value] of Object.entries(reply.getHeaders()))
      if (value !== undefined) raw.setHeader(name, value);
    // The connection is not reused after the stream ends.
    raw.writeHead(200, { ...STREAM_HEADERS, connection: 'close' });
    const overrides = heartbeatMs === undefined ? {} : { heartbeatMs };
    // A submitter's changes are theirs alone, and are kept only while the stream is open.
    const { submitter } = request.workstation;
    const own = submitter === null ? null : new ChangeBuffer(request.workstation, limits);
    // This listener comes first, so that someone who has just become a submitter gets no more of the shop's changes.
    const unwatch = buffer.listen(() => {
      if (request.workstation.submitter !== submitter) stop();
    });
    const stop = streamEvents(raw, own ?? buffer, { after, shop, log, ...overrides });
    streams.add(stop);
    raw.once('close', () => {
      streams.delete(stop);
      unwatch();
      own?.close();
    });
  };

  app.get('/api/v2/events', {
    config: OWN_RECORDS,
    schema: {
      summary: 'Stream changes as server-sent events.',
      description: [
        'A `change` event carries `{from, to, changes, archived}` with complete records. Its ID is the new index.',
        'A `reset` event carries `{index, shop}` and means that earlier changes are not available: reload your lists and',
        'continue from that index. A stream opened without an index starts with a reset.',
      ].join(' '),
      querystring: EventsQuery,
      response: { 200: mediaResponse('text/event-stream'), ...problems() },
    },
    exposeHeadRoute: false,
    handler: open,
  });
  app.addHook('preClose', (done) => {
    isClosed = true;
    for (const stop of [...streams]) stop();
    buffer.close();
    done();
  });
}

/** Returns null, which causes a reset, if the index is missing or malformed. */
function parseResumeIndex(header: string | string[] | undefined, after: string | undefined): number | null {
  const value = header ?? after;
  return typeof value === 'string' && INDEX.test(value) ? Number(value) : null;
}
