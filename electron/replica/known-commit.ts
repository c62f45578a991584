/**
 * Has the commit index written once changes pause. It goes to disk with the next entry, so that of the last one would never get
 * there: a workstation that is started while the others are off would show the shop without its last change.
 */
import type { Index } from '../raft/types.ts';

export class KnownCommit {
  readonly #commit: () => Index;
  readonly #write: () => void;
  #written: Index;
  /** As it was at the last beat. */
  #before: Index = 0;

  /** @param written as the disk has it @param commit as it is now @param write has that written */
  constructor(written: Index, commit: () => Index, write: () => void) {
    this.#written = written;
    this.#commit = commit;
    this.#write = write;
  }

  /** It is on its way to the disk. */
  written(commit: Index): void {
    this.#written = commit;
  }

  /** Every `timing.status`: while one change follows the other it costs no write. */
  beat(): void {
    const commit = this.#commit();
    if (commit === this.#before) this.flush();
    this.#before = commit;
  }

  /** Now, unless the disk has it. */
  flush(): void {
    if (this.#commit() > this.#written) this.#write();
  }
}
