/**
 * Records which heaters PrintRaft has turned on, or that a person has accepted as being on, so that any
 * workstation can check them or turn them off. See docs/development/printing.md.
 */
import { z } from 'zod';
import { accept, command, edit } from '../handler.ts';
import { Id } from '../text.ts';
import { editConnection, isConnected, printerAt, STALE_REPORT } from '../machines/connected.ts';
import { Consent, HeaterTarget } from './connection-schema.ts';
import { NO_CONSENT } from '../machines/consent.ts';
import { Count } from '../quantities.ts';

export const PREHEAT_MS = 15 * 60_000;
const MAX_TARGETS = 8;

/** Records a preheat. Earlier targets are kept, because the new ones may never reach the printer. */
export const startPreheat = command(
  { permission: null },
  z.object({ printer: Id, targets: z.array(HeaterTarget).min(1).max(2).readonly() }),
  (draft, { printer: id, targets }, meta) => {
    const printer = draft.get('printers', id);
    if (!isConnected(printer)) return STALE_REPORT;
    const all = [...(printer.connection.preheat?.targets ?? []), ...targets];
    editConnection(draft, id, { preheat: { until: meta.at + PREHEAT_MS, targets: all.slice(-MAX_TARGETS) } });
    return accept(id);
  },
);

/** Forgets a preheat whose heaters have been turned off. `until` identifies it, so that a later preheat stays. */
export const endPreheat = command(
  { permission: null },
  z.object({ printer: Id, until: z.number() }),
  (draft, { printer: id, until }) => {
    const printer = draft.get('printers', id);
    if (!isConnected(printer)) return accept(id);
    const { preheat, ...connection } = printer.connection;
    return preheat?.until === until ? edit(draft, 'printers', id, { connection }) : accept(id);
  },
);

/**
 * Records the heater targets as read by the workstation that owns the printer. `after` lists the events in
 * `consent.due` that happened before this reading. The heaters that a print has `leftOn` are later turned off
 * like a preheat, unless another print starts first.
 */
export const recordConsent = command(
  { permission: null },
  z.object({
    printer: Id,
    generation: Count,
    after: Consent.shape.due,
    targets: Consent.shape.targets,
    leftOn: z.array(HeaterTarget).readonly(),
    exceededBy: Consent.shape.exceededBy,
  }),
  (draft, { printer: id, generation, after, targets, leftOn, exceededBy: seen }, { at }) => {
    const printer = printerAt(draft, id, generation);
    if (printer === undefined) return STALE_REPORT;
    const { due, exceededBy: known } = printer.connection.consent ?? NO_CONSENT;
    // If a person has confirmed the plate since this reading was taken, a heater that it shows as raised is accepted.
    const exceededBy = known ?? (due.length === 0 ? seen : undefined);
    draft.event = 'unlogged';
    editConnection(draft, id, {
      consent: {
        targets,
        due: due.filter((event) => !after.includes(event)),
        ...(exceededBy && { exceededBy }),
      },
      ...(leftOn.length > 0 && { preheat: { until: at + PREHEAT_MS, targets: leftOn } }),
    });
    return accept(id);
  },
);
