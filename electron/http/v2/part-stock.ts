/** `GET /api/v2/part-stock` gives the figures of the Stock page. */
import { z } from 'zod';
import { stockLevels } from '#shared/domain/inventory/levels.ts';
import type { Shop } from '#shared/domain/model.ts';
import { canBeStocked, MadeOf } from '#shared/domain/parts/schema.ts';
import { inIdOrder } from '#shared/domain/text.ts';
import { Page } from './pagination/page.ts';

const count = (description: string) => z.int().meta({ description });

export const PartStock = z
  .object({
    part: z.string(),
    name: z.string(),
    isBought: z.boolean(),
    ...MadeOf.shape,
    onHand: count('`allocated` plus `available`.'),
    allocated: count('Set aside for orders.'),
    available: count('Free for new orders.'),
    minimum: count('How many should be available.'),
    isLow: z.boolean().meta({
      description: 'The stock is below its minimum, or orders need more of a bought part than there is.',
    }),
    printing: count('On printers for orders or for stock, including plates that wait to be cleared.'),
    queued: count('What waiting jobs for orders or for stock have to make.'),
    onOrder: count('For a bought part: how many are ordered from the supplier.'),
  })
  .meta({ id: 'PartStock', description: 'One part in one material and colour.' });

/** Returns the whole list as one page of JSON. */
export function readPartStock(shop: Shop, index: number): string {
  const levelsOf = stockLevels(shop);
  const page = new Page(Infinity);
  for (const part of [...shop.parts.values()].filter(canBeStocked).sort(inIdOrder))
    for (const level of levelsOf(part))
      page.add({ part: part.id, name: part.name, isBought: part.bought !== null, ...level });
  return page.serialise('part-stock', null, index);
}
