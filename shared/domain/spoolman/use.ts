/** Filament that a Spoolman client reports as used. */
import { z } from 'zod';
import { printerOfToken } from '../access/jobs.ts';
import { accept, ById, command, edit, notFound } from '../handler.ts';
import type { Print, PrintMaterial, Spool } from '../model.ts';
import { isConnected } from '../printers/connected.ts';
import { weighedMg } from '../prints/usage.ts';
import { MAX_MG, sumOf } from '../quantities.ts';
import { balanceOf } from '../spools/schema.ts';
import { setMaterials } from '../spools/weighing.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';
import { setBalance } from './handlers.ts';

/** Moonraker reports every five seconds, so Activity lists only a report that follows a pause this long. */
const PAUSE_MS = 10 * 60_000;

/** Deducts reported usage, unless a printer's driver does that. A negative `mg` gives some back. */
export const use = command(
  { permission: 'filament.manage' },
  ById.extend({ mg: z.int().min(-MAX_MG).max(MAX_MG) }),
  (draft, { id, mg }, meta) => {
    const { at } = meta;
    const spool = draft.get('spools', id);
    if (spool === undefined) return notFound('spools', id);
    const printer = draft.get('printers', printerOfToken(draft, meta) ?? '');
    const [print] =
      printer === undefined
        ? draft.runningPrintsOf(id).toSorted((a, b) => byId(a.id, b.id))
        : [draft.get('prints', printer.print ?? '')];
    if (printer === undefined ? isMeasured(draft, spool) : isConnected(printer)) return accept(id);

    const { lastUsedAt } = spool.spoolman;
    if (lastUsedAt !== null && Math.abs(at - lastUsedAt) < PAUSE_MS) draft.event = 'unlogged';
    const fullMg = Math.max(spool.totalMg, spool.remainingMg);
    const lostMg = setBalance(draft, spool, Math.min(fullMg, balanceOf(spool) - mg), { lastUsedAt: at });
    if (print !== undefined && lostMg !== 0) creditPrint(draft, print, id, lostMg, printer !== undefined);
    return edit(draft, 'spools', id, { openedAt: spool.openedAt ?? at });
  },
);

/** Whether the spool is in a printer whose owner meters an outside print. */
function isMeasured(draft: Draft, spool: Spool): boolean {
  const print = draft.get('printers', spool.printer ?? '')?.connection?.external?.print;
  return Boolean(draft.get('prints', print ?? '')?.outside);
}

/**
 * Counts deducted filament towards a running print, so that ending the print does not deduct it again.
 * @param isFromPrinter the print used it even if it was planned on another spool
 */
function creditPrint(draft: Draft, print: Print, spool: Id, mg: number, isFromPrinter: boolean): void {
  const { materials } = print;
  const current = materials.find((material) => material.spool === spool);
  const target =
    current ?? materials.find(({ next }) => next.some((one) => one.spool === spool)) ?? materials[0];
  if (target === undefined || (current === undefined && !isFromPrinter)) return;
  setMaterials(
    draft,
    print,
    materials.map((material) => (material === target ? withUsage(material, spool, mg) : material)),
  );
}

function withUsage(material: PrintMaterial, spool: Id, reportedMg: number): PrintMaterial {
  const { earlier, usedMg, plannedMg } = material;
  const isCurrent = material.spool === spool;
  const recordedMg = isCurrent
    ? weighedMg(material)
    : sumOf(
        earlier.filter((one) => one.spool === spool),
        'usedMg',
      );
  const mg = Math.max(reportedMg, -recordedMg);
  return {
    ...material,
    usedMg: usedMg + mg,
    plannedMg: Math.max(0, plannedMg - Math.max(0, mg)),
    earlier: isCurrent
      ? earlier
      : [...earlier.filter((one) => one.spool !== spool), { spool, usedMg: recordedMg + mg }],
  };
}
