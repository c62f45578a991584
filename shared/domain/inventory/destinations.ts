/** Where the parts on a finished plate go once it is cleared. */
import { addTo } from '../../lib/maps.ts';
import { goodPartsOn, partsOn, type Share, sharesOf } from '../jobs/parts.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { awaitsApproval, isOwned } from '../jobs/schema.ts';
import { entryOf, findPart, awaitsVersionAnswer } from '../parts/plates.ts';
import type { Job, Part, Print, Product, Shop } from '../model.ts';
import { countOf, type Filter, madeOf, suiting } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import type { Id } from '../text.ts';
import { allocate, type Claim, type Plate } from './allocate.ts';
import { keptCount } from './booking.ts';
import { isColourUndecided, usableBy } from '../catalogue/colours.ts';
import { neededParts, type Order } from '../orders/schema.ts';
import { sumBy } from '../../lib/arrays.ts';

export type Destinations = Readonly<{
  orders: readonly Readonly<{ order: Id; externalId: string | null; customer: string; parts: number }>[];
  toStock: number;
  /** Good parts that nobody can use: those of a scrapped version, and personalised spares. */
  toDiscard: number;
}>;

type Records = Pick<Shop, 'jobs' | 'orders' | 'prints' | 'parts' | 'files' | 'products' | 'settings'>;
type JobClaim = Claim & Readonly<{ order: Order; job: Job }>;

function claimOf(shop: Records, job: Job, products: readonly Product[]): JobClaim[] {
  const order = shop.orders.get(job.order);
  const item = order?.items.find(({ jobs }) => jobs.includes(job.id));
  if (order === undefined || item === undefined) return [];
  const lacks = Math.max(0, neededParts(order, item));
  const takes = job.completedAt !== null || awaitsApproval(job) ? 'nothing' : 'anything';
  const { anyColour } = settingsOf(shop);
  let usable: Filter | undefined;
  // A job that accepts any colour must stay with the colours of its first plate.
  const suitsFirstPlate = job.askedColours.length > 0 ? suiting(job.materials) : undefined;
  const suits: Filter = (made) =>
    (usable ??= usableBy(shop, item, anyColour, products))(made) && (suitsFirstPlate?.(made) ?? true);
  return [
    {
      order,
      job,
      lacks,
      takes,
      suits,
      isUndecided: !suitsFirstPlate && isColourUndecided(shop, item, anyColour),
    },
  ];
}

/** The part that a print makes. That is its job's part, unless the plate belongs to another part. */
export function partOnPlate(shop: Pick<Shop, 'parts'>, print: Share, job: Job): Part | undefined {
  if (print.part !== undefined) return findPart(shop, print.part);
  const ownPart = findPart(shop, job.part);
  if (print.fileId === null || entryOf(ownPart, print) || (isOwned(job) && !print.substitute)) return ownPart;
  const holders = [...shop.parts.values()].filter((part) => entryOf(part, print));
  const holder = holders.find(({ submittedBy }) => submittedBy === ownPart?.submittedBy) ?? holders[0];
  return findPart(shop, holder?.id) ?? ownPart;
}

const openJobs = ({ jobs }: Records, part: Part | undefined) =>
  [...jobs.values()].filter((job) => job.part === part?.id && job.completedAt === null).sort(inQueueOrder);

/** The other plates on printers that were started for one of these claims. */
function otherPlates({ prints }: Records, print: Print, claims: readonly JobClaim[]): Plate[] {
  const owners = new Map(claims.map((claim): [Id | null, Claim] => [claim.job.id, claim]));
  return [...prints.values()].flatMap(sharesOf).flatMap((other) => {
    const owner = other.collectedAt === null && !other.substitute ? owners.get(other.job) : undefined;
    if (owner === undefined || other.id === print.id || other.madeOf === null) return [];
    return { print: other.id, parts: partsOn(other), made: other.madeOf, owner, isShared: false };
  });
}

/**
 * Where a finished plate's parts will go. Its own order is served first, and the spares are allocated like
 * stock: of 12 clips, an order that lacks 10 gets 10, and the next order or the stock gets 2. Null for a
 * plate that has no parts for orders or stock.
 * @param badParts how many of its good parts are about to be rejected. It is ignored for a mixed plate, whose
 * objects are rejected by name.
 */
export function destinationsOf(shop: Records, print: Print, badParts = 0): Destinations | null {
  if (print.members.length === 0) return destinationsOfShare(shop, print, badParts);
  const shares = sharesOf(print).flatMap((share) => {
    const owned = shop.jobs.has(share.job) ? share : { ...share, job: print.job, substitute: true };
    return destinationsOfShare(shop, owned, 0) ?? [];
  });
  const byOrder = Map.groupBy(
    shares.flatMap(({ orders }) => orders),
    ({ order }) => order,
  );
  const orders = [...byOrder].map(([order, rows]) => ({
    order,
    externalId: rows[0]?.externalId ?? null,
    customer: rows[0]?.customer ?? '',
    parts: sumBy(rows, 'parts'),
  }));
  return shares.length === 0
    ? null
    : { orders, toStock: sumBy(shares, 'toStock'), toDiscard: sumBy(shares, 'toDiscard') };
}

function destinationsOfShare(shop: Records, print: Share, badParts: number): Destinations | null {
  const ownJob = shop.jobs.get(print.job);
  const good = goodPartsOn(print) - badParts;
  if (ownJob === undefined || !isOwned(ownJob) || print.collectedAt !== null || good <= 0) return null;
  const part = partOnPlate(shop, print, ownJob);
  const products = [...shop.products.values()].filter(({ parts }) =>
    parts.some((choice) => choice.part === part?.id),
  );
  const [ownClaim] = print.substitute ? [] : claimOf(shop, ownJob, products);
  const kept = keptCount(part, good, ownClaim?.lacks ?? 0);
  const forOwnOrder = Math.min(kept, ownClaim?.lacks ?? 0);
  const mayBeOldDesign = awaitsVersionAnswer(part) && entryOf(part, print)?.mayBeNewVersion !== true;
  const claims =
    forOwnOrder === kept || mayBeOldDesign
      ? []
      : openJobs(shop, part).flatMap((job) => (job === ownClaim?.job ? [] : claimOf(shop, job, products)));
  const spares = { ...(print.madeOf ?? madeOf(ownJob.materials)), quantity: kept - forOwnOrder };
  const { covers, stock } = allocate(claims, [spares], otherPlates(shop, print, claims));
  const partsByOrder = new Map<Order, number>(ownClaim ? [[ownClaim.order, forOwnOrder]] : []);
  for (const claim of claims) addTo(partsByOrder, claim.order, countOf(covers.get(claim)?.taken ?? []));
  return {
    orders: [...partsByOrder].flatMap(([{ id, externalId, customer }, parts]) =>
      parts > 0 ? { order: id, externalId, customer, parts } : [],
    ),
    toStock: countOf(stock),
    toDiscard: good - kept,
  };
}
