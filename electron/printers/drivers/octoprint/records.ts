/** What OctoPrint remembers of its files and their prints. It has no other history. */
import { posix } from 'node:path';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { HistoryEntry, StoredFileInfo } from '../driver.ts';
import { ageOf, fetchPicture } from '../host-records.ts';
import { type HttpClient, encodePath, parseJson } from '../http.ts';
import { type Current, Entry, FileAnalysis, FileList, type LastPrint, MAX_TOOLS } from './messages.ts';

type Markings = NonNullable<Current['markings']>;

/** A file takes about 1 kB, and a Raspberry Pi is slow to list thousands. */
const LISTING = { maxBytes: 16 * 1024 * 1024, timeoutMs: 60_000 };
/** A marking and the history's entry are dated separately, and version 2.0 rounds the latter. */
const SAME_MOMENT_SECONDS = 3;

export const filePath = (path: string) => `/api/files/local/${encodePath(path)}`;

/**
 * Finds the cancellation that ended a print on the temperature chart, because the history has neither the reason nor
 * the time of a failure. The chart keeps the start only if that was within its period, 30 minutes by default.
 */
export function findCancel(markings: Markings, { success, date }: LastPrint) {
  const end = markings.findLastIndex(
    ({ type, time }) => type === 'cancel' && Math.abs(time - (date ?? NaN)) < SAME_MOMENT_SECONDS,
  );
  if (success || end < 0) return null;
  const start = markings.findLastIndex(({ type }, index) => type === 'print' && index < end);
  if (start < 0) return { totalSeconds: null, printSeconds: null };
  let total = 0;
  let paused = 0;
  markings.slice(start, end).forEach(({ type, time }, index) => {
    const seconds = (markings[start + index + 1]?.time ?? time) - time;
    total += seconds;
    if (type === 'pause') paused += seconds;
  });
  return { totalSeconds: Math.round(total), printSeconds: Math.round(total - paused) };
}

/** Gives the last print of each file that still exists. `report` tells more of the latest. */
export async function listRuns(
  http: HttpClient,
  limit: number,
  markings: Markings,
  report: PrinterReport,
): Promise<HistoryEntry[]> {
  const response = await http.request('GET', '/api/files/local?recursive=true', LISTING);
  const { files: entries } = parseJson(http.check(response).body, FileList);
  const runs: (LastPrint & { file: string; successes: number | null })[] = [];
  for (const entry of entries) {
    const { path, type, prints, children = [] } = Entry.safeParse(entry).data ?? {};
    for (const child of children) entries.push(child);
    // A folder repeats the latest print of its files.
    if (path && prints && type !== 'folder')
      runs.push({ ...prints.last, file: path, successes: prints.success });
  }
  runs.sort((a, b) => (b.date ?? 0) - (a.date ?? 0));
  return runs.slice(0, limit).map((run, index) => {
    const { file, success, successes, date, printTime } = run;
    const cancel = findCancel(markings, run);
    const seen =
      index === 0 && !success && report.file === file && report.outcome !== 'done' && report.outcome;
    const seconds = printTime ?? cancel?.totalSeconds ?? null;
    return {
      file,
      runId: null,
      key: `${Math.floor(date ?? 0)}@${file}`,
      outcome: success ? 'done' : seen || (cancel ? 'cancelled' : 'failed'),
      endedAgoMs: ageOf(date, response),
      durationSeconds: seconds && Math.round(seconds),
      filamentUsedMm: null,
      ...(successes !== null && { successes }),
    };
  });
}

export async function describeFile(http: HttpClient, name: string): Promise<StoredFileInfo> {
  const response = http.check(await http.request('GET', filePath(name)), { 404: 'fileMissing' });
  const { size, thumbnail, gcodeAnalysis } = parseJson(response.body, FileAnalysis);
  return {
    sizeBytes: size,
    estimateSeconds: gcodeAnalysis?.estimatedPrintTime ? Math.round(gcodeAnalysis.estimatedPrintTime) : null,
    filaments: Array.from({ length: MAX_TOOLS }, (_, tool) => ({
      tool,
      material: null,
      colourHex: null,
      weightMg: null,
      lengthMm: gcodeAnalysis?.filament[`tool${tool}`]?.length ?? null,
    })).filter(({ lengthMm }) => lengthMm !== null),
    thumbnail: thumbnail === null ? null : () => fetchPicture(http, `/${thumbnail}`),
  };
}

export const download = async (http: HttpClient, name: string, signal: AbortSignal) => ({
  fileName: posix.basename(name),
  // The key's user may lack the permission to download.
  ...(await http.download(`/downloads/files/local/${encodePath(name)}`, {
    signal,
    problems: { 403: 'refused' },
  })),
});
