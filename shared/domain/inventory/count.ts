/** Corrects a part's stock to what a person has counted. */
import { z } from 'zod';
import { ChoiceInput } from '../catalogue/choices.ts';
import { inColours, wantedBy } from '../catalogue/colours.ts';
import { isHex } from '../filaments/matching.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { checkShareable } from '../parts/handlers.ts';
import { getPart, libraryOf } from '../parts/plates.ts';
import { coloursOf, isScrappedVersion, type MadeOf, type Part, type PartChoice } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, negated, sameAs, type Stock, withEntries } from '../parts/stock.ts';
import { StockCount } from '../quantities.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { withdrawStock } from './booking.ts';
import { allocatedParts } from './levels.ts';
import { addStock, MadeOfInput, restock, usableIn } from './stock.ts';

const Count = ById.extend({
  stock: StockCount,
  includesAllocated: z.boolean().default(false).meta({
    description:
      "`stock` includes the parts that are set aside for orders, as a bought part's always does. If too few are left, the least urgent orders lose theirs.",
  }),
  ...ChoiceInput.pick({ material: true, colour: true, colours: true }).shape,
  madeOf: MadeOfInput.optional().meta({
    description: "Instead of `material` and `colour`: identifies one entry of the part's stock exactly.",
  }),
});

const allocatedOf = (draft: Draft, { id }: Part): Stock =>
  allocatedParts(draft.find('orders', byPart(id))).get(id) ?? [];

/**
 * Returns a filter for the parts that the count covers, and the material and colour for any parts that the
 * count adds.
 * @param recorded the parts that the count is compared with
 */
function countedIn(
  draft: Draft,
  part: Part,
  recorded: Stock,
  body: z.output<typeof Count>,
): [Filter, MadeOf] {
  if (body.madeOf) return [sameAs(body.madeOf), body.madeOf];
  const plain = {
    part: part.id,
    fileId: null,
    plateIndex: null,
    material: body.material ?? null,
    colour: null,
  };
  const [choice = plain] = inColours<PartChoice>(libraryOf(draft), [plain], coloursOf(body));
  const made = madeOf(wantedBy(libraryOf(draft), choice, false));
  const filter = usableIn(draft, choice, false);
  // If the plate knows its colour only as #000000, additional parts join the stock that is called Black.
  const similar = made.colours.some((colour) => isHex(colour.colour)) ? recorded.find(filter) : undefined;
  return [filter, recorded.find(sameAs(made)) ?? similar ?? made];
}

export const countPart = command(
  {
    permission: 'jobs.manage',
    summary:
      'Set how many of a part are in stock in a material and colour. By default, leave out those that are set aside for orders.',
    sets: ['parts.stock'],
  },
  Count,
  (draft, body, meta) => {
    const part = getPart(draft, body.id);
    if (part === undefined) return notFound('parts', body.id);
    const refusal = isScrappedVersion(part)
      ? refuse({ code: 'notForStock', params: { name: part.name } })
      : checkShareable(part);
    if (refusal !== null) return refusal;
    if (part.bought) return edit(draft, 'parts', part.id, { bought: { ...part.bought, stock: body.stock } });
    const allocated = body.includesAllocated ? allocatedOf(draft, part) : [];
    const recorded = withEntries(part.stock, allocated);
    const [filter, made] = countedIn(draft, part, recorded, body);
    const quantity = body.stock - countOf(recorded, filter);
    if (quantity > 0) addStock(draft, part.id, [{ ...made, quantity }]);
    else withdrawStock(draft, part.id, -quantity, filter);
    const lost = withEntries(allocated, negated(allocatedOf(draft, part)));
    if (lost.length > 0) edit(draft, 'parts', part.id, { missing: withEntries(part.missing, lost) });
    restock(draft, part.id, meta);
    return accept(part.id);
  },
);
