/** Dry run of a file import: what it would create and change, and any errors. */
import {
  type FileKind,
  type FileNote,
  type ImportOptions,
  type ImportPreview,
  MAX_LISTED,
} from '#shared/contract/import-export.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { type FilePlan, planFileSteps } from '#shared/transfer/import-file.ts';
import type { FileContent } from '#shared/transfer/table.ts';
import { runInSlices } from './time-slices.ts';

/**
 * Plans an import in time slices. A file too large for one batch is reported as a plan error.
 * @param signal aborts the work and rejects the promise
 */
export async function planFile(
  kind: FileKind,
  content: FileContent,
  shop: LiveState,
  signal?: AbortSignal,
  options?: ImportOptions,
): Promise<FilePlan> {
  const snapshot = shop.readSnapshot();
  try {
    return await runInSlices(planFileSteps(kind, content, snapshot, options), signal);
  } finally {
    snapshot.end();
  }
}

/** Summarises a plan for API clients, with counts and truncated lists. */
export function toApiSummary(plan: FilePlan): Omit<ImportPreview, 'kind' | 'sure' | 'commands'> {
  const { creates, changes, same, errors, warnings, columns, preset, left, leftOut } = plan;
  return {
    counts: {
      creates: creates.length,
      changes: changes.length,
      same: same.length,
      errors: errors.length,
      warnings: warnings.length,
    },
    creates: creates.slice(0, MAX_LISTED),
    changes: changes.slice(0, MAX_LISTED),
    errors: errors.slice(0, MAX_LISTED).map(withoutCode),
    warnings: warnings.slice(0, MAX_LISTED).map(withoutCode),
    // A preset knows the columns that it leaves out.
    ignored: preset ? [] : columns.flatMap(({ header, field }) => (field === null ? [header] : [])),
    ...(preset && { preset }),
    ...(columns.length > 0 && { columns }),
    ...(left !== undefined && { left }),
    ...(leftOut !== undefined && { leftOut }),
  };
}

/** Like `toApiSummary`, but keeps the codes that the UI translates. */
export function toUiSummary(plan: FilePlan): ReturnType<typeof toApiSummary> {
  const { errors, warnings } = plan;
  return {
    ...toApiSummary(plan),
    errors: errors.slice(0, MAX_LISTED),
    warnings: warnings.slice(0, MAX_LISTED),
  };
}

const withoutCode = ({ reason: _, ...note }: FileNote): FileNote => note;
