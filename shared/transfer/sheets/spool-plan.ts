/**
 * Plans the commands that make a spool match its row. The filament is given by id, or by maker, material and
 * colour. The filament and total weight cannot be changed. A retired spool's printer and slot are ignored, so
 * users can set `Retired` without clearing other cells.
 */
import { MaterialName } from '../../domain/filaments/schema.ts';
import type { Filament, Spool, State } from '../../domain/model.ts';
import { sameText } from '../../domain/text.ts';
import { said } from '../../contract/file-flaws.ts';
import { productName } from '../../contract/words.ts';
import { edited } from './edited.ts';
import type { Ask, Fields, Flaw, RowPlan } from './sheet.ts';

/** A spool with its filament's maker, material and colour. */
export type SpoolRow = Spool & Pick<Filament, 'maker' | 'material' | 'colour'>;

type Given = Partial<SpoolRow>;

export function planSpool(given: Fields, shop: State): RowPlan {
  const row = given as Given;
  const spool = row.id === undefined ? undefined : shop.spools.get(row.id);
  return spool === undefined ? planNew(row, shop) : planKnown(row, spool, shop);
}

/** Checks that the row's maker, material and colour match its filament id. */
function productFlaws({ maker, material, colour }: Given, filament: Filament): readonly Flaw[] {
  const says = (field: string): Flaw => ({
    field,
    ...said('otherProduct', { filament: filament.id, product: productName(filament) }),
  });
  if (maker !== undefined && !sameText(maker, filament.maker)) return [says('maker')];
  if (material !== undefined && MaterialName.safeParse(material).data !== filament.material)
    return [says('material')];
  return colour !== undefined && !sameText(colour, filament.colour) ? [says('colour')] : [];
}

type Place = Readonly<{ printer: string | null; slot: number | null; location: string }>;

/** The spool's target position, or null if the row does not specify one. */
function placeOf(row: Given, spool: Spool | null, flaws: Flaw[]): Place | null {
  const { printer = spool?.printer ?? null, slot = null } = row;
  if (row.retired === true) {
    const location = row.location ?? '';
    return location === '' || location === spool?.location ? null : { printer: null, slot: null, location };
  }
  if (row.printer === undefined && row.slot === undefined && row.location === undefined) return null;
  if (printer === null) {
    if (slot !== null) flaws.push({ field: 'slot', ...said('slotAlone') });
    return { printer, slot: null, location: row.location ?? spool?.location ?? '' };
  }
  if ((row.location ?? '') !== '') flaws.push({ field: 'location', ...said('inPrinter', { printer }) });
  const stays = printer === spool?.printer ? spool.slot : 1;
  return { printer, slot: slot ?? stays, location: '' };
}

function weightFlaw({ remainingMg }: Given, totalMg: number | undefined): readonly Flaw[] {
  if (remainingMg === undefined || totalMg === undefined || remainingMg <= totalMg) return [];
  return [{ field: 'remainingMg', ...said('moreThanTotal') }];
}

function planNew(row: Given, { filaments }: State): RowPlan {
  const { maker, material, colour, retired = false } = row;
  const named = row.filament === undefined ? undefined : filaments.get(row.filament);
  const totalMg = row.totalMg ?? named?.netMg ?? undefined;
  const flaws: Flaw[] = [...(named ? productFlaws(row, named) : []), ...weightFlaw(row, totalMg)];
  if (row.filament === undefined)
    for (const field of ['material', 'colour'] as const)
      if (row[field] === undefined) flaws.push({ field, ...said('missing') });
  const place = placeOf(row, null, flaws);
  // Creating a spool needs an active filament. For a retired spool, restore its retired filament temporarily.
  const bracket = retired && named?.retired === true;
  const create: Ask = {
    ...row,
    type: 'spool.create',
    filament: row.filament === undefined ? { product: { maker, material, colour } } : { id: row.filament },
    totalMg,
    remainingMg: row.remainingMg ?? totalMg,
    location: place?.location ?? row.location,
  };
  return {
    flaws,
    before: bracket ? [{ type: 'filament.restore', id: named.id }] : [],
    create,
    after: (id) => [
      ...(retired ? [{ type: 'spool.retire', id } as const] : []),
      ...(bracket ? [{ type: 'filament.retire', id: named.id } as const] : []),
    ],
    last: (id) => (place === null || place.printer === null ? [] : [{ ...place, type: 'spool.move', id }]),
  };
}

function planKnown(row: Given, spool: Spool, { filaments }: State): RowPlan {
  const filament = filaments.get(spool.filament);
  const edit = edited('spool.edit', row, spool);
  const flaws: Flaw[] = [...edit.flaws, ...weightFlaw(row, spool.totalMg)];
  if (row.filament !== undefined && row.filament !== spool.filament)
    flaws.push({ field: 'filament', ...said('filamentStays', { filament: spool.filament }) });
  else if (filament !== undefined) flaws.push(...productFlaws(row, filament));
  if (row.totalMg !== undefined && row.totalMg !== spool.totalMg)
    flaws.push({ field: 'totalMg', ...said('totalStays') });
  const { remainingMg, retired } = row;
  const place = placeOf(row, spool, flaws);
  const moves =
    place !== null &&
    (place.printer !== spool.printer || place.slot !== spool.slot || place.location !== spool.location);
  // Unload all spools before loading any, so that they can swap slots. A printing spool can only change slots
  // within its printer, so it stays loaded until then.
  const outFirst = moves && (place.printer === null || (spool.printer !== null && spool.printingMg === 0));
  return {
    flaws,
    create: null,
    after: (id) => {
      const asks: Ask[] = [];
      if (retired === false && spool.retired) asks.push({ type: 'spool.restore', id });
      asks.push(...edit.asks);
      if (remainingMg !== undefined && remainingMg !== spool.remainingMg)
        asks.push({ type: 'spool.weigh', id, remainingMg });
      if (outFirst) asks.push({ type: 'spool.move', id, location: place.location });
      if (retired === true && !spool.retired) asks.push({ type: 'spool.retire', id });
      return asks;
    },
    last: (id) => (moves && place.printer !== null ? [{ ...place, type: 'spool.move', id }] : []),
  };
}
