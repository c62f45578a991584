/** `/api/v2/secrets`. No route returns a value. */
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import { pageSchema } from '#shared/contract/v2.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { MAX_SECRET_LENGTH, SecretName } from '#shared/domain/secrets/schema.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { refusalToHttpError } from './errors.ts';
import { problems, ReadQuery } from './schemas.ts';

const PATH = '/api/v2/secrets';
const config = { permission: 'secrets.manage' } as const;
const params = z.object({ name: SecretName });
const NO_CONTENT = { 204: z.undefined() };

export function registerSecrets(app: ZodApp): void {
  app.get(PATH, {
    config,
    schema: {
      summary: 'List the names of secrets.',
      querystring: ReadQuery,
      response: { 200: pageSchema(z.object({ name: z.string() })), ...problems() },
    },
    handler: async ({ workstation, query }) => {
      await awaitConsistency(workstation, query.consistency);
      const items = workstation.secretNames().map((name) => ({ name }));
      return { items, next: null, index: workstation.appliedIndex };
    },
  });
  app.put(`${PATH}/:name`, {
    config,
    schema: {
      summary: 'Create or replace a secret.',
      description: 'The value cannot be read back. The name appears in the activity log.',
      params,
      body: z.strictObject({ value: z.string().min(1).max(MAX_SECRET_LENGTH) }),
      response: { ...NO_CONTENT, ...problems(409, 504) },
    },
    handler: async ({ workstation, params: { name }, body }, reply) =>
      respond(reply, await workstation.request('setSecret', { name, value: body.value })),
  });
  app.delete(`${PATH}/:name`, {
    config,
    schema: { summary: 'Delete a secret.', params, response: { ...NO_CONTENT, ...problems(404, 504) } },
    handler: async ({ workstation, params: { name } }, reply) =>
      respond(reply, await workstation.execute({ type: 'secret.delete', id: name })),
  });
  app.delete(PATH, {
    config,
    schema: {
      summary: 'Delete all secrets.',
      description: 'The next secret gets a new shop key. Use this if the key is lost or exposed.',
      response: { ...NO_CONTENT, ...problems(504) },
    },
    handler: async ({ workstation }, reply) =>
      respond(reply, await workstation.execute({ type: 'secret.deleteAll' })),
  });
}

function respond(reply: FastifyReply, result: CommandResult): FastifyReply {
  if (!result.ok) throw refusalToHttpError(result.refusal);
  return reply.code(204).send();
}
