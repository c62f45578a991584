/** Where the parts on a finished plate go once it is cleared. */
import { addTo } from '../../lib/maps.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { awaitsApproval, isOwned } from '../jobs/schema.ts';
import type { Job, Print, Product, Shop } from '../model.ts';
import { countOf, type Filter, madeOf, suiting } from '../parts/stock.ts';
import { settingsOf } from '../settings/schema.ts';
import type { Id } from '../text.ts';
import { allocate, type Claim, type Plate } from './allocate.ts';
import { isUndecided, usableBy } from '../catalogue/colours.ts';
import { neededParts, type Order } from '../orders/schema.ts';

export type Destinations = Readonly<{
  orders: readonly Readonly<{ order: Id; customer: string; parts: number }>[];
  toStock: number;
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

const openJobs = ({ jobs }: Records, { part }: Job) =>
  [...jobs.values()].filter((job) => job.part === part && job.completedAt === null).sort(inQueueOrder);

/** The other plates on printers that serve these claims first. */
function otherPlates({ prints }: Records, print: Print, claims: readonly JobClaim[]): Plate[] {
  const owners = new Map(claims.map((claim): [Id | null, Claim] => [claim.job.id, claim]));
  return [...prints.values()].flatMap((other) => {
    const owner = other.collectedAt === null && !other.substitute ? owners.get(other.job) : undefined;
    if (owner === undefined || other.id === print.id || other.madeOf === null) return [];
    const parts = other.outcome === 'running' ? other.parts : goodPartsOn(other);
    return { print: other.id, parts, made: other.madeOf, owner, isShared: false };
  });
}

/**
 * The plate's own order is served first, and the spares are shared out as the shelf is. Null for a plate that has no parts
 * for orders or stock.
 * @param badParts how many of its good parts are about to be rejected
 */
export function destinationsOf(shop: Records, print: Print, badParts = 0): Destinations | null {
  const own = shop.jobs.get(print.job);
  const good = goodPartsOn(print) - badParts;
  if (own === undefined || !isOwned(own) || print.collectedAt !== null || good <= 0) return null;
  const products = [...shop.products.values()].filter(({ parts }) =>
    parts.some(({ part }) => part === own.part),
  );
  const [first] = print.substitute ? [] : claimOf(shop, own, products);
  const kept = Math.min(good, first?.lacks ?? 0);
  const claims =
    kept === good
      ? []
      : openJobs(shop, own).flatMap((job) => (job === first?.job ? [] : claimOf(shop, job, products)));
  const spares = { ...(print.madeOf ?? madeOf(own.materials)), quantity: good - kept };
  const { covers, stock } = allocate(claims, [spares], otherPlates(shop, print, claims));
  const given = new Map<Order, number>(first ? [[first.order, kept]] : []);
  for (const claim of claims) addTo(given, claim.order, countOf(covers.get(claim)?.taken ?? []));
  return {
    orders: [...given].flatMap(([{ id, customer }, parts]) =>
      parts > 0 ? { order: id, customer, parts } : [],
    ),
    toStock: countOf(stock),
  };
}
