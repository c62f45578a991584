/** Takes one file from a watched folder into the library and the queue. Every step can be repeated. */
import type { LibraryErrorCode } from '#shared/contract/library.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { FileName, isModel, mayBeCut } from '#shared/domain/files/schema.ts';
import { exportKey } from '#shared/domain/folder/handlers.ts';
import type { RejectedFile } from '#shared/domain/folder/schema.ts';
import type { Author } from '#shared/domain/access/permissions.ts';
import type { LibraryFile, State } from '#shared/domain/model.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { jobFieldsFromName } from '../../api/uploaded-job.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { UploadCheck } from '../library/intake.ts';
import type { FileLibrary } from '../library/library.ts';
import { judgeCompleteness } from '../slicer/completeness.ts';
import { type Entry, readEntry } from './directory.ts';

export type ImportPorts = Readonly<{
  /** This workstation's id. */
  self: string;
  shop: () => State;
  library: Pick<FileLibrary, 'add' | 'scan'>;
  /** Like `Workstation.execute`. */
  submit: (command: InternalCommand, author?: Author) => Promise<CommandResult>;
  /** See `Workstation.barrier`. */
  barrier: () => Promise<void>;
  log: Logger;
}>;

/** `changed`: the contents are no longer those that were hashed. `mayGrow`: they look complete, but not for certain. */
export type Outcome = 'done' | 'changed' | 'mayGrow' | RejectedFile['reason'];

const REASONS: Readonly<Partial<Record<LibraryErrorCode, RejectedFile['reason']>>> = {
  badFileName: 'badName',
  emptyFile: 'incomplete',
  damagedFile: 'incomplete',
  emptyModel: 'incomplete',
  unsupportedFile: 'unsupported',
  unsafeArchive: 'unsupported',
  fileTooLarge: 'tooLarge',
  modelTooComplex: 'tooLarge',
  diskFull: 'diskFull',
};

/** Whether an error only means that the shop could not be written to for now. */
export const isShopBusy = (error: unknown) => error instanceof Unavailable || error instanceof UnknownOutcome;

class NotReady extends Error {
  override readonly name = 'NotReady';
  readonly outcome: Outcome;

  constructor(outcome: Outcome) {
    super(outcome);
    this.outcome = outcome;
  }
}

/** `isQuiet` says that the file has not changed for so long that its writer has probably finished. */
type Candidate = Readonly<{ entry: Entry; hash: string; isQuiet: boolean }>;

/** Rejects with Unavailable or UnknownOutcome if the shop cannot be written to. */
export async function importEntry(
  ports: ImportPorts,
  candidate: Candidate,
  signal: AbortSignal,
): Promise<Outcome> {
  const { entry, hash } = candidate;
  // Another workstation may have imported the file while this one was behind.
  await ports.barrier();
  const { seenFiles, files } = ports.shop();
  if (seenFiles.has(hash)) {
    const known = files.get(hash);
    if (known === undefined || isModel(known)) return 'done';
    // A new name may supply the material that was missing.
    const isNews = known.unqueuedPlates.length > 0 || !isLatestExport(ports, known, entry.name);
    return isNews ? queuePlates(ports, known, entry.name) : 'done';
  }
  try {
    const { file } = await ports.library.add(entry.name, readEntry(entry, signal), {
      sizeBytes: entry.sizeBytes,
      register: (added) => ({ type: 'file.add', ...added, isFromFolder: true }),
      check: (copy) => checkCopy(candidate, copy),
    });
    // Plates are compared by their scans, and `add` does not wait for that of a large file.
    await ports.library.scan(file.id).catch((error: unknown) => {
      if (isShopBusy(error)) throw error;
    });
    return await queuePlates(ports, file, entry.name);
  } catch (error) {
    if (error instanceof NotReady) return error.outcome;
    if (error instanceof LibraryError) return REASONS[error.code] ?? 'unreadable';
    if (isShopBusy(error)) throw error;
    // One file must not hold up the others.
    ports.log.error({ err: error }, 'Could not import a file from the watched folder.');
    return 'unreadable';
  }
}

function isLatestExport({ self, shop }: ImportPorts, { id }: LibraryFile, name: string): boolean {
  const folder = shop().watchedFolders.get(self);
  return folder !== undefined && shop().seenFiles.get(exportKey(folder, name))?.plates[0]?.fileId === id;
}

/** Checks the library's own copy of the file, which its writer can no longer change. */
async function checkCopy({ hash, isQuiet }: Candidate, copy: Parameters<UploadCheck>[0]): Promise<void> {
  if (copy.hash !== hash) throw new NotReady('changed');
  const completeness = await judgeCompleteness(copy.path, copy.format, copy.mesh?.isOpen ?? mayBeCut(copy));
  if (completeness === 'incomplete') throw new NotReady('incomplete');
  if (completeness === 'likely' && !isQuiet) throw new NotReady('mayGrow');
}

async function queuePlates({ self, submit }: ImportPorts, file: LibraryFile, name: string): Promise<Outcome> {
  if (!FileName.safeParse(name).success) return 'badName';
  const plates = file.plates.map(({ index }) => ({
    plateIndex: index,
    ...jobFieldsFromName(file, name, index),
  }));
  const { ok } = await submit({ type: 'folder.import', workstation: self, fileId: file.id, name, plates });
  return ok ? 'done' : 'changed';
}
