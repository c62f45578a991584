/** What to call a print. Every list, message and export asks these functions. */
import type { JobView, Print, Shop } from '../model.ts';
import { partName } from '../parts/name.ts';
import { entryOf } from '../parts/plates.ts';
import { viewJob } from '../jobs/figures.ts';
import type { Part } from '../parts/schema.ts';

const FILE_EXTENSION = /(?:\.(?:b?gcode|bgc|gco|gx?|3mf|ufp|gz))+$/i;
/** What `job.start` adds to make an upload's name unique. */
const UPLOAD_SUFFIX = /-P-\d{4,}-[0-9a-z]+(?=\.[\w.]+$)/;

/**
 * Turns a printer's name for a run into the name that a person knows: without folders, URL escapes, an
 * upload's suffix or a slicer's settings. If no slicer has added to the name, somebody chose it, and it keeps
 * its spelling.
 */
export function runName(reported: string): string {
  // Only a file name is treated as a path. A title such as "1/4 inch adapter" keeps its slash.
  const file = FILE_EXTENSION.test(reported)
    ? unescaped(reported.split(/[/\\]/).at(-1) ?? reported).replace(UPLOAD_SUFFIX, '')
    : reported;
  const name = partName(file);
  return wordsOf(name) === wordsOf(file) ? file : name;
}

const wordsOf = (name: string) => name.replace(FILE_EXTENSION, '').replace(/[_ ]+/g, ' ').trim();

function unescaped(name: string): string {
  try {
    return name.includes(' ') ? name : decodeURIComponent(name);
  } catch {
    return name;
  }
}

/**
 * A print's name: its part's name, or else the name that the printer reported, or else its job's. Empty if
 * there is none.
 * @param part the part of its plate, for a print whose job has no part
 */
export function printName(
  { outside }: Pick<Print, 'outside'>,
  job: Pick<JobView, 'name' | 'part'> | undefined,
  part?: Pick<Part, 'name'>,
): string {
  if (job?.part) return job.name;
  return part?.name ?? (outside?.file ? runName(outside.file) : (job?.name ?? ''));
}

/**
 * Like `printName`, but looks up the job and the part.
 * @param job its job, if that may be archived
 */
export function nameOfPrint(
  shop: Pick<Shop, 'jobs' | 'parts' | 'files'>,
  print: Print,
  job = shop.jobs.get(print.job),
): string {
  const isLinked = print.fileId !== null && !job?.part;
  return printName(
    print,
    viewJob(shop, job),
    isLinked ? [...shop.parts.values()].find((part) => entryOf(part, print)) : undefined,
  );
}
