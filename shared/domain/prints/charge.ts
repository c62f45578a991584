import { edit } from '../handler.ts';
import { markUsed } from '../printers/slots.ts';
import { MAX_MG } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/** What a spool cannot cover is kept as overdrawn, so that a later correction gives back no more than it took. */
export function charge(draft: Draft, id: Id, mg: number): void {
  const spool = draft.get('spools', id);
  if (spool === undefined || mg === 0) return;
  const balanceMg = Math.max(-MAX_MG, Math.min(MAX_MG, balanceOf(spool) - mg));
  const spoolman = { ...spool.spoolman, overdrawnMg: Math.max(0, -balanceMg) };
  edit(draft, 'spools', id, { remainingMg: spoolman.weightUnknown ? 0 : Math.max(0, balanceMg), spoolman });
  if (mg > 0) markUsed(draft, id);
}
