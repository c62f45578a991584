/**
 * The parts of the full export format (`shared/transfer/export.ts`) that a client needs in order to upload
 * one.
 */

export const EXPORT_FORMAT = 'printraft-export';
export const EXPORT_VERSION = 1;

/** The prefix of a full export that has not been reformatted. */
export const EXPORT_START = `{"format":"${EXPORT_FORMAT}","version":${EXPORT_VERSION},\n`;

/** @param bytes at least the first `EXPORT_START.length` bytes of the file */
export const isExport = (bytes: Uint8Array): boolean =>
  new TextDecoder().decode(bytes.subarray(0, EXPORT_START.length)) === EXPORT_START;

const [JOBS, PRINTS] = ['],\n"jobs":[', '],\n"prints":['];
/** Cannot match inside a JSON string, where quotes are escaped. */
const FINISHED_STATUS = /"status":"(?:Done|Cancelled)"/;
const LINES_PER_STEP = 256;
/** More open jobs than fit in a file small enough to parse. */
const MAX_OPEN_JOBS = 20_000;

/**
 * Strips what an import ignores: finished jobs, prints, files and activity. After a year these make up most of the
 * file, which is then too large to upload or parse. A reformatted export is returned unchanged.
 */
export function* withoutHistory(text: string): Generator<undefined, string> {
  const jobs = text.startsWith(EXPORT_START) ? text.indexOf(JOBS) : -1;
  const end = jobs === -1 ? -1 : text.indexOf(PRINTS, jobs);
  if (end === -1) return text;
  const open: string[] = [];
  // One record per line, each but the last followed by a comma.
  for (let from = jobs + JOBS.length + 1, n = 1; from < end; n++) {
    const next = text.indexOf('\n', from) + 1;
    const job = text.slice(from, Math.min(end, next - ',\n'.length));
    if (!FINISHED_STATUS.test(job) && open.push(job) > MAX_OPEN_JOBS) return text;
    from = next;
    if (n % LINES_PER_STEP === 0) yield;
  }
  return `${text.slice(0, jobs)}${JOBS}${open.map((job) => `\n${job}`).join(',')}]}\n`;
}
