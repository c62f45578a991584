/** `/api/v2/channels`. No route returns an address or a credential. */
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import { type ChannelAction, ChannelInput, ChannelView } from '#shared/contract/channels.ts';
import { SERVICE_ROWS } from '#shared/contract/requests.ts';
import { pageSchema } from '#shared/contract/v2.ts';
import { ChannelId, DeliveryProblem } from '#shared/domain/notifications/schema.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { refusalToHttpError } from './errors.ts';
import { problems, ReadQuery } from './schemas.ts';

const PATH = '/api/v2/channels';
const config = { permission: SERVICE_ROWS.channels.permission };
const params = z.object({ id: ChannelId });
const NO_CONTENT = { 204: z.undefined() };

async function run(workstation: FastifyRequest['workstation'], action: ChannelAction) {
  const result = await workstation.request('channels', action);
  if (!result.ok) throw refusalToHttpError(result.refusal);
  return result;
}

export function registerChannels(app: ZodApp): void {
  app.get(PATH, {
    config,
    schema: {
      summary: 'List notification channels, with their backlogs and errors.',
      querystring: ReadQuery,
      response: { 200: pageSchema(ChannelView), ...problems() },
    },
    handler: async ({ workstation, query }) => {
      await awaitConsistency(workstation, query.consistency);
      const { channels } = await run(workstation, { action: 'list' });
      return { items: channels, next: null, index: workstation.appliedIndex };
    },
  });
  app.put(`${PATH}/:id`, {
    config,
    schema: {
      summary: 'Create or replace a notification channel.',
      description: 'You choose the id. The destination cannot be read back.',
      params,
      body: ChannelInput,
      response: { ...NO_CONTENT, ...problems(404, 409, 504) },
    },
    handler: async ({ workstation, params: { id }, body }, reply) => {
      await run(workstation, { action: 'save', id, channel: body });
      return reply.code(204).send();
    },
  });
  app.delete(`${PATH}/:id`, {
    config,
    schema: {
      summary: 'Remove a notification channel and its backlog.',
      params,
      response: { ...NO_CONTENT, ...problems(404, 504) },
    },
    handler: async ({ workstation, params: { id } }, reply) => {
      await run(workstation, { action: 'remove', id });
      return reply.code(204).send();
    },
  });
  app.post(`${PATH}/:id/test`, {
    config,
    schema: {
      summary: 'Send a test message from this workstation.',
      params,
      response: { 200: z.object({ ok: z.boolean(), problem: DeliveryProblem.nullable() }), ...problems(404) },
    },
    handler: async ({ workstation, params: { id } }) => {
      await workstation.barrier();
      const { problem } = await run(workstation, { action: 'test', id });
      return { ok: problem === null, problem };
    },
  });
}
