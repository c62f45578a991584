/** What the handlers for connections and attempts share. */
import { edit, NO_PARAMS, refuse } from '../handler.ts';
import type { Printer } from '../model.ts';
import { DEFAULT_SETTINGS } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import type { Connection } from './connection.ts';

export type ConnectedPrinter = Printer & Readonly<{ connection: Connection }>;

export const STALE_REPORT = refuse({ code: 'staleReport', params: NO_PARAMS });
export const CONTROL_OFF = refuse({ code: 'controlOff', params: NO_PARAMS });

export const isConnected = (printer: Printer | undefined): printer is ConnectedPrinter =>
  printer !== undefined && printer.connection !== null;

export const hasPrinterControl = (draft: Draft): boolean =>
  (draft.get('settings', DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS).printerControl;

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

/** Maintenance takes precedence. On a connected printer, ending it leaves the plate occupied. */
export function occupyPlate(draft: Draft, id: Id): void {
  if (draft.get('printers', id)?.state === 'ready') edit(draft, 'printers', id, { state: 'plate' });
}
