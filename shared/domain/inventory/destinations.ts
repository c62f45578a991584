/** Where the parts on a finished plate go once it is cleared. */
import { addTo } from '../../lib/maps.ts';
import { goodPartsOn, partsOn, type Share, sharesOf } from '../jobs/parts.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { awaitsApproval, isOwned } from '../jobs/schema.ts';
import { entryOf, findPart, isInDoubt } from '../parts/plates.ts';
import type { Job, Part, Print, Product, Shop } from '../model.ts';
import { countOf, type Filter, madeOf, suiting } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import type { Id } from '../text.ts';
import { allocate, type Claim, type Plate } from './allocate.ts';
import { keptOf } from './booking.ts';
import { isUndecided, usableBy } from '../catalogue/colours.ts';
import { neededParts, type Order } from '../orders/schema.ts';
import { sumBy } from '../../lib/arrays.ts';

export type Destinations = Readonly<{
  orders: readonly Readonly<{ order: Id; customer: string; parts: number }>[];
  toStock: number;
  /** Good parts that nobody can use: those of a condemned version, and personalised spares. */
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
  // A first copy has decided the colours of the rest.
  const kept = job.askedColours.length > 0 ? suiting(job.materials) : undefined;
  const suits: Filter = (made) =>
    (usable ??= usableBy(shop, item, anyColour, products))(made) && (kept?.(made) ?? true);
  return [{ order, job, lacks, takes, suits, isUndecided: !kept && isUndecided(shop, item, anyColour) }];
}

/** The part whose plate a print is. That is its job's, unless the plate is another part's. */
export function partOnPlate(shop: Pick<Shop, 'parts'>, print: Share, job: Job): Part | undefined {
  if (print.part !== undefined) return findPart(shop, print.part);
  const own = findPart(shop, job.part);
  if (print.fileId === null || entryOf(own, print) || (isOwned(job) && !print.substitute)) return own;
  const holders = [...shop.parts.values()].filter((part) => entryOf(part, print));
  const holder = holders.find(({ submittedBy }) => submittedBy === own?.submittedBy) ?? holders[0];
  return findPart(shop, holder?.id) ?? own;
}

const openJobs = ({ jobs }: Records, part: Part | undefined) =>
  [...jobs.values()].filter((job) => job.part === part?.id && job.completedAt === null).sort(inQueueOrder);

/** The other plates on printers that serve these claims first. */
function otherPlates({ prints }: Records, print: Print, claims: readonly JobClaim[]): Plate[] {
  const owners = new Map(claims.map((claim): [Id | null, Claim] => [claim.job.id, claim]));
  return [...prints.values()].flatMap(sharesOf).flatMap((other) => {
    const owner = other.collectedAt === null && !other.substitute ? owners.get(other.job) : undefined;
    if (owner === undefined || other.id === print.id || other.madeOf === null) return [];
    return { print: other.id, parts: partsOn(other), made: other.madeOf, owner, isShared: false };
  });
}

/**
 * The plate's own order is served first, and the spares are shared out as the shelf is. Null for a plate that has no parts
 * for orders or stock.
 * @param badParts how many of its good parts are about to be rejected. For a mixed plate, reject its objects instead.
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
    customer: rows[0]?.customer ?? '',
    parts: sumBy(rows, 'parts'),
  }));
  return shares.length === 0
    ? null
    : { orders, toStock: sumBy(shares, 'toStock'), toDiscard: sumBy(shares, 'toDiscard') };
}

function destinationsOfShare(shop: Records, print: Share, badParts: number): Destinations | null {
  const own = shop.jobs.get(print.job);
  const good = goodPartsOn(print) - badParts;
  if (own === undefined || !isOwned(own) || print.collectedAt !== null || good <= 0) return null;
  const part = partOnPlate(shop, print, own);
  const products = [...shop.products.values()].filter(({ parts }) =>
    parts.some((choice) => choice.part === part?.id),
  );
  const [first] = print.substitute ? [] : claimOf(shop, own, products);
  const kept = keptOf(part, good, first?.lacks ?? 0);
  const forOwn = Math.min(kept, first?.lacks ?? 0);
  const mayBeOldDesign = isInDoubt(part) && entryOf(part, print)?.mayBeNewVersion !== true;
  const claims =
    forOwn === kept || mayBeOldDesign
      ? []
      : openJobs(shop, part).flatMap((job) => (job === first?.job ? [] : claimOf(shop, job, products)));
  const spares = { ...(print.madeOf ?? madeOf(own.materials)), quantity: kept - forOwn };
  const { covers, stock } = allocate(claims, [spares], otherPlates(shop, print, claims));
  const given = new Map<Order, number>(first ? [[first.order, forOwn]] : []);
  for (const claim of claims) addTo(given, claim.order, countOf(covers.get(claim)?.taken ?? []));
  return {
    orders: [...given].flatMap(([{ id, customer }, parts]) =>
      parts > 0 ? { order: id, customer, parts } : [],
    ),
    toStock: countOf(stock),
    toDiscard: good - kept,
  };
}
