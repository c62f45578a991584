/** Reads the printer's history, which says only whether each print finished. Pure. */
import type { HistoryEntry } from '../driver.ts';
import { ageOf } from '../host-records.ts';
import type { HttpResponse } from '../http.ts';
import type { Entry } from './messages.ts';
import type { Tracker } from './tracker.ts';

/** An unfinished print may have been stopped, have failed or have lost power. Only the latest result tells which. */
export function outcomeOf(entry: Entry, { job, history }: Tracker): HistoryEntry['outcome'] {
  if (job.outcome && job.file === entry.filename && job.runId === String(entry.id)) return job.outcome;
  if (entry.printfinish === 1) return 'done';
  const wasEnded = entry.printfinish === 0 && Boolean(entry.usagetime) && entry !== history[0];
  return wasEnded ? 'cancelled' : 'interrupted';
}

/** @param clock a response whose `Date` is the printer's time */
export function endedRuns(tracker: Tracker, clock: Pick<HttpResponse, 'headers'>): HistoryEntry[] {
  const { history, isOpen, status } = tracker;
  const mayGoOn = (isOpen || status.repoPlrStatus === 1) && history[0]?.printfinish !== 1;
  const isCurrent = mayGoOn && (status.printStartTime || history[0]?.id) === history[0]?.id;
  return history.slice(isCurrent ? 1 : 0).map((entry) => ({
    file: entry.filename,
    runId: String(entry.id),
    key: String(entry.id),
    outcome: outcomeOf(entry, tracker),
    endedAgoMs: ageOf((entry.starttime ?? entry.id) + (entry.usagetime ?? 0), clock),
    durationSeconds: entry.usagetime || null,
    filamentUsedMm: entry.usagematerial || null,
  }));
}
