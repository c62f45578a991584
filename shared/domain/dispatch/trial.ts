/** Records whether a print has succeeded on a printer with an experimental driver. See docs/development/dispatch.md. */
import { editConnection } from '../machines/connected.ts';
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

/** Call after each command. A person may find that the only success has failed after all, and may undo that. */
export function reviewTrials(draft: Draft): void {
  const { event } = draft;
  // The printer has finished a print that PrintRaft sent. No other print has tried the driver.
  if (event !== 'unlogged' && event?.action === 'print.done') passTrial(draft, event.printer);
  for (const { table, id } of draft.touched()) {
    const print = table === 'prints' ? draft.get(table, id) : undefined;
    const trial = print && draft.get('printers', print.printer)?.connection?.trial;
    const passed = print?.outcome === 'done';
    if (print && trial?.onlyPrint === id && trial.passed !== passed)
      editConnection(draft, print.printer, { trial: { ...trial, passed } });
  }
}
