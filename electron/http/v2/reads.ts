/** The read routes: a list and a lookup for each collection, the queue and the stock. */
import type { z } from 'zod';
import { AttentionList } from '#shared/attention/response.ts';
import { DispatchStatus, JobForecasts } from '#shared/contract/dispatch.ts';
import { PrinterJournal, SpoolLedger } from '#shared/contract/journal.ts';
import { JobPreflight } from '#shared/contract/preflight.ts';
import { type KindName, pageSchema, RECORDS, Settings } from '#shared/contract/v2.ts';
import { isOpenToSubmitters } from '#shared/domain/access/ownership.ts';
import { MAX_ROWS } from '#shared/domain/journal/schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import type { State } from '#shared/domain/model.ts';
import type { FastifyReply } from 'fastify';
import type { Workstation } from '../../api/workstation-interface.ts';
import { OWN_RECORDS } from '../plugins/authentication.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { awaitConsistency } from '../consistency.ts';
import { createListQueue } from '../list-queue.ts';
import { sendJson } from '../responses.ts';
import { readAttention } from './attention.ts';
import { KIND_OF, findRecord } from './collections.ts';
import { readDispatch, readForecast } from './dispatch.ts';
import { readOrder, readOrders, registerEstimates } from './orders.ts';
import { listQuery, readPage } from './pagination/list.ts';
import { PickListQuery, PickListResponse, readPickList } from './pick-list.ts';
import { readPreflight } from './preflight.ts';
import { QueueQuery, readQueue, WaitingJob } from './queue.ts';
import { refusalToHttpError } from './errors.ts';
import { IdParams, problems, ReadQuery } from './schemas.ts';
import { Shortage, Stock, StockQuery, readShortages, readStock } from './stock.ts';
import { PartStock, readPartStock } from './part-stock.ts';
import { readToBuy, ToBuy } from './to-buy.ts';

const SUMMARIES: Readonly<Record<KindName, Readonly<{ list: string; get: string }>>> = {
  filaments: { list: 'List filaments, oldest first.', get: 'Get a filament.' },
  spools: { list: 'List spools, oldest first.', get: 'Get a spool.' },
  printers: { list: 'List printers, oldest first.', get: 'Get a printer.' },
  jobs: {
    list: 'List open jobs in queue order, then finished and archived jobs, newest first.',
    get: 'Get a job, even if it is archived.',
  },
  prints: {
    list: 'List running prints, then finished and archived prints, newest first. Includes those started elsewhere.',
    get: 'Get a print, even if it is archived.',
  },
  tasks: { list: 'List maintenance tasks, oldest first.', get: 'Get a maintenance task with its log.' },
  files: { list: 'List library files, oldest first.', get: 'Get the metadata of a library file.' },
  orders: {
    list: 'List orders, oldest first, and then archived ones, the latest first.',
    get: 'Get an order.',
  },
  products: { list: 'List products, oldest first.', get: 'Get a product.' },
  parts: {
    list: 'List parts with their plates and stock, oldest first.',
    get: 'Get a part, or the one that it was merged into.',
  },
  activity: { list: 'List the activity log, newest first.', get: 'Get an entry of the activity log.' },
};

const pageResponses = (item: z.ZodType) => ({ 200: pageSchema(item), ...problems() });

function throwNotFound(kind: (typeof KIND_OF)[KindName], id: string): never {
  throw refusalToHttpError({ code: 'notFound', params: { kind, id } });
}

export function registerReads(app: ZodApp, changes: Pick<Workstation, 'watch'>): void {
  const enqueue = createListQueue(changes);
  const sendPage = async <Query extends z.output<typeof ReadQuery>>(
    reply: FastifyReply,
    query: Query,
    read: (shop: State, index: number, query: Query) => string | Promise<string>,
  ) => {
    const { workstation } = reply.request;
    await awaitConsistency(workstation, query.consistency);
    return sendJson(
      reply,
      await enqueue(reply.raw, () => read(workstation.shop, workstation.appliedIndex, query)),
    );
  };

  for (const kind of Object.keys(RECORDS) as KindName[]) {
    const record: z.ZodType = RECORDS[kind];
    const config = kind !== 'activity' && isOpenToSubmitters(kind) ? OWN_RECORDS : {};
    app.get(`/api/v2/${kind}`, {
      config,
      schema: {
        summary: SUMMARIES[kind].list,
        querystring: listQuery(kind),
        response: pageResponses(record),
      },
      handler: ({ query }, reply) =>
        sendPage(reply, query, (shop, index) =>
          kind === 'orders'
            ? readOrders(reply.request.workstation, query)
            : readPage(shop, index, kind, query),
        ),
    });

    app.get(`/api/v2/${kind}/:id`, {
      config,
      schema: {
        summary: SUMMARIES[kind].get,
        params: IdParams,
        querystring: ReadQuery,
        response: { 200: record, ...problems(404) },
      },
      handler: async ({ workstation, params: { id }, query }, reply) => {
        if (kind === 'orders') return sendPage(reply, query, () => readOrder(workstation, id));
        await awaitConsistency(workstation, query.consistency);
        return findRecord(workstation.shop, kind, id) ?? throwNotFound(KIND_OF[kind], id);
      },
    });
  }

  registerEstimates(app, enqueue);

  app.get('/api/v2/settings', {
    config: OWN_RECORDS,
    schema: {
      summary: 'Get the settings that all workstations share.',
      querystring: ReadQuery,
      response: { 200: Settings, ...problems() },
    },
    handler: async ({ workstation, query }) => {
      await awaitConsistency(workstation, query.consistency);
      return settingsOf(workstation.shop);
    },
  });

  app.get('/api/v2/attention', {
    schema: {
      summary: 'List everything that needs a person, worst first.',
      description:
        'Here, `consistency` defaults to `local`, so the list is available while the shop is read-only. Questions that your role cannot answer are left out.',
      querystring: ReadQuery,
      response: { 200: AttentionList, ...problems() },
    },
    handler: ({ workstation, query: { consistency = 'local' } }, reply) =>
      sendPage(reply, { consistency }, async () => JSON.stringify(await readAttention(workstation))),
  });

  app.get('/api/v2/dispatch', {
    schema: {
      summary: 'Explain why printers and jobs do not start automatically.',
      querystring: ReadQuery,
      response: { 200: DispatchStatus, ...problems() },
    },
    handler: ({ workstation, query }, reply) =>
      sendPage(reply, query, async () => JSON.stringify(await readDispatch(workstation))),
  });

  app.get('/api/v2/forecast', {
    config: OWN_RECORDS,
    schema: {
      summary: 'List the expected finish and lateness of each open job, in queue order.',
      description:
        'The forecast covers 14 days, and assumes that people attend to the printers in staffed hours.',
      querystring: ReadQuery,
      response: { 200: JobForecasts, ...problems() },
    },
    handler: ({ workstation, query }, reply) =>
      sendPage(reply, query, async () => JSON.stringify(await readForecast(workstation))),
  });

  app.get('/api/v2/queue', {
    schema: {
      summary: 'List jobs with copies left to print, in queue order.',
      description:
        'Each entry names the printers that suit the job and anything that keeps it from starting.',
      querystring: QueueQuery,
      response: pageResponses(WaitingJob),
    },
    handler: ({ workstation, query }, reply) =>
      sendPage(reply, query, async () => {
        const { forecasts, printers, submitter } = workstation;
        const steps = submitter === null ? await forecasts.ifPrompt(forecasts.agenda()) : null;
        const { shop, appliedIndex } = workstation;
        return readQueue(shop, appliedIndex, query, new Map(printers.statuses()), steps?.agenda);
      }),
  });

  app.get('/api/v2/jobs/:id/preflight', {
    schema: {
      summary: 'Check a job against each printer.',
      description:
        'Shows what a start without options would do now: the slot and spool for each tool, and every blocker with its fix.',
      params: IdParams,
      querystring: ReadQuery,
      response: { 200: JobPreflight, ...problems(404) },
    },
    handler: async ({ workstation, params: { id }, query }) => {
      await awaitConsistency(workstation, query.consistency);
      const job = workstation.shop.jobs.get(id) ?? workstation.shop.archive.jobs.get(id);
      return readPreflight(workstation, job ?? throwNotFound('job', id));
    },
  });

  app.get('/api/v2/spools/:id/ledger', {
    schema: {
      summary: "Explain a spool's weight: its loads, prints, weighings and other use, each with the balance.",
      description: `Only the last ${MAX_ROWS} rows are kept. Older ones are part of \`openingMg\`.`,
      params: IdParams,
      querystring: ReadQuery,
      response: { 200: SpoolLedger, ...problems(404) },
    },
    handler: async ({ workstation, params: { id }, query }) => {
      await awaitConsistency(workstation, query.consistency);
      return workstation.ledger(id) ?? throwNotFound('spool', id);
    },
  });

  app.get('/api/v2/printers/:id/journal', {
    schema: {
      summary: 'List what happened to a printer: loads, prints, weighings and times when it was not watched.',
      description: `Only the last ${MAX_ROWS} rows are kept.`,
      params: IdParams,
      querystring: ReadQuery,
      response: { 200: PrinterJournal, ...problems(404) },
    },
    handler: async ({ workstation, params: { id }, query }) => {
      await awaitConsistency(workstation, query.consistency);
      return workstation.journal(id) ?? throwNotFound('printer', id);
    },
  });

  app.get('/api/v2/stock', {
    schema: {
      summary: 'List the stock of each filament: remaining, reserved, available and to reorder.',
      querystring: StockQuery,
      response: pageResponses(Stock),
    },
    handler: ({ query }, reply) => sendPage(reply, query, readStock),
  });

  app.get('/api/v2/part-stock', {
    schema: {
      summary:
        'List the stock of printed and bought parts by colour: on hand, set aside, free and on its way.',
      querystring: ReadQuery,
      response: pageResponses(PartStock),
    },
    handler: ({ query }, reply) => sendPage(reply, query, readPartStock),
  });

  app.get('/api/v2/shortages', {
    schema: {
      summary: 'List the filament that waiting jobs lack, even if the shop has never stocked it.',
      querystring: ReadQuery,
      response: pageResponses(Shortage),
    },
    handler: ({ query }, reply) => sendPage(reply, query, readShortages),
  });

  app.get('/api/v2/to-buy', {
    schema: {
      summary: 'List the filament and bought parts that will run out, the most urgent first.',
      querystring: ReadQuery,
      response: pageResponses(ToBuy),
    },
    handler: ({ workstation, query }, reply) => sendPage(reply, query, () => readToBuy(workstation)),
  });

  app.get('/api/v2/pick-list', {
    schema: {
      summary: 'Add up what to fetch for the next parcels of several orders.',
      description: 'To ship ready orders together, send a batch of `order.deliver`.',
      querystring: PickListQuery,
      response: { 200: PickListResponse, ...problems(404) },
    },
    handler: ({ query }, reply) => sendPage(reply, query, readPickList),
  });
}
