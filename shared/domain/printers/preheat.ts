/** A preheat is recorded before it is sent, so that any workstation can end it. See docs/development/printers.md. */
import { z } from 'zod';
import { accept, command, edit } from '../handler.ts';
import { Id } from '../text.ts';
import { editConnection, isConnected, STALE_REPORT } from '../machines/connected.ts';
import { HeaterTarget } from './connection-schema.ts';
import { isPreheated } from '../machines/status.ts';

export const PREHEAT_MS = 15 * 60_000;
const MAX_TARGETS = 8;

/** Records a preheat. Earlier targets are kept, because the new ones may never reach the printer. */
export const startPreheat = command(
  { permission: null },
  z.object({ printer: Id, targets: z.array(HeaterTarget).min(1).max(2).readonly() }),
  (draft, { printer: id, targets }, meta) => {
    const printer = draft.get('printers', id);
    if (!isConnected(printer)) return STALE_REPORT;
    const { preheat } = printer.connection;
    const all = [...(preheat?.targets ?? []), ...targets.filter((one) => !isPreheated(preheat, one))];
    editConnection(draft, id, { preheat: { until: meta.at + PREHEAT_MS, targets: all.slice(-MAX_TARGETS) } });
    return accept(id);
  },
);

/** `until` names the preheat, so that a later one is not forgotten. */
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
