/** The library files in the jobs sheet. Exports hold only their ids, so the importing shop may not have them. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { JobView, State } from '../../domain/model.ts';
import type { Fields, RowIssue } from './sheet.ts';

/**
 * Drops a row's references to files that are not in the library, with a warning. The job keeps its name and amounts.
 * @param job the existing job, which may name deleted files
 */
export function withKnownFiles(
  row: Fields,
  job: JobView | undefined,
  { files }: State,
): Readonly<{ row: Fields; warning?: RowIssue }> {
  const { fileId }: Partial<JobView> = row;
  if (!fileId || fileId === job?.fileId || files.has(fileId)) return { row };
  const warning: RowIssue = { field: 'fileId', ...fileMessage('notInLibrary') };
  return { row: { ...row, fileId: undefined, plateIndex: undefined }, warning };
}
