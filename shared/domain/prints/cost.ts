/** What one print took and cost. Reports and orders add these up. */
import { HOUR_MS } from '../../lib/time.ts';
import type { Job, Print } from '../model.ts';
import { durationByClock, printingSince } from './duration.ts';
import { centsPerKgFor, type Prices, rateFor } from './first-prices.ts';
import { MG_PER_KG } from './prices.ts';

/** Epoch milliseconds. */
type Span = Readonly<{ start: number; end: number }>;

const WATTS_PER_MEGAWATT = 1e6;

/**
 * When the printer was working. If the printer or a person gives a longer duration than PrintRaft saw, the
 * span begins earlier.
 */
export function printingSpan(print: Print, job: Job | undefined, now: number): Span {
  const until = print.endedAt ?? now;
  const ms = (print.duration ?? durationByClock(print, job, until)).seconds * 1_000;
  const start = Math.min(printingSince(print), until - ms);
  return { start, end: start + ms };
}

/**
 * An amount times its price, in fractional cents. The result is `complete` if the price is 0, or if the
 * amount is known and is either priced or 0.
 */
function costOf(amount: number, isGuess: boolean, price: number | null) {
  const complete = price === 0 || (!isGuess && (price !== null || amount === 0));
  return { cents: amount * (price ?? 0), complete };
}

/** Prices an ended print at the rates of its time. Measured energy replaces the printer's average power. */
export function measure(shop: Prices, print: Print, { start, end }: Span) {
  const hours = (end - start) / HOUR_MS;
  const isGuess = print.duration?.source === 'unknown';
  const watts = rateFor(shop, print, 'powerWatts');
  const centsPerMwh = rateFor(shop, print, 'electricityCentsPerMwh');
  const isFree = watts === 0 || centsPerMwh === 0;
  const energyRate =
    watts === null || centsPerMwh === null ? null : (watts * centsPerMwh) / WATTS_PER_MEGAWATT;
  const materials = print.usage.map((figure) =>
    costOf(figure.usedMg / MG_PER_KG, figure.source === 'unknown', centsPerKgFor(shop, print, figure)),
  );
  return {
    print,
    ms: end - start,
    materials: materials.length > 0 ? materials : [costOf(0, true, null)],
    machine: costOf(hours, isGuess, rateFor(shop, print, 'hourlyRateCents')),
    energy:
      print.energyWh === null
        ? costOf(hours, isGuess, isFree ? 0 : energyRate)
        : costOf(print.energyWh / WATTS_PER_MEGAWATT, false, centsPerMwh),
  };
}
