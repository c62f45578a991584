/** `GET /api/v2/to-buy` lists the filament and bought parts that will run out. */
import { z } from 'zod';
import { productName } from '#shared/contract/refusal-messages.ts';
import { type Purchase, toBuy } from '#shared/domain/buying/to-buy.ts';
import { readRecentUse } from '../../api/clients/recent-use.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { Page } from './pagination/page.ts';

export const ToBuy = z
  .object({
    kind: z.enum(['filament', 'part']),
    id: z.string().nullable().meta({ description: 'Null for a filament that the shop has never had.' }),
    name: z.string(),
    free: z.int().meta({
      description:
        'The stock that is left after open jobs and orders. Negative if they need more than there is.',
    }),
    perWeek: z.number().meta({ description: 'The average use in the last four weeks.' }),
    daysLeft: z.int().nullable().meta({ description: 'How long `free` lasts. Null without recent use.' }),
    onOrder: z.int(),
    packSize: z.int().meta({ description: 'The size of one spool or pack.' }),
    packsToOrder: z.int(),
  })
  .meta({ id: 'ToBuy', description: 'Amounts are milligrams of filament, or pieces of a bought part.' });

function subjectOf(purchase: Purchase) {
  if (purchase.kind === 'part') return { kind: 'part', id: purchase.part.id, name: purchase.part.name };
  if (purchase.kind === 'filament')
    return { kind: 'filament', id: purchase.filament.id, name: productName(purchase.filament) };
  return { kind: 'filament', id: null, name: [purchase.material, purchase.colour ?? []].flat().join(' ') };
}

/** Resolves with the whole list as one page of JSON. */
export async function readToBuy(workstation: Pick<Workstation, 'shop' | 'appliedIndex'>): Promise<string> {
  const use = await readRecentUse(workstation);
  const page = new Page(Infinity);
  for (const purchase of toBuy(workstation.shop, use)) {
    const { free, perWeek, daysLeft, onOrder, packSize, packsToOrder } = purchase;
    page.add({ ...subjectOf(purchase), free, perWeek, daysLeft, onOrder, packSize, packsToOrder });
  }
  return page.serialise('to-buy', null, workstation.appliedIndex);
}
