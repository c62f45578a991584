/** The jobs screen's layout (table or board, persisted), its subset and its completion date range. */
import { create } from 'zustand';

export const JOB_VIEWS = ['table', 'board'] as const;
export type JobView = (typeof JOB_VIEWS)[number];

/** Filters for shops with people. They apply in addition to the status filter. */
export const JOB_SUBSETS = ['mine', 'unapproved'] as const;
export type JobSubset = (typeof JOB_SUBSETS)[number];

/** `from` and `to` are inclusive dates such as `2026-11-28`; empty means unbounded. */
export type JobsView = Readonly<{ view: JobView; subset: JobSubset | null; from: string; to: string }>;

const KEY = 'printraft.jobs';

function loadView(): JobView {
  try {
    const saved = localStorage.getItem(KEY);
    return JOB_VIEWS.find((view) => view === saved) ?? 'table';
  } catch {
    return 'table';
  }
}

export const useJobsView = create<JobsView>()(() => ({ view: loadView(), subset: null, from: '', to: '' }));

export function setJobView(view: JobView): void {
  useJobsView.setState({ view });
  try {
    localStorage.setItem(KEY, view);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

export function setJobSubset(subset: JobSubset | null): void {
  useJobsView.setState({ subset });
}

export function setDateRange(days: Partial<Pick<JobsView, 'from' | 'to'>>): void {
  useJobsView.setState(days);
}
