/** What a submitter sees: their own prints, the stage of each, and which printers are free. */
import type { OwnPrint, OwnWork, PrinterUse, Stage } from '../contract/own-work.ts';
import {
  awaitsApproval,
  isHandedOver,
  isOnHold,
  suppliedParts,
  waitingCopies,
} from '../domain/jobs/schema.ts';
import type { Job, Order, Part, Print, Printer, Shop, State } from '../domain/model.ts';
import { isStarted } from '../domain/orders/handlers.ts';
import { dueParts, partsToSlice } from '../domain/orders/schema.ts';
import { findPart, type Library, platesOf } from '../domain/parts/plates.ts';
import { refOf } from '../domain/parts/schema.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { getPrinterState } from '../domain/printers/state.ts';
import { printsOnPlates } from '../domain/prints/collection.ts';
import { meshOf, modelWarnings, printedSize } from '../domain/slicing/models.ts';
import { hasModel, slicingState, slicingStep } from '../domain/slicing/tasks.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import { compareNatural } from '../lib/strings.ts';
import type { Forecast } from './forecast.ts';
import type { PlanInput } from './model.ts';

/**
 * The most bytes of JSON for the prints, and for each list of printer names. These keep the page's first load
 * below 50 kB.
 */
const PRINTS_BYTES = 30_000;
const NAMES_BYTES = 4_000;

type Input = Pick<PlanInput, 'statuses'> &
  Readonly<{
    /**
     * The whole shop. It is read only for a model's slicing state, for archived orders and for which printers
     * are in use.
     */
    shop: State;
    /** The shop as the submitter sees it. */
    own: Shop;
    outlooks: Forecast['jobs'];
  }>;

/**
 * The stage of a finished job. If the job has an order, it is `collected` once the order has shipped its
 * parts, and `cancelled` if the order was cancelled first.
 */
function stageOfDone(shop: State, job: Job): Stage {
  const order = job.order === null ? undefined : liveOrArchived(shop, 'orders', job.order);
  if (order === undefined) return 'ready';
  const item = order.items.find(({ jobs }) => jobs.includes(job.id));
  if (
    order.state === 'delivered' ||
    (item?.shipped.length && item.allocated.length === 0 && dueParts(order, item) === 0)
  )
    return 'collected';
  return order.state === 'cancelled' ? 'cancelled' : 'ready';
}

/**
 * The stage of a job.
 * @param print the job's finished print that is still on its printer, if any
 */
function stageOf(shop: State, job: Job, print: Print | undefined): Stage {
  if (isHandedOver(job)) return 'collected';
  if (print && job.status !== 'Cancelled' && job.running + waitingCopies(job) === 0) return 'onPrinter';
  if (job.status === 'Done') return stageOfDone(shop, job);
  if (job.status === 'Cancelled') return job.approval === 'declined' ? 'declined' : 'cancelled';
  if (job.running > 0) return 'printing';
  if (awaitsApproval(job)) return 'pending';
  return isOnHold(job) ? 'held' : 'queued';
}

function stageOfOrder(library: Library, order: Order): Stage {
  if (order.state === 'cancelled') return order.declineReason === null ? 'cancelled' : 'declined';
  if (order.state !== 'open') return order.state === 'delivered' ? 'collected' : 'ready';
  return slicingStep(library, order, order.items)?.code === 'toReview' ? 'pending' : 'toSlice';
}

const hasItemWithoutJob = (order: Order) =>
  order.items.some((item) => item.jobs.length === 0 || partsToSlice(order, item) > 0);

function pictureOf(library: Library, part: Part | undefined): OwnPrint['picture'] {
  const plate = platesOf(library, part).find((candidate) => candidate.plate.thumbnail);
  const mesh = library.files.get(part?.model?.meshId);
  if (plate) return refOf(plate);
  return mesh?.thumbnails.length ? { fileId: mesh.id, plateIndex: 1 } : null;
}

function describePart({ shop, own }: Input, id: string | null | undefined, stage: Stage) {
  const part = findPart(own, id);
  const picture = pictureOf(own, part);
  if (!hasModel(part) || (stage !== 'toSlice' && stage !== 'pending')) return { picture, model: null };
  const mesh = meshOf(own, part);
  const { settings } = part.model;
  const state = slicingState(shop, { part, material: null }, () => true);
  const model = {
    sizeMm: mesh && printedSize(mesh, settings),
    warnings: mesh ? modelWarnings(mesh, settings, own.printers.values()) : [],
    problem: state?.code === 'failed' ? { code: state.problem.code, detail: state.problem.detail } : null,
  };
  return { picture, model };
}

function describeJob(input: Input, job: Job, onPlate: Print | undefined): OwnPrint {
  const { id, name, completedAt, declineReason, copies, done, failed, parts, rejectedParts } = viewJob(
    input.own,
    job,
  );
  const stage = stageOf(input.shop, job, onPlate);
  const order = input.own.orders.get(job.order);
  // Cancelling only the job would leave its order waiting for the parts, so an unstarted order of one item is cancelled
  // whole.
  const withdrawal: OwnPrint['withdrawal'] =
    order?.items.length === 1 && !isStarted([job])
      ? { type: 'order.cancel', id: order.id }
      : { type: 'job.cancel', id };
  return {
    kind: 'job',
    id,
    name,
    stage,
    declineReason,
    ...describePart(input, job.part, stage),
    endsAt:
      completedAt ??
      (stage === 'onPrinter' ? onPlate?.endedAt : null) ??
      input.outlooks.get(id)?.finishAt ??
      null,
    progress: { copies, done, failed, parts, goodParts: suppliedParts(job), rejectedParts },
    withdrawal: completedAt === null && stage !== 'printing' && stage !== 'onPrinter' ? withdrawal : null,
  };
}

function describeOrder(input: Input, order: Order): OwnPrint {
  const { id, state, lines, items } = order;
  const stage = stageOfOrder(input.own, order);
  return {
    kind: 'order',
    id,
    name: lines
      .map(({ name }) => name)
      .join(', ')
      .slice(0, 300),
    stage,
    declineReason: order.declineReason ?? '',
    ...describePart(input, items[0]?.part, stage),
    endsAt: order.cancelledAt ?? order.readyAt,
    progress: null,
    withdrawal: state === 'open' ? { type: 'order.cancel', id } : null,
  };
}

function printerUseOf({ statuses }: Input, printer: Printer): PrinterUse {
  const state = getPrinterState(printer);
  if (state === 'printing') return state;
  const isReady = printer.connection === null || statuses.get(printer.id)?.state !== 'offline';
  return state === 'free' && printer.fault === null && isReady ? 'free' : 'unavailable';
}

/** Describes items from the start of the list, until their JSON would exceed `bytes`. */
function describeUpTo<T, D>(bytes: number, items: readonly T[], describe: (item: T) => D): Map<T, D> {
  const taken = new Map<T, D>();
  let bytesLeft = bytes;
  for (const item of items) {
    const description = describe(item);
    // This counts bytes of UTF-8: `encodeURI` writes each byte that it escapes as `%XX`.
    bytesLeft -= encodeURI(JSON.stringify(description)).replaceAll(/%../g, '.').length + 1;
    if (bytesLeft < 0) break;
    taken.set(item, description);
  }
  return taken;
}

const isOpen = (work: Job | Order) => ('lines' in work ? work.state === 'open' : work.completedAt === null);

export function ownWork(input: Input): OwnWork {
  const { shop, own } = input;
  const all = [...own.jobs.values(), ...[...own.orders.values()].filter(hasItemWithoutJob)].sort(
    (a, b) => b.createdAt - a.createdAt,
  );
  const finished = printsOnPlates(shop).filter(({ outcome }) => outcome === 'done');
  const onPlates = new Map(finished.map((print) => [print.job, print]));
  const shown = describeUpTo(
    PRINTS_BYTES,
    all.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a))),
    (work) =>
      'lines' in work ? describeOrder(input, work) : describeJob(input, work, onPlates.get(work.id)),
  );
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const listOf = (use: PrinterUse) => {
    const inThatUse = printers
      .filter((printer) => printerUseOf(input, printer) === use)
      .sort((a, b) => compareNatural(a.name, b.name));
    return {
      count: inThatUse.length,
      names: [...describeUpTo(NAMES_BYTES, inThatUse, ({ name }) => name).values()],
    };
  };
  return {
    prints: all.flatMap((work) => shown.get(work) ?? []),
    morePrints: all.length - shown.size,
    printers: { free: listOf('free'), printing: listOf('printing'), unavailable: listOf('unavailable') },
  };
}
