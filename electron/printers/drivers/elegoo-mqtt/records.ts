/** Reads what a printer keeps about its past prints and its files. */
import { DriverError, type HistoryEntry, type StoredFileInfo } from '../driver.ts';
import { ageOf } from '../host-records.ts';
import type { HttpResponse } from '../http.ts';
import { FileDetails, History, type Result } from './messages.ts';

/** The values of `task_status` that pycentauri has confirmed on a printer. No other is taken for an ending. */
const OUTCOMES: Partial<Record<number, 'done' | 'cancelled'>> = { 1: 'done', 2: 'cancelled' };

/**
 * The runs that have ended, oldest first.
 * @param mayBePrinting whether an unfinished last entry may be the current print
 * @param clock a response with the printer's `Date`
 */
export function runsOf(
  result: Result,
  mayBePrinting: boolean,
  clock: Pick<HttpResponse, 'headers'> = { headers: {} },
): HistoryEntry[] {
  const history = History.safeParse(result);
  if (!history.success) throw new DriverError('badResponse');
  const tasks = history.data.history_task_list ?? [];
  return tasks.flatMap(
    ({ task_id, task_name: file, task_status, begin_time: begin, end_time: end }, index) => {
      const outcome = (end !== 0 && OUTCOMES[task_status ?? 0]) || 'interrupted';
      if (file === null || (outcome === 'interrupted' && mayBePrinting && index === tasks.length - 1))
        return [];
      return {
        file,
        // No source says that `task_id` is the `uuid` of the status.
        runId: null,
        key: task_id ?? `${begin ?? index}@${file}`,
        outcome,
        endedAgoMs: ageOf(end || begin || null, clock),
        durationSeconds: begin && end && end >= begin ? end - begin : null,
        filamentUsedMm: null,
      };
    },
  );
}

export function descriptionOf(result: Result): StoredFileInfo {
  const { size, print_time, total_filament_used: grams, color_map } = FileDetails.parse(result);
  const filaments = color_map.map(({ t, name, color }) => ({
    tool: t,
    material: name,
    colourHex: color ? `#${color}` : null,
    // The printer knows only the sum.
    weightMg: grams && color_map.length === 1 ? Math.round(grams * 1000) : null,
    lengthMm: null,
  }));
  return {
    sizeBytes: size,
    estimateSeconds: print_time || null,
    filaments: filaments.sort((a, b) => a.tool - b.tool),
    thumbnail: null,
  };
}
