/** Adds the expected finish, progress and money to the orders that are read, and estimates unsaved ones. */
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { z } from 'zod';
import { EstimateResponse, type OrderFigures } from '#shared/contract/orders.ts';
import { toReason } from '#shared/contract/preflight.ts';
import { formatOrderObstacle } from '#shared/dispatch/messages.ts';
import { needsAdvice } from '#shared/dispatch/missing-plates.ts';
import type { OrderChange } from '#shared/dispatch/order-estimate.ts';
import {
  awaitedJobs,
  type JobOutlooks,
  type OrderOutlook,
  orderOutlook,
} from '#shared/dispatch/order-outlook.ts';
import { COMMANDS } from '#shared/domain/commands.ts';
import type { Job, State } from '#shared/domain/model.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Costs } from '#shared/domain/costing/costs.ts';
import { type OrderSummary, summariseOrder } from '#shared/domain/costing/summary.ts';
import { withMeanPrices } from '#shared/domain/prints/job-cost.ts';
import { ENGLISH, type Translator } from '#shared/i18n/translator.ts';
import type { AuthorizedWorkstation } from '../../api/authorize.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ListQueue } from '../list-queue.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { sendJson } from '../responses.ts';
import { presentOrder } from './collections.ts';
import { refusalToHttpError, throwNoForecast, translatorFor } from './errors.ts';
import { type ListQuery, readPage } from './pagination/list.ts';
import { IdParams, problems, ReadQuery } from './schemas.ts';
import { parseDueAt } from './writes.ts';

/** The forecast takes a while, during which the records change. */
async function withSnapshot<T>(workstation: Workstation, read: (shop: State) => Promise<T>): Promise<T> {
  const shop = workstation.shop.readSnapshot();
  try {
    return await read(withMeanPrices(shop));
  } finally {
    shop.end();
  }
}

const toSeconds = (ms: number | null) => (ms === null ? null : Math.ceil(ms / 1_000));

const toOutlook = (translator: Translator, { finishAt, lateMs, obstacle, ...rest }: OrderOutlook) => ({
  expectedAt: finishAt,
  ...rest,
  lateSeconds: toSeconds(lateMs),
  obstacle: obstacle && {
    code: obstacle.code,
    message: formatOrderObstacle(translator, obstacle),
    job: 'job' in obstacle ? obstacle.job : null,
    blockers:
      obstacle.code === 'blocked' ? obstacle.blockers.map((blocker) => toReason(translator, blocker)) : [],
  },
});

const NO_OUTLOOK = {
  expectedAt: null,
  approximate: false,
  late: false,
  lateSeconds: null,
  obstacle: {
    code: 'noForecast',
    message: ENGLISH.t('attention.titles.noForecast'),
    job: null,
    blockers: [],
  },
};

/** @param outlook null if the forecast has failed, or does not know the order yet */
function toFigures(
  translator: Translator,
  outlook: OrderOutlook | null,
  summary: OrderSummary,
): OrderFigures {
  const { unknownSkus, cost, expectedCost, price, suggestedPrice, margin } = summary;
  return {
    ...(outlook ? toOutlook(translator, outlook) : NO_OUTLOOK),
    wantedParts: summary.wanted,
    goodParts: summary.good,
    missingParts: summary.missing,
    unknownSkus,
    cost,
    expectedCost,
    price,
    suggestedPrice,
    margin,
  };
}

type Planned = JobOutlooks & Readonly<{ isOld: boolean }>;

/** Never waits for a planning thread that is slow or hangs, but makes do with the last forecast, if there is one. */
async function promptOutlooks(
  workstation: AuthorizedWorkstation,
  jobs: readonly Job[],
): Promise<Planned | null> {
  const { forecasts, submitter } = workstation;
  const asked = submitter === null ? forecasts.recent(jobs.map(({ id }) => id)) : workstation.outlooks();
  const fresh = await forecasts.ifPrompt<JobOutlooks | null>(asked);
  const planned = fresh ?? (submitter === null ? forecasts.latest() : null);
  return planned && { jobs: planned.jobs, now: planned.now, isOld: fresh === null };
}

/** @param planned unless it `isOld`, a job that it lacks has ended since `shop` was read */
function outlookOf(shop: State, order: Order, planned: Planned | null): OrderOutlook | null {
  if (planned === null || planned.isOld) return orderOutlook(shop, order, planned);
  const { now } = planned;
  const ended = { finishAt: now, approximate: false, late: false, lateMs: null, next: null, obstacle: null };
  const jobs = new Map(awaitedJobs(shop, order).map(({ id }) => [id, planned.jobs.get(id) ?? ended]));
  return orderOutlook(shop, order, { jobs, now });
}

const present = (costs: Costs, order: Order, outlook: OrderOutlook | null) => ({
  ...presentOrder(order),
  ...toFigures(translatorFor(costs.shop), outlook, summariseOrder(costs.shop, order, costs)),
});

/** Resolves with JSON, or rejects with a 404. */
export const readOrder = (workstation: AuthorizedWorkstation, id: string): Promise<string> =>
  withSnapshot(workstation, async (shop) => {
    const order = liveOrArchived(shop, 'orders', id);
    if (order === undefined) throw refusalToHttpError({ code: 'notFound', params: { kind: 'order', id } });
    const isOpen = order.state === 'open';
    const outlook = outlookOf(
      shop,
      order,
      isOpen ? await promptOutlooks(workstation, awaitedJobs(shop, order)) : null,
    );
    const isWanted = isOpen && workstation.submitter === null && needsAdvice(outlook);
    const missingPlates = isWanted
      ? await workstation.forecasts.ifPrompt(workstation.forecasts.advice(id))
      : null;
    return JSON.stringify({ ...present(new Costs(shop), order, outlook), missingPlates });
  });

/** Resolves with a page as JSON. Only a page with an open order takes a forecast. */
export const readOrders = (workstation: AuthorizedWorkstation, query: ListQuery): Promise<string> =>
  withSnapshot(workstation, async (shop) => {
    const index = workstation.appliedIndex;
    const read = (toItem: (order: Order) => object) =>
      readPage(shop, index, 'orders', query, (order) => toItem(order as Order));
    const costs = new Costs(shop);
    const open: Order[] = [];
    const closed = await read((order) => {
      if (order.state === 'open') open.push(order);
      return open.length > 0 ? {} : present(costs, order, outlookOf(shop, order, null));
    });
    if (open.length === 0) return closed;
    const planned = await promptOutlooks(
      workstation,
      open.flatMap((order) => awaitedJobs(shop, order)),
    );
    return read((order) => present(costs, order, outlookOf(shop, order, planned)));
  });

async function readEstimate({ workstation }: FastifyRequest, change: OrderChange): Promise<EstimateResponse> {
  const { estimated } =
    (await workstation.forecasts.estimate(change, workstation.principal)) ?? throwNoForecast();
  const translator = translatorFor(workstation.shop);
  if (!estimated.ok) throw refusalToHttpError(estimated.refusal, translator);
  const { outlook, summary, toBuy, onceSupplied, missingPlates, makesLate } = estimated;
  return {
    ...toFigures(translator, outlook, summary),
    toBuy,
    missingPlates,
    onceSupplied: onceSupplied && toOutlook(translator, onceSupplied),
    makesLate: makesLate.map(({ kind, id, dueAt, finishAt, lateMs }) => ({
      kind,
      id,
      dueAt,
      expectedAt: finishAt,
      lateSeconds: toSeconds(lateMs),
    })),
  };
}

export function registerEstimates(app: ZodApp, enqueue: ListQueue): void {
  const send = async (
    reply: FastifyReply,
    { consistency }: z.output<typeof ReadQuery>,
    change: OrderChange,
  ) => {
    await awaitConsistency(reply.request.workstation, consistency);
    const read = async () => JSON.stringify(await readEstimate(reply.request, change));
    return sendJson(reply, await enqueue(reply.raw, read));
  };
  const description = 'Nothing is saved, so it needs no `Idempotency-Key`. It is refused if saving would be.';
  const response = { 200: EstimateResponse, ...problems(404, 409, 422) };
  const { schema: created } = COMMANDS['order.create'];

  app.post('/api/v2/orders/estimate', {
    config: { permission: 'jobs.manage' },
    schema: {
      summary: 'Estimate a new order: its finish, its cost, the filament to buy and what it would make late.',
      description,
      querystring: ReadQuery,
      body: created.partial({ customer: true }),
      response,
    },
    preValidation: parseDueAt,
    handler: ({ query, body: { customer = '?', ...body } }, reply) =>
      send(reply, query, { ...body, customer, type: 'order.create' }),
  });

  app.post('/api/v2/orders/:id/estimate', {
    config: { permission: 'jobs.manage' },
    schema: {
      summary: 'Estimate a change to an order, or a quote as if it were accepted now.',
      description,
      params: IdParams,
      querystring: ReadQuery,
      body: COMMANDS['order.edit'].schema.omit({ id: true }),
      response,
    },
    preValidation: parseDueAt,
    handler: ({ params, query, body }, reply) =>
      send(reply, query, { ...body, ...params, type: 'order.edit' }),
  });
}
