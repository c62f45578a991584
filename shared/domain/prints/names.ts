/** What to call a print. Every list, message and export asks these functions. */
import type { Job, Print, Shop } from '../model.ts';

const FILE_EXTENSION = /\.(?:b?gcode|bgc|gco|gx?|3mf|ufp|gz)$/i;
/** What `job.start` adds to make an upload's name unique. */
const UPLOAD_SUFFIX = /-P-\d{4,}-[0-9a-z]+(?=\.[\w.]+$)/;

/** A printer's name for a run as a person knows it: without folders, URL escapes or the suffix of an upload. */
export function runName(reported: string): string {
  // A title, such as "1/4 inch adapter", is no path.
  if (!FILE_EXTENSION.test(reported)) return reported;
  return unescaped(reported.split(/[/\\]/).at(-1) ?? reported).replace(UPLOAD_SUFFIX, '');
}

function unescaped(name: string): string {
  try {
    return name.includes(' ') ? name : decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** A print's name. Empty if the printer gave no name and there is no job. */
export const printName = ({ outside }: Pick<Print, 'outside'>, job: Pick<Job, 'file'> | undefined): string =>
  outside?.file ? runName(outside.file) : (job?.file ?? '');

/** Like `printName`, but looks up the job and falls back on the library file. Empty if nothing names the print. */
export const nameOfPrint = ({ jobs, files }: Pick<Shop, 'jobs' | 'files'>, print: Print): string =>
  printName(print, jobs.get(print.job ?? '')) || (files.get(print.fileId ?? '')?.name ?? '');

const HEAD = 32;
const TAIL = 14;

/** Shortens a job's or print's name for a sentence. Slicers put what tells files apart at both ends. */
export function cutInMiddle(name: string): string {
  const letters = Array.from(name);
  return letters.length > HEAD + TAIL + 1
    ? letters.toSpliced(HEAD, letters.length - HEAD - TAIL, '…').join('')
    : name;
}
