/** A spool that is not on record yet, as a choice among those that are. */
import type { SingleInput } from '#shared/domain/commands.ts';
import type { Filament, Shop, Spool } from '#shared/domain/model.ts';
import { latestSpool, usualSpoolMg } from '#shared/domain/spools/usual-spool.ts';
import { formatId } from '#shared/domain/state/draft.ts';
import { spoolsOf } from './selectors.ts';

type Stock = Pick<Shop, 'spools' | 'filaments'>;
type Create = Extract<SingleInput, { type: 'spool.create' }>;

const PREFIX = '+';

/** The picker's value for a new spool of a filament that the person then describes. */
export const NEW_FILAMENT = '?';

/** The picker's value for a new spool of one of the shop's filaments. */
export const newSpoolOf = (filament: string): string => PREFIX + filament;

/** The filament that a picker's value asks for a new spool of. Undefined for any other value. */
export const filamentToAdd = ({ spools, filaments }: Stock, value: string): Filament | undefined =>
  value.startsWith(PREFIX) && !spools.has(value) ? filaments.get(value.slice(PREFIX.length)) : undefined;

/** The weights and price of a filament's next spool: those of the one it replaces, of its latest, or else its own. */
export function usualSpool({ spools, filaments }: Stock, filament: string, replaced?: Spool) {
  const models = replaced?.filament === filament ? [replaced] : spoolsOf(spools, filament);
  const model = latestSpool(models);
  return {
    totalMg: usualSpoolMg(models, filaments.get(filament)),
    emptyReelMg: model?.emptyReelMg ?? null,
    priceCents: model?.priceCents ?? null,
  };
}

/** Adds a full spool. */
export function addFullSpool(stock: Stock, filament: Create['filament'], replaced?: Spool): Create {
  const usual = usualSpool(stock, 'id' in filament ? filament.id : '', replaced);
  return { type: 'spool.create', filament, ...usual, remainingMg: usual.totalMg };
}

/**
 * A batch must name a new spool in order to load it. If another person takes the id first, the batch is
 * refused as a whole.
 */
function nextSpoolId({ spools }: Stock): string {
  let number = 1;
  while (spools.has(formatId('spools', number))) number += 1;
  return formatId('spools', number);
}

/** The id of the spool that a picker's value stands for, and the command that adds it first if it is new. */
export function resolveSpool(
  stock: Stock,
  value: string,
  replaced: string | null,
  product: Readonly<{ material: string; colour: string }>,
): Readonly<{ spool: string; add?: Create }> {
  const known = filamentToAdd(stock, value);
  if (!known && value !== NEW_FILAMENT) return { spool: value };
  const add = addFullSpool(stock, known ? { id: known.id } : { product }, stock.spools.get(replaced));
  const id = nextSpoolId(stock);
  return { spool: id, add: { ...add, id } };
}
