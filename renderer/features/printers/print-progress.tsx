import { TriangleAlert } from 'lucide-react';
import type { Job, Print } from '#shared/domain/model.ts';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatProgress, type Progress, progressOf } from './progress-selectors.ts';

type PrintProgressProps = Readonly<{ print: Print; job: Job }>;

/** Estimated print progress as a bar and as text. Hidden if the job has no estimate. */
export function PrintProgress({ print, job }: PrintProgressProps) {
  const translator = useTranslator();
  const now = useNow();
  const progress = progressOf(print, job, now);
  if (progress === null) return null;
  const valueText = formatProgress(translator, progress, now);
  return (
    <div className="progress" data-over={progress.overMs !== null}>
      <ProgressBar progress={progress} job={job.id} valueText={valueText} />
      <p className="progress-text" title={translator.fullTimestamp(progress.doneAt)}>
        {progress.overMs !== null && <TriangleAlert size={13} />}
        {valueText}
      </p>
    </div>
  );
}

type ProgressBarProps = Readonly<{ progress: Progress; job: string; valueText: string }>;

/** An overdue print shows a full bar in a different pattern, so it does not look finished. */
function ProgressBar({ progress: { percent, overMs }, job, valueText }: ProgressBarProps) {
  const { t } = useTranslator();
  const isOverdue = overMs !== null;
  return (
    <div
      role="progressbar"
      className="progress-bar"
      data-over={isOverdue}
      aria-label={t('printers.progress.label', { job })}
      aria-valuetext={valueText}
      {...(isOverdue ? {} : { 'aria-valuenow': percent })}
    >
      <span style={{ inlineSize: isOverdue ? '100%' : `${percent}%` }} />
    </div>
  );
}
