/** Which idle printer models an order cannot use, and when it would finish if its parts were sliced for them. */
import type { MissingPlates } from '../contract/orders.ts';
import { isGenericModel } from '../domain/machines/models.ts';
import type { Job, LibraryFile, Printer } from '../domain/model.ts';
import type { Order } from '../domain/orders/schema.ts';
import { platesOf } from '../domain/parts/plates.ts';
import { needsSlicing } from '../domain/preflight/blockers.ts';
import { ShopFacts } from '../domain/preflight/facts.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { distinctBy } from '../lib/arrays.ts';
import { DAY_MS } from '../lib/time.ts';
import { isInService } from './availability.ts';
import type { Forecast } from './forecast.ts';
import { simulate } from './simulation.ts';
import type { TimelineEntry } from './schedule.ts';
import type { PlanInput, Records } from './model.ts';
import { awaitedJobs, type OrderOutlook, orderOutlook } from './order-outlook.ts';

/** For an order without an expected finish, a printer counts as idle if it runs out of work this soon. */
const IDLE_WITHIN_MS = 7 * DAY_MS;

/** Whether it is worth running `missingPlates`, which costs a second forecast, for a saved order. */
export const needsAdvice = (outlook: OrderOutlook | null): boolean =>
  outlook !== null && (outlook.late || outlook.obstacle?.code === 'blocked');

/**
 * Repeats the forecast as if the order's parts were also sliced for the printers that stand idle before it is done. Only
 * the models that would then print them are named, those with the most prints first.
 * @param baseline the forecast for `input`
 * @returns null unless the order would finish sooner
 */
export function* missingPlates(
  input: PlanInput,
  order: Order,
  baseline: Pick<Forecast, 'jobs' | 'timelines'>,
): Generator<undefined, MissingPlates | null> {
  const { shop, now } = input;
  const before = orderOutlook(shop, order, { ...baseline, now })?.finishAt ?? null;
  const idle = [...shop.printers.values()].filter(
    (printer) =>
      busyUntil(baseline.timelines.get(printer.id) ?? [], now) < (before ?? now + IDLE_WITHIN_MS) &&
      !printer.retired &&
      !isGenericModel(printer.model) &&
      isInService(input, printer),
  );
  const facts = new ShopFacts(shop);
  const unsliced = awaitedJobs(shop, order).flatMap((job) =>
    idle.flatMap((printer) =>
      facts.compatibility(job, printer).blockers.some(needsSlicing) ? { job, printer } : [],
    ),
  );
  if (unsliced.length === 0) return null;

  const { jobs, timelines } = yield* simulate({ ...input, shop: withPlates(shop, unsliced) });
  const expectedAt = orderOutlook(shop, order, { jobs, now })?.finishAt ?? Infinity;
  // Each pair of job and printer appears once for each print that the new forecast gives it.
  const used = unsliced.flatMap((pair) =>
    (timelines.get(pair.printer.id) ?? []).filter(({ job }) => job === pair.job.id).map(() => pair),
  );
  if (expectedAt >= (before ?? Infinity) || used.length === 0) return null;
  const parts = used.map(({ job }) => ({ id: job.part ?? '', name: viewJob(shop, job).name }));
  const byModel = [...Map.groupBy(used, ({ printer }) => modelOf(printer))];
  const models = byModel.sort(([, a], [, b]) => b.length - a.length).map(([model]) => model);
  return { models, parts: distinctBy(parts, ({ id }) => id), expectedAt };
}

/** When a printer's planned work would end, if the idle time before each spool change were left out. */
const busyUntil = (timeline: readonly TimelineEntry[], now: number) =>
  timeline.reduce(
    (at, { startAt, endAt, loads }, position) =>
      at + endAt - (loads.length > 0 ? startAt : (timeline[position - 1]?.endAt ?? now)),
    now,
  );

/**
 * Pretends that each part is also sliced for each printer's model, by copying its plates. The copies keep
 * their quantity, time, nozzle and size.
 */
function withPlates(shop: Records, unsliced: readonly Readonly<{ job: Job; printer: Printer }>[]): Records {
  const files = new Map(shop.files);
  const parts = new Map(shop.parts);
  for (const { job, printer } of distinctBy(
    unsliced,
    (pair) => `${pair.job.part} ${modelOf(pair.printer)}`,
  )) {
    const id = job.part;
    if (id === null) continue;
    const part = parts.get(id);
    const copies = platesOf(shop, shop.parts.get(id)).map((plate) => {
      const file = slicedFor(plate.file, printer);
      files.set(file.id, file);
      return { ...plate, fileId: file.id };
    });
    if (part) parts.set(id, { ...part, plates: [...part.plates, ...copies] });
  }
  return { ...shop, files, parts };
}

export const modelOf = ({ maker, model }: Printer) => `${maker} ${model}`;

const slicedFor = (file: LibraryFile, printer: Printer): LibraryFile => ({
  ...file,
  id: `${file.id} ${modelOf(printer)}`,
  printerModel: modelOf(printer),
  format: printer.connection?.traits.formats[0] ?? file.format,
  plates: file.plates.map(({ plateType, changer, ...plate }) => plate),
});
