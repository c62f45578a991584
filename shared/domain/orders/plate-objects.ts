/** Says which order each object on a mixed plate is for. */
import type { LabelledObject } from '../files/schema.ts';
import { sharesOf } from '../jobs/parts.ts';
import type { Print, Shop } from '../model.ts';
import { findPart, findPlate } from '../parts/plates.ts';
import { canBeStocked } from '../parts/schema.ts';
import { textsFor } from './own-parts.ts';
import { neededParts, type Order } from './schema.ts';

export type PlateObject = LabelledObject &
  Readonly<{
    /** The name of its part. Empty for a stray, which is an object that belongs to none of the plate's parts. */
    part: string;
    /** What its buyer typed. */
    texts: readonly string[];
    order: Order | undefined;
    use: 'order' | 'stock' | 'discard';
    /** The reason for which the object was rejected, or null if it was not. */
    rejected: string | null;
  }>;

type Records = Pick<Shop, 'files' | 'parts' | 'jobs' | 'orders'>;

const middleOf = (span: LabelledObject['x']) => (span ? (span[0] + span[1]) / 2 : 0);

/** Sorts the objects like the words on a page: the back row first, and each row from the left. */
function inReadingOrder(objects: readonly PlateObject[]): PlateObject[] {
  const rows: PlateObject[][] = [];
  for (const object of objects.toSorted((a, b) => middleOf(b.y) - middleOf(a.y))) {
    const row = rows.at(-1);
    if (row && (object.y?.[1] ?? 1) > (row[0]?.y?.[0] ?? 0)) row.push(object);
    else rows.push([object]);
  }
  return rows.flatMap((row) => row.sort((a, b) => middleOf(a.x) - middleOf(b.x)));
}

/**
 * Lists every object on a mixed plate, including strays, for a print whose plate is not cleared yet. Empty if
 * the plate is not mixed.
 */
export function objectsOf(shop: Records, print: Print): PlateObject[] {
  if (print.members.length === 0) return [];
  const file = shop.files.get(print.fileId);
  const labelled = (file && findPlate(file, print.plateIndex)?.labelled) ?? [];
  const members = sharesOf(print).flatMap((share, position) => {
    const part = findPart(shop, share.part);
    const order = shop.orders.get(shop.jobs.get(share.job)?.order);
    const item = order?.items.find(
      (other) => other.part === part?.id && other.jobs.includes(share.job ?? ''),
    );
    const isWanted = order && item && !print.substitute && neededParts(order, item) > 0;
    return (print.members[position]?.objects ?? []).map((name): PlateObject => ({
      ...labelled.find((object) => object.name === name),
      name,
      part: part?.name ?? name,
      texts: order && part ? textsFor(order, part.id) : [],
      order,
      use: isWanted ? 'order' : part && canBeStocked(part) ? 'stock' : 'discard',
      rejected: share.rejects.find(({ object }) => object === name)?.reason ?? null,
    }));
  });
  const isStray = ({ name }: LabelledObject, position: number) =>
    !members.some((member) => member.name === name) ||
    labelled.findIndex((other) => other.name === name) < position;
  const strays = labelled.filter(isStray).map((object): PlateObject => ({
    ...object,
    part: '',
    texts: [],
    order: undefined,
    use: 'discard',
    rejected: null,
  }));
  return inReadingOrder([...members, ...strays]);
}
