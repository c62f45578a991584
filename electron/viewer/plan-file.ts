/** A dry run of bringing in a file of records, of whichever kind: what would be made, changed and wrong. */
import { type FileKind, type FileNote, type Planned, TOLD } from '../../shared/contract/files.ts';
import type { LiveState } from '../../shared/domain/model.ts';
import { type FilePlan, fileSteps } from '../../shared/transfer/file.ts';
import { inSlices } from './slices.ts';

/**
 * What bringing in a file of that kind comes to, in slices of the event loop; too much to be done all at once is an
 * error like any other.
 * @param signal ends the work: then it rejects
 */
export async function planFile(
  kind: FileKind,
  bytes: Uint8Array,
  shop: LiveState,
  signal?: AbortSignal,
): Promise<FilePlan> {
  const still = shop.still();
  try {
    return await inSlices(fileSteps(kind, bytes, still), signal);
  } finally {
    still.end();
  }
}

/** What programs are told of a plan: of long lists the beginning, with how long they are. */
export function toldOf(plan: FilePlan): Omit<Planned, 'kind' | 'sure' | 'commands'> {
  const { creates, changes, same, errors, warnings, ignored, left, leftOut } = plan;
  return {
    counts: {
      ...{ creates: creates.length, changes: changes.length, same: same.length },
      ...{ errors: errors.length, warnings: warnings.length },
    },
    creates: creates.slice(0, TOLD),
    changes: changes.slice(0, TOLD),
    errors: errors.slice(0, TOLD).map(inEnglish),
    warnings: warnings.slice(0, TOLD).map(inEnglish),
    ignored,
    ...(left !== undefined && { left }),
    ...(leftOut !== undefined && { leftOut }),
  };
}

/** The same for a window, which says it in its own language. */
export function shownOf(plan: FilePlan): ReturnType<typeof toldOf> {
  const { errors, warnings } = plan;
  return { ...toldOf(plan), errors: errors.slice(0, TOLD), warnings: warnings.slice(0, TOLD) };
}

const inEnglish = ({ why: _, ...note }: FileNote): FileNote => note;
