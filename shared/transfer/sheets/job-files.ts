/** The library files in the jobs sheet. Exports hold only their ids, so the importing shop may not have them. */
import { fileMessage } from '../../contract/file-issues.ts';
import { formatPlateRef, parsePlateRef, type PlateRef } from '../../domain/jobs/files.ts';
import type { Job, State } from '../../domain/model.ts';
import { list } from './codecs.ts';
import type { Column, Fields, RowIssue } from './sheet.ts';

const plateRefs = list<PlateRef>({
  write: formatPlateRef,
  read: (cell) => ({ ok: true, value: parsePlateRef(cell) ?? { fileId: cell } }),
});

type FileCells = Readonly<{ fileId?: string | null; alternateFiles?: readonly PlateRef[] }>;

export const alternateFilesColumn: Column = {
  field: 'alternateFiles',
  header: 'Other files',
  aliases: [],
  computed: false,
  write: ({ alternateFiles = [] }: FileCells) => plateRefs.write(alternateFiles),
  read: plateRefs.read,
};

/**
 * Drops a row's references to files that are not in the library, with a warning. The job keeps its name and amounts.
 * @param job the existing job, which may name deleted files
 */
export function withKnownFiles(
  row: Fields,
  job: Job | undefined,
  { files }: State,
): Readonly<{ row: Fields; warning?: RowIssue }> {
  const { fileId, alternateFiles }: FileCells = row;
  const isUnchanged = plateRefs.write(alternateFiles ?? []) === plateRefs.write(job?.alternateFiles ?? []);
  const wanted = isUnchanged ? undefined : alternateFiles;
  const known = wanted?.filter((ref) => files.has(ref.fileId));
  const lacksMain = !!fileId && fileId !== job?.fileId && !files.has(fileId);
  const kept = {
    ...row,
    alternateFiles: known,
    ...(lacksMain && { fileId: undefined, plateIndex: undefined }),
  };
  if (!lacksMain && known?.length === wanted?.length) return { row: kept };
  return {
    row: kept,
    warning: { field: lacksMain ? 'fileId' : 'alternateFiles', ...fileMessage('notInLibrary') },
  };
}
