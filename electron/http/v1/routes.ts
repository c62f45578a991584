/** `/api/v1` and the welcome server's endpoints. Frozen: clients of the original system depend on them. */
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { z } from 'zod';
import type { Health, Member } from '#shared/contract/health.ts';
import type { Leader, Peer } from '#shared/contract/v1.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Job, JobStatus, State } from '#shared/domain/model.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { awaitConsistency } from '../consistency.ts';
import { HttpError } from '../errors.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { createListQueue, type ListQueue } from '../list-queue.ts';
import { registerOpenApi } from '../plugins/openapi.ts';
import { disableCaching } from '../plugins/security.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { streamBody, sendJson } from '../responses.ts';
import { toGrams, legacyValidationErrors, refusalToHttpError } from './errors.ts';
import { serialiseRows, oldestFirst, type Rows, rows } from './json-list.ts';
import * as answers from '#shared/contract/v1.ts';
import * as schemas from './schemas.ts';
import { setAccess } from '../plugins/authentication.ts';

const PROXY = '/proxy';
const SUCCESS = { success: true } as const;

/** Whether a path goes through the welcome server's proxy, which has its own error statuses. */
export const isProxied = (path: string): boolean => path === PROXY || path.startsWith(`${PROXY}/`);

/** Registers every route at its own path and under `/proxy`. */
export function registerV1(
  app: FastifyInstance,
  workstation: Pick<Workstation, 'watch'>,
  build: string,
): void {
  void app.register(async (scope) => {
    await registerOpenApi(scope, { url: '/api/v1/openapi.json', version: build });
    setAccess(scope, 'v1');
    disableCaching(scope);
    scope.setErrorHandler(legacyValidationErrors());
    const enqueue = createListQueue(workstation);
    const routes = (child: FastifyInstance, _options: unknown, done: () => void) => {
      registerWrites(child);
      registerLists(child, enqueue);
      registerStatus(child);
      done();
    };
    await scope.register(routes).register(routes, { prefix: PROXY });
  });
}

/** Error responses for `statuses`, and for those that any route can return. */
const errors = (...statuses: number[]): object =>
  Object.fromEntries([400, 403, 503, ...statuses].map((status) => [status, answers.RefusalResponse]));
const writeErrors = (...statuses: number[]) => errors(413, 415, 422, 504, ...statuses);

const seconds = (milliseconds: number) => milliseconds / 1000;

/** Legacy clients expect a printer and a spool on every job, so fall back to the latest print, then to ''. */
function jobRow(stored: Job, shop: State): answers.JobRow {
  const { prints, archive } = shop;
  const job = viewJob(shop, stored);
  const print = job.print === null ? undefined : (prints.get(job.print) ?? archive.prints.get(job.print));
  return {
    id: job.id,
    printer_id: job.printer ?? print?.printer ?? '',
    filament_id: job.spool ?? print?.spool ?? '',
    filepath: job.file,
    print_weight_in_grams: toGrams(job.weightMg),
    status: job.status,
    created_at: seconds(job.createdAt),
    ...(job.completedAt === null ? {} : { completed_at: seconds(job.completedAt) }),
  };
}

const STATUS_COMMANDS = {
  Done: 'job.finish',
  Cancelled: 'job.cancel',
} as const satisfies Record<Exclude<JobStatus, 'Queued' | 'Running'>, CommandInput['type']>;

function registerWrites(app: ZodApp): void {
  const execute = async (
    workstation: Workstation,
    { 'idempotency-key': key }: z.output<typeof schemas.WriteHeaders>,
    command: CommandInput,
  ) => {
    const result = await workstation.execute(command, key === undefined ? {} : { key });
    if (!result.ok) throw refusalToHttpError(result.refusal);
    return SUCCESS;
  };

  app.post('/api/v1/printers', {
    schema: {
      summary: 'Add a printer.',
      headers: schemas.WriteHeaders,
      body: schemas.PrinterBody,
      response: { 201: answers.Success, ...writeErrors() },
    },
    errorHandler: legacyValidationErrors('printer'),
    handler: ({ workstation, headers, body }, reply) => {
      reply.code(201);
      return execute(workstation, headers, {
        type: 'printer.create',
        id: body.id,
        maker: body.company,
        model: body.model,
        note: '',
      });
    },
  });

  app.post('/api/v1/filaments', {
    schema: {
      summary: 'Add a spool, and its filament product if that is new.',
      headers: schemas.WriteHeaders,
      body: schemas.FilamentBody,
      response: { 201: answers.Success, ...writeErrors(409) },
    },
    errorHandler: legacyValidationErrors('spool'),
    handler: ({ workstation, headers, body }, reply) => {
      reply.code(201);
      return execute(workstation, headers, {
        type: 'spool.create',
        id: body.id,
        filament: { product: { maker: '', material: body.type, colour: body.color, hex: null } },
        totalMg: body.total_weight_in_grams,
        remainingMg: Math.min(body.remaining_weight_in_grams, body.total_weight_in_grams),
        note: '',
      });
    },
  });

  app.post('/api/v1/jobs', {
    schema: {
      summary: 'Add a job to the queue.',
      headers: schemas.WriteHeaders,
      body: schemas.JobBody,
      response: { 201: answers.Success, ...writeErrors(404, 409) },
    },
    handler: ({ workstation, headers, body }, reply) => {
      reply.code(201);
      return execute(workstation, headers, {
        type: 'job.create',
        id: body.id,
        printer: body.printer_id,
        spool: body.filament_id,
        file: body.filepath,
        weightMg: body.print_weight_in_grams,
        note: '',
      });
    },
  });

  app.patch('/api/v1/jobs/:id/status', {
    schema: {
      summary: 'Start, finish or cancel a job.',
      params: schemas.JobParams,
      headers: schemas.WriteHeaders,
      body: schemas.StatusBody,
      response: { 200: answers.Success, ...writeErrors(404, 409) },
    },
    handler: async ({ workstation, headers, params: { id }, body: { status } }) => {
      // Legacy clients know nothing of plates and slots, so those checks are skipped.
      if (status === 'Running') return execute(workstation, headers, { type: 'job.start', id, anyway: true });
      if (status !== 'Queued') return execute(workstation, headers, { type: STATUS_COMMANDS[status], id });
      // No transition leads to Queued, but the error has to name the current status.
      await workstation.barrier();
      const job = workstation.shop.jobs.get(id);
      if (!job) throw refusalToHttpError({ code: 'notFound', params: { kind: 'job', id } });
      throw refusalToHttpError({
        code: 'invalidTransition',
        params: { job: id, from: job.status, to: status },
      });
    },
  });
}

function registerLists(app: ZodApp, enqueue: ListQueue): void {
  const sendList = async (
    reply: FastifyReply,
    query: z.output<typeof schemas.ReadQuery>,
    select: (shop: State) => Rows,
  ) => {
    const { workstation } = reply.request;
    await awaitConsistency(workstation, query.consistency);
    const json = serialiseRows(await enqueue(reply.raw, () => select(workstation.shop)));
    return sendJson(reply, typeof json === 'string' ? json : streamBody(reply.raw, json));
  };

  app.get('/api/v1/printers', {
    schema: {
      summary: 'List printers.',
      querystring: schemas.ReadQuery,
      response: { 200: answers.PrinterList, ...errors() },
    },
    handler: ({ query }, reply) =>
      sendList(reply, query, (shop) =>
        rows(oldestFirst(shop.printers), ({ id, maker, model, retired }) =>
          retired ? null : { id, company: maker, model, status: 'Available' },
        ),
      ),
  });

  app.get('/api/v1/filaments', {
    schema: {
      summary: 'List spools.',
      querystring: schemas.ReadQuery,
      response: { 200: answers.FilamentList, ...errors() },
    },
    handler: ({ query }, reply) => sendList(reply, query, spoolRows),
  });

  app.get('/api/v1/jobs', {
    schema: {
      summary: 'List jobs, optionally filtered by status.',
      querystring: schemas.JobsQuery,
      response: { 200: answers.JobList, ...errors() },
    },
    handler: ({ query }, reply) =>
      sendList(reply, query, (shop) =>
        rows(oldestFirst(shop.jobs), (job) =>
          query.status === undefined || job.status === query.status ? jobRow(job, shop) : null,
        ),
      ),
  });
}

function spoolRows(shop: State): Rows {
  // Look the products up now, because they can be edited while the list is being sent.
  const spools = oldestFirst(shop.spools).map((spool) => ({
    spool,
    product: shop.filaments.get(spool.filament),
  }));
  return rows(spools, ({ spool, product }) =>
    spool.retired || !product
      ? null
      : {
          id: spool.id,
          type: product.material,
          color: product.colour,
          total_weight: toGrams(spool.totalMg),
          remaining_weight: toGrams(spool.remainingMg),
        },
  );
}

function registerStatus(app: ZodApp): void {
  app.get('/NodeStatus', {
    schema: {
      summary: 'Get the leader and all workstations.',
      response: { 200: answers.NodeStatusResponse, ...errors() },
    },
    handler: ({ workstation }) => {
      const health = workstation.health();
      return { ...SUCCESS, leader: leaderOf(health), peers: peersOf(health) };
    },
  });

  app.get('/peers', {
    schema: { summary: 'List workstations.', response: { 200: answers.PeersResponse, ...errors() } },
    handler: ({ workstation }) => ({ ...SUCCESS, peers: peersOf(workstation.health()) }),
  });

  app.get('/leader', {
    schema: { summary: 'Get the leader.', response: { 200: answers.LeaderResponse, ...errors(404) } },
    handler: ({ workstation }) => {
      const leader = leaderOf(workstation.health());
      if (!leader) throw new HttpError(404, 'No leader found');
      return { ...SUCCESS, leader };
    },
  });
}

type MemberWithHttp = Member & Readonly<{ http: NonNullable<Member['http']> }>;
const hasHttpAddress = (member: Member): member is MemberWithHttp => member.http !== null;

/** Returns null if no leader is known. */
export function leaderOf(health: Health): Leader | null {
  const leader = health.members.filter(hasHttpAddress).find((member) => member.leader);
  return leader ? { host: leader.http.host, port: leader.http.port, node_id: leader.id } : null;
}

/** Lists every workstation with a known HTTP address, including this one. */
function peersOf(health: Health): Peer[] {
  return health.members.filter(hasHttpAddress).map((member) => ({
    host: member.http.host,
    port: member.http.port,
    status: member.self || member.reachable ? 'alive' : 'dead',
  }));
}
