/** Turns a printer's reports into runs. A run is one print as the printer reports it, whoever started it. */
import { faultDetail, type PrinterReport } from '#shared/contract/printer-status.ts';
import { isReprintOf, mayBeSameRun, toShown } from '#shared/domain/journal/align.ts';
import type { RunIdentity } from '#shared/domain/printers/connection-schema.ts';
import { lacks, type Manifest } from '#shared/drivers/manifest.ts';

export type Run = Readonly<
  RunIdentity &
    Pick<PrinterReport, 'outcome'> & {
      /** The printer's code and message when the run failed. */
      fault?: string | undefined;
      /** Counts the runs that this process has seen on the printer, from 1. */
      number: number;
      /** The strongest evidence of the run that this process has seen. A `result` alone may be from an old run. */
      seen: 'result' | 'preparing' | 'running';
      /** The printer has since been idle without a result. */
      dismissed?: boolean;
      /** The printer has been offline since it reported the outcome. */
      hasGap?: boolean;
    }
>;

export const isRunning = ({ state }: PrinterReport): boolean => state === 'printing' || state === 'paused';

const isBusyWithFile = ({ state, file, outcome }: PrinterReport) =>
  state === 'busy' && file !== null && outcome === null;

/** Whether the printer waits for an answer about `report.file`. A question alone is no run: it may be declined. */
export const isAsking = (report: PrinterReport): boolean =>
  isBusyWithFile(report) && report.busyWith?.kind === 'question';

/** Whether the printer is preparing, running or finishing a print. */
export const isInProgress = (report: PrinterReport): boolean =>
  isRunning(report) || (isBusyWithFile(report) && !isAsking(report));

/** An error has stopped a print that may yet continue. */
export const isHalted = ({ state, file, outcome }: PrinterReport): boolean =>
  state === 'error' && file !== null && outcome === null;

/** For a printer that is not running a print: whether it also has no print that it might continue. */
export const hasLeftPrint = (report: PrinterReport): boolean => report.state !== 'busy' && !isHalted(report);

export const isBlank = ({ state, outcome }: PrinterReport): boolean => state === 'idle' && outcome === null;

type Abilities = Pick<Manifest, 'lacks'> | undefined;

/** Whether a run that nobody saw may leave no other trace than a result like the one before it. */
export const resultsLookAlike = (manifest: Abilities): boolean =>
  lacks(manifest, 'namedResults') || (lacks(manifest, 'runIds') && lacks(manifest, 'history'));

/**
 * Whether a result without a run id must be from a later run than `last`. Prusa's Buddy firmware does not even name the
 * file.
 */
function isNewResult(
  last: Run | null,
  { file, runId, outcome }: PrinterReport,
  manifest: Abilities,
): boolean {
  if (last === null || runId !== null || outcome === null) return false;
  if (last.hasGap && isReprintOf(toShown(last), { file, outcome })) return true;
  if (file !== null) return resultsLookAlike(manifest) && last.dismissed === true && last.outcome !== null;
  return (
    last.dismissed === true || (last.outcome !== null && (last.outcome === 'done') !== (outcome === 'done'))
  );
}

/**
 * Whether a result may be that of a later run than `last`. For a printer with a history, the driver names each result
 * whose run it watched, so an unnamed result follows a gap. The history, or a person, must then say how `last` ended.
 */
const isInDoubt = (last: Run, { file, runId, outcome }: PrinterReport, manifest: Abilities): boolean =>
  last.outcome === null &&
  outcome !== null &&
  (file ?? runId) === null &&
  lacks(manifest, 'namedResults') &&
  !lacks(manifest, 'history');

/** Returns the latest run after `report`. A run keeps its first outcome. */
export function trackRun(last: Run | null, report: PrinterReport, manifest?: Abilities): Run | null {
  const running = isInProgress(report);
  if (isBlank(report)) return last && { ...last, dismissed: true };
  if (report.state === 'offline' && last?.outcome && !last.hasGap) return { ...last, hasGap: true };
  if (!running && report.outcome === null) return last;
  const isNew = isNewResult(last, report, manifest);
  const isSame = last !== null && !isNew && !isInDoubt(last, report, manifest) && mayBeSameRun(last, report);
  if (isSame && last.outcome !== null && !running) return last;
  const earlier = isSame && last.outcome === null ? last : null;
  return {
    number: earlier?.number ?? (last?.number ?? 0) + 1,
    seen: isNew || isRunning(report) ? 'running' : (earlier?.seen ?? (running ? 'preparing' : 'result')),
    file: report.file ?? earlier?.file ?? null,
    runId: report.runId ?? earlier?.runId ?? null,
    outcome: running ? null : report.outcome,
    ...(report.outcome === 'failed' && { fault: faultDetail(report.faults[0]) }),
  };
}
