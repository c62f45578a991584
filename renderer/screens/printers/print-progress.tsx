import { TriangleAlert } from 'lucide-react';
import type { Job, Print } from '../../../shared/domain/model.ts';
import { useNow } from '../../parts/time.tsx';
import { useWords } from '../../store/language.ts';
import { progressOf, progressWords } from '../../view/progress.ts';
import type { Progress } from '../../view/progress.ts';

type PrintProgressProps = Readonly<{ print: Print; job: Job }>;

/** Estimated print progress as a bar and as text. Hidden if the job has no estimate. */
export function PrintProgress({ print, job }: PrintProgressProps) {
  const words = useWords();
  const now = useNow();
  const progress = progressOf(print, job, now);
  if (progress === null) return null;
  const said = progressWords(words, progress, now);
  return (
    <div className="progress" data-over={progress.overMs !== null}>
      <ProgressBar progress={progress} job={job.id} said={said} />
      <p className="progress-words" title={words.exactMoment(progress.doneAt)}>
        {progress.overMs !== null && <TriangleAlert aria-hidden size={13} />}
        {said}
      </p>
    </div>
  );
}

type ProgressBarProps = Readonly<{ progress: Progress; job: string; said: string }>;

/** An overdue print shows a full bar in a different pattern, so it does not look finished. */
export function ProgressBar({ progress: { percent, overMs }, job, said }: ProgressBarProps) {
  const { t } = useWords();
  const over = overMs !== null;
  return (
    <div
      role="progressbar"
      className="progress-bar"
      data-over={over}
      aria-label={t('printers.progress.label', { job })}
      aria-valuetext={said}
      {...(over ? {} : { 'aria-valuenow': percent })}
    >
      <span style={{ inlineSize: over ? '100%' : `${percent}%` }} />
    </div>
  );
}
