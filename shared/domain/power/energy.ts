/** Measures a print's energy as the difference between two readings of its plug's counter. */
import { z } from 'zod';
import { HOUR_MS } from '../../lib/time.ts';
import { accept, command, edit } from '../handler.ts';
import type { Print, Printer } from '../model.ts';
import { editConnection, STALE_REPORT } from '../machines/connected.ts';
import { printingSince } from '../prints/duration.ts';
import { Id, type OptionalId } from '../text.ts';
import { AtPlug, plugAt } from './handlers.ts';
import type { Meter } from './schema.ts';

/** The longest delay between a print's start or end and a reading. A later reading would miss or add too much. */
const MAX_DELAY_MS = 120_000;
/**
 * How much longer than its recorded duration a print may have been metered, since that may omit heating up
 * and pauses: up to 3 hours for a print of 2.
 */
const MAX_OVERRUN = { factor: 1.25, ms: 1_800_000 };
/** The range of plausible average power: from less than any printer's electronics draw to a 16 A plug's limit. */
const PLAUSIBLE_WATTS = { min: 3, max: 3_700 };

/**
 * The print that is using the printer's energy now, or null. A print that is still uploading does not count.
 */
export function meteredPrint(printer: Printer, find: (id: OptionalId) => Print | undefined): Print | null {
  const print = find(printer.print ?? printer.connection?.external?.print);
  return print === undefined || print.attempt?.state === 'uploading' ? null : print;
}

/** The meter's total Wh at a new counter value. Null if it is unknown, as after a reset of the counter. */
const sumAt = ({ counterWh: last, usedWh }: Meter, counterWh: number | null) =>
  usedWh === null || counterWh === null || counterWh < last ? null : usedWh + counterWh - last;

/** A print's energy in Wh. Null unless `usedWh`, which was read at `at`, plausibly covers just that print. */
function energyOf(print: Print, usedWh: number | null, at: number): number | null {
  if (usedWh === null || print.endedAt === null || Math.abs(at - print.endedAt) > MAX_DELAY_MS) return null;
  const ms = at - printingSince(print);
  // The print's ending may have been recorded long after the printer stopped.
  if (ms > (print.duration?.seconds ?? 0) * 1_000 * MAX_OVERRUN.factor + MAX_OVERRUN.ms) return null;
  const watts = (usedWh * HOUR_MS) / ms;
  return watts >= PLAUSIBLE_WATTS.min && watts <= PLAUSIBLE_WATTS.max ? Math.round(usedWh) : null;
}

const Counter = z.number().nonnegative();

/**
 * Records a reading of the plug's counter. `print` is the print that was running, or null. If an earlier
 * print was being metered, this completes its sum. `beforeWh` is what the plug had counted up to this
 * reading: `counterWh`, or the last value before a reset. It is null if the counter was reset at an unknown
 * value.
 */
export const recordEnergy = command(
  { permission: null },
  AtPlug.extend({ print: Id.nullable(), counterWh: Counter, beforeWh: Counter.nullable() }),
  (draft, { print: id, counterWh, beforeWh, ...subject }, { at }) => {
    const found = plugAt(draft, subject);
    if (found === null) return STALE_REPORT;
    const { printer, plug } = found;
    const running = meteredPrint(printer, (printId) => draft.get('prints', printId));
    if ((running?.id ?? null) !== id) return STALE_REPORT;
    let usedWh = plug.meter && sumAt(plug.meter, beforeWh);
    if (plug.meter?.print !== id) {
      const ended = draft.get('prints', plug.meter?.print);
      if (ended) edit(draft, 'prints', ended.id, { energyWh: energyOf(ended, usedWh, at) });
      usedWh = running && Math.abs(at - printingSince(running)) <= MAX_DELAY_MS ? 0 : null;
    }
    const meter = id === null ? null : { print: id, counterWh, usedWh };
    editConnection(draft, printer.id, { plug: { ...plug, meter } });
    draft.event = 'unlogged';
    return accept(printer.id);
  },
);
