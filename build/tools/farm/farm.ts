/** A shop that the simulation changes through the real rules. */
import { clearPlate, reportsOf } from '#shared/domain/testing/connected.ts';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema, InternalCommand, isInternalCommand } from '#shared/domain/commands.ts';
import type { Printer } from '#shared/domain/model.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { metaOf } from '#shared/domain/testing/meta.ts';
import { type Input, MONDAY } from './workload.ts';

export type Policy = Readonly<{
  /** Simulates one operator visit: clears plates, changes spools and starts jobs on idle printers. */
  visit: (farm: Farm) => void;
  /** Starts jobs without a person, on printers that have cleared their own plate. */
  dispatch: (farm: Farm) => void;
  /** By open job, when it is expected to finish. */
  forecast?: (farm: Farm) => ReadonlyMap<string, Readonly<{ finishAt: number | null }>>;
}>;

export class Farm {
  readonly shop = new Tables();
  now = MONDAY;
  spoolChanges = 0;
  #index = 0;

  /** @throws if a command is refused */
  do(...inputs: readonly Input[]): void {
    for (const input of inputs) {
      const command = (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);
      const { answer, changes, appends } = apply(this.shop, command, {
        ...metaOf(++this.#index),
        at: this.now,
      });
      if (!answer.ok) throw new Error(`${input.type} was refused: ${JSON.stringify(answer.refusal)}`);
      this.shop.commit(changes, appends);
      // A P1S has an AMS, which its owner reports on connecting.
      if (input.type === 'printer.connect' && this.shop.printers.get(input.id)?.model === 'P1S')
        this.do(reportsOf(this.shop, input.id).machine({ toolMapping: 'mapped' }));
    }
  }

  idle(): Printer[] {
    return [...this.shop.printers.values()].filter(({ print }) => print === null);
  }

  clearPlates(): void {
    for (const { id } of this.idle()) this.do({ ...clearPlate(this.shop, id), resume: true });
  }

  load(spool: string, printer: string, slot: number): void {
    const old = this.shop.printers.get(printer)?.loaded[slot - 1];
    if (old) this.do({ type: 'spool.move', id: old });
    this.do({ type: 'spool.move', id: spool, printer, slot });
    this.spoolChanges += 1;
  }
}
