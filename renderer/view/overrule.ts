/** The reasons a job cannot start, split by whether the operator may override them. */
import { misfitWords } from '../../shared/contract/words.ts';
import { fit, type Misfit, OVERRULABLE } from '../../shared/domain/fit.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Shop } from '../../shared/domain/model.ts';

export type InTheWay = Readonly<{
  /** Overridden by starting anyway. */
  overruled: readonly string[];
  /** Whether an uncleared plate is one of them. */
  plate: boolean;
  /** Cannot be overridden. */
  final: readonly string[];
}>;

/** Returns what blocks the job on this printer and spool, or null if a record is missing. */
export function inTheWay(
  words: Words,
  { jobs, printers, spools, filaments }: Pick<Shop, 'jobs' | 'printers' | 'spools' | 'filaments'>,
  chosen: Readonly<{ job: string; printer: string; spool: string }>,
): InTheWay | null {
  const job = jobs.get(chosen.job);
  const printer = printers.get(chosen.printer);
  const spool = spools.get(chosen.spool);
  const filament = filaments.get(spool?.filament ?? '');
  if (!job || !printer || !spool || !filament) return null;
  const reasons = fit(job, printer, { spool, filament });
  const say = (misfit: Misfit) => misfitWords(words, misfit);
  return {
    overruled: reasons.filter(({ code }) => OVERRULABLE[code]).map(say),
    plate: reasons.some(({ code }) => code === 'plate'),
    final: reasons.filter(({ code }) => !OVERRULABLE[code]).map(say),
  };
}
