/** Tells whether a change to the records would lead to an automatic start. */
import { waitingCopies } from '../jobs/schema.ts';
import type { Job, Printer } from '../model.ts';
import { asIfOn, isOnStandby } from '../power/rules.ts';
import { factsIn, type ShopFacts } from '../preflight/facts.ts';
import { allBlockers, preflight } from '../preflight/preflight.ts';
import { settingsIn } from '../printers/connected.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';
import { jobBlock, printerBlock } from './rules.ts';

/**
 * Returns a start that `job.dispatch` accepts with the draft's changes but not without them, or null. The draft may
 * have changed only the stock, and jobs without a file.
 * @param now epoch ms
 */
export function newStart(draft: Draft, now: number): Readonly<{ job: Id; printer: Id }> | null {
  const settings = settingsIn(draft);
  const printers = [...draft.all('printers')]
    .map((one) => (isOnStandby(one, undefined) ? asIfOn(one) : one))
    .filter((one) => printerBlock(one, settings, now) === null);
  if (printers.length === 0) return null;
  const jobs = [...draft.openJobs()].filter((job) => jobBlock(job) === null && waitingCopies(job) > 0);
  const before = factsIn(draft.unchanged());
  const after = factsIn(draft);
  // Every workstation must return the same start.
  for (const list of [printers, jobs]) list.sort((a, b) => byId(a.id, b.id));
  for (const job of jobs)
    for (const printer of printers)
      if (fits(after, job, printer) && !fits(before, job, printer))
        return { job: job.id, printer: printer.id };
  return null;
}

function fits(facts: ShopFacts, job: Job, printer: Printer): boolean {
  // These cached answers rule out nearly every pair, since an idle printer usually has nothing to print.
  const { requirements, blockers } = facts.compatibility(job, printer);
  if (blockers.length > 0) return false;
  const isLoaded = requirements.tools.every(({ entry }) =>
    entry.spool === null
      ? facts.finder.loadedIn(printer, entry).length > 0
      : printer.loaded.includes(entry.spool),
  );
  return isLoaded && allBlockers(preflight(facts, job, printer)).length === 0;
}
