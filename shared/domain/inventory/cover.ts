/** Runs `allocate` for a part, and stores the result in its orders, its stock and its jobs. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { closeJob } from '../jobs/handlers.ts';
import { countParts, goodPartsOn, jobPartsOn, partsOn } from '../jobs/parts.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { releaseWaiting } from '../jobs/reservations.ts';
import { awaitsApproval, isOwned } from '../jobs/schema.ts';
import type { Job, Print } from '../model.ts';
import { entryOf, getPart, awaitsVersionAnswer, libraryOf } from '../parts/plates.ts';
import type { MadeOf } from '../parts/schema.ts';
import {
  countOf,
  type Filter,
  madeOf,
  negated,
  type Stock,
  stockKey,
  suiting,
  withEntries,
} from '../parts/stock.ts';
import { isUploading, withdrawUpload } from '../prints/attempts.ts';
import { replan } from '../prints/rejects.ts';
import { viewIn } from '../jobs/figures.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byAwaitedPart, byPart, bySharer, ON_PRINTERS } from '../state/keys.ts';
import { byId, type Id } from '../text.ts';
import { allocate, type Claim, type Cover, type Plate } from './allocate.ts';
import { isColourUndecided } from '../catalogue/colours.ts';
import { findOwnedJob, isLive, liveJobs, type Yield, yieldsOf } from './owned-jobs.ts';
import { withPlaceOf } from './place.ts';
import { isOrdered, neededParts, type Order, type OrderItem } from '../orders/schema.ts';
import { MAX_STOCK_JOB_PARTS, minimumsIn, restock, stockOf, usableIn } from './stock.ts';
import { getOrAdd } from '../../lib/maps.ts';

/** A print for an order or for stock that is running, or waits to be cleared. */
type Started = Yield;
type ItemClaim = Claim & Readonly<{ order: Order; item: OrderItem; job: Job | undefined }>;

/** The items that a command has changed, by order. They are written together, since an order can have many. */
export type ItemEdits = Map<Id, Map<OrderItem, OrderItem>>;

/** The started plates of each part. Those that have finished come first, and then the oldest. */
export function startedPlates(draft: Draft): ReadonlyMap<Id | null, Started[]> {
  const started = draft
    .find('prints', ON_PRINTERS)
    .flatMap((print) => yieldsOf(draft, print))
    .filter(({ print }) => print.outcome === 'running' || goodPartsOn(print) > 0);
  started.sort((a, b) => Number(a.print.outcome === 'running') - Number(b.print.outcome === 'running'));
  return Map.groupBy(started, ({ part }) => part);
}

/**
 * Returns a function that gives an order item's filter: the test of which materials and colours suit it. A
 * best seller has many items in few colours, so the filters and their answers are cached.
 */
function filtersIn(draft: Draft) {
  const filters = new Map<string, Required<Pick<Claim, 'suits' | 'isUndecided'>>>();
  return (item: OrderItem) => {
    const { fileId, plateIndex, material, colour, colours } = item;
    const first = item.allocated[0] ?? item.shipped[0];
    const decided = colour === null || colours?.includes(null) ? first && stockKey(first) : '';
    return getOrAdd(
      filters,
      `${fileId}/${plateIndex}/${material}/${colours?.join() ?? colour}/${decided}`,
      () => {
        const verdicts = new Map<MadeOf, boolean>();
        let usable: Filter | undefined;
        return {
          suits: (made) => getOrAdd(verdicts, made, (usable ??= usableIn(draft, item))),
          isUndecided: isColourUndecided(libraryOf(draft), item, draft.settings.anyColour),
        };
      },
    );
  };
}

/** An order with this many items gets an index by job, since its items are searched once for each part. */
const MANY_ITEMS = 20;
const itemsByJob = weakMemo(
  ({ items }: Order) => new Map(items.flatMap((item) => item.jobs.map((job) => [job, item] as const))),
);

const itemOf = (order: Order, job: Id) =>
  order.items.length < MANY_ITEMS
    ? order.items.find(({ jobs }) => jobs.includes(job))
    : itemsByJob(order).get(job);

/** The claims of the items that have a job, a started plate or a model to slice, in queue order. */
function itemClaims(
  draft: Draft,
  part: Id,
  jobs: readonly Job[],
  started: readonly Started[],
  awaiting: readonly Order[],
) {
  const filterFor = filtersIn(draft);
  const claims = new Map<OrderItem, ItemClaim>();
  function claimOf(order: Order, item: OrderItem, job: Job | undefined, takes: Claim['takes']): ItemClaim {
    return getOrAdd(claims, item, () => {
      const asked = filterFor(item);
      // A job that accepts any colour must stay with the colours of its first plate.
      const suitsFirstPlate = job?.askedColours.length ? suiting(job.materials) : undefined;
      const suits = suitsFirstPlate
        ? (made: MadeOf) => asked.suits(made) && suitsFirstPlate(made)
        : asked.suits;
      const lacks = Math.max(0, neededParts(order, item));
      return { order, item, job, takes, suits, isUndecided: !suitsFirstPlate && asked.isUndecided, lacks };
    });
  }
  const byJob = new Map<Id, ItemClaim>();
  function add(job: Job, isOpen: boolean): void {
    const order = draft.get('orders', job.order);
    const item = order && itemOf(order, job.id);
    if (order === undefined || item === undefined) return;
    // If an undo has brought back an item's earlier job, the item has two open jobs, and the earlier one continues.
    const mainJob = isOpen && item.jobs.length === 1 ? job : liveJobs(draft, item.jobs)[0];
    const takes = item.toSlice === undefined ? 'anything' : 'shelf';
    byJob.set(job.id, claimOf(order, item, mainJob, mainJob && !awaitsApproval(mainJob) ? takes : 'nothing'));
  }
  for (const job of jobs) add(job, true);
  for (const order of awaiting)
    for (const item of order.items)
      if (item.part === part && item.toSlice !== undefined)
        claimOf(order, item, undefined, order.needsApproval ? 'nothing' : 'shelf');
  for (const { job } of started) if (job?.part === part && !byJob.has(job.id)) add(job, false);
  return { claims: [...claims.values()], byJob };
}

function plateOf({ print, job }: Started, owner: Claim | undefined): Plate {
  return {
    print: print.id,
    parts: Math.max(0, partsOn(print) - (print.outputs[0]?.gone ?? 0)),
    made: print.madeOf ?? madeOf(job?.materials ?? []),
    owner:
      print.substitute || (print.attempt?.cancelsJob === true && print.outcome === 'running')
        ? undefined
        : owner,
    isShared: print.outcome !== 'running' || print.attempt?.cancelRequested !== true,
  };
}

/** Whether a print is of a plate that has replaced another, and so cannot be the old design. */
const isCorrected = (draft: Draft, part: Id, print: Print) =>
  entryOf(getPart(draft, part), print)?.mayBeNewVersion === true;

/** The stock that may be an old design: all of it, except what this command has cleared from a corrected plate. */
function doubtfulStock(draft: Draft, part: Id): Stock {
  const stock = stockOf(draft, part);
  const before = draft.original('parts', part)?.stock ?? [];
  const prints = draft
    .touched()
    .flatMap(({ table, id }) => (table === 'prints' ? (draft.get(table, id) ?? []) : []))
    .filter((print) => findOwnedJob(draft, print.job)?.part === part);
  const areAllCorrected = prints.length > 0 && prints.every((print) => isCorrected(draft, part, print));
  return areAllCorrected ? withEntries(stock, negated(withEntries(stock, negated(before)))) : stock;
}

/** What the command has done to a part. */
export type PartChange = Readonly<{
  /** Whether the command has already taken some of the part's stock. */
  hasFallen: boolean;
  /** The jobs of the part's new orders, if adding those is all that the command did. Otherwise null. */
  added: readonly Job[] | null;
}>;

/**
 * The jobs and claims whose cover may change. If the command only added orders, only their jobs and the jobs
 * that share plates are allocated again, so that the 1,000th order for a part takes no longer than the first.
 * That shortcut is not used if a sharing job accepts any colour: such a job takes all its parts from one
 * plate or none, and so may free parts for any other job.
 */
function claimsToCover(draft: Draft, part: Id, started: readonly Started[], added: PartChange['added']) {
  const live = (jobs: readonly Job[]) =>
    jobs.filter((job) => isOwned(job) && isLive(draft, job)).sort(inQueueOrder);
  if (added !== null) {
    const sharers = draft.find('jobs', bySharer(part));
    const jobs = live(distinct([...sharers, ...added]));
    const shortlist = itemClaims(draft, part, jobs, started, []);
    if (!sharers.some(({ id }) => shortlist.byJob.get(id)?.isUndecided)) return { jobs, ...shortlist };
  }
  const jobs = live(draft.find('jobs', byPart(part)));
  return { jobs, ...itemClaims(draft, part, jobs, started, draft.find('orders', byAwaitedPart(part))) };
}

/**
 * Allocates one part: gives orders their parts from the shelf, withdraws uploads that nobody needs, and resizes or ends
 * each job.
 */
export function coverPart(
  draft: Draft,
  part: Id,
  started: readonly Started[],
  { hasFallen, added }: PartChange,
  edits: ItemEdits,
  meta: Meta,
): void {
  const { jobs, claims, byJob } = claimsToCover(draft, part, started, added);
  const minimums = new Map<string | null, Claim>();
  const mayHaveOldDesign = awaitsVersionAnswer(getPart(draft, part));
  const heldBack = mayHaveOldDesign ? doubtfulStock(draft, part) : [];
  const shelf = mayHaveOldDesign
    ? withEntries(stockOf(draft, part), negated(heldBack))
    : stockOf(draft, part);
  for (const [key, { choice, quantity }] of minimumsIn(draft, part)) {
    const suits = usableIn(draft, choice);
    minimums.set(key, { lacks: quantity - countOf(heldBack, suits), suits, takes: 'minimum' });
  }
  // A plate for stock has no owner, since orders come first.
  const plates = started.map((plate) => ({
    ...plateOf(plate, byJob.get(plate.job?.id ?? '')),
    ...(mayHaveOldDesign && !isCorrected(draft, part, plate.print) && { isShared: false }),
  }));
  const { covers, stock } = allocate([...claims, ...minimums.values()], shelf, plates);

  const isStockTaken = stock !== shelf;
  if (isStockTaken)
    edit(draft, 'parts', part, { stock: mayHaveOldDesign ? withEntries(stock, heldBack) : stock });
  if ((isStockTaken || hasFallen) && minimums.size > 0) {
    restock(draft, part, meta);
    const knownIds = new Set(jobs.map(({ id }) => id));
    jobs.push(
      ...draft.find('jobs', bySharer(part)).filter((job) => !knownIds.has(job.id) && isLive(draft, job)),
    );
  }
  for (const claim of claims) editItem(edits, claim, covers.get(claim));
  const needed = new Set(covers.values().flatMap(({ prints }) => prints));
  for (const { print } of started.toReversed())
    if (isUploading(print) && print.members.length === 0 && !print.substitute && !needed.has(print.id))
      withdrawUpload(draft, print);

  const stockJobs = jobs.filter(({ stockKey }) => stockKey !== null).sort((a, b) => byId(a.id, b.id));
  for (const { id, stockKey } of jobs) {
    const job = draft.get('jobs', id) as Job;
    const claim = byJob.get(id);
    const mainJob =
      stockKey === null ? claim?.job : stockJobs.find((candidate) => candidate.stockKey === stockKey);
    const owner = claim ?? minimums.get(stockKey);
    const cover = owner && mainJob?.id === id ? covers.get(owner) : undefined;
    if (cover === undefined || (cover.lacks > 0 && claim?.item.toSlice !== undefined)) endJob(draft, job, 0);
    else if (cover.lacks === 0) endJob(draft, job, filledBy(job, claim));
    else sizeJob(draft, job, remainingWorkOf(job, cover, started));
  }
}

/**
 * How many parts a job counts as having supplied once nothing is lacking. 0 if its order was cancelled, or if a count
 * alone has filled its minimum stock.
 */
function filledBy({ parts, goodParts, coveredParts }: Job, claim: ItemClaim | undefined): number {
  if (claim === undefined)
    return goodParts + coveredParts > 0 ? Math.min(parts ?? 0, goodParts + coveredParts) : 0;
  return isOrdered(claim.order) ? claim.item.wanted + claim.item.replacements : 0;
}

function remainingWorkOf(job: Job, { lacks, toPrint, prints }: Cover, started: readonly Started[]) {
  const ownPrints =
    job.running + job.done > 0
      ? started.flatMap(({ print, isStarter }) => (isStarter && print.job === job.id ? print : []))
      : [];
  // A job for stock has at most `MAX_STOCK_JOB_PARTS` to print. The rest of a larger minimum is added as
  // those are made.
  const deferred = job.stockKey === null ? 0 : Math.max(0, toPrint - MAX_STOCK_JOB_PARTS);
  return {
    lacks: lacks - deferred,
    toPrint: toPrint - deferred,
    uncollected: sumBy(ownPrints, jobPartsOn),
    coveredBy: prints.filter(
      (id) => !ownPrints.some((print) => print.id === id && print.outcome === 'running'),
    ),
  };
}

function editItem(edits: ItemEdits, { order, item, job }: ItemClaim, cover: Cover | undefined): void {
  const placed = withPlaceOf(item, job);
  if (cover === undefined) return;
  if (cover.taken.length === 0 && (item.toSlice ?? cover.toPrint) === cover.toPrint && placed === item)
    return;
  getOrAdd(edits, order.id, () => new Map()).set(item, {
    ...placed,
    allocated: withEntries(item.allocated, cover.taken),
    ...(item.toSlice !== undefined && { toSlice: cover.toPrint }),
  });
}

/** What a job has left to do. Its own finished parts that are still on a printer are `uncollected`. */
type RemainingWork = Readonly<{ lacks: number; uncollected: number; toPrint: number; coveredBy: Id[] }>;

/** Resizes the job so that `toPrint` parts are waiting. */
function sizeJob(draft: Draft, job: Job, { lacks, uncollected, toPrint, coveredBy }: RemainingWork): void {
  const planned = job.goodParts + job.runningParts + toPrint;
  const parts = Math.max(job.goodParts - uncollected + lacks, toPrint > 0 ? planned : 1);
  resize(draft, job, { parts, coveredParts: Math.max(0, parts - planned), coveredBy });
}

function resize(draft: Draft, job: Job, size: Pick<Job, 'parts' | 'coveredParts' | 'coveredBy'>): void {
  const isSame = size.parts === job.parts && size.coveredParts === job.coveredParts;
  if (!isSame) replan(draft, job, { ...job, ...size }, draft.at);
  else if (!isSameValue(size.coveredBy, job.coveredBy)) draft.put('jobs', { ...job, ...size });
}

/**
 * Ends a job that has nothing left to do. A running print keeps it open.
 * @param filled the most parts that the job counts as having supplied, or 0 if they are no longer wanted
 */
function endJob(draft: Draft, job: Job, filled: number): void {
  const started = job.goodParts + job.runningParts;
  const parts = Math.max(1, Math.min(job.parts ?? started, filled || started));
  const size = { parts, coveredParts: Math.max(0, parts - started), coveredBy: [] };
  if (job.running > 0) return resize(draft, job, size);
  releaseWaiting(draft, job);
  if (filled === 0 && job.goodParts === 0) return closeJob(draft, job, 'Cancelled', draft.at);
  closeJob(
    draft,
    countParts({ ...viewIn(draft, job), ...size }, [...draft.printsOf(job.id)], draft.at),
    'Done',
    draft.at,
  );
}
