/** A printer's smart plug. It is switched with the control `set-power`, and its state is in the printer's status. */
import type { FastifyRequest } from 'fastify';
import { type PlugAction, PlugInput, PlugTest } from '#shared/contract/plugs.ts';
import { RECORDS, writeResponseSchema } from '#shared/contract/v2.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { problemToHttpError, requirePrinter, toResponse } from './printers.ts';
import { IdParams, OperatorHeaders, problems } from './schemas.ts';

const PATH = '/api/v2/printers/:id/plug';
const config = { permission: 'printers.manage' } as const;

async function change(request: FastifyRequest, id: string, action: PlugAction, operator: string | undefined) {
  await requirePrinter(request, id);
  const result = await request.workstation.printers.managePlug(id, action, { operator });
  if ('problem' in result) throw problemToHttpError(result.problem);
  return toResponse(request, 'relays' in result ? { ok: true, id } : result);
}

export function registerPlugs(app: ZodApp): void {
  const write = {
    params: IdParams,
    headers: OperatorHeaders,
    response: { 200: writeResponseSchema(RECORDS.printers), ...problems(404, 409, 422, 502, 504) },
  };
  app.put(PATH, {
    config,
    schema: {
      summary: "Set up a connected printer's smart plug, or change its settings.",
      description:
        'A new plug must be reachable, because its identity is pinned. Never use one that also feeds a workstation.',
      body: PlugInput,
      ...write,
    },
    handler: (request) =>
      change(request, request.params.id, { action: 'save', plug: request.body }, request.headers.operator),
  });
  app.delete(PATH, {
    config,
    schema: { summary: "Remove a printer's smart plug and its login. Nothing is switched.", ...write },
    handler: (request) => change(request, request.params.id, { action: 'remove' }, request.headers.operator),
  });
  app.post(`${PATH}/test`, {
    config,
    schema: {
      summary: "List a plug's relays from this workstation, without saving or switching anything.",
      description: 'A failed test is a 200 with `ok: false`.',
      params: IdParams,
      body: PlugInput,
      response: { 200: PlugTest, ...problems(404) },
    },
    handler: async (request) => {
      const { workstation, params, body } = request;
      await requirePrinter(request, params.id);
      return PlugTest.parse(await workstation.printers.managePlug(params.id, { action: 'test', plug: body }));
    },
  });
}
