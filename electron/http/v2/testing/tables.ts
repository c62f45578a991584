/** Fixtures that write directly to tables and archives, bypassing the command handlers. */
import type { Job, JobView } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';

export const job = (id: string, overrides: Partial<JobView> = {}): JobView =>
  makeRecord('jobs', {
    id,
    printer: null,
    spool: null,
    file: 'a.gcode',
    weightMg: 1,
    note: '',
    status: 'Queued',
    print: null,
    createdAt: 1,
    completedAt: null,
    ...overrides,
  });

/** Adds, reorders, finishes, archives and edits jobs. */
export class JobFixture {
  readonly tables = new Tables();
  #clock = 1;

  put(entity: Job): void {
    this.tables.commit([{ table: 'jobs', id: entity.id, entity }]);
  }

  /** @param seed determines the priority, with frequent ties */
  add(id: string, seed: number): void {
    this.#clock += 1;
    this.put(job(id, { createdAt: this.#clock, rank: this.#clock, priority: seed % 3 }));
  }

  move(id: string, seed: number): void {
    const moved = this.tables.jobs.get(id);
    if (moved?.completedAt !== null) return;
    this.put({ ...moved, priority: seed % 3, orderDueAt: seed % 2 ? seed : null, rank: seed / 7 });
  }

  finish(id: string): void {
    const open = this.tables.jobs.get(id);
    if (open?.completedAt !== null) return;
    this.#clock += 1;
    this.put({ ...open, status: 'Done', completedAt: this.#clock });
  }

  /** Archives the oldest finished job. */
  archive(): void {
    const [oldest = ''] = this.tables.index.oldestFinished('jobs', 1);
    const entity = this.tables.jobs.get(oldest);
    if (entity === undefined) return;
    this.tables.commit([{ table: 'jobs', id: oldest, entity: null }], [{ archive: 'jobs', entity }]);
  }

  /** Edits an archived job. Use few distinct notes, so that versions often repeat. */
  note(id: string, note: string): void {
    const archived = this.tables.archive.jobs.get(id);
    if (archived === undefined || archived.note === note) return;
    this.tables.commit([], [{ archive: 'jobs', entity: { ...archived, note } }]);
  }

  /** All job IDs, including archived ones. */
  ids(): Set<string> {
    const { jobs, archive } = this.tables;
    const archived = Array.from({ length: archive.jobs.length }, (_, at) => archive.jobs.at(at)?.id ?? '');
    return new Set([...jobs.keys(), ...archived]);
  }
}
