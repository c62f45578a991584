/** The export of everything (`shared/transfer/export.ts`), as far as whoever sends one to be brought in has to know it. */

export const EXPORT_FORMAT = 'printraft-export';
export const EXPORT_VERSION = 1;

/** What such a file begins with, as long as nobody has laid it out anew. */
export const EXPORT_START = `{"format":"${EXPORT_FORMAT}","version":${EXPORT_VERSION},\n`;

/** @param bytes the first `EXPORT_START.length` of a file, or more */
export const isExport = (bytes: Uint8Array): boolean =>
  new TextDecoder().decode(bytes.subarray(0, EXPORT_START.length)) === EXPORT_START;

const [JOBS, PRINTS] = ['],\n"jobs":[', '],\n"prints":['];
/** Within a text every quote has a backslash before it. */
const IS_OVER = /"status":"(?:Done|Cancelled)"/;
const LINES_A_STEP = 256;
/** More than fit into a file that is parsed. */
const MAX_OPEN = 20_000;

/**
 * The same file without what is not brought in again: finished jobs, prints and activity. They are nearly all of it after a
 * year, and more than can be sent or parsed at once. A text that is not laid out as it was written stays as it is.
 */
export function* withoutHistory(text: string): Generator<undefined, string> {
  const jobs = text.startsWith(EXPORT_START) ? text.indexOf(JOBS) : -1;
  const end = jobs === -1 ? -1 : text.indexOf(PRINTS, jobs);
  if (end === -1) return text;
  const open: string[] = [];
  // One record a line, each but the last with a comma behind it.
  for (let from = jobs + JOBS.length + 1, n = 1; from < end; n++) {
    const next = text.indexOf('\n', from) + 1;
    const job = text.slice(from, Math.min(end, next - ',\n'.length));
    if (!IS_OVER.test(job) && open.push(job) > MAX_OPEN) return text;
    from = next;
    if (n % LINES_A_STEP === 0) yield;
  }
  return `${text.slice(0, jobs)}${JOBS}${open.map((job) => `\n${job}`).join(',')}]}\n`;
}
