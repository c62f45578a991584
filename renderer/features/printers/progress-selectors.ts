/** A print's progress, filament use and end time: estimated from its job, or reported by its printer. */
import { ejectingSince, timeLeftMs } from '#shared/domain/ejection/duration.ts';
import type { Job, Print, PrintMaterial, Shop } from '#shared/domain/model.ts';
import { expectedUsageMg, countedMg } from '#shared/domain/prints/usage.ts';
import { estimatedProgress } from '#shared/domain/prints/weighing.ts';
import { estimateOf } from '#shared/domain/prints/duration.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { type LivePrinter, runStatusOf } from '../../store/live/live-state.ts';

type Running = Pick<Print, 'startedAt' | 'estimateSeconds' | 'fileId' | 'plateIndex' | 'outside'>;
type Estimated = Pick<Job, 'figures'>;

/** 0.1 g, the resolution of a typical scale. */
const ROUNDING_MG = 100;

/**
 * Estimates a material's usage since its last spool change: progress × weight, minus usage charged to earlier
 * spools. If the progress is unknown, returns the usage measured by weighing.
 * @param reported the printer's progress from 0 to 1, which is preferred to elapsed ÷ estimated time
 */
export function estimateUsedMg(
  material: PrintMaterial,
  print: Running,
  job: Estimated,
  now: number,
  reported: number | null = null,
): number {
  const estimateSeconds = estimateOf(print, job);
  const measuredMg = countedMg(material);
  const part =
    reported ?? (estimateSeconds === null ? null : estimatedProgress(now, print.startedAt, estimateSeconds));
  if (part === null) return measuredMg;
  const currentSpoolMg = Math.min(
    expectedUsageMg(material),
    part * material.weightMg - (material.usedMg - measuredMg),
  );
  return Math.round(Math.max(measuredMg, currentSpoolMg) / ROUNDING_MG) * ROUNDING_MG;
}

/** The last reported progress of a printer's current print, from 0 to 1. Null if it reports none, or another file's. */
export function reportedFraction(live: LivePrinter): number | null {
  const { print, status } = live;
  if (print?.attempt) return status?.file === print.attempt.fileName ? status.progress : null;
  return runStatusOf(live)?.progress ?? null;
}

/** Returns the expected end time, or null without an estimate. */
export function doneAt(print: Running, job: Estimated): number | null {
  const estimateSeconds = estimateOf(print, job);
  return estimateSeconds === null ? null : print.startedAt + estimateSeconds * 1_000;
}

/** Based only on the estimate; the printer is not queried. */
export type Progress = Readonly<{
  /** An integer below 100, because only the operator can confirm completion. */
  percent: number;
  doneAt: number;
  /** Estimated time remaining; 0 once the estimate has passed. */
  leftMs: number;
  /** Time past the estimate; null until then. */
  overMs: number | null;
}>;

/** Returns null without an estimate. */
export function progressOf(print: Running, job: Estimated, now: number): Progress | null {
  const at = doneAt(print, job);
  if (at === null) return null;
  const elapsed = Math.max(0, now - print.startedAt);
  const percent = at === print.startedAt ? 99 : Math.floor((100 * elapsed) / (at - print.startedAt));
  return {
    percent: Math.min(99, percent),
    doneAt: at,
    leftMs: Math.max(0, at - print.startedAt - elapsed),
    overMs: now >= at ? now - at : null,
  };
}

/** Returns `62% (estimated) · ETA 16:40` or `12 min over estimate`. */
export function formatProgress(
  { t, number, timestamp: moment, duration: span }: Translator,
  progress: Progress,
  now: number,
): string {
  const { percent, overMs } = progress;
  if (overMs !== null) return t('printers.progress.over', { time: span(overMs) });
  const part = t('printers.progress.part', { percent: number(percent) });
  return `${part} · ${t('printers.progress.done', { moment: moment(progress.doneAt, now) })}`;
}

/** Null fields are not reported. */
export type ReportedProgress = Readonly<{
  /** If true, `percent` is that of the upload. */
  uploading: boolean;
  percent: number | null;
  layer: number | null;
  layers: number | null;
  paused: boolean;
  stale: boolean;
}>;

/** Returns null unless a connected printer has a print. */
export function reportedProgressOf(live: LivePrinter): ReportedProgress | null {
  const run = runStatusOf(live);
  const step = live.print?.attempt?.state;
  if (run === undefined && (step === undefined || step === 'unknown')) return null;
  const uploading = step === 'uploading';
  const { progress = null, layer = null, layers = null } = run ?? {};
  const made = ejectingSince(live.print) === null ? progress : 1;
  const fraction = uploading ? (live.status?.uploadProgress ?? 0) : made;
  return {
    uploading,
    // Without the margin, 0.29 would become 28%.
    percent: fraction === null ? null : Math.floor(fraction * 100 + 1e-6),
    layer,
    layers,
    paused: run?.state === 'paused',
    stale: live.status?.stale ?? true,
  };
}

/** The time until a connected printer's print ends, or null if that is not known. */
export function reportedLeftMs(live: LivePrinter, now: number): number | null {
  const run = runStatusOf(live);
  if (run === undefined || run.state === 'idle') return null;
  if (run.remainingSeconds === null && ejectingSince(live.print) === null) return null;
  return timeLeftMs(live.printer, live.print, (run.remainingSeconds ?? 0) * 1_000, now);
}

/**
 * A print's progress in few words, as its printer reports it or else as its job estimates it. Null if neither does.
 * `part` and `time` may be empty, and `percent` is null if it is not known or the estimate has passed.
 */
export function summariseProgress(
  { t, number, duration }: Translator,
  live: LivePrinter,
  { jobs }: Shop,
  now: number,
) {
  const { print, printer } = live;
  const left = (ms: number | null) => (ms === null ? '' : t('printers.wall.left', { time: duration(ms) }));
  const reported = reportedProgressOf(live);
  if (reported !== null) {
    const { uploading, percent, stale } = reported;
    return {
      label: t(uploading ? 'live.uploadTo' : 'live.progressOn', { printer: printer.id }),
      percent,
      part: percent === null ? '' : t('live.percent', { percent: number(percent) }),
      time: uploading ? '' : left(reportedLeftMs(live, now)),
      over: false,
      stale,
    };
  }
  const job = jobs.get(print?.job);
  const estimated = job && print?.attempt === null ? progressOf(print, job, now) : null;
  if (!job || estimated === null) return null;
  const { percent, leftMs, overMs } = estimated;
  const common = {
    label: t('printers.progress.label', { job: job.id }),
    over: overMs !== null,
    stale: false,
  };
  return overMs === null
    ? {
        ...common,
        percent,
        part: t('printers.wall.percent', { percent: number(percent) }),
        time: left(leftMs),
      }
    : { ...common, percent: null, part: '', time: t('printers.wall.over', { time: duration(overMs) }) };
}
