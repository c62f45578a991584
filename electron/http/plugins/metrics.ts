/** `/metrics`, as Prometheus asks for it. */
import type { FastifyInstance } from 'fastify';

const PATH = '/metrics';
/** Its text format. */
const TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/** @param text all there is now */
export function registerMetrics(app: FastifyInstance, text: () => Promise<string>): void {
  app.get(PATH, async (_request, reply) =>
    reply
      .type(TYPE)
      .header('cache-control', 'no-store')
      .send(await text()),
  );
}
