/** A weight that is shown without "about" is right, unless a person misrecorded it. See docs/development/testing.md. */
import type { Ledger } from '#shared/domain/journal/schema.ts';
import { statementOf } from '#shared/domain/journal/statement.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { SPOOL_MG } from './catalogue.ts';
import type { Truth } from './truth.ts';

const TOLERANCE_MG = 4_000;
const TOLERANCE = 0.01;
/** A spool that has fed less, and is off by less, has not been used. */
const UNUSED_MG = 10;

type Weight = Readonly<{ shownMg: number; trueMg: number; isMarked: boolean }>;

/** What the books said of a spool just before each weighing. One that lies inside a run or a gap has no sure "before". */
function weighingsOf(ledger: Ledger): Weight[] {
  return ledger.rows.flatMap((row, n) => {
    if (row.kind !== 'weigh' || row.isVoid) return [];
    const { balanceMg, doubts } = statementOf(ledger, n);
    const later = ledger.rows.slice(n + 1).filter(({ kind }) => kind !== 'weigh');
    const isInside = statementOf({ ...ledger, rows: [row, ...later] }).doubts.includes('order');
    return { shownMg: balanceMg, trueMg: row.mg, isMarked: doubts.length > 0 || isInside };
  });
}

/** Judges each spool at every weighing and at the end. The notes leave out misrecorded weights. */
export function checkWeights(shop: LiveState, truth: Truth) {
  const violations: string[] = [];
  const notes: string[] = [];
  for (const { id, remainingMg, weightDoubts } of shop.spools.values()) {
    const ledger = shop.ledgers.get(id);
    const last = { shownMg: remainingMg, trueMg: truth.leftMg(id), isMarked: weightDoubts.length > 0 };
    const weights = [...(ledger ? weighingsOf(ledger) : []), last];
    weights.forEach(({ shownMg, trueMg, isMarked }, n) => {
      const fromMg = weights[n - 1]?.trueMg ?? SPOOL_MG;
      const errorMg = Math.abs(shownMg - trueMg);
      if (Math.max(fromMg - trueMg, errorMg) < UNUSED_MG) return;
      if (truth.wasMisrecorded(id, fromMg, trueMg)) return void notes.push('misrecorded weights');
      notes.push(isMarked ? 'marked weights' : 'unmarked weights');
      if (!isMarked && errorMg > TOLERANCE_MG + TOLERANCE * (fromMg - trueMg))
        violations.push(
          `wrong weight: ${id} shows ${shownMg} mg for ${Math.round(trueMg)} at weighing ${n + 1}`,
        );
    });
  }
  return { violations, notes };
}
