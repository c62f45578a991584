/** Counts running and queued jobs incrementally. */
import type { Change, Shop } from '#shared/domain/model.ts';
import type { Workstation } from '../../api/workstation-interface.ts';

export type JobCounts = Readonly<{ printing: number; waiting: number }>;

type OpenStatus = 'Queued' | 'Running';

/** Tracks only queued and running jobs, so finished ones use no memory. */
class OpenJobs {
  readonly #open = new Map<string, OpenStatus>();
  #printing = 0;

  get counts(): JobCounts {
    return { printing: this.#printing, waiting: this.#open.size - this.#printing };
  }

  /** Rebuilds the counts with a full scan. */
  recount(jobs: Shop['jobs']): void {
    this.#open.clear();
    this.#printing = 0;
    for (const [id, { status }] of jobs) this.#set(id, status);
  }

  apply(changes: readonly Change[]): void {
    for (const { table, id, entity } of changes) {
      if (table === 'jobs') this.#set(id, entity?.status ?? null);
    }
  }

  #set(id: string, status: string | null): void {
    if (this.#open.get(id) === 'Running') this.#printing--;
    if (status === 'Running') this.#printing++;
    if (status === 'Queued' || status === 'Running') this.#open.set(id, status);
    else this.#open.delete(id);
  }
}

/** Calls `onChange` whenever the counts change. */
export function watchJobCounts(
  workstation: Pick<Workstation, 'shop' | 'watch'>,
  onChange: () => void,
): Readonly<{ current: () => JobCounts; stop: () => void }> {
  const open = new OpenJobs();
  let previous = open.counts;
  const notifyIfChanged = () => {
    const { counts } = open;
    if (counts.printing === previous.printing && counts.waiting === previous.waiting) return;
    previous = counts;
    onChange();
  };
  open.recount(workstation.shop.jobs);
  previous = open.counts;
  const stop = workstation.watch({
    changes: ({ changes }) => {
      open.apply(changes);
      notifyIfChanged();
    },
    reset: () => {
      open.recount(workstation.shop.jobs);
      notifyIfChanged();
    },
  });
  return { current: () => open.counts, stop };
}
