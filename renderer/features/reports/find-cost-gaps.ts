import type { Job, Shop } from '#shared/domain/model.ts';
import { centsPerKgFor, rateFor } from '#shared/domain/prints/first-prices.ts';
import { meanCentsPerKg, spoolsFor } from '#shared/domain/prints/job-cost.ts';
import { ratesOf } from '#shared/domain/prints/prices.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { Rates } from '#shared/domain/prints/usage-schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';

/**
 * What keeps the cost from being complete, for the ended prints of `ids` and for the copies to come of `open`.
 * @param open may be those of an order that has not been saved
 * @param printer whose rates apply, if a job names none
 */
export function findCostGaps(shop: Shop, ids: readonly string[], open: readonly Job[], printer?: string) {
  const ended = [...shop.prints.values()].filter(
    ({ job, endedAt }) => endedAt !== null && job !== null && ids.includes(job),
  );
  const needed = open
    .flatMap(({ materials }) => materials)
    .filter((entry) => meanCentsPerKg(shop, entry) === null);
  const used = ended.flatMap((print) =>
    print.usage.filter((figure) => figure.usedMg > 0 && centsPerKgFor(shop, print, figure) === null),
  );
  const spools = [
    ...needed.flatMap((entry) => spoolsFor(shop, entry).slice(0, 1)),
    ...used.flatMap(({ spool }) => shop.spools.get(spool) ?? []),
  ];
  const rates = open.map((job) => ratesOf(shop.printers.get(job.printer ?? printer), settingsOf(shop)));
  const allRates = (name: keyof Rates) => [
    ...rates.map((printerRates) => printerRates[name]),
    ...ended.map((print) => rateFor(shop, print, name)),
  ];
  const isFree = (name: keyof Rates) => allRates(name).every((rate) => rate === 0);
  const isPowerFree = isFree('powerWatts') || isFree('electricityCentsPerMwh');
  return {
    /** The ids of the filaments without a price. */
    filaments: distinct(spools.map(({ filament }) => filament)),
    rates: Rates.keyof().options.filter(
      (name) => allRates(name).includes(null) && (name === 'hourlyRateCents' || !isPowerFree),
    ),
    /** A material that no spool on record could give a price to. */
    unstocked: needed.find((entry) => spoolsFor(shop, entry).length === 0),
    /** A job without a print time. */
    untimed: open.find((job) => ids.includes(job.id) && viewJob(shop, job).estimateSeconds === null)?.id,
    /** A print whose spool, amount or time is not known. */
    unmeasured: ended.find(
      ({ usage, duration }) =>
        duration?.source === 'unknown' ||
        usage.some((figure) => figure.source === 'unknown' || (figure.spool === null && figure.usedMg > 0)),
    )?.id,
  };
}
