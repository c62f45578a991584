/** `GET /api/v2/queue` lists jobs with copies left to print, their suitable printers and any blockers. */
import { z } from 'zod';
import { MappedMaterial, Reason, toReason } from '#shared/contract/preflight.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import type { Statuses } from '#shared/domain/preflight/facts.ts';
import type { Shop } from '#shared/domain/model.ts';
import { type JobSuggestions, waitingJobs } from '#shared/domain/preflight/suggest.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { badCursor, decodeCursor, Page } from './pagination/page.ts';
import { DEFAULT_PAGE_SIZE, type ListQuery, PAGING } from './pagination/list.ts';
import { queue as order } from './pagination/order.ts';
import { translatorFor } from './errors.ts';
import { Shortfall } from './stock.ts';
import type { Agenda } from '#shared/dispatch/agenda.ts';
import { plannedPlaces } from '#shared/dispatch/planned-places.ts';

const LIST = 'queue';

const Reasons = z.array(Reason);
export const WaitingJob = z
  .object({
    job: z.string(),
    held: z.boolean(),
    waits: Reasons.meta({
      description:
        'Why the job cannot start, or that its filament is not known to be loaded. Empty if it is ready for the first printer listed.',
    }),
    shortfalls: z
      .array(Shortfall)
      .readonly()
      .meta({ description: 'Filament missing for all waiting copies.' }),
    printers: z.array(
      z.object({
        printer: z.string(),
        spool: z
          .string()
          .nullable()
          .meta({ description: 'The spool for the first material, or null if none is suitable.' }),
        spools: z.array(MappedMaterial).readonly(),
        changes: z.int().meta({ description: 'Number of spools to load first.' }),
        obstacles: Reasons.meta({ description: 'What blocks the job on this printer.' }),
        manual: Reasons.meta({ description: 'What prevents only an automatic start.' }),
      }),
    ),
  })
  .meta({ id: 'WaitingJob' });

function toWaitingJob(
  translator: Translator,
  { job, held, places, reasons, shortfalls }: JobSuggestions,
): z.input<typeof WaitingJob> {
  const explain = (blockers: readonly Blocker[]) => blockers.map((blocker) => toReason(translator, blocker));
  const printers = places.map(({ printer, spool, spools, changes, obstacles, manual }) => ({
    printer,
    spool,
    spools,
    changes,
    obstacles: explain(obstacles),
    manual: explain(manual),
  }));
  const unknown = places[0]?.manual.filter(({ code }) => code === 'unlinked') ?? [];
  return { job, held, waits: explain(reasons.length > 0 ? reasons : unknown), shortfalls, printers };
}

export const QueueQuery = z.strictObject({
  ...PAGING,
  printers: z.enum(['all', 'best']).optional().meta({
    description: '`best` lists only the first printer of each job, which is much faster in a large shop.',
  }),
});
type PageQuery = ListQuery & Pick<z.output<typeof QueueQuery>, 'printers'>;

/**
 * Returns one page as JSON, consistent even if building it takes several turns.
 * @throws HttpError 400 for an invalid cursor
 */
export const readQueue = (
  shop: Shop,
  index: number,
  query: PageQuery,
  statuses?: Statuses,
  agenda?: Agenda,
): Promise<string> => runInSlices(queueSteps(shop, index, query, statuses, agenda));

function* queueSteps(
  shop: Shop,
  index: number,
  { limit, cursor, printers }: PageQuery,
  statuses?: Statuses,
  agenda?: Agenda,
): Generator<undefined, string> {
  const place = cursor === undefined ? null : decodeCursor(LIST, cursor);
  if (place !== null && (place.in !== 'table' || place.stage !== order.name)) throw badCursor();
  const follows = place === null ? () => true : order.afterCursor(place.after);
  const jobs = new Map([...shop.jobs].filter(([, job]) => order.includes(job)));
  const page = new Page(limit ?? DEFAULT_PAGE_SIZE);
  const translator = translatorFor(shop);
  let lastKey: unknown;
  // The iterator captures its state on the first step, so later changes do not affect it.
  for (const waiting of waitingJobs(shop, statuses, {
    includes: follows,
    isBestOnly: printers === 'best',
    planned: agenda && plannedPlaces(agenda.next),
  })) {
    yield;
    const job = jobs.get(waiting.job);
    if (job === undefined) continue;
    if (page.remaining === 0)
      return page.serialise(LIST, { in: 'table', stage: order.name, after: lastKey }, index);
    page.add(toWaitingJob(translator, waiting));
    lastKey = order.cursorKey(job);
  }
  return page.serialise(LIST, null, index);
}
