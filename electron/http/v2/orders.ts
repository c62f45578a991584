/** Adds the expected finish, progress and money to the orders that are read, and estimates unsaved ones. */
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { z } from 'zod';
import { EstimateResponse, type OrderFigures } from '#shared/contract/orders.ts';
import { toReason } from '#shared/contract/preflight.ts';
import { type Forecast, forecast } from '#shared/dispatch/forecast.ts';
import { formatOrderObstacle } from '#shared/dispatch/messages.ts';
import { missingPlates, needsAdvice } from '#shared/dispatch/missing-plates.ts';
import { estimateOrder, type OrderChange } from '#shared/dispatch/order-estimate.ts';
import { type OrderOutlook, orderOutlook } from '#shared/dispatch/order-outlook.ts';
import { COMMANDS } from '#shared/domain/commands.ts';
import type { State } from '#shared/domain/model.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { type OrderSummary, summariseOrder } from '#shared/domain/orders/summary.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { AuthorizedWorkstation } from '../../api/authorize.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { liveInput } from '../../api/live-input.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { awaitConsistency } from '../consistency.ts';
import type { ListQueue } from '../list-queue.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { sendJson } from '../responses.ts';
import { refusalToHttpError, translatorFor } from './errors.ts';
import { type ListQuery, readPage } from './pagination/list.ts';
import { IdParams, problems, ReadQuery } from './schemas.ts';
import { parseDueAt } from './writes.ts';

type Input = Omit<ReturnType<typeof liveInput>, 'shop'> & Readonly<{ shop: State }>;

/** The forecast takes a while, and must be of the same records as the orders. */
async function withSnapshot<T>(workstation: Workstation, read: (input: Input) => Promise<T>): Promise<T> {
  const { statuses, ...input } = liveInput(workstation);
  const shop = input.shop.readSnapshot();
  try {
    return await read({ ...input, shop, statuses: new Map(statuses) });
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
    blockers: obstacle.code === 'blocked' ? obstacle.blockers.map((one) => toReason(translator, one)) : [],
  },
});

function toFigures(translator: Translator, outlook: OrderOutlook, summary: OrderSummary): OrderFigures {
  const { unknownSkus, cost, expectedCost, price, suggestedPrice, margin } = summary;
  return {
    ...toOutlook(translator, outlook),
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

/** @param planned may be null if the order is not open */
function present(
  { shop, now }: Input,
  planned: Pick<Forecast, 'jobs'> | null,
  order: Order,
): Order & OrderFigures {
  const outlook = orderOutlook(shop, order, planned && { jobs: planned.jobs, now });
  if (outlook === null) throw new TypeError('the forecast lacks an open job');
  return { ...order, ...toFigures(translatorFor(shop), outlook, summariseOrder(shop, order)) };
}

/** Resolves with JSON, or rejects with a 404. */
export const readOrder = (workstation: AuthorizedWorkstation, id: string): Promise<string> =>
  withSnapshot(workstation, async (input) => {
    const order = liveOrArchived(input.shop, 'orders', id);
    if (order === undefined) throw refusalToHttpError({ code: 'notFound', params: { kind: 'order', id } });
    if (workstation.submitter !== null) {
      const own = present(input, { jobs: await workstation.ownOutlooks() }, order);
      return JSON.stringify({ ...own, missingPlates: null });
    }
    const planned = order.state === 'open' ? await runInSlices(forecast(input)) : null;
    const shown = present(input, planned, order);
    const isWanted = planned && needsAdvice(orderOutlook(input.shop, order, { ...planned, now: input.now }));
    const missing = isWanted ? await runInSlices(missingPlates(input, order, planned)) : null;
    return JSON.stringify({ ...shown, missingPlates: missing });
  });

/** Resolves with a page as JSON. */
export const readOrders = (workstation: AuthorizedWorkstation, query: ListQuery): Promise<string> =>
  withSnapshot(workstation, async (input) => {
    const index = workstation.appliedIndex;
    const hasOpen = [...input.shop.orders.values()].some(({ state }) => state === 'open');
    const plan = async () =>
      workstation.submitter === null
        ? runInSlices(forecast(input))
        : { jobs: await workstation.ownOutlooks() };
    const planned = hasOpen ? await plan() : null;
    return readPage(input.shop, index, 'orders', query, (order) => present(input, planned, order as Order));
  });

const readEstimate = ({ workstation, caller }: FastifyRequest, change: OrderChange) =>
  withSnapshot(workstation, async (input): Promise<EstimateResponse> => {
    const estimate = await runInSlices(estimateOrder({ ...input, principal: caller.principal }, change));
    const translator = translatorFor(input.shop);
    if (!estimate.ok) throw refusalToHttpError(estimate.refusal, translator);
    const { outlook, summary, toBuy, onceSupplied, makesLate } = estimate;
    return {
      ...toFigures(translator, outlook, summary),
      toBuy,
      missingPlates: estimate.missingPlates,
      onceSupplied: onceSupplied && toOutlook(translator, onceSupplied),
      makesLate: makesLate.map(({ kind, id, dueAt, finishAt, lateMs }) => ({
        kind,
        id,
        dueAt,
        expectedAt: finishAt,
        lateSeconds: toSeconds(lateMs),
      })),
    };
  });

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
