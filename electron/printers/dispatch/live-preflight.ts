/** Refuses a person's start at once if the printer's live status forbids it. `apply` cannot see that status. */
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import type { Shop } from '#shared/domain/model.ts';
import { acceptanceKey, isHard } from '#shared/domain/preflight/blockers.ts';
import { ShopFacts, jobPlateFor } from '#shared/domain/preflight/facts.ts';
import { preflight } from '#shared/domain/preflight/preflight.ts';
import { checkStart, choicesOf, startJob } from '#shared/domain/prints/start.ts';
import type { CommandResult } from '#shared/domain/results.ts';

/**
 * Returns the refusal, or null if the live status adds no blocker to those of the records. The records may lag on this
 * workstation, so their blockers are left to `apply`.
 */
export function checkLiveStart(
  shop: Shop,
  statuses: ReadonlyMap<string, PrinterStatus>,
  command: Readonly<{ type: string }>,
): CommandResult | null {
  const body = command.type === 'job.start' ? startJob.schema.safeParse(command).data : undefined;
  const job = body && shop.jobs.get(body.id);
  const printer = shop.printers.get(job?.printer ?? body?.printer);
  // A repeated request finds its own print running.
  if (!body || job?.completedAt !== null || !printer?.connection || printer.print !== null) return null;
  const options = { chosen: choicesOf(jobPlateFor(shop, job, printer), body) };
  const recorded = preflight(new ShopFacts(shop), job, printer, options).blockers.map(acceptanceKey);
  const live = preflight(new ShopFacts(shop, statuses), job, printer, options);
  // The attempt waits for a printer that is offline, as it is during a change of owner.
  const blockers = live.blockers.filter((blocker) => blocker.code !== 'offline' || isHard(blocker));
  if (blockers.every((blocker) => recorded.includes(acceptanceKey(blocker)))) return null;
  return checkStart(job, printer, { ...live, blockers }, body);
}
