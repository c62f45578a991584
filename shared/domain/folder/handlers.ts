/**
 * Command handlers for watched folders. They decide in the log what is new, so that two workstations cannot
 * queue the same file.
 */
import { z } from 'zod';
import { newRecord } from '../fields.ts';
import { MATERIALS } from '../filaments/schema.ts';
import { FileName, type LibraryFile, MAX_PLATES, Sha256 } from '../files/schema.ts';
import { accept, command, edit, NO_PARAMS, notFound, refuse } from '../handler.ts';
import { createJob } from '../jobs/handlers.ts';
import { fillLine } from '../orders/fill.ts';
import { linesNamedIn, type NamedLine } from '../orders/named-line.ts';
import { libraryOf } from '../parts/plates.ts';
import { Count, PlateIndex } from '../quantities.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id, inIdOrder } from '../text.ts';
import { takeExport } from './exports.ts';
import {
  FolderPath,
  FolderProblem,
  MAX_REJECTED_FILES,
  RejectedFile,
  type WatchedFolder,
  watchedFolderFields,
} from './schema.ts';
import { returnedPlates } from '../parts/returned-plates.ts';

/** Maximum number of files in one `folder.skip`. */
export const MAX_SKIPPED_FILES = 500;

const NOT_WATCHED = refuse({ code: 'notWatched', params: NO_PARAMS });
const OfWorkstation = z.object({ workstation: Id });

/** Sets a workstation's folder. Only that workstation sends this, because a path must not come from the network. */
export const watchFolder = command(
  { permission: 'settings.manage' },
  OfWorkstation.extend({ path: FolderPath, includeExisting: z.boolean() }),
  (draft, { workstation: id, ...fields }) => {
    draft.put('watchedFolders', newRecord(watchedFolderFields, { id, ...fields }));
    return accept(id);
  },
);

export const stopWatching = command(
  { permission: 'settings.manage', summary: "Stop watching a workstation's folder, if it has one." },
  OfWorkstation,
  (draft, { workstation }) => {
    if (draft.get('watchedFolders', workstation)) draft.remove('watchedFolders', workstation);
    return accept(workstation);
  },
);

export const includeExisting = command(
  {
    permission: 'settings.manage',
    summary: "Also queue the files that were in a workstation's watched folder before it was chosen.",
  },
  OfWorkstation,
  (draft, { workstation }) => {
    const folder = draft.get('watchedFolders', workstation);
    if (folder) draft.put('watchedFolders', { ...folder, includeExisting: true, skipped: 0 });
    return accept(workstation);
  },
);

export const skipFiles = command(
  { permission: null },
  OfWorkstation.extend({ ids: z.array(Sha256).max(MAX_SKIPPED_FILES) }),
  (draft, { workstation, ids }) => {
    for (const id of ids) draft.put('seenFiles', { id: skipKey(workstation, id), plates: [] });
    return accept(workstation);
  },
);

/** Records what a workstation finds in its folder. */
export const reportFolder = command(
  { permission: null },
  OfWorkstation.extend({
    path: FolderPath,
    problem: FolderProblem.nullable(),
    skipped: Count,
    rejected: z.array(RejectedFile).max(MAX_REJECTED_FILES),
  }),
  (draft, { workstation, path, problem, skipped, rejected }) => {
    const folder = draft.get('watchedFolders', workstation);
    if (folder?.path !== path) return NOT_WATCHED;
    const open = rejected.filter(({ id }) => !draft.get('seenFiles', id));
    draft.put('watchedFolders', { ...folder, problem, skipped, rejected: open });
    return accept(workstation);
  },
);

const PlateJob = z.object({
  plateIndex: PlateIndex,
  material: z.enum(MATERIALS).optional(),
  anyColour: z.literal(true).optional(),
});

/** A file with an order's number in its name fills that order's personalised line. If it cannot, it is left for a person. */
function importForLine(
  draft: Draft,
  { id: fileId, plates }: LibraryFile,
  [named, another]: readonly NamedLine[],
  material: (typeof MATERIALS)[number] | undefined,
  meta: Meta,
): CommandResult {
  // A file that has been imported before is ignored, so that an old export does not replace a later one.
  if (draft.get('seenFiles', fileId) && draft.get('files', fileId)?.unqueuedPlates.length === 0)
    return accept(fileId);
  const body = named && !another && { id: named.order.id, line: named.line.id, fileId, material };
  const isFilled = body && fillLine(draft, body, meta, draft.settings.approvalRequired).ok;
  draft.put('seenFiles', { id: fileId, plates: [] });
  return edit(draft, 'files', fileId, { unqueuedPlates: isFilled ? [] : plates.map(({ index }) => index) });
}

/**
 * Imports a file with mixed plates. Its orders got their jobs when the file was added. A plate with any unknown or
 * unwanted object is left for a person.
 */
function importMixed(draft: Draft, file: LibraryFile): CommandResult {
  const fileId = file.id;
  if (draft.get('seenFiles', fileId)) return accept(fileId);
  draft.put('seenFiles', { id: fileId, plates: [] });
  const returned = returnedPlates(libraryOf(draft), file);
  const unclear = file.plates.filter(({ index }) => {
    const plate = returned.find((other) => other.index === index);
    return !plate?.isQueued || plate.objects.some(({ problem }) => problem !== null);
  });
  return edit(draft, 'files', fileId, { unqueuedPlates: unclear.map(({ index }) => index) });
}

/**
 * Queues a job for each plate of a library file that is new work. A plate whose job cannot be created,
 * usually for lack of a material or weight, is left for a person. Anyone who can write to the folder counts
 * as a submitter.
 */
export const importFile = command(
  { permission: null },
  OfWorkstation.extend({
    fileId: Sha256,
    /** The file's name in the folder. */
    name: FileName,
    plates: z.array(PlateJob).max(MAX_PLATES),
  }),
  (draft, { workstation, fileId, name, plates }, meta) => {
    const folder = draft.get('watchedFolders', workstation);
    if (folder === undefined) return NOT_WATCHED;
    const file = draft.get('files', fileId);
    if (file === undefined) return notFound('files', fileId);
    if (file.plates.some(({ labelled }) => labelled)) return importMixed(draft, file);
    const named = linesNamedIn(libraryOf(draft), draft.all('orders'), name);
    if (named.length > 0) return importForLine(draft, file, named, plates[0]?.material, meta);
    const work = [...takeExport(draft, exportKey(folder, name), file), ...file.unqueuedPlates];
    const approval = draft.settings.approvalRequired ? 'pending' : null;
    const unqueuedPlates: number[] = [];
    for (const plate of plates.filter(({ plateIndex }) => work.includes(plateIndex))) {
      const { ok } = createJob.handle(draft, createJob.schema.parse({ ...plate, fileId, approval }), meta);
      if (!ok) unqueuedPlates.push(plate.plateIndex);
    }
    draft.put('seenFiles', { id: fileId, plates: [] });
    return edit(draft, 'files', fileId, { unqueuedPlates });
  },
);

export const dismissFile = command(
  {
    permission: 'files.manage',
    summary:
      'Stop asking about a file from a watched folder that could not be queued. It stays in the folder.',
    sets: ['files.unqueuedPlates'],
  },
  z.object({ file: Sha256 }),
  (draft, { file }) => {
    for (const folder of [...draft.all('watchedFolders')].sort(inIdOrder)) {
      const rejected = folder.rejected.filter(({ id }) => id !== file);
      if (rejected.length === folder.rejected.length) continue;
      draft.put('watchedFolders', { ...folder, rejected });
      draft.put('seenFiles', { id: file, plates: [] });
    }
    if (draft.get('files', file)) edit(draft, 'files', file, { unqueuedPlates: [] });
    return accept(file);
  },
);

/**
 * The key for a file name in a folder. Workstations know a network share by different paths, so each has its
 * own record.
 */
export const exportKey = ({ id, path }: WatchedFolder, name: string) => `${id}/${path}/${name}`;

/**
 * The key that marks a file as having been in a workstation's folder when that folder was chosen. Another
 * workstation may still import the file.
 */
export const skipKey = (workstation: string, hash: string) => `${hash}/${workstation}`;
