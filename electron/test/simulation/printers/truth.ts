/** What really left each spool, and when a person misrecorded it. It never asks the product's meter. */
import type { LiveState } from '#shared/domain/model.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { totalMm } from '../../../printers/simulator/program.ts';
import { MG_PER_MM, type Reel, SPOOL_MG } from './catalogue.ts';
import type { Machine } from './machine.ts';

const BLIND: Readonly<Record<'flow' | 'skip', readonly DriverKind[]>> = {
  flow: ['elegoo-sdcp', 'elegoo-mqtt', 'flashforge'],
  skip: ['prusalink', 'elegoo-sdcp', 'elegoo-mqtt', 'flashforge', 'creality'],
};

/** Whether a kind of printer can report a change of flow, or a skipped object. */
export const canReport = (kind: DriverKind, what: keyof typeof BLIND): boolean => !BLIND[what].includes(kind);

export const takenMg = (runs: readonly Run[], spool: string): number =>
  MG_PER_MM *
  totalMm(runs.flatMap(({ usage }) => usage.filter((figure) => (figure.spool as Reel).id === spool)));

export class Truth {
  readonly #leftMg = new Map<string, number>();
  /** By spool, its true weight whenever it was misrecorded. */
  readonly #misrecorded = new Map<string, number[]>();
  readonly #countedMm = new Map<string, number>();
  #loaded = new Map<string, readonly (string | null)[]>();

  leftMg(spool: string): number {
    return this.#leftMg.get(spool) ?? SPOOL_MG;
  }

  misrecord(spool: string, mg = this.leftMg(spool)): void {
    this.#misrecorded.getOrInsert(spool, []).push(mg);
  }

  /** Whether a spool was misrecorded while it went down from one weight to the other. */
  wasMisrecorded(spool: string, fromMg: number, toMg: number): boolean {
    return this.#misrecorded.get(spool)?.some((mg) => mg >= toMg - 1 && mg <= fromMg + 1) ?? false;
  }

  /** @param shop the newest records, if a workstation that has them is up */
  step(machines: readonly Machine[], shop: LiveState | undefined): void {
    if (shop) this.#loaded = new Map([...shop.printers.values()].map(({ id, loaded }) => [id, loaded]));
    for (const machine of machines)
      for (const run of machine.printer.history.slice(-3)) this.#count(machine, run);
  }

  #count({ id, printer, build }: Machine, run: Run): void {
    const hasHiddenSkip = run.skipped.size > 0 && !canReport(build.kind, 'skip');
    const isUnreportable = hasHiddenSkip || (printer.flow !== 1 && !canReport(build.kind, 'flow'));
    run.usage.forEach(({ slot, spool, mm }, n) => {
      const key = `${id} ${run.id} ${n}`;
      const mg = (mm - (this.#countedMm.get(key) ?? 0)) * MG_PER_MM;
      if (mg <= 0) return;
      this.#countedMm.set(key, mm);
      const reel = (spool as Reel).id;
      const recorded = this.#loaded.get(id)?.[(slot ?? 1) - 1] ?? null;
      const beforeMg = this.leftMg(reel);
      if (recorded !== reel || isUnreportable) this.misrecord(reel, beforeMg - mg / 2);
      if (recorded !== reel && recorded !== null) this.misrecord(recorded);
      // A spool that only the skipped object would have used feeds nothing, and is charged all the same.
      for (const other of hasHiddenSkip ? (this.#loaded.get(id) ?? []) : [])
        if (other !== null && other !== reel) this.misrecord(other);
      this.#leftMg.set(reel, beforeMg - mg);
    });
  }
}
