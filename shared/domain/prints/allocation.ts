/** Divides what an ending print's tools have used between its spools, one material after another. */
import { sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import type { Print, PrintMaterial } from '../model.ts';
import { slotOf } from '../slots/slots.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import type { Figure, Source } from './usage-schema.ts';
import { countedMg, mgOn, worstSource } from './usage.ts';

/**
 * If a spool was changed in mid-print and nobody said how much the old one had used, takes that amount from
 * the meter. This works only if the meter has a figure for each spool, and no spool was loaded twice.
 */
function withMeteredChanges(material: PrintMaterial, metered: readonly Figure[]): PrintMaterial {
  const spools = [...material.earlier, material].map(({ spool }) => spool || null);
  const isSeen = (spool: Id | null) => metered.some((amount) => amount.spool === spool);
  if (new Set(spools).size < spools.length || !spools.every(isSeen)) return material;
  const earlier = material.earlier.map((share) =>
    share.isMetered ? { ...share, usedMg: mgOn(metered, share.spool || null) } : share,
  );
  return { ...material, earlier, usedMg: countedMg(material) + sumBy(earlier, 'usedMg') };
}

/**
 * Collects an ending print's figures. A figure is the filament that one tool took from one spool. Add each
 * material after its reservations have been released.
 */
export class UsageAllocation {
  readonly figures: Figure[] = [];
  readonly #draft: Draft;
  readonly #printer: Id;
  /** The mg that earlier materials have taken, by spool id. */
  readonly #takenMg = new Map<Id, number>();

  constructor(draft: Draft, { printer, materials }: Print) {
    this.#draft = draft;
    this.#printer = printer;
    // The figures replace what has been counted so far.
    for (const material of materials) addTo(this.#takenMg, material.spool, -countedMg(material));
  }

  /**
   * Adds an amount from a person or the plan. It takes no more than the spools hold.
   * @param mg the usage since the last spool change, including what is counted already
   * @param metered the tool's last checkpoint, which may show a spool change that nobody has recorded
   */
  addStated(material: PrintMaterial, mg: number, source: Source, metered: readonly Figure[]): void {
    const last = metered.at(-1);
    const earlier = metered.slice(0, -1).map((figure) => ({ ...figure, source }));
    const restMg = mg - sumBy(earlier, 'usedMg');
    if (last && earlier.length > 0 && material.earlier.length === 0 && restMg >= 0)
      this.figures.push(...earlier, { ...last, usedMg: restMg, source });
    else this.#spread(material, mg, source, false);
  }

  /** Adds metered figures. The meter knows a tool's total, but not a spool change that the printer did not show. */
  addMetered(planned: PrintMaterial, metered: readonly Figure[]): void {
    const material = withMeteredChanges(planned, metered);
    const { earlier, spool } = material;
    if (earlier.length > 0 || metered.every((amount) => amount.spool === (spool || null)))
      this.#spread(material, sumBy(metered, 'usedMg') - sumBy(earlier, 'usedMg'), worstSource(metered), true);
    else this.figures.push(...metered);
  }

  /**
   * Takes `mg` from the current spool and, as each runs out, from the next: of 100 g, a spool with 30 g left gives 30 g
   * and the next 70 g.
   */
  #spread(material: PrintMaterial, mg: number, source: Source, mayOverdraw: boolean): void {
    const { tool, earlier, next } = material;
    for (const { spool, usedMg } of earlier)
      this.figures.push({ tool, slot: null, spool: spool || null, usedMg, source: 'entered' });
    let leftMg = Math.max(0, mg);
    const current = { ...material, plannedMg: material.plannedMg + countedMg(material) };
    for (const [n, { spool, plannedMg }] of [current, ...next].entries()) {
      if (n > 0 && leftMg === 0) break;
      const { remainingMg = Infinity, printingMg = 0 } = this.#draft.get('spools', spool) ?? {};
      const onSpoolMg = Math.max(0, remainingMg - (this.#takenMg.get(spool) ?? 0));
      // If another material is printing from this spool too, its share stays on the spool.
      const shareMg = Math.min(onSpoolMg, Math.max(plannedMg, onSpoolMg - printingMg));
      const takenMg = Math.min(leftMg, n < next.length ? shareMg : mayOverdraw ? leftMg : onSpoolMg);
      leftMg -= takenMg;
      addTo(this.#takenMg, spool, takenMg);
      const slot = n === 0 ? material.slot : slotOf(this.#draft, spool, this.#printer);
      this.figures.push({ tool, slot, spool: spool || null, usedMg: takenMg, source });
    }
  }
}
