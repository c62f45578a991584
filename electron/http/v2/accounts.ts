/** `/api/v2/users` and `/api/v2/tokens`. */
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import {
  type AccessAction,
  NewToken,
  NewUser,
  PasswordChange,
  PinChange,
  UserEdit,
} from '#shared/contract/access.ts';
import { pageSchema, Token, User } from '#shared/contract/v2.ts';
import { inIdOrder } from '#shared/domain/text.ts';
import { runAccessAction } from '../auth/accounts.ts';
import type { Authenticator } from '../auth/authenticator.ts';
import { awaitConsistency } from '../consistency.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { refusalToHttpError } from './errors.ts';
import { IdParams, problems, ReadQuery } from './schemas.ts';
import { authError } from '../errors.ts';

const USERS = '/api/v2/users';
const TOKENS = '/api/v2/tokens';
const ADMINS = { permission: 'access.manage' } as const;
const PROBLEMS = problems(404, 409, 422, 504);

const resultOf = (record: z.ZodType) => z.object({ id: z.string(), entity: record.nullable() });

export function registerAccounts(app: ZodApp, auth: Authenticator): void {
  const run = async (
    { caller, workstation }: Pick<FastifyRequest, 'caller' | 'workstation'>,
    action: AccessAction,
  ) => {
    const result = await runAccessAction(auth, caller, action);
    // A wrong current password is not a 401, because the request's own credential is valid.
    if (!result.ok) throw 'refusal' in result ? refusalToHttpError(result.refusal) : authError(result, 422);
    const { id, token } = result;
    const { users, tokens } = workstation.shop;
    return { id, entity: users.get(id) ?? tokens.get(id) ?? null, token };
  };

  for (const [table, record, summary] of [
    ['users', User, 'List people.'],
    ['tokens', Token, 'List API tokens.'],
  ] as const) {
    app.get(`/api/v2/${table}`, {
      schema: { summary, querystring: ReadQuery, response: { 200: pageSchema(record), ...problems() } },
      handler: async ({ workstation, query }) => {
        await awaitConsistency(workstation, query.consistency);
        const items = [...workstation.shop[table].values()].sort(inIdOrder);
        return { items, next: null, index: workstation.appliedIndex };
      },
    });
  }

  const response = { 200: resultOf(User), ...PROBLEMS };
  app.post(USERS, {
    config: ADMINS,
    schema: {
      summary: 'Add a person.',
      description: 'Everyone needs a password or a PIN. The first person must be an admin.',
      body: NewUser,
      response: { 201: resultOf(User), ...PROBLEMS },
    },
    handler: async (request, reply) =>
      reply.code(201).send(await run(request, { ...request.body, type: 'createUser' })),
  });
  app.delete(USERS, {
    config: { permission: 'access.disable' },
    schema: { summary: 'Remove everyone, so that the app opens without signing in.', response },
    handler: (request) => run(request, { type: 'removeAllUsers' }),
  });
  app.patch(`${USERS}/:id`, {
    config: ADMINS,
    schema: { summary: "Change a person's name or role.", params: IdParams, body: UserEdit, response },
    handler: (request) => run(request, { ...request.body, ...request.params, type: 'editUser' }),
  });
  app.delete(`${USERS}/:id`, {
    config: ADMINS,
    schema: { summary: 'Remove a person, unless they are the last admin.', params: IdParams, response },
    handler: (request) => run(request, { ...request.params, type: 'removeUser' }),
  });
  app.put(`${USERS}/:id/password`, {
    config: OWN_RECORDS,
    schema: {
      summary: 'Change or reset a password.',
      description: 'Signs the person out everywhere else.',
      params: IdParams,
      body: PasswordChange,
      response: { ...response, ...problems(429) },
    },
    handler: (request) => run(request, { ...request.body, ...request.params, type: 'setPassword' }),
  });
  app.put(`${USERS}/:id/pin`, {
    config: OWN_RECORDS,
    schema: {
      summary: 'Set or remove a PIN for the app window.',
      params: IdParams,
      body: PinChange,
      response: { ...response, ...problems(429) },
    },
    handler: (request) => run(request, { ...request.body, ...request.params, type: 'setPin' }),
  });

  app.post(TOKENS, {
    config: ADMINS,
    schema: {
      summary: 'Create an API token that works on every workstation.',
      description:
        'Only this response contains the token. If it is lost, revoke the token and create another.',
      body: NewToken,
      response: { 201: resultOf(Token).extend({ token: z.string() }), ...PROBLEMS },
    },
    handler: async (request, reply) => {
      const { token = '', ...result } = await run(request, { ...request.body, type: 'createToken' });
      return reply.code(201).send({ ...result, token });
    },
  });
  app.delete(`${TOKENS}/:id`, {
    config: ADMINS,
    schema: {
      summary: 'Revoke an API token and close its connections.',
      params: IdParams,
      response: { 200: resultOf(Token), ...PROBLEMS },
    },
    handler: (request) => run(request, { ...request.params, type: 'revokeToken' }),
  });
}
