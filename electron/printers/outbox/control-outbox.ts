/** Stores the controls that people sent to printers until the activity log has them, which needs a majority. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { SentControl } from '#shared/domain/printers/control-log.ts';
import { DriverError } from '../drivers/driver.ts';

/** The idempotency `key` prevents a second activity after a lost answer or a crash. */
export const ControlEntry = SentControl.extend({ key: z.string() });
export type ControlEntry = Readonly<z.output<typeof ControlEntry>>;

type Submit = (command: InternalCommand, context: Readonly<{ key: string }>) => Promise<unknown>;

const mayHaveArrived = (cause: unknown) =>
  cause instanceof DriverError && ['timeout', 'noEffect', 'notStopped'].includes(cause.code);

export class ControlOutbox {
  /** The controls that are not committed yet, oldest first. */
  readonly #entries: Set<ControlEntry>;
  /** The entries whose printer has not answered yet. `flush` skips them. */
  readonly #sending = new Set<ControlEntry>();
  readonly #write: (entries: readonly ControlEntry[]) => Promise<void>;
  #saved = Promise.resolve();
  #isFlushing = false;

  /** @param write replaces the stored entries, and must not reject */
  constructor(entries: readonly ControlEntry[], write: (entries: readonly ControlEntry[]) => Promise<void>) {
    this.#entries = new Set(entries);
    this.#write = write;
  }

  /** Runs `send` without waiting for the disk, and keeps the command unless it certainly did not arrive. */
  async record(control: SentControl, send: () => Promise<unknown>): Promise<void> {
    const entry = { ...SentControl.parse(control), key: `control/${randomUUID()}` };
    this.#entries.add(entry);
    this.#sending.add(entry);
    this.#save();
    try {
      await send();
    } catch (cause) {
      if (!mayHaveArrived(cause)) this.#remove(entry);
      throw cause;
    } finally {
      this.#sending.delete(entry);
    }
  }

  /** Commits the entries in order. Never rejects: an entry that fails stays for the next call. */
  async flush(submit: Submit): Promise<void> {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    try {
      for (const entry of this.#entries) {
        if (this.#sending.has(entry)) continue;
        const { key, ...control } = entry;
        await submit({ type: 'printer.logControl', ...control }, { key });
        this.#remove(entry);
      }
    } catch {
      // There is no majority.
    } finally {
      this.#isFlushing = false;
    }
  }

  /** Resolves once every change so far has been written. */
  saved(): Promise<void> {
    return this.#saved;
  }

  #remove(entry: ControlEntry): void {
    this.#entries.delete(entry);
    this.#save();
  }

  #save(): void {
    this.#saved = this.#saved.then(() => this.#write([...this.#entries]));
  }
}
