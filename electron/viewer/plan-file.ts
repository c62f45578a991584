/** Dry run of a file import: what it would create and change, and any errors. */
import { type FileKind, type FileNote, type Planned, TOLD } from '../../shared/contract/files.ts';
import type { LiveState } from '../../shared/domain/model.ts';
import { type FilePlan, fileSteps } from '../../shared/transfer/file.ts';
import { inSlices } from './slices.ts';

/**
 * Plans an import in time slices. A file too large for one batch is reported as a plan error.
 * @param signal aborts the work and rejects the promise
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

/** Summarises a plan for API clients, with counts and truncated lists. */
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

/** Like `toApiSummary`, but keeps the codes that the UI translates. */
export function shownOf(plan: FilePlan): ReturnType<typeof toldOf> {
  const { errors, warnings } = plan;
  return { ...toldOf(plan), errors: errors.slice(0, TOLD), warnings: warnings.slice(0, TOLD) };
}

const inEnglish = ({ why: _, ...note }: FileNote): FileNote => note;
