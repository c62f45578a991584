/** Reads Moonraker's history, which is ordered by id and not by its clock. See `components/history.py`. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { HistoryEntry } from '../driver.ts';
import { ageOf } from '../host-records.ts';
import { type HttpClient, parseJson } from '../http.ts';
import type { Host, StoredConsole } from './host.ts';
import { History, type Job } from './messages.ts';
import type { Tracker } from './tracker.ts';
import { pastRun } from './outcomes.ts';

const PAGE = 50;
const MAX_PAGE_BYTES = 8 * 1024 * 1024;

/** See `Driver.listRuns`. */
export async function listRuns(
  http: HttpClient,
  host: Host,
  tracker: Tracker,
  limit: number,
): Promise<HistoryEntry[]> {
  const entries = new Map<string, HistoryEntry>();
  const stored = await host.readConsole();
  // One more is requested, because the first job may not have ended.
  const size = Math.min(PAGE, limit + 1);
  for (let start = 0; entries.size < limit; start += size) {
    const path = `/server/history/list?limit=${size}&start=${start}`;
    const response = await http.request('GET', path, { maxBytes: MAX_PAGE_BYTES });
    if (response.status === 404) break;
    const { jobs } = parseJson(http.check(response).body, History);
    const before = entries.size;
    const report = tracker.report();
    for (const job of jobs) {
      const entry = entryOf(job, ageOf(job.end_time ?? job.start_time, response), stored);
      const isOrphan = entry?.outcome === 'interrupted' && entry.runId === report.runId;
      const known = isOrphan
        ? endedAs(report, entry, ageOf(job.start_time, response), tracker.totalSeconds)
        : entry;
      // A print that begins meanwhile shifts the pages.
      if (known) entries.set(known.key, known);
    }
    if (jobs.length < size || entries.size === before) break;
  }
  const numberOf = ({ runId }: HistoryEntry) => Number.parseInt(runId ?? '', 16) || 0;
  return [...entries.values()].sort((a, b) => numberOf(b) - numberOf(a)).slice(0, limit);
}

function entryOf(job: Job, endedAgoMs: number | null, stored: StoredConsole): HistoryEntry | null {
  const { job_id: runId, filename: file } = job;
  if (runId === null || file === null || job.status === 'in_progress') return null;
  // The ids of deleted jobs are used again.
  const entry = { file, runId, key: `${runId}@${Math.floor(job.start_time ?? 0)}`, endedAgoMs };
  const run = pastRun(job, stored);
  if (run === 'interrupted') return { ...entry, outcome: run, durationSeconds: null, filamentUsedMm: null };
  const seconds = job.total_duration;
  return { ...entry, ...run, durationSeconds: seconds === null ? null : Math.round(seconds) };
}

/** Moonraker gives up on a job when it restarts, and never records the rest. Klipper knows until the next print. */
function endedAs(
  { outcome, filamentUsedMm }: PrinterReport,
  entry: HistoryEntry,
  startedAgoMs: number | null,
  seconds: number | null,
): HistoryEntry | null {
  if (outcome === null) return null;
  const durationSeconds = seconds && Math.round(seconds);
  const endedAgoMs = startedAgoMs && Math.max(0, startedAgoMs - (durationSeconds ?? 0) * 1000);
  return { ...entry, outcome, filamentUsedMm, durationSeconds, endedAgoMs };
}
