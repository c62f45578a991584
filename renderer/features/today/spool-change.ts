/** What the dialog for a spool change suggests. */
import { type Feed, runOutFeed } from '#shared/contract/run-out.ts';
import { colourDistance, colourMatches } from '#shared/domain/filaments/matching.ts';
import { familyOf } from '#shared/domain/filaments/materials.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';
import type { Filament, Printer, Shop } from '#shared/domain/model.ts';
import { printFilament } from '#shared/domain/printers/print-filament.ts';
import type { PrintFilament } from '#shared/domain/prints/schema.ts';
import { describedAs, likelySpools, reportedContent } from '#shared/domain/machines/slot-states.ts';
import { currentPrintId, isLoadedInTurn } from '#shared/domain/printers/spool-change.ts';
import { countedMg } from '#shared/domain/prints/usage.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { formatNumberInput } from '../../components/forms/format-input.ts';
import type { DecimalSeparator } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import type { LivePrinter } from '../../store/live/live-state.ts';
import { estimateUsedMg } from '../printers/progress-selectors.ts';
import { bestSpool, rankSpools, type Preferences, withFilaments } from './spool-ranking.ts';
import { filamentToAdd, NEW_FILAMENT, newSpoolOf } from '../filament/new-spool.ts';
import { filamentsInOrder } from '../filament/selectors.ts';
import { NO_RECORD } from './slot-choices.ts';

/** Whether the picker's choice has no record yet, so that the form has to ask for its material and colour. */
export const needsDescription = (spool: string | undefined) => spool === NO_RECORD || spool === NEW_FILAMENT;

const materialsOn = ({ print }: LivePrinter, { slot, from }: Feed) =>
  print?.materials.filter(
    (material) => material.spool === from || (material.spool === '' && material.slot === slot),
  ) ?? [];

/** The filament that the running print takes from the feed, if that is known. */
export function filamentFor(
  shop: Shop,
  printer: Printer,
  feed: Pick<Feed, 'slot' | 'from'>,
): PrintFilament | null {
  const print = shop.prints.get(currentPrintId(printer));
  return print ? printFilament(shop, print, feed) : null;
}

/** The shop's filament that a new spool should be of: the old spool's, or else the closest one that suits the print. */
function likeliestFilament(
  shop: Shop,
  from: string | null,
  printed: PrintFilament | null,
): Filament | undefined {
  const old = shop.filaments.get(shop.spools.get(from)?.filament);
  if (printed === null || (old && familyOf(old) === printed.material)) return old;
  const { colour } = printed;
  if (colour === null) return undefined;
  return filamentsInOrder(shop.filaments)
    .filter((filament) => !filament.retired && filamentSuits({ ...printed, colourRequired: true }, filament))
    .toSorted((a, b) => colourDistance(colour, a) - colourDistance(colour, b))[0];
}

function rankFor(
  shop: Shop,
  live: LivePrinter,
  feed: Feed,
  suggested: string | undefined,
  offersOld: boolean,
) {
  const { from, next, slot } = feed;
  const printed = filamentFor(shop, live.printer, feed);
  const like = likeliestFilament(shop, from, printed);
  const tray = live.printer.connection?.machine.trays.find((candidate) => candidate.slot === slot);
  const wanted = printed ?? reportedContent(tray);
  const isPlanned = (id: string) => id === next || isLoadedInTurn(live.print, id);
  const spools = withFilaments(shop).filter(({ spool }) =>
    spool.id === from ? offersOld : !spool.retired && (spool.printingMg === 0 || isPlanned(spool.id)),
  );
  const [likely] = tray && from === null ? likelySpools(tray, spools) : [];
  const preferences: Preferences = {
    first: [suggested, next, offersOld && from, likely?.spool.printer === null && likely.spool.id].flatMap(
      (id) => id || [],
    ),
    like,
    material: wanted?.material,
    colour: wanted?.colour,
    neededMg: sumBy(materialsOn(live, feed), 'weightMg') * (1 - (live.status?.progress ?? 0)),
  };
  return { preferences, printed, ranked: rankSpools(spools, preferences) };
}

/**
 * The picker's values for what can go into a slot, best first.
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
  const { preferences, printed, ranked } = rankFor(shop, live, feed, suggested, offersOld);
  const ids = ranked.map(({ spool }) => spool.id);
  const unrecorded = shop.spools.get(feed.from)?.printingMg ? [] : [NO_RECORD];
  // A new spool of the same filament is listed right after the spools that could be preselected.
  const sameFilament = preferences.like?.retired === false ? [newSpoolOf(preferences.like.id)] : [];
  if (printed && feed.from === null) sameFilament.push(...unrecorded);
  if (printed && !preferences.like) sameFilament.push(NEW_FILAMENT);
  const firstOther = ranked.findIndex((spool) => bestSpool([spool], preferences) === '');
  return distinct([
    ...ids.toSpliced(firstOther < 0 ? ids.length : firstOther, 0, ...sameFilament),
    ...unrecorded,
  ]);
}

/** The spool to suggest after a run-out, or an empty string. */
export function spareSpool(shop: Shop, live: LivePrinter): string {
  const { preferences, ranked } = rankFor(
    shop,
    live,
    runOutFeed(shop, live.printer, live.status),
    undefined,
    false,
  );
  return bestSpool(ranked, preferences);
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
  const mayKeepOld = !isEmpty && status?.state === 'paused' && (feed.isFresh || faults.includes('filament'));
  const nextColour = print?.materials.find(
    ({ byHand, spool }) => byHand && !print.spoolChanges.some(({ to }) => to === spool),
  );
  const { preferences, ranked } = rankFor(
    shop,
    live,
    feed,
    suggested ?? (isEmpty ? undefined : nextColour?.spool),
    mayKeepOld,
  );
  const job = shop.jobs.get(print?.job);
  const usedMg = materials.reduce((sum, material) => {
    if (material.next.length > 0) return sum + countedMg(material) + material.plannedMg;
    return print && job ? sum + estimateUsedMg(material, print, job, now) : sum;
  }, 0);
  return {
    spool:
      bestSpool(ranked, preferences) ||
      (isEmpty && preferences.like?.retired === false ? newSpoolOf(preferences.like.id) : ''),
    retire: isEmpty ? 'yes' : '',
    usedMg: formatNumberInput(usedMg, decimal, 1_000),
  };
}

type Mismatch = Readonly<{ kind: 'material' | 'colour'; has: string; wants: string }>;

/** How the form's spool differs from the filament that it would continue. Null if that is not known, or no print uses the feed. */
export function mismatchOf(
  shop: Shop,
  live: LivePrinter,
  feed: Feed,
  { spool = '', material = '', colour = '' }: Partial<Values>,
): Mismatch | null {
  const printed = filamentFor(shop, live.printer, feed);
  const described =
    needsDescription(spool) && material.trim() !== '' ? describedAs(material, colour) : undefined;
  const chosen =
    shop.filaments.get(shop.spools.get(spool)?.filament) ?? filamentToAdd(shop, spool) ?? described;
  if (!printed || !chosen || isLoadedInTurn(live.print, spool)) return null;
  if (familyOf(chosen) !== printed.material)
    return { kind: 'material', has: chosen.material, wants: printed.material };
  return printed.colour === null || chosen.colour.trim() === '' || colourMatches(printed.colour, chosen)
    ? null
    : { kind: 'colour', has: chosen.colour, wants: printed.colour };
}
