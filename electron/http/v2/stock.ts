/** `GET /api/v2/stock` reports how much of each filament remains, is reserved and needs reordering. */
import { z } from 'zod';
import type { Filament, Shop } from '#shared/domain/model.ts';
import { type FilamentStock, needsReorder, shortagesOf, stockOf } from '#shared/domain/spools/stock.ts';
import { badCursor, decodeCursor, Page } from './pagination/page.ts';
import { buildFilter, filterShape } from './filters.ts';
import { PAGING, DEFAULT_PAGE_SIZE } from './pagination/list.ts';
import { STAGES } from './pagination/order.ts';

const LIST = 'stock';
const [order] = STAGES.filaments;

const text = z.string();
const mg = z.int();
export const Stock = z
  .object({
    filament: text,
    maker: text,
    material: text,
    colour: text,
    spools: z.int().meta({ description: 'Number of active spools.' }),
    remainingMg: mg.meta({ description: 'Filament left on the active spools.' }),
    reservedMg: mg.meta({
      description: 'Reserved by running prints and by jobs assigned to these spools.',
    }),
    demandedMg: mg.meta({
      description: "This filament's share of what is allocated to jobs without an assigned spool.",
    }),
    freeMg: mg.meta({ description: 'Not reserved. Negative if weighing found less than is reserved.' }),
    reorderBelowMg: mg.nullable(),
    shortMg: mg.meta({
      description: 'The shortfall of the waiting jobs for which this filament is the best match.',
    }),
    missingMg: mg.meta({
      description: 'Amount to buy: `shortMg`, plus enough to bring `freeMg` up to `reorderBelowMg`.',
    }),
  })
  .meta({ id: 'Stock' });

export const Shortfall = z.object({
  material: text,
  colour: text.nullable().meta({ description: 'Null if any colour will do.' }),
  shortMg: mg,
  shade: text
    .optional()
    .meta({ description: 'The colour of a stocked filament that is another shade of `colour`.' }),
});

export const Shortage = Shortfall.extend({
  jobs: z.array(text).meta({ description: 'The jobs that are short, in queue order.' }),
  filament: text.nullable().meta({ description: 'The filament to reorder, or null if none matches.' }),
}).meta({ id: 'Shortage' });

/** Returns all shortages as one page of JSON. There is at most one per material and colour. */
export function readShortages(shop: Shop, index: number): string {
  const page = new Page(Infinity);
  for (const shortage of shortagesOf(shop)) page.add(shortage);
  return page.serialise('shortages', null, index);
}

export const StockQuery = z.strictObject({
  ...PAGING,
  filament: text.max(200).optional().meta({ description: 'Filter by filament ID.' }),
  ...filterShape('filaments'),
  reorder: z
    .enum(['true', 'false'])
    .optional()
    .meta({ description: 'Filter by whether the filament needs reordering. Retired filaments never do.' }),
});
type StockParams = z.output<typeof StockQuery>;

const toStockRow = ({ filament, ...amounts }: FilamentStock): z.input<typeof Stock> => {
  const { id, maker, material, colour, reorderBelowMg } = filament;
  return { filament: id, maker, material, colour, ...amounts, reorderBelowMg };
};

/**
 * Returns one page as JSON.
 * @param index the applied index of `shop`\n@throws HttpError 400 for an invalid cursor
 */
export function readStock(shop: Shop, index: number, query: StockParams): string {
  const page = new Page(query.limit ?? DEFAULT_PAGE_SIZE);
  const follows = afterCursor(query.cursor);
  const matches = buildFilter('filaments', query as Readonly<Record<string, string | undefined>>, shop);
  const rows = stockOf(shop)
    .filter((stock) => {
      const { filament } = stock;
      if (query.filament !== undefined && filament.id !== query.filament) return false;
      return (
        matches(filament) &&
        (query.reorder === undefined || needsReorder(stock) === (query.reorder === 'true'))
      );
    })
    .sort((a, b) => order.compare(a.filament, b.filament));
  let last: Filament | null = null;
  for (const stock of rows) {
    if (!follows(stock.filament)) continue;
    if (page.remaining === 0 && last !== null)
      return page.serialise(LIST, { in: 'table', stage: order.name, after: order.cursorKey(last) }, index);
    page.add(toStockRow(stock));
    last = stock.filament;
  }
  return page.serialise(LIST, null, index);
}

function afterCursor(cursor: string | undefined): (filament: Filament) => boolean {
  if (cursor === undefined) return () => true;
  const position = decodeCursor(LIST, cursor);
  if (position.in !== 'table' || position.stage !== order.name) throw badCursor();
  return order.afterCursor(position.after);
}
