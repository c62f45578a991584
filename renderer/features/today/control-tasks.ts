import type { ControlAction } from '#shared/contract/controls.ts';
import { runOutFeed, wrongMaterial } from '#shared/contract/run-out.ts';
import { currentPrintId } from '#shared/domain/printers/spool-change.ts';
import { getLiveShop } from '../../store/live/use-live-shop.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { OpenDialog } from '../../store/ui-store.ts';

/**
 * The dialog to open instead of sending a control: it asks why a print is cancelled, or which spool it resumes with.
 * Null if there is nothing to ask, or if the shop is read-only and could not save the answer.
 */
export function dialogForControl(action: ControlAction, id: string): OpenDialog | null {
  const { tables, statuses } = getLiveShop();
  const printer = tables.printers.get(id);
  const status = statuses.get(id);
  const print = printer && tables.prints.get(currentPrintId(printer));
  if (!print || useReplica.getState().health?.mode === 'readOnly') return null;
  if (action === 'cancel') {
    const hasBegun = print.outside !== null || print.attempt?.began === true;
    return hasBegun && print.resolution === null ? { form: 'print.fail', id: print.id } : null;
  }
  if (action !== 'resume' || status === undefined) return null;
  const hasRunOut = status.faults.some(({ kind, past }) => kind === 'runout' && !past);
  return (hasRunOut && !runOutFeed(tables, printer, status).isFresh) || wrongMaterial(tables, printer, status)
    ? { form: 'printer.changeSpool', id }
    : null;
}
