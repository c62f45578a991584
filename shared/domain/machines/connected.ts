/** Reads and edits the records of a printer's connection and plate, for the handlers of other features. */
import { distinct } from '../../lib/arrays.ts';
import type { Confirmation } from '../dispatch/schema.ts';
import { edit, NO_PARAMS, refuse } from '../handler.ts';
import type { Printer } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { NEEDS_CLEARING } from './schema.ts';
import type { Id } from '../text.ts';
import type { Connection, Consent } from '../printers/connection-schema.ts';
import { NO_CONSENT } from './consent.ts';

export type ConnectedPrinter = Printer & Readonly<{ connection: Connection }>;

export const STALE_REPORT = refuse({ code: 'staleReport', params: NO_PARAMS });
export const CONTROL_OFF = refuse({ code: 'controlOff', params: NO_PARAMS });

export const isConnected = (printer: Printer | undefined): printer is ConnectedPrinter =>
  printer !== undefined && printer.connection !== null;

/** Returns the printer, unless its owner or connection has changed since `generation`. */
export function printerAt(draft: Draft, id: Id, generation: number): ConnectedPrinter | undefined {
  const printer = draft.get('printers', id);
  return isConnected(printer) && printer.connection.generation === generation ? printer : undefined;
}

/** Does nothing if the printer is not connected. */
export function editConnection(draft: Draft, id: Id, fields: Partial<Connection>): void {
  const connection = draft.get('printers', id)?.connection;
  if (connection) edit(draft, 'printers', id, { connection: { ...connection, ...fields } });
}

/** Does nothing if the printer has no confirmation. */
export function editConfirmation(draft: Draft, id: Id, fields: Partial<Confirmation>): void {
  const confirmation = draft.get('printers', id)?.connection?.confirmation;
  if (confirmation) editConnection(draft, id, { confirmation: { ...confirmation, ...fields } });
}

/**
 * Accepts the printer's heaters as they are now, so that they do not block an automatic start. `apply` cannot
 * read a printer, so this sets `due`, which asks the printer's owner for a reading. After a plate
 * confirmation, the owner also closes any prompt on the printer. After a change of `speed`, the owner waits
 * for the print to end, and then resets the speed.
 */
export function renewConsent(draft: Draft, id: Id, after: Consent['due'][number]): void {
  const { exceededBy, ...consent } = draft.get('printers', id)?.connection?.consent ?? NO_CONSENT;
  const due = distinct([...consent.due, after]);
  // Changing the speed does not show that anyone has looked at the printer, so an unexpected heater still
  // counts.
  editConnection(draft, id, {
    consent: { ...consent, due, ...(after === 'speed' && exceededBy && { exceededBy }) },
  });
}

/**
 * Resets the printer's count of failures if its last print succeeded. Call this when the plate is cleared,
 * since until then that print may still be rejected.
 */
export function resetFailuresIfDone(draft: Draft, { id, state, connection }: Printer): void {
  if (state !== NEEDS_CLEARING || !connection?.lastPrint) return;
  const last = draft.getLiveOrArchived('prints', connection.lastPrint);
  if (last?.outcome === 'done') editConnection(draft, id, { failures: 0 });
}

/**
 * Marks the plate as occupied, unless the printer is in maintenance. On a connected printer, ending maintenance leaves
 * the plate occupied.
 */
export function occupyPlate(draft: Draft, id: Id, lastPrint: Id | null): void {
  editConnection(draft, id, { lastPrint, confirmation: null });
  if (draft.get('printers', id)?.state === 'ready') edit(draft, 'printers', id, { state: NEEDS_CLEARING });
}
