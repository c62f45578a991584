/** The reasons a job cannot start, split by whether the operator may override them. */
import { formatMismatch } from '../../../shared/contract/refusal-messages.ts';
import { SpoolPlanner } from '../../../shared/domain/jobs/spool-plan.ts';
import { printerMismatches, type Mismatch, OVERRIDABLE } from '../../../shared/domain/jobs/fit.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import type { Shop } from '../../../shared/domain/model.ts';

export type StartBlockers = Readonly<{
  /** Overridden by starting anyway. */
  overridable: readonly string[];
  /** Whether an uncleared plate is one of them. */
  plate: boolean;
  /** Cannot be overridden. */
  blocking: readonly string[];
}>;

/** Returns what blocks the job on this printer and spool, or null if a record is missing. */
export function getStartBlockers(
  translator: Translator,
  { jobs, printers, spools, filaments }: Pick<Shop, 'jobs' | 'printers' | 'spools' | 'filaments'>,
  chosen: Readonly<{ job: string; printer: string; spool: string }>,
): StartBlockers | null {
  const job = jobs.get(chosen.job);
  const printer = printers.get(chosen.printer);
  const spool = spools.get(chosen.spool);
  const filament = filaments.get(spool?.filament ?? '');
  if (!job || !printer || !spool || !filament) return null;
  const plan = new SpoolPlanner({ jobs, spools, filaments }).plan(job, printer, {
    chosen: [{ tool: job.materials[0]?.tool ?? 0, spool: spool.id }],
  });
  const reasons = [...printerMismatches(job, printer), ...plan.mismatches];
  const format = (mismatch: Mismatch) => formatMismatch(translator, mismatch);
  return {
    overridable: reasons.filter(({ code }) => OVERRIDABLE[code]).map(format),
    plate: reasons.some(({ code }) => code === 'plate'),
    blocking: reasons.filter(({ code }) => !OVERRIDABLE[code]).map(format),
  };
}
