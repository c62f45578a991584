/** Serves `/metrics` for Prometheus. */
import type { FastifyInstance } from 'fastify';

const PATH = '/metrics';
/** The content type of Prometheus's text format. */
const TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/** @param text returns all current metrics in Prometheus's text format */
export function registerMetrics(app: FastifyInstance, text: () => Promise<string>): void {
  app.get(PATH, async (_request, reply) =>
    reply
      .type(TYPE)
      .header('cache-control', 'no-store')
      .send(await text()),
  );
}
