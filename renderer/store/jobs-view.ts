/** The jobs screen's layout (table or board, persisted) and its completion date range. */
import { create } from 'zustand';

export const JOB_VIEWS = ['table', 'board'] as const;
export type JobView = (typeof JOB_VIEWS)[number];

/** `from` and `to` are inclusive dates such as `2026-11-28`; empty means unbounded. */
export type JobsView = Readonly<{ view: JobView; from: string; to: string }>;

const KEY = 'printraft.jobs';

function stored(): JobView {
  try {
    const kept = localStorage.getItem(KEY);
    return JOB_VIEWS.find((view) => view === kept) ?? 'table';
  } catch {
    return 'table';
  }
}

export const useJobsView = create<JobsView>()(() => ({ view: stored(), from: '', to: '' }));

export function chooseJobView(view: JobView): void {
  useJobsView.setState({ view });
  try {
    localStorage.setItem(KEY, view);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

export function chooseDays(days: Partial<Pick<JobsView, 'from' | 'to'>>): void {
  useJobsView.setState(days);
}
