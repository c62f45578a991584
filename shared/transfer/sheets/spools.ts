/** The spools sheet. Its import logic is in `spool-plan.ts`. */
import { filamentFields } from '../../domain/filaments/schema.ts';
import type { Shop, Spool } from '../../domain/model.ts';
import { spoolFields } from '../../domain/spools/schema.ts';
import { columnsFor, inIdOrder, type Sheet, withColumnsAfter } from './sheet.ts';
import { planSpool, type SpoolRow } from './spool-plan.ts';

const columns = withColumnsAfter(columnsFor(spoolFields), {
  filament: {
    maker: filamentFields.maker,
    material: filamentFields.material,
    // A "name" column holds the colour only in a list of filaments.
    colour: { ...filamentFields.colour, csv: ['Colour', 'color', 'colour name', 'color name'] },
  },
});

function rowOf(spool: Spool, { filaments }: Shop): SpoolRow {
  const { maker = '', material = '', colour = '' } = filaments.get(spool.filament) ?? {};
  return { ...spool, maker, material, colour };
}

/** The Reserved and Created columns are export-only. */
export const spoolSheet: Sheet = {
  table: 'spools',
  columns,
  requiredColumns: [['id'], ['filament'], ['material', 'colour']],
  rows: (shop) => inIdOrder(shop.spools).map((spool) => rowOf(spool, shop)),
  plan: planSpool,
};
