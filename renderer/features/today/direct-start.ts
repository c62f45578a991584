/**
 * The starts that a button can make in one click. Each names its job, so a change of plan cannot start another in its
 * place.
 */
import { useMemo } from 'react';
import type { NextJob } from '#shared/dispatch/schedule.ts';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import { shutdownOf } from '#shared/domain/machines/power.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { isHeldByFailures } from '#shared/domain/preflight/automatic.ts';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useForecastStatus } from '../dispatch/forecast-store.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { isReadyAfter } from '../dispatch/selectors.ts';
import { useQueueShop } from '../jobs/queue-store.ts';
import { planStart, type QueueShop } from '../jobs/start-plan.ts';

export type Start = Readonly<{
  name: string;
  command: Extract<SingleInput, { type: 'job.start' }>;
}>;

/** One command that does all of these or nothing. */
export function allOf(...steps: readonly (SingleInput | false | null | undefined)[]): CommandInput {
  const commands = steps.flatMap((step) => step || []);
  const [only, another] = commands;
  return only && !another ? only : { type: 'batch', commands };
}

/** Starts a job by hand once the plate is clear. Null if there is anything for a person to load, accept or release first. */
export function directStart(
  shop: QueueShop,
  printerId: string,
  jobId: string | null | undefined,
): Start | null {
  const job = shop.jobs.get(jobId);
  const printer = shop.printers.get(printerId);
  if (!job || !printer || job.completedAt !== null || waitingCopies(job) === 0) return null;
  if (isHeldByFailures(printer, settingsOf(shop)) || (job.printer ?? printerId) !== printerId) return null;
  const plan = planStart(shop, job, { printer: printerId });
  if (!plan?.canStart) return null;
  const { command, warnings, loads, mapping } = plan.shown;
  const needsReview = warnings.length > 0 || loads > 0 || mapping.some(({ byHand }) => byHand);
  return command.type === 'job.start' && !needsReview ? { name: viewJob(shop, job).name, command } : null;
}

export function useDirectStart(printer: string, job: string | null | undefined): Start | null {
  const shop = useQueueShop(({ tables }) => (job ? tables : null));
  return useMemo(() => shop && directStart(shop, printer, job), [shop, job, printer]);
}

/** The start that the plan has ready for a printer. One that is switched off is left to auto-start, which wakes it first. */
export function plannedStart(shop: Shop, printer: Printer, next: NextJob | undefined): Start | null {
  const job = shop.jobs.get(next?.job);
  if (!next?.decision || !job || job.held || waitingCopies(job) === 0 || shutdownOf(printer)) return null;
  return {
    name: viewJob(shop, job).name,
    command: { type: 'job.start', id: job.id, printer: printer.id, decision: next.decision },
  };
}

export type Loaded = Readonly<{ slot: number; spool: string | undefined }>;

/** Whether loading this one spool completes a planned change. Otherwise, the start of the planned job would be refused. */
export const isWholeChange = (planned: readonly Loaded[], { slot, spool }: Loaded): boolean =>
  planned.every((load) => load.slot === slot && load.spool === spool);

/**
 * What an automatic printer starts as soon as its plate is confirmed, or null if that is not certain. Undefined until
 * the plan has caught up with the end of its print.
 */
export function usePlannedStart(printer: string): Start | null | undefined {
  const plan = useAgenda(({ next, printers, delay }) =>
    printers.get(printer)?.code === 'busy' ? null : { next: delay ? undefined : next.get(printer) },
  );
  const lacksSteps = useForecastStatus((status) => status.lacksSteps);
  return useLivePrinter(printer, (live, tables) => {
    if (lacksSteps || !isReadyAfter('clear', live, tables)) return null;
    return plan === null ? undefined : plannedStart(tables, live.printer, plan.next);
  });
}

/** The next job of a printer that is started by hand. */
export function useStartByHand(printer: string): Start | null {
  const isByHand = useLivePrinter(printer, (live) => !isAutomatic(live.printer));
  const next = useAgenda((agenda) => agenda.next.get(printer));
  return useDirectStart(printer, isByHand && next?.chosen.length === 0 ? next.job : null);
}
