/** Spoolman's `/search`, which looks through spools, filaments and vendors at once. */
import { z } from 'zod';
import { colourHex } from '#shared/domain/filaments/matching.ts';
import type { Shop } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { colourDistance } from './colours.ts';
import { fieldsOf } from './extra-fields.ts';
import { parse } from './validation.ts';
import { type ResourceName, valueAt, type View } from './views.ts';

const between = (minimum: number, maximum: number) => z.coerce.number().min(minimum).max(maximum);
const Query = z.object({
  q: z.string().min(1).max(2_000),
  color_similarity_threshold: between(0, 100).default(20),
  limit: between(1, 100).int().default(20),
  allow_archived: z.stringbool().default(false),
  spools_per_filament: between(0, 10).int().default(0),
});
const MAX_TERMS = 8;

/** The fields searched in each resource, from the best match to the worst. Extra fields come last. */
const SEARCHED: Readonly<Record<ResourceName, readonly (readonly string[])[]>> = {
  spool: [['comment', 'location', 'lot_nr']],
  filament: [['name', 'material', 'article_number', 'comment'], ['vendor.name']],
  vendor: [['name', 'comment']],
};

/** A lower rank is better. */
type Match = Readonly<{ view: View; field: string; rank: number }>;
const byRank = (a: Match, b: Match) => a.rank - b.rank || a.view.id - b.view.id;

/** Every term must be in some field. A record is ranked by its worst term, and labelled with its best. */
function textMatches(
  shop: Shop,
  resource: ResourceName,
  views: readonly View[],
  terms: readonly string[],
): Match[] {
  const extras = fieldsOf(shop, resource)
    .filter(({ type }) => type === 'text' || type === 'choice')
    .map(({ key }) => `extra.${key}`);
  const tiers = [...SEARCHED[resource], extras];
  const bestFor = (view: View, term: string) =>
    tiers
      .flatMap((fields, tier) =>
        fields.flatMap((field) => {
          const position = String(valueAt(view, field) ?? '')
            .toLowerCase()
            .indexOf(term);
          return position < 0 ? [] : { view, field, rank: 2 * tier + Math.sign(position) };
        }),
      )
      .sort(byRank)
      .slice(0, 1);
  return views
    .flatMap((view) => {
      const found = terms.flatMap((term) => bestFor(view, term)).sort(byRank);
      const best = found[0];
      const worst = found[terms.length - 1];
      return best && worst ? { ...best, rank: worst.rank } : [];
    })
    .sort(byRank);
}

/** Reads `f00`, `#ff0000` or the one-word name of a colour. */
function colourIn(text: string): string | null {
  const digits = /^#?((?:[\da-f]{3}){1,2})$/.exec(text)?.[1];
  if (digits !== undefined) return digits.length === 3 ? digits.replace(/./g, '$&$&') : digits;
  return /^\p{L}+$/u.test(text) ? colourHex(text) : null;
}

/**
 * @param views each in the order of their ids
 * @throws InvalidRequest
 */
export function search(shop: Shop, views: Readonly<Record<ResourceName, readonly View[]>>, input: unknown) {
  const query = parse(Query, input, 'query');
  const text = query.q.trim().toLowerCase();
  const terms = distinct(text.match(/\S+/g) ?? []).slice(0, MAX_TERMS);
  const spools = views.spool.filter(({ archived }) => query.allow_archived || archived !== true);
  const colour = colourIn(text);
  const inColour = (
    colour === null
      ? []
      : views.filament.map((view) => ({ view, field: 'color', rank: colourDistance(colour, view) }))
  )
    .filter(({ rank }) => rank <= query.color_similarity_threshold)
    .sort(byRank);
  const withId = spools
    .filter(({ id }) => /^\d+$/.test(text) && id === Number(text))
    .map((view) => ({ view, field: 'id', rank: 0 }));

  const results = (resource: ResourceName, candidates: readonly View[], first: readonly Match[]) => {
    const found = new Set(first.map(({ view }) => view));
    const others = candidates.filter((view) => !found.has(view));
    return [...first, ...textMatches(shop, resource, others, terms)].slice(0, query.limit);
  };
  const spoolsOf = ({ id }: View) => {
    const all = spools.filter((spool) => valueAt(spool, 'filament.id') === id);
    return {
      spools: all.slice(0, query.spools_per_filament).map(({ id, remaining_weight, location, archived }) => ({
        id,
        remaining_weight,
        location,
        archived,
      })),
      spool_count: all.length,
    };
  };
  return {
    spools: results('spool', spools, withId).map(({ view, field }) => ({ spool: view, match_field: field })),
    filaments: results('filament', views.filament, inColour).map(({ view, field }) => ({
      filament: view,
      match_field: field,
      ...(query.spools_per_filament > 0 && spoolsOf(view)),
    })),
    vendors: results('vendor', views.vendor, []).map(({ view, field }) => ({
      vendor: view,
      match_field: field,
    })),
    is_color_query: colour !== null,
  };
}
