/** `GET /api/v2/jobs/:id/preflight` says what a start would do on each printer. */
import { dispatchHalt, plausibleTime } from '#shared/contract/health-messages.ts';
import { type JobPreflight, toReason } from '#shared/contract/preflight.ts';
import { formatWait } from '#shared/dispatch/messages.ts';
import { shopWait } from '#shared/dispatch/planner.ts';
import { printerWait, type Wait } from '#shared/dispatch/waits.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { jobBlock } from '#shared/domain/preflight/automatic.ts';
import type { Job, Shop } from '#shared/domain/model.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { ShopFacts, type Statuses, jobPlateFor } from '#shared/domain/preflight/facts.ts';
import { jobBlockers } from '#shared/domain/preflight/job-blockers.ts';
import { preflight } from '#shared/domain/preflight/preflight.ts';
import { checkStart, choicesOf, startJob } from '#shared/domain/prints/start.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { inIdOrder } from '#shared/domain/text.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { translatorFor } from './errors.ts';

export function readPreflight(workstation: Workstation, job: Job): JobPreflight {
  const { shop } = workstation;
  const health = workstation.health();
  const now = plausibleTime(health, Date.now());
  const halt = dispatchHalt(health);
  const input = { shop, statuses: workstation.printers.statuses(), now, halt };
  const facts = new ShopFacts(shop, input.statuses);
  const translator = translatorFor(shop);
  const block = jobBlock(job);
  const otherWait: Wait | null = block ? { code: block } : shopWait(input);
  const active = [...shop.printers.values()].filter(({ retired }) => !retired);
  const printers = active.sort(inIdOrder).map((printer) => {
    const result = preflight(facts, job, printer);
    const all = [...jobBlockers(job, result.requirements, settingsOf(shop)), ...result.blockers];
    if (halt === 'superseded') all.unshift({ code: halt });
    // A start waits for a printer that is offline.
    const blockers = all.filter(({ code }) => code !== 'offline');
    const isAccepted = (anyway: boolean) =>
      checkStart(job, printer, { ...result, blockers }, { anyway }) === null;
    const wait = printerWait(input, printer) ?? otherWait;
    const { slots } = facts.about(printer);
    return {
      printer: printer.id,
      name: translator.printerName(printer.id),
      canStart: isAccepted(false),
      canStartAnyway: isAccepted(true),
      canDispatch: wait === null && all.length + result.manual.length + result.changes === 0,
      dispatchWait: wait && { code: wait.code, message: formatWait(translator, wait, now) },
      mapping: result.mapping.map((assignment) => ({
        ...assignment,
        label: slots[(assignment.slot ?? 0) - 1]?.label ?? null,
      })),
      blockers: [...all, ...result.manual].map((blocker) => toReason(translator, blocker)),
    };
  });
  return { job: job.id, printers };
}

/** The blockers of a start whose refusal does not list them. Empty for other commands. */
export function startBlockers(shop: Shop, statuses: Statuses | undefined, command: CommandInput): Blocker[] {
  const body = command.type === 'job.start' ? startJob.schema.safeParse(command).data : undefined;
  const job = body && shop.jobs.get(body.id);
  const printer = shop.printers.get(body?.printer ?? job?.printer);
  if (!body || !job || !printer) return [];
  const result = preflight(new ShopFacts(shop, statuses), job, printer, {
    chosen: choicesOf(jobPlateFor(shop, job, printer), body),
  });
  return [...jobBlockers(job, result.requirements, settingsOf(shop)), ...result.blockers].filter(
    ({ code }) => !(body.cleared && code === NEEDS_CLEARING),
  );
}
