/** What the dialog for a spool change suggests. */
import { type Feed, runOutFeed } from '#shared/contract/run-out.ts';
import { colourMatches } from '#shared/domain/filaments/matching.ts';
import { familyOf } from '#shared/domain/filaments/materials.ts';
import type { Shop } from '#shared/domain/model.ts';
import { likelySpools, reportedContent } from '#shared/domain/machines/slot-states.ts';
import { currentPrintId, isInTurn } from '#shared/domain/printers/spool-change.ts';
import { countedMg } from '#shared/domain/prints/usage.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { formatNumberInput } from '../../components/forms/format-input.ts';
import type { DecimalSeparator } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import type { LivePrinter } from '../../store/live/live-state.ts';
import { estimateUsedMg } from '../printers/progress-selectors.ts';
import { bestSpool, rankSpools, type Wish, withFilaments } from './spool-ranking.ts';
import { filamentToAdd, NEW_FILAMENT, newSpoolOf } from '../filament/new-spool.ts';

const materialsOn = ({ print }: LivePrinter, { slot, from }: Feed) =>
  print?.materials.filter((one) => one.spool === from || (one.spool === '' && one.slot === slot)) ?? [];

function rank(shop: Shop, live: LivePrinter, feed: Feed, suggested: string | undefined, offersOld: boolean) {
  const { from, next, slot } = feed;
  const materials = materialsOn(live, feed);
  const like = shop.filaments.get(shop.spools.get(from)?.filament);
  const tray = live.printer.connection?.machine.trays.find((one) => one.slot === slot);
  const wanted =
    reportedContent(tray) ??
    shop.jobs.get(live.print?.job)?.materials.find(({ tool }) => tool === materials[0]?.tool);
  const isPlanned = (id: string) => id === next || isInTurn(live.print, id);
  const spools = withFilaments(shop).filter(({ spool }) =>
    spool.id === from ? offersOld : !spool.retired && (spool.printingMg === 0 || isPlanned(spool.id)),
  );
  const [likely] = tray && !like ? likelySpools(tray, spools) : [];
  const wish: Wish = {
    first: [suggested, next, offersOld && from, likely?.spool.printer === null && likely.spool.id].flatMap(
      (id) => id || [],
    ),
    like,
    material: wanted?.material,
    colour: wanted?.colour,
    neededMg: sumBy(materials, 'weightMg') * (1 - (live.status?.progress ?? 0)),
  };
  return { wish, ranked: rankSpools(spools, wish) };
}

/**
 * The picker's values for the spools that can go into a slot, best first.
 * @param keepsOld the old spool is not empty. During a pause it is offered too, since its filament may only have broken.
 */
export function replacementsFor(
  shop: Shop,
  live: LivePrinter,
  feed: Feed,
  suggested: string | undefined,
  keepsOld: boolean,
): string[] {
  const offersOld = keepsOld && live.status?.state === 'paused';
  const { wish, ranked } = rank(shop, live, feed, suggested, offersOld);
  const ids = ranked.map(({ spool }) => spool.id);
  if (!wish.like || wish.like.retired) return ids;
  // A new spool like the old one is likelier than any but those that would be chosen for the person.
  const others = ranked.findIndex((one) => bestSpool([one], wish) === '');
  return ids.toSpliced(others < 0 ? ids.length : others, 0, newSpoolOf(wish.like.id));
}

/** The spool to suggest after a run-out, or an empty string. */
export function spareSpool(shop: Shop, live: LivePrinter): string {
  const { wish, ranked } = rank(shop, live, runOutFeed(shop, live.printer, live.status), undefined, false);
  return bestSpool(ranked, wish);
}

type Context = Readonly<{ suggested: string | undefined; now: number; decimal: DecimalSeparator }>;

/** The form's values for one feed. */
export function changeValues(
  shop: Shop,
  live: LivePrinter,
  feed: Feed,
  { suggested, now, decimal }: Context,
): Values {
  const { print, printer, status } = live;
  const faults = status?.faults.filter(({ past }) => !past).map(({ kind }) => kind) ?? [];
  const materials = materialsOn(live, feed);
  const isPlanned = materials.some(({ next }) => next.length > 0);
  const hasRunOut =
    currentPrintId(printer) !== null && !feed.isFresh && (faults.includes('runout') || isPlanned);
  const isEmpty = feed.from !== null && (hasRunOut || shop.spools.get(feed.from)?.remainingMg === 0);
  const isRefed = !isEmpty && status?.state === 'paused' && (feed.isFresh || faults.includes('filament'));
  const nextColour = print?.materials.find(
    ({ byHand, spool }) => byHand && !print.spoolChanges.some(({ to }) => to === spool),
  );
  const { wish, ranked } = rank(
    shop,
    live,
    feed,
    suggested ?? (isEmpty ? undefined : nextColour?.spool),
    isRefed,
  );
  const job = shop.jobs.get(print?.job);
  const usedMg = materials.reduce((sum, material) => {
    if (material.next.length > 0) return sum + countedMg(material) + material.plannedMg;
    return print && job ? sum + estimateUsedMg(material, print, job, now) : sum;
  }, 0);
  return {
    spool:
      bestSpool(ranked, wish) || (isEmpty && wish.like?.retired === false ? newSpoolOf(wish.like.id) : ''),
    retire: isEmpty ? 'yes' : '',
    usedMg: formatNumberInput(usedMg, decimal, 1_000),
  };
}

type Mismatch = Readonly<{ kind: 'material' | 'colour'; has: string; wants: string }>;

/** How the form's spool differs from the filament that it would continue. Null if no print uses the feed. */
export function mismatchOf(
  shop: Shop,
  live: LivePrinter,
  feed: Feed,
  { spool = '', material = '', colour = '' }: Partial<Values>,
): Mismatch | null {
  const filamentOf = (id: string | null) => shop.filaments.get(shop.spools.get(id)?.filament);
  const old = filamentOf(feed.from);
  const isDescribed = spool === NEW_FILAMENT && material.trim() !== '' && colour.trim() !== '';
  const described =
    old && isDescribed ? { ...old, id: '', maker: '', material, colour, hex: null } : undefined;
  const chosen = filamentOf(spool) ?? filamentToAdd(shop, spool) ?? described;
  const isUsed = live.print ? materialsOn(live, feed).length > 0 : currentPrintId(live.printer) !== null;
  if (!old || !chosen || !isUsed || old.id === chosen.id || isInTurn(live.print, spool)) return null;
  if (familyOf(old) !== familyOf(chosen))
    return { kind: 'material', has: chosen.material, wants: old.material };
  return colourMatches(old.colour, chosen) ? null : { kind: 'colour', has: chosen.colour, wants: old.colour };
}
