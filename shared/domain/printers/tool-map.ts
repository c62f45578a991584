/**
 * Forgets a filament changer's original tool map once the printer's workstation has restored it, or the
 * printer has refused it. See docs/development/printing.md#tools-and-slots.
 */
import { z } from 'zod';
import { command, edit } from '../handler.ts';
import { printerAt, STALE_REPORT } from '../machines/connected.ts';
import { Count } from '../quantities.ts';
import { Id } from '../text.ts';

export const recordMapRestored = command(
  { permission: null },
  z.object({ printer: Id, generation: Count, refused: z.boolean().optional() }),
  (draft, { printer: id, generation, refused }) => {
    const printer = printerAt(draft, id, generation);
    if (printer === undefined) return STALE_REPORT;
    const { replacedMap, ...connection } = printer.connection;
    draft.event = 'unlogged';
    return edit(draft, 'printers', id, {
      connection: refused ? { ...connection, mapRefused: true } : connection,
    });
  },
);
