/**
 * Records whether a print has succeeded on a printer with an experimental driver.
 * See docs/development/printing.md#drivers.
 */
import { editConnection } from '../machines/connected.ts';
import { changedOutcomes } from '../prints/lookup.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { needsTrialPrint } from '../machines/confirmation.ts';

/** Counts the printer's last print as a success of its driver. Ending the print must have set `lastPrint`. */
function passTrial(draft: Draft, id: Id): void {
  const connection = draft.get('printers', id)?.connection;
  if (!connection?.traits.experimental) return;
  const { identity, lastPrint } = connection;
  const onlyPrint = needsTrialPrint({ connection }) ? lastPrint : null;
  editConnection(draft, id, { trial: { identity, passed: true, onlyPrint } });
}

/**
 * Keeps each printer's trial in line with its trial print's outcome, which a person may correct or undo. Call
 * this after each command.
 */
export function reviewTrials(draft: Draft): void {
  const { event } = draft;
  // This event means that the printer has finished a print that PrintRaft sent. Only such a print tests the
  // driver.
  if (event !== 'unlogged' && event?.action === 'print.done') passTrial(draft, event.printer);
  for (const { before, print } of changedOutcomes(draft)) {
    const { id, printer, attempt } = print;
    const connection = draft.get('printers', printer)?.connection;
    if (!connection) continue;
    const { trial, lastPrint } = connection;
    const passed = print.outcome === 'done';
    // The printer has reported the start and the end of this print, whatever outcome it gave.
    const hasTriedDriver = lastPrint === id && attempt?.reason === null && attempt.began;
    if (trial?.onlyPrint === id && trial.passed !== passed)
      editConnection(draft, printer, { trial: { ...trial, passed } });
    else if (passed && before.outcome !== 'running' && hasTriedDriver && needsTrialPrint({ connection }))
      passTrial(draft, printer);
  }
}
