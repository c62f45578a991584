import { edit } from '../handler.ts';
import { markUsed } from '../spools/slots.ts';
import { MAX_MG } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/**
 * Deducts `mg` from a spool, or refunds it if negative. What the spool cannot cover is kept as overdrawn, so that a
 * later correction gives back no more than was taken.
 */
export function charge(draft: Draft, id: Id, mg: number): void {
  const spool = draft.get('spools', id);
  if (spool === undefined || mg === 0) return;
  const balanceMg = Math.max(-MAX_MG, Math.min(MAX_MG, balanceOf(spool) - mg));
  const spoolman = { ...spool.spoolman, overdrawnMg: Math.max(0, -balanceMg) };
  edit(draft, 'spools', id, { remainingMg: spoolman.weightUnknown ? 0 : Math.max(0, balanceMg), spoolman });
  if (mg > 0) markUsed(draft, id);
}

/** Deducts up to `mg` from a spool and returns the amount deducted. */
export function deduct(draft: Draft, spool: Id, mg: number): number {
  const remainingMg = draft.get('spools', spool)?.remainingMg ?? 0;
  edit(draft, 'spools', spool, { remainingMg: Math.max(0, remainingMg - mg) });
  return Math.min(mg, remainingMg);
}
