/**
 * Persists the commit index when writes pause. It normally reaches disk with the next entry, so without this
 * a workstation restarted alone would not show the last change.
 */
import type { Index } from '../raft/types.ts';

export class CommitIndexWriter {
  readonly #commit: () => Index;
  readonly #write: () => void;
  #written: Index;
  /** Commit index at the previous `flushIfIdle` call. */
  #previous: Index = 0;

  /**
   * @param written the commit index on disk
   * @param commit returns the current commit index
   * @param write requests that it be persisted
   */
  constructor(written: Index, commit: () => Index, write: () => void) {
    this.#written = written;
    this.#commit = commit;
    this.#write = write;
  }

  /** Records a commit index that has been queued for writing. */
  markWritten(commit: Index): void {
    this.#written = commit;
  }

  /** Called every `timing.status` ms. Writes nothing while the commit index keeps advancing. */
  flushIfIdle(): void {
    const commit = this.#commit();
    if (commit === this.#previous) this.flush();
    this.#previous = commit;
  }

  /** Persists the commit index now if it has advanced. */
  flush(): void {
    if (this.#commit() > this.#written) this.#write();
  }
}
