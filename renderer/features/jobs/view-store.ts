/** The jobs screen's layout (table or board, persisted) and its completion date range. */
import { create } from 'zustand';

export const JOB_VIEWS = ['table', 'board'] as const;
export type JobView = (typeof JOB_VIEWS)[number];

/** `from` and `to` are inclusive dates such as `2026-11-28`; empty means unbounded. */
export type JobsView = Readonly<{ view: JobView; from: string; to: string }>;

const KEY = 'printraft.jobs';

function loadView(): JobView {
  try {
    const saved = localStorage.getItem(KEY);
    return JOB_VIEWS.find((view) => view === saved) ?? 'table';
  } catch {
    return 'table';
  }
}

export const useJobsView = create<JobsView>()(() => ({ view: loadView(), from: '', to: '' }));

export function setJobView(view: JobView): void {
  useJobsView.setState({ view });
  try {
    localStorage.setItem(KEY, view);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

export function setDateRange(days: Partial<Pick<JobsView, 'from' | 'to'>>): void {
  useJobsView.setState(days);
}
