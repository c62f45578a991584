/** Counts running and queued jobs incrementally. */
import type { Change, Shop } from '../../../shared/domain/model.ts';
import type { Workstation } from '../../workstation-interface.ts';

export type JobCounts = Readonly<{ printing: number; waiting: number }>;

type Open = 'Queued' | 'Running';

/** Tracks only queued and running jobs, so finished ones use no memory. */
export class OpenJobs {
  readonly #open = new Map<string, Open>();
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
export function followCounts(
  workstation: Pick<Workstation, 'shop' | 'watch'>,
  changed: () => void,
): Readonly<{ now: () => JobCounts; stop: () => void }> {
  const open = new OpenJobs();
  let told = open.counts;
  const tell = () => {
    const { counts } = open;
    if (counts.printing === told.printing && counts.waiting === told.waiting) return;
    told = counts;
    changed();
  };
  open.recount(workstation.shop.jobs);
  told = open.counts;
  const stop = workstation.watch({
    changes: ({ changes }) => {
      open.apply(changes);
      tell();
    },
    reset: () => {
      open.recount(workstation.shop.jobs);
      tell();
    },
  });
  return { now: () => open.counts, stop };
}
