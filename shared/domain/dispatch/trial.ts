/** Records whether a print has succeeded on a printer with an experimental driver. See docs/development/dispatch.md. */
import type { Printer } from '../model.ts';
import { editConnection } from '../printers/connected.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { needsTrialPrint } from './rules.ts';

/** Call when a printer reports that it has finished a print that PrintRaft sent. No other print has tried the driver. */
export function passTrial(draft: Draft, printer: Printer, print: Id): void {
  if (!printer.connection?.traits.experimental) return;
  const { identity } = printer.connection;
  editConnection(draft, printer.id, {
    trial: { identity, passed: true, onlyPrint: needsTrialPrint(printer) ? print : null },
  });
}

/** Call after each command. A person may find that the only success has failed after all, and may undo that. */
export function reviewTrials(draft: Draft): void {
  for (const { table, id } of draft.touched()) {
    const print = table === 'prints' ? draft.get(table, id) : undefined;
    const trial = print && draft.get('printers', print.printer)?.connection?.trial;
    const passed = print?.outcome === 'done';
    if (print && trial?.onlyPrint === id && trial.passed !== passed)
      editConnection(draft, print.printer, { trial: { ...trial, passed } });
  }
}
