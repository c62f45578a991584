/** Counts the log entries that each print costs. */
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { LiveState } from '#shared/domain/model.ts';
import type { Run, SimulatedPrinter } from '../../../printers/simulator/printer.ts';

/** For one print without faults. */
export const MAX_ENTRIES = 30;

/** The printer that a command is about, if any. */
export function printerOf(command: InternalCommand, shop: LiveState | undefined) {
  const print = 'print' in command ? shop?.prints.get(command.print) : undefined;
  return print?.printer ?? ('printer' in command ? command.printer : undefined);
}

/** The entries about one printer from each start to the next, less one for each change of a slot. */
export class EntryCounts {
  readonly #printer: SimulatedPrinter;
  #run: Run | undefined;
  #current = 0;
  #mostBefore = 0;

  constructor(printer: SimulatedPrinter) {
    this.#printer = printer;
  }

  get most(): number {
    return Math.max(this.#mostBefore, this.#current);
  }

  add(count: number): void {
    const run = this.#printer.history.at(-1);
    if (run === undefined) return;
    if (run !== this.#run) this.beginPrint();
    this.#run = run;
    this.#current += count;
  }

  /** Counts from zero again. A print that is stopped during its upload needs this call, because it never becomes a run. */
  beginPrint(): void {
    this.#mostBefore = this.most;
    this.#current = 0;
  }
}
